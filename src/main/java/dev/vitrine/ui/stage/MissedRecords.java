package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordState;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.RecordFate;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Writes "never read" at the places of deleted records that a group has not read.
record MissedRecords(SignLines lines, StageContent content, RecordContents contents) {
    void draw(Box line, Readings readings) {
        ReaderMarks.Reader reader = readings.reader();
        CellRun.of(readings.cells(), cell -> isMissed(cell, reader) ? true : null)
                .forEach(run -> draw(line, reader, run.from(), run.to()));
    }

    /// The shortest word may be wider than its places.
    private void draw(Box line, ReaderMarks.Reader reader, long from, long to) {
        DrawingBuilder drawing = lines.drawing();
        String group = reader.group().name();
        Box cells = lines.at(line, from, to);
        String text =
                Stream.of(
                                say("%s never read these %s", group, to - from),
                                say("%s never read", to - from))
                        .filter(each -> to - from > 1 && drawing.pillWidth(each) <= cells.width())
                        .findFirst()
                        .orElse(say("missed"));
        double width = Math.max(cells.width(), drawing.pillWidth(text));
        double x =
                StageGeometry.clamp(
                        Math.rint(cells.centreX() - width / 2), line.x(), line.right() - width);
        String key = to - from == 1 ? deletedKey(from) : null;
        if (key != null) {
            String whole = say("missed at %s: the tombstone of %s, too old", from, key);
            double needed = drawing.pillWidth(whole);
            if (cells.right() - needed >= line.x()) {
                text = whole;
                width = needed;
                x = cells.right() - needed;
            }
        }
        Box box = SignLines.in(line, x, width);
        if (lines.take(box)) {
            Tint fill = Tint.of(Ink.DANGER_TEXT);
            drawing.add(new Shape.Plate(box, box.height() / 2, fill, null, 0, Shape.Dash.SOLID));
            drawing.labelCentred(
                    box.centreX(), box.centreY(), text, TextStyle.STRONG, Tint.of(Ink.CARD), fill);
            lines.describe(
                    lines.log().row().id("missed-" + group) + "-" + from,
                    text,
                    say("Deleted before %s read it", group),
                    box,
                    reader.meaning(Sign.MISSED, Ink.DANGER_TEXT, lines.replica()).at(from, to));
        }
    }

    /// The key of a deleted record that was a tombstone; null if that is not certain. Compaction
    /// deletes the last record of a key only if it is a tombstone.
    private @Nullable String deletedKey(long offset) {
        ReplicaView log = lines.log().row().log();
        TopicView topic = content.snapshot().topic(log.id().topic());
        if (topic == null || !"compact".equals(topic.configs().get("cleanup.policy"))) {
            return null;
        }
        KeyedRecords keyed = new KeyedRecords(content, contents);
        List<RecordFate> since =
                content.snapshot().clients().stream()
                        .flatMap(client -> keyed.of(client.name()).stream())
                        .filter(each -> each.topic().equals(topic.name()))
                        .filter(each -> each.partition() == log.id().partition())
                        .filter(each -> each.offset() >= offset)
                        .sorted(Comparator.comparingLong(RecordFate::offset))
                        .toList();
        if (since.size() != log.logEndOffset() - offset) {
            return null;
        }
        String key = since.getFirst().key();
        return since.stream().skip(1).anyMatch(each -> Objects.equals(each.key(), key))
                ? null
                : key;
    }

    private boolean isMissed(Cell cell, ReaderMarks.Reader reader) {
        return cell.state() == RecordState.DELETED
                && content.options()
                        .refersTo(Sign.MISSED, lines.log().row().log().id(), cell.offset())
                && cell.offset() >= reader.knownFrom()
                && reader.reads().stream().noneMatch(read -> read.offset() == cell.offset());
    }
}
