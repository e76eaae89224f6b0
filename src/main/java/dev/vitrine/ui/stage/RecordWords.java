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
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.stage.ReaderMarks.Reader;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/// Writes words at records: "skipped" and "×2" for a group, and for the log "stored twice", "sent
/// later" and the state of a transaction. Neighbours share a word that is wider than a cell.
record RecordWords(SignLines lines) {
    /// How much wider than its cells a word below them may be, as a share of a cell's pitch.
    private static final double REACH_BELOW = 0.6;

    /// @param brief for a place where the text does not fit
    record Word(String id, String text, String brief, String tip, SignMeaning meaning) {}

    /// @param cells those of the log, without truncated ones
    void ofLog(Box line, List<Cell> cells, StageOptions options, RecordContents contents) {
        CellRun.of(cells, cell -> ofLog(cell, cells, options, contents))
                .forEach(run -> draw(line, run));
    }

    private @Nullable Word ofLog(
            Cell cell, List<Cell> cells, StageOptions options, RecordContents contents) {
        Word word = options.explains(Term.TRANSACTION) ? ofTransaction(cell.part(), options) : null;
        if (word != null) {
            return word;
        }
        RecordId id = id(cell);
        if (id == null) {
            return null;
        }
        SignMeaning order = SignMeaning.of(Sign.OVERTAKEN, Ink.DANGER_TEXT, lines.replica());
        if (options.refersTo(order)) {
            // The word for duplicates would take the room of these.
            return overtaken(cell, id, cells, order);
        }
        // An audit also finds the copies that the row does not show, but it comes later.
        RecordFate fate = contents.fate(id);
        long shown = cells.stream().filter(other -> id.equals(id(other))).count();
        long copies = Math.max(shown, fate == null ? 0 : fate.copies());
        if (copies < 2) {
            return repeated(cell, cells, options);
        }
        String text = copies == 2 ? say("stored twice") : say("stored %s times", copies);
        return new Word(
                "copies",
                text,
                copies == 2 ? say("twice") : say("%s times", copies),
                text,
                SignMeaning.of(Sign.TWICE, Ink.WARNING_TEXT, lines.replica()));
    }

    /// A pipeline that repeats its work writes a new record with the same content. Equal records
    /// can also be intended, so the word waits for a text.
    private @Nullable Word repeated(Cell cell, List<Cell> cells, StageOptions options) {
        SignMeaning meaning = SignMeaning.of(Sign.REPEATED, Ink.DANGER_TEXT, lines.replica());
        if (!options.refersTo(meaning) || cells.stream().noneMatch(other -> repeats(cell, other))) {
            return null;
        }
        String text = say("duplicate");
        return new Word("repeated", text, text, text, meaning);
    }

    private static boolean repeats(Cell cell, Cell earlier) {
        RecordRow record = cell.record();
        RecordRow first = earlier.record();
        return record != null
                && first != null
                && earlier.offset() < cell.offset()
                && id(earlier) != null
                && RecordText.saySame(record, first);
    }

    /// Committed records and markers are the usual thing, so their words wait for a text.
    private @Nullable Word ofTransaction(TransactionPart part, StageOptions options) {
        Word word =
                switch (part) {
                    case NONE -> null;
                    case ABORTED ->
                            word(part, Sign.ABORTED, Ink.MUTED, say("aborted"), say("aborted"));
                    case OPEN ->
                            word(
                                    part,
                                    Sign.TRANSACTION,
                                    Ink.ACCENT,
                                    say("open transaction"),
                                    say("open"));
                    case COMMITTED ->
                            word(
                                    part,
                                    Sign.TRANSACTION,
                                    Ink.GOOD_TEXT,
                                    say("committed transaction"),
                                    say("committed"));
                    case COMMIT_MARKER, ABORT_MARKER ->
                            word(part, Sign.MARKER, Ink.TEXT, say("marker"), say("marker"));
                };
        return word != null && (part.isWithheld() || options.refersTo(word.meaning)) ? word : null;
    }

    private Word word(TransactionPart part, Sign sign, Ink ink, String text, String brief) {
        return new Word(
                sign.word(), text, brief, part.text(), SignMeaning.of(sign, ink, lines.replica()));
    }

    /// A word for a record that has changed places with another one of its producer.
    private @Nullable Word overtaken(
            Cell cell, RecordId id, List<Cell> cells, SignMeaning meaning) {
        for (Cell other : cells) {
            RecordId its = id(other);
            boolean isAhead = cell.offset() < other.offset();
            if (its != null
                    && its.producer().equals(id.producer())
                    && (isAhead ? its.number() < id.number() : its.number() > id.number())) {
                String text = isAhead ? say("sent later") : say("sent earlier");
                return new Word(
                        "overtaken", text, isAhead ? say("later") : say("earlier"), text, meaning);
            }
        }
        return null;
    }

    private static @Nullable RecordId id(Cell cell) {
        RecordRow record = cell.record();
        return record == null || cell.part() == TransactionPart.ABORTED ? null : record.id();
    }

    /// @param wordOf null for a cell without a word
    void write(Box line, List<Cell> cells, Function<Cell, @Nullable Word> wordOf) {
        CellRun.of(cells, wordOf).forEach(run -> draw(line, run));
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
        if (cell.part() == TransactionPart.ABORTED
                && reader.skipsAborted()
                && cell.offset() < readings.next()) {
            return new Word(
                    "left-out-" + group,
                    say("not read"),
                    say("not read"),
                    cell.part().text(),
                    reader.meaning(Sign.SKIPPED, reader.textInk(), lines.replica()));
        }
        return readings.hasSkipped(cell)
                ? new Word(
                        "skipped-" + group,
                        lines.hasOneLine() ? say("skipped") : say("skipped by %s", group),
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
        // No ticks are in the line above the cells.
        double reach = line.bottom() <= lines.track().box().y() ? 0.9 : REACH_BELOW;
        double widest = cells.width() + lines.track().window().pitch() * reach;
        for (String text : List.of(word.text, word.brief)) {
            double needed = Math.max(cells.width(), drawing.pillWidth(text));
            if (needed <= widest && draw(within(line, around(cells, needed)), text, run)) {
                return;
            }
        }
        draw(cells, drawing.fit(word.brief, cells.width() - 2, TextStyle.STRONG), run);
    }

    /// The widest word that fits below one cell.
    static double roomBelowCell(SignLines lines) {
        return lines.track().window().cellWidth() + lines.track().window().pitch() * REACH_BELOW;
    }

    /// Moves a word at the first cell into its line.
    private static Box within(Box line, Box word) {
        return SignLines.in(word, Math.max(line.x(), word.x()), word.width());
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
