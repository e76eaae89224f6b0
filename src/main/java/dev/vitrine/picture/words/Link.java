package dev.vitrine.picture.words;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;

/// Where a name or a number in a text leads.
public sealed interface Link {
    record ToSubject(Subject subject) implements Link {}

    record ToRecord(RecordPlace place) implements Link {}

    /// To the causes of the change with this number.
    record ToCauses(long change) implements Link {}

    /// A part of a text.
    ///
    /// @param link null for plain text
    record Piece(String text, @Nullable Link link) {}
}
