package dev.vitrine.picture.words;

import dev.vitrine.model.projection.snapshot.Snapshot.Severity;

/// A row of details, such as in the inspector: a name with a value.
///
/// @param more text beside the value; may be empty
/// @param severity of `more`
public record Detail(String name, String value, String more, Severity severity) {
    public static Detail of(String name, String value) {
        return new Detail(name, value, "", Severity.PLAIN);
    }

    public static Detail of(String name, String value, String more) {
        return new Detail(name, value, more, Severity.PLAIN);
    }
}
