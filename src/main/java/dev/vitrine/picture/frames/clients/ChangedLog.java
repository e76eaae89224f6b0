package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// A note on a consumer's card about its reaction to a log truncation: it went back, or it gave up.
/// The note is shown while a text refers to it, on a stage with one partition.
///
/// @param width of the note
record ChangedLog(DrawingBuilder drawing, StageScene scene, StageClient client, double width) {
    private static final int RECORDS_MAX = 5;
    private static final String EXCEPTION = "LogTruncationException";

    /// The note, which replaces the list of received records; empty if it is not shown.
    List<CardPart> parts(ReceivedRecords source) {
        ClientView view = client.view();
        Consumed consumed = view == null ? null : view.consumed();
        Subject subject = new Subject.OfClient(client.name());
        if (view == null
                || consumed == null
                || scene.partitions().size() != 1
                || !scene.shows(Sign.CHANGED_LOG, subject)) {
            return List.of();
        }
        boolean gaveUp = view.exception().equals(EXCEPTION);
        List<CardPart> lines =
                gaveUp
                        ? gaveUp(view)
                        : wentBack(source.newest(client.name(), consumed.consumed(), RECORDS_MAX));
        Colour colour = gaveUp ? Colour.DANGER_TEXT : Colour.WARNING_TEXT;
        SignMeaning meaning = SignMeaning.of(Sign.CHANGED_LOG, colour, subject);
        return lines.isEmpty()
                ? List.of()
                : List.of(new CardNote("changed-log-" + client.name(), lines, false, meaning));
    }

    private List<CardPart> gaveUp(ClientView view) {
        List<CardPart> lines = new ArrayList<>();
        if (scene.has(Feature.RESET_SETTING)) {
            String reset = new ShownConsumer(view.settings()).reset();
            lines.addAll(wrappedLines(ShownConsumer.RESET + "=" + reset, Colour.TEXT));
        }
        lines.addAll(wrappedLines(say("the log has changed: it gave up"), Colour.DANGER_TEXT));
        return lines;
    }

    /// The received records, split where the consumer went back; empty if it did not. A new record
    /// at an offset that the consumer has passed shows that the log has changed.
    private List<CardPart> wentBack(List<ReceivedRecord> read) {
        for (int turn = read.size() - 1; turn > 0; turn--) {
            ReceivedRecord next = read.get(turn);
            if (next.offset() <= read.get(turn - 1).offset() && !next.again()) {
                List<CardPart> lines = new ArrayList<>();
                for (ReceivedRecord each : read.subList(0, turn)) {
                    lines.add(line(each, each.offset() >= next.offset()));
                }
                String offset = NumberFormats.grouped(next.offset());
                lines.addAll(
                        wrappedLines(say("went back to offset %s", offset), Colour.WARNING_TEXT));
                read.subList(turn, read.size()).forEach(each -> lines.add(line(each, false)));
                return lines;
            }
        }
        return List.of();
    }

    private List<CardPart> wrappedLines(String text, Colour colour) {
        return CardPart.Line.wrapped(
                drawing, text, TextStyle.STRONG, colour, CardNote.inner(width));
    }

    private static CardPart line(ReceivedRecord record, boolean isLost) {
        List<CardPart.Span> spans = new ArrayList<>();
        String offset = say("offset %s", NumberFormats.grouped(record.offset()));
        spans.add(new CardPart.Span(offset, TextStyle.BODY, Colour.TEXT));
        if (!record.key().isEmpty()) {
            spans.add(new CardPart.Span(record.key(), TextStyle.STRONG, Colour.TEXT));
        }
        if (isLost) {
            spans.add(new CardPart.Span(say("lost"), TextStyle.STRONG, Colour.DANGER_TEXT));
        }
        return new CardPart.Line(spans);
    }
}
