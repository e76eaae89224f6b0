package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Says why compaction keeps records that are out of date, while a text refers to the active
/// segment: the cleaner does not see the newer records there.
record KeptWords(SignLines lines) {
    private static final double WIDTH = 2;
    private static final double GAP = 3;

    /// @param cells those of the log, without truncated ones
    void draw(Box line, List<Cell> cells, StageOptions options) {
        List<Long> bases = lines.log().row().log().segments();
        if (bases.isEmpty()
                || !options.refersTo(
                        SignMeaning.of(Sign.ACTIVE_SEGMENT, Ink.ACCENT, lines.replica()))) {
            return;
        }
        Set<Long> outOfDate = lines.log().row().outOfDate(lines.track().window());
        List<Cell> closed = cells.stream().filter(cell -> cell.offset() < bases.getLast()).toList();
        CellRun.of(
                        closed,
                        cell ->
                                (outOfDate.contains(cell.offset()) && isLast(cell, closed))
                                        ? true
                                        : null)
                .forEach(run -> write(line, lines.at(line, run.from(), run.to())));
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

    private void write(Box line, Box span) {
        DrawingBuilder drawing = lines.drawing();
        String text = say("kept for now: the newer records are in the active segment");
        Box box = SignLines.in(line, span.x(), drawing.width(text, TextStyle.NAME));
        if (lines.take(box)) {
            Tint tint = Tint.of(Ink.WARNING_TEXT);
            drawing.add(
                    new Shape.Line(
                            span.x(), span.y() + GAP, span.right(), span.y() + GAP, WIDTH, tint));
            drawing.label(
                    box.x(),
                    box.centreY() + GAP,
                    text,
                    TextStyle.NAME,
                    Ink.WARNING_TEXT,
                    lines.track().on());
        }
    }
}
