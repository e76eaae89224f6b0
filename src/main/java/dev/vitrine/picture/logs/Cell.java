package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// One record of a log, as it is drawn.
///
/// @param column its position, counted like offsets. Only a truncated record may lie elsewhere than
///   at its offset.
/// @param hue the hue of its partition or its leader epoch
/// @param record null while it is unknown
/// @param ghost the truncation that removed the record; null for a record in the log
public record Cell(
        long offset,
        long column,
        RecordState state,
        int hue,
        TransactionPart part,
        boolean isDuplicate,
        @Nullable RecordRow record,
        @Nullable Ghost ghost) {
    /// A cell that stands for no record, as in a legend.
    public static Cell sample(RecordState state, int hue, TransactionPart part) {
        return new Cell(0, 0, state, hue, part, false, null, null);
    }

    /// The cell's label; empty for none.
    public String text() {
        return isDuplicate ? "×2" : record == null ? "" : RecordText.onCell(record);
    }

    public boolean isTombstone() {
        return record != null && RecordText.isTombstone(record);
    }

    /// Whether both look the same without their texts.
    boolean looksLike(Cell other) {
        return state == other.state
                && hue == other.hue
                && part == other.part
                && Objects.equals(ghost, other.ghost);
    }
}
