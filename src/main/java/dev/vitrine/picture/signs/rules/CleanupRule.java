package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Creates the notes on the records that retention and compaction keep or delete. They appear only
/// in a step whose text has references.
final class CleanupRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        LogRow row = replica.row();
        StageScene scene = notes.scene();
        if (row == null || !replica.isLeader() || scene.stepReferences().isEmpty()) {
            return;
        }
        List<Cell> cells = replica.cells();
        for (Cell cell : cells) {
            if (cell.isTombstone()) {
                notes.add(
                        replica.note(
                                        Sign.TOMBSTONE,
                                        Colour.TEXT,
                                        Look.FILLED_PILL,
                                        say("tombstone"))
                                .over(cell.offset(), cell.offset() + 1));
            }
        }
        long start = row.log().logStartOffset();
        if (start > 0 && cells.stream().noneMatch(cell -> cell.state() == RecordState.DELETED)) {
            notes.addIfReferenced(
                    replica.note(
                                    "removed",
                                    SignMeaning.of(Sign.DELETED, Colour.TEXT, replica.subject())
                                            .at(0, start),
                                    Look.PILL,
                                    say("%s deleted", NumberFormats.grouped(start)))
                            .before(start));
        }
        TopicView topic = notes.scene().snapshot().topic(replica.id().topic());
        long limit = topic == null ? 0 : topic.limit("retention.ms");
        if (limit > 0) {
            String age = NumberFormats.duration(limit);
            notes.add(
                    replica.note(
                            Sign.AGE_LIMIT,
                            Colour.WARNING_TEXT,
                            Look.FILLED_PILL,
                            say("age limit: %s (retention.ms)", age)));
        }
        if (row.isCompacted() && !cells.isEmpty()) {
            compacted(replica, row, cells, notes);
        }
    }

    private static void compacted(ShownReplica replica, LogRow row, List<Cell> cells, Notes notes) {
        Set<Long> outOfDate = row.outOfDate(cells);
        Note latest = replica.note(Sign.LATEST, Colour.GOOD_TEXT, Look.BAR, say("latest"));
        Notes.runs(
                        cells,
                        cell ->
                                isLatest(cell) && !outOfDate.contains(cell.offset())
                                        ? latest
                                        : null)
                .forEach(notes::add);
        List<Long> bases = row.log().segments();
        if (!bases.isEmpty()) {
            // The cleaner does not see the newer records in the active segment.
            List<Cell> closed =
                    cells.stream().filter(cell -> cell.offset() < bases.getLast()).toList();
            SignMeaning active =
                    SignMeaning.of(Sign.ACTIVE_SEGMENT, Colour.ACCENT, replica.subject());
            Note kept =
                    replica.note(
                            "kept",
                            SignMeaning.ofWords(Colour.WARNING_TEXT, replica.subject()),
                            Look.FRAME,
                            say("kept: the newer ones are in the active segment"),
                            say("kept for now"));
            Notes.runs(
                            closed,
                            cell ->
                                    outOfDate.contains(cell.offset()) && isLast(cell, closed)
                                            ? kept
                                            : null)
                    .filter(_ -> notes.scene().refersTo(active))
                    .forEach(notes::add);
        }
    }

    private static boolean isLatest(Cell cell) {
        return cell.state() == RecordState.COMMITTED
                && cell.record() != null
                && !cell.part().isMarker()
                && cell.part() != TransactionPart.ABORTED;
    }

    private static boolean isLast(Cell cell, List<Cell> closed) {
        return closed.stream()
                .filter(other -> other.offset() > cell.offset())
                .noneMatch(other -> Objects.equals(key(other), key(cell)));
    }

    private static @Nullable String key(Cell cell) {
        RecordRow record = cell.record();
        return record == null ? null : record.key();
    }
}
