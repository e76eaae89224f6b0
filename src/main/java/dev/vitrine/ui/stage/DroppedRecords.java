package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.ReplicaRole;
import dev.vitrine.ui.log.Truncation;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.RecordId;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Writes the words at records that a partition has dropped: truncated ones, lost ones, and those
/// that only a stopped broker has.
record DroppedRecords(LogSigns signs) {
    /// From a truncated record's column to the words below it. The record lies lower than the row.
    private static final double DROP = 9;

    private static final double INDENT = 2;

    void draw() {
        signs.drawn().row().truncations().forEach(this::truncated);
        ReplicaView log = signs.log();
        for (Range lost : log.lost()) {
            signs.cells(lost.from(), lost.to()).ifPresent(cells -> lost(cells, lost));
        }
        if (log.lost().isEmpty()
                && signs.drawn().row().role() == ReplicaRole.GONE
                && !signs.replication().isNamed(Sign.ONLY_COPY, log.node())) {
            signs.cells(signs.drawn().row().committedTo(), log.logEndOffset())
                    .ifPresent(this::notCopied);
        }
    }

    private void truncated(Truncation truncation) {
        Ghost ghost = truncation.ghost();
        Range range = ghost.range();
        Box cells = signs.cells(truncation.place(), truncation.place() + range.size()).orElse(null);
        if (cells == null) {
            return;
        }
        if (truncation.isBelowOffsets()) {
            replaced(cells, range);
            return;
        }
        boolean isNamed = signs.replication().isNamed(Sign.DELETED, signs.log().node());
        boolean isHarmless =
                ghost.lost().isEmpty()
                        && signs.replication().isNamed(Sign.UNACKNOWLEDGED, signs.log().node());
        Ink usual = ghost.lost().isEmpty() && !isNamed ? Ink.MUTED : Ink.DANGER_TEXT;
        Ink ink = isHarmless ? Ink.GOOD_TEXT : usual;
        String text = isHarmless ? say("deleted, but never acknowledged") : reason(ghost);
        Optional<Box> words = below(cells, text);
        if (words.isEmpty()) {
            text = say("%s deleted", NumberFormats.grouped(range.size()));
            words = below(cells, text);
        }
        if (words.isPresent()) {
            signs.write(words.get(), text, ink);
        }
        Box box = words.map(cells::union).orElse(cells);
        if (isHarmless) {
            signs.sign("unacknowledged", text, box, signs.meaning(Sign.UNACKNOWLEDGED, ink));
        } else if (isNamed && range.size() > 1 && truncation.place() != range.from()) {
            words.ifPresent(above -> oldPlace(ghost, above, ink));
        }
        signs.sign(
                "deleted",
                text,
                box,
                signs.meaning(Sign.DELETED, ink).at(range.from(), range.to()));
        long shift = truncation.place() - range.from();
        for (Range lost : ghost.lost()) {
            signs.cells(lost.from() + shift, lost.to() + shift).ifPresent(at -> lost(at, lost));
        }
    }

    /// The records lie after the end of the log, so a second line says where they were.
    private void oldPlace(Ghost ghost, Box above, Ink ink) {
        Range range = ghost.range();
        String first = NumberFormats.grouped(range.from());
        String last = NumberFormats.grouped(range.to() - 1);
        String offsets = first + "–" + last;
        int epoch = ghost.epochAt(range.from());
        boolean hasEpoch =
                signs.replication().content().options().coloursEpochs()
                        && epoch >= 0
                        && epoch == ghost.epochAt(range.to() - 1);
        String text =
                hasEpoch
                        ? say("they were at offsets %s, with epoch %s", offsets, epoch)
                        : say("they were at offsets %s", offsets);
        double width = signs.drawing().width(text, LogSigns.STYLE);
        Box box = new Box(above.x(), above.bottom() + INDENT, width, above.height());
        if (signs.room().isFree(box)) {
            signs.write(box, text, ink);
        }
    }

