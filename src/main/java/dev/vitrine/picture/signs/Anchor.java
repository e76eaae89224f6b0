package dev.vitrine.picture.signs;

import dev.vitrine.model.projection.snapshot.Snapshot.Range;

/// The part of a replica that a [Note] is about. Notes on other subjects use the anchor [Name].
public sealed interface Anchor {
    Anchor NAME = new Name();

    /// Beside the name of the subject.
    record Name() implements Anchor {}

    /// Above or below a range of records.
    ///
    /// @param group the group whose line holds the note; empty for a note about the log itself
    /// @param shown the part of `offsets` that is drawn as cells
    record Cells(Range offsets, String group, Range shown) implements Anchor {}

    /// After the last record, for a note about the columns of `offsets`.
    record End(Range offsets) implements Anchor {}

    /// At records that the log has truncated.
    record Truncated(Range offsets) implements Anchor {}

    /// Between two records.
    ///
    /// @param offset of the second record
    record Gap(long offset) implements Anchor {}
}
