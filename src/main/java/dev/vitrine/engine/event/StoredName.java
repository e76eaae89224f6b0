package dev.vitrine.engine.event;

/// The name that files have for a kind of event, reason or record. It never changes.
public final class StoredName {
    private StoredName() {}

    /// The name in [StoredAs], or else that of the class.
    public static String of(Class<?> kind) {
        StoredAs stored = kind.getAnnotation(StoredAs.class);
        return stored == null ? kind.getSimpleName() : stored.value();
    }
}
