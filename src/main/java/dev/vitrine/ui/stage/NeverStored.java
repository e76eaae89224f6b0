package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.event.Event.SentRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import java.util.List;

/// Marks the gap in a log where records belong that were sent with acks=0 and never stored. They
/// have no offset, so they have no cell.
///
/// @param cells those of the log, without truncated ones
record NeverStored(
        SignLines lines, StageContent content, RecordContents contents, List<Cell> cells) {
    /// More records are only counted.
    private static final int NAMES_MAX = 4;

    /// How far the words begin before the gap.
    private static final double LEAD = 16;

    void draw(Box line) {
        TopicView topic = content.snapshot().topic(lines.log().row().log().id().topic());
        for (ClientView producer : content.left()) {
            if (producer.asksForNoAnswer()
                    && topic != null
                    && topic.partitions().size() == 1
                    && producer.topic().equals(topic.name())) {
                List<SentRecord> lost = lastGap(producer);
                if (!lost.isEmpty()) {
                    draw(line, producer, lost);
                }
            }
        }
    }

    /// The newest lost records that were sent in a row.
    private List<SentRecord> lastGap(ClientView producer) {
        return producer.delivery().newest().reversed().stream()
                .dropWhile(each -> !isLost(producer, each))
                .takeWhile(each -> isLost(producer, each))
                .toList()
                .reversed();
    }

    private boolean isLost(ClientView producer, SentRecord record) {
        RecordFate fate = contents.fate(new RecordId(producer.name(), record.number()));
        return fate != null && fate.state() == RecordFate.State.LOST;
    }

    private void draw(Box line, ClientView producer, List<SentRecord> lost) {
        RecordId before = new RecordId(producer.name(), lost.getFirst().number() - 1);
        Cell last =
                cells.stream()
                        .filter(cell -> cell.record() != null && before.equals(cell.record().id()))
                        .findFirst()
                        .orElse(null);
        if (last == null) {
            return;
        }
        String names = String.join(", ", lost.stream().map(RecordText::onCell).toList());
        String text =
                lost.size() <= NAMES_MAX
                        ? say("lost: %s", names)
                        : say("%s lost", grouped(lost.size()));
        DrawingBuilder drawing = lines.drawing();
        Box cell = lines.track().cell(last.offset());
        double x = cell.right() + RecordMeasures.GAP / 2;
        double width = drawing.pillWidth(text);
        Box words = SignLines.in(line, Math.min(x - LEAD, line.right() - width), width);
        if (lines.take(words)) {
            drawing.add(
                    new Shape.Line(
                            x,
                            cell.y(),
                            x,
                            words.centreY(),
                            RecordMeasures.GAP,
                            Tint.of(Ink.DANGER)));
            drawing.pill(words.centreX(), words.centreY(), text, Ink.DANGER_TEXT, true);
            SignMeaning meaning =
                    SignMeaning.of(
                            Sign.LOST,
                            Ink.DANGER_TEXT,
                            lines.replica(),
                            new Subject.OfClient(producer.name()));
            lines.describe(
                    lines.log().row().id("never-stored-" + producer.name()),
                    text,
                    text,
                    words,
                    meaning);
        }
    }
}