    /// Names the deleted records below the row, and those that have their offsets now.
    private void replaced(Box cells, Range range) {
        Box low = LogDrawing.belowOffsets(cells);
        boolean areBack =
                areStoredAgain() && !signs.replication().isNamed(Sign.DELETED, signs.log().node());
        String text =
                areBack
                        ? say("old copies: sent again, not lost")
                        : say("deleted: only this broker had them");
        Ink ink = areBack ? Ink.MUTED : Ink.DANGER_TEXT;
        Optional<Box> words = signs.note(low, low.right(), text, ink);
        SignMeaning meaning = signs.meaning(Sign.DELETED, ink);
        signs.sign(
                "deleted",
                text,
                words.map(low::union).orElse(low),
                meaning.at(range.from(), range.to()));
        if (range.to() == signs.log().logEndOffset()
                && signs.drawn().row().role() != ReplicaRole.GONE) {
            signs.note(cells, signs.end(), say("copied from the new leader"), Ink.GOOD_TEXT);
        }
    }

    /// Whether the log has each of the truncated records again.
    private boolean areStoredAgain() {
        Set<RecordId> truncated = new HashSet<>();
        Set<RecordId> stored = new HashSet<>();
        for (Cell cell : signs.drawn().row().cells(signs.window())) {
            RecordRow record = cell.record();
            RecordId id = record == null ? null : record.id();
            if (id != null) {
                (cell.ghost() == null ? stored : truncated).add(id);
            } else if (cell.ghost() != null) {
                return false;
            }
        }
        return !truncated.isEmpty() && stored.containsAll(truncated);
    }

    private String reason(Ghost ghost) {
        long from = ghost.range().from();
        int epoch = ghost.epochAt(from);
        if (signs.replication().content().options().coloursEpochs()
                && epoch >= 0
                && signs.log().epochAt(from - 1) == epoch) {
            return say(
                    "deleted: on the leader, epoch %s ends before offset %s",
                    epoch, NumberFormats.grouped(from));
        }
        int later = from < signs.log().logEndOffset() ? signs.log().epochAt(from) : -1;
        if (signs.replication().content().options().coloursEpochs()
                && epoch >= 0
                && later > epoch) {
            return say("deleted: epoch %s wins over epoch %s", later, epoch);
        }
        if (ghost.lost().isEmpty() && signs.log().logEndOffset() > ghost.range().from()) {
            return say("deleted: the new leader's records replace them");
        }
        // A leader that has lost its disk did have them.
        return ghost.range().from() == 0
                ? say("deleted: the leader does not have them")
                : say("deleted: the new leader never had them");
    }

    /// Words begin below the first of the cells, or end with the row.
    private Optional<Box> below(Box cells, String text) {
        double width = signs.drawing().width(text, LogSigns.STYLE);
        double x = Math.min(cells.x() + INDENT, signs.drawn().track().box().right() - width);
        return signs.room()
                .below(new Box(x, cells.bottom() + DROP, width, LogSigns.STYLE.height()));
    }

    private void lost(Box cells, Range offsets) {
        String text = say("lost");
        DrawingBuilder drawing = signs.drawing();
        Box box =
                signs.room()
                        .beside(
                                cells,
                                signs.end(),
                                drawing.pillWidth(text),
                                DrawingBuilder.PILL_HEIGHT)
                        .map(at ->
                                drawing.pill(
                                        at.centreX(), at.centreY(), text, Ink.DANGER_TEXT, true))
                        .map(cells::union)
                        .orElse(cells);
        SignMeaning meaning = signs.meaning(Sign.LOST, Ink.DANGER_TEXT);
        signs.sign("lost-" + offsets.from(), text, box, meaning.at(offsets.from(), offsets.to()));
    }

    private void notCopied(Box cells) {
        signs.note(cells, signs.end(), say("not copied"), Ink.DANGER_TEXT);
    }
}
