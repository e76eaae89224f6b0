package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordState;
import dev.vitrine.ui.theme.Ink;

/// Writes "never read" at the places of deleted records that a group has not read.
record MissedRecords(SignLines lines, StageOptions options) {
    void draw(Box line, Readings readings) {
        ReaderMarks.Reader reader = readings.reader();
        String group = reader.group().name();
        for (CellRun<Boolean> run :
                CellRun.of(readings.cells(), cell -> isMissed(cell, reader) ? true : null)) {
            long count = run.to() - run.from();
            String whole = say("%s never read these %s", group, count);
            RecordWords.Word word =
                    new RecordWords.Word(
                            "missed-" + group,
                            count > 1 ? whole : say("never read"),
                            count > 1 ? say("%s never read", count) : say("missed"),
                            say("Deleted before %s read it", group),
                            reader.meaning(Sign.MISSED, Ink.DANGER_TEXT, lines.replica()));
            new RecordWords(lines).draw(line, new CellRun<>(word, run.from(), run.to()));
        }
    }

    private boolean isMissed(Cell cell, ReaderMarks.Reader reader) {
        return cell.state() == RecordState.DELETED
                && options.refersTo(Sign.MISSED, lines.log().row().log().id(), cell.offset())
                && cell.offset() >= reader.knownFrom()
                && reader.reads().stream().noneMatch(read -> read.offset() == cell.offset());
    }
}
