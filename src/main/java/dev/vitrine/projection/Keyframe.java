package dev.vitrine.projection;

import dev.vitrine.event.Event;
import dev.vitrine.projection.snapshot.Copyable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/// A saved state of a fold. The fold can continue from it any number of times.
///
/// It is a deep copy, made with Java's serialization. So no fold needs code to copy itself, and
/// none can forget a field. Events and the parts of snapshots are immutable, so they are shared and
/// not copied.
public final class Keyframe<F extends Copyable> {
    private static final String JDK_LISTS = "java.util.ImmutableCollections$";

    private final byte[] bytes;
    private final List<Object> shared;

    private Keyframe(byte[] bytes, List<Object> shared) {
        this.bytes = bytes;
        this.shared = shared;
    }

    /// Its size in bytes, without the shared objects.
    public int size() {
        return bytes.length;
    }

    /// Copies a fold. Nobody may use it meanwhile.
    public static <F extends Copyable> Keyframe<F> of(F fold) {
        try (ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                Writer writer = new Writer(bytes)) {
            writer.writeObject(fold);
            writer.flush();
            return new Keyframe<>(bytes.toByteArray(), List.copyOf(writer.shared));
        } catch (IOException e) {
            throw new IllegalStateException("every part of a fold is State", e);
        }
    }

    /// A new copy of the saved fold.
    @SuppressWarnings("unchecked") // What was written is an F.
    public F restore() {
        try (Reader reader = new Reader(new ByteArrayInputStream(bytes), shared)) {
            return (F) reader.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("what was written here is read here", e);
        }
    }

    /// Replaces a shared object in the serialized bytes.
    private record Shared(int index) implements Serializable {}

    private static boolean isShared(Object part) {
        return part instanceof Event
                || (part instanceof Record
                        && !(part instanceof Copyable)
                        && !(part instanceof Shared))
                || part.getClass().getName().startsWith(JDK_LISTS);
    }

    private static final class Writer extends ObjectOutputStream {
        final List<Object> shared = new ArrayList<>();
        private final IdentityHashMap<Object, Shared> known = new IdentityHashMap<>();

        Writer(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object part) {
            if (!isShared(part)) {
                return part;
            }
            return known.computeIfAbsent(
                    part,
                    _ -> {
                        shared.add(part);
                        return new Shared(shared.size() - 1);
                    });
        }
    }

    private static final class Reader extends ObjectInputStream {
        private final List<Object> shared;

        Reader(InputStream in, List<Object> shared) throws IOException {
            super(in);
            this.shared = shared;
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object part) {
            return part instanceof Shared(int index) ? shared.get(index) : part;
        }
    }
}
