package dev.vitrine.picture.words;

import dev.vitrine.model.projection.snapshot.Snapshot.Severity;

/// A row of details, such as in the side panel: a name with a value.
///
/// @param more text beside the value; may be empty
/// @param severity of `more`
/// @param listsBrokers whether each number in the value is the id of a broker
public record Detail(
        String name, String value, String more, Severity severity, boolean listsBrokers) {
    public Detail(String name, String value, String more, Severity severity) {
        this(name, value, more, severity, /* listsBrokers= */ false);
    }

    /// A copy in whose value each number is the id of a broker.
    public Detail ofBrokers() {
        return new Detail(name, value, more, severity, /* listsBrokers= */ true);
    }

    public static Detail of(String name, String value) {
        return new Detail(name, value, "", Severity.PLAIN);
    }

    public static Detail of(String name, String value, String more) {
        return new Detail(name, value, more, Severity.PLAIN);
    }
}
