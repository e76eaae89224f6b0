package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ShownConsumer;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Writes words at records that a group's consumers cannot process: "failed here" at the one that
/// blocks the group, and "copied" at those that a dead-letter topic has. It also names that topic.
record BadRecordWords(SignLines lines, StageContent content, RecordContents contents) {
    /// The most records that are compared, from the end of a dead-letter topic.
    private static final int COPIES_MAX = 20;

    void draw(Box line, Readings readings) {
        ReaderMarks.Reader reader = readings.reader();
        List<ClientView> failed = failedLast(reader.clients());
        Cell blocking =
                readings.cells().stream()
                        .filter(cell -> cell.offset() >= reader.committed())
                        .filter(cell -> failed.stream().anyMatch(client -> failsOn(client, cell)))
                        .findFirst()
                        .orElse(null);
        new RecordWords(lines)
                .write(
                        line,
                        readings.cells(),
                        cell ->
                                cell.equals(blocking)
                                        ? failure(reader, failed)
                                        : copy(reader, cell));
    }

    /// The consumers that failed on a record, and after which no other one has started.
    private static List<ClientView> failedLast(List<ClientView> clients) {
        return clients.stream()
                .sorted(Comparator.comparingLong(client -> -client.run().startedAtMs()))
                .takeWhile(client -> Objects.equals(client.exception(), FailureNote.PROCESSING))
                .toList();
    }

    static boolean failsOn(ClientView client, Cell cell) {
        RecordRow row = cell.record();
        return row != null && new ShownConsumer(client.settings()).failsOn(row.value());
    }

    private RecordWords.Word failure(ReaderMarks.Reader reader, List<ClientView> failed) {
        String text =
                failed.size() == 1 ? say("failed here") : say("failed %s times", failed.size());
        return new RecordWords.Word(
                "failure-" + reader.group().name(),
                text,
                say("failed"),
                say("%s could not process this record", failed.getFirst().name()),
                reader.meaning(Sign.FAILURE, Ink.DANGER_TEXT, lines.replica()));
    }

    private RecordWords.@Nullable Word copy(ReaderMarks.Reader reader, Cell cell) {
        RecordRow row = cell.record();
        for (ClientView client : reader.clients()) {
            String topic = new ShownConsumer(client.settings()).deadLetterTopic();
            if (row != null && failsOn(client, cell) && has(topic, row.value())) {
                return new RecordWords.Word(
                        "copied-" + reader.group().name(),
                        say("copied"),
                        say("copied"),
                        say("Copied to the topic %s", topic),
                        reader.meaning(Sign.DEAD_LETTER, Ink.WARNING_TEXT, lines.replica()));
            }
        }
        return null;
    }

    private boolean has(String topic, String value) {
        TopicView view = content.snapshot().topic(topic);
        return view != null
                && view.partitions().stream().anyMatch(each -> has(each.log(each.leader()), value));
    }

    private boolean has(@Nullable ReplicaView log, String value) {
        if (log == null) {
            return false;
        }
        for (long offset = Math.max(log.logStartOffset(), log.logEndOffset() - COPIES_MAX);
                offset < log.logEndOffset();
                offset++) {
            RecordRow row = contents.row(log, offset);
            if (row != null && row.value().equals(value)) {
                return true;
            }
        }
        return false;
    }

    /// Says what the row is for, if it belongs to a dead-letter topic.
    void caption(Box line) {
        String topic = lines.log().row().log().id().topic();
        if (!content.options().explains(Term.DEAD_LETTER_TOPIC)) {
            return;
        }
        content.snapshot().clients().stream()
                .filter(client ->
                        new ShownConsumer(client.settings()).deadLetterTopic().equals(topic))
                .findFirst()
                .ifPresent(client -> caption(line, TurnControl.nameOf(client.name())));
    }

    private void caption(Box line, String client) {
        DrawingBuilder drawing = lines.drawing();
        Ink ink = Ink.WARNING_TEXT;
        for (String text :
                List.of(
                        say("dead-letter topic: copies of what %s cannot process", client),
                        say("dead-letter topic"))) {
            Box box = SignLines.in(line, lines.track().box().x(), drawing.pillWidth(text));
            if (lines.take(box)) {
                drawing.pill(box.centreX(), box.centreY(), text, ink, false);
                SignMeaning meaning = SignMeaning.of(Sign.DEAD_LETTER, ink, lines.replica());
                drawing.sign(lines.log().row().id("dead-letters"), text, box, meaning);
                return;
            }
        }
    }
}
