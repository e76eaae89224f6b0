package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.stage.ReaderMarks.Reader;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Writes words at records: "skipped" and "×2" for a group, "aborted" and "stored twice" for the
/// log. Neighbours share a word that is wider than a cell.
record RecordWords(SignLines lines) {
    /// @param brief for a place where the text does not fit
    private record Word(String id, String text, String brief, String tip, SignMeaning meaning) {}

    /// @param cells those of the log, without truncated ones
    void ofLog(Box line, List<Cell> cells, StageOptions options, RecordContents contents) {
        CellRun.of(cells, cell -> ofLog(cell, cells, options, contents))
                .forEach(run -> draw(line, run));
    }

    private @Nullable Word ofLog(
            Cell cell, List<Cell> cells, StageOptions options, RecordContents contents) {
        if (cell.part() == TransactionPart.ABORTED) {
            String text = say("aborted");
            SignMeaning meaning = SignMeaning.of(Sign.ABORTED, Ink.MUTED, lines.replica());
            return options.explains(Term.TRANSACTION)
                    ? new Word("aborted", text, text, cell.part().text(), meaning)
                    : null;
        }
        RecordId id = id(cell);
        if (id == null) {
            return null;
        }
        // An audit also finds the copies that the row does not show, but it comes later.
        RecordFate fate = contents.fate(id);
        long shown = cells.stream().filter(other -> id.equals(id(other))).count();
        long copies = Math.max(shown, fate == null ? 0 : fate.copies());
        if (copies < 2) {
            return null;
        }
        String text = copies == 2 ? say("stored twice") : say("stored %s times", copies);
        return new Word(
                "copies",
                text,
                copies == 2 ? say("twice") : say("%s times", copies),
                text,
                SignMeaning.of(Sign.TWICE, Ink.WARNING_TEXT, lines.replica()));
    }

    private static @Nullable RecordId id(Cell cell) {
        RecordRow record = cell.record();
        return record == null || cell.part() == TransactionPart.ABORTED ? null : record.id();
    }

    void ofGroup(Box line, Readings readings) {
        CellRun.of(readings.cells(), cell -> ofGroup(cell, readings))
                .forEach(run -> draw(line, run));
    }

    private @Nullable Word ofGroup(Cell cell, Readings readings) {
        Reader reader = readings.reader();
        String group = reader.group().name();
        int times = readings.of(cell).size();
        if (times > 1) {
            return new Word(
                    "twice-" + group,
                    "×" + times,
                    "×" + times,
                    say("Read more than once by %s", group),
                    reader.meaning(Sign.TWICE, Ink.DANGER_TEXT, lines.replica()));
        }
        return readings.hasSkipped(cell)
                ? new Word(
                        "skipped-" + group,
                        say("skipped"),
                        say("skipped"),
                        say("Skipped by %s: it was never read", group),
                        reader.meaning(Sign.SKIPPED, Ink.DANGER_TEXT, lines.replica()))
                : null;
    }

    private void draw(Box line, CellRun<Word> run) {
        Word word = run.value();
        DrawingBuilder drawing = lines.drawing();
        double width = drawing.pillWidth(word.text);
        if (width <= lines.track().window().cellWidth()) {
            for (long offset = run.from(); offset < run.to(); offset++) {
                Box place = around(lines.at(line, offset, offset + 1), width);
                draw(place, word.text, new CellRun<>(word, offset, offset + 1));
            }
            return;
        }
        // A word may reach as far as the middle between its cells and the ticks of the next ones.
        Box cells = lines.at(line, run.from(), run.to());
        double widest = cells.width() + lines.track().window().pitch() * 0.6;
        for (String text : List.of(word.text, word.brief)) {
            double needed = Math.max(cells.width(), drawing.pillWidth(text));
            if (needed <= widest && draw(around(cells, needed), text, run)) {
                return;
            }
        }
        draw(cells, drawing.fit(word.brief, cells.width() - 2, TextStyle.STRONG), run);
    }

    private static Box around(Box cells, double width) {
        return SignLines.in(cells, Math.rint(cells.centreX() - width / 2), width);
    }

    private boolean draw(Box box, String text, CellRun<Word> run) {
        if (text.isEmpty() || !lines.take(box)) {
            return false;
        }
        Word word = run.value();
        Tint fill = Tint.of(word.meaning.ink());
        DrawingBuilder drawing = lines.drawing();
        drawing.add(new Shape.Plate(box, box.height() / 2, fill, null, 0, Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(), box.centreY(), text, TextStyle.STRONG, Tint.of(Ink.CARD), fill);
        lines.describe(
                lines.log().row().id(word.id) + "-" + run.from(),
                word.text,
                word.tip,
                box,
                word.meaning.at(run.from(), run.to()));
        return true;
    }
}
