package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.RecordNoun;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// Draws `retention.bytes` as a ruler below the newest records that fit into the limit. Older
/// records may remain, because Kafka deletes only whole segments. A step that refers only to other
/// signs has no ruler.
record SizeRuler(LinesAroundLog lines, StageScene scene) {
    private static final double WIDTH = 2;
    private static final double END = 6;

    /// @param free the candidate lines, the preferred line first
    void draw(List<Box> free) {
        ReplicaView log = lines.log().row().log();
        TopicView topic = scene.snapshot().topic(log.id().topic());
        SignMeaning meaning = SignMeaning.of(Sign.SIZE_LIMIT, Colour.WARNING_TEXT, lines.replica());
        if (topic == null
                || !(scene.stepReferences().isEmpty() || scene.refersTo(meaning))
                || !scene.allows(Sign.SIZE_LIMIT)
                || !topic.configs().getOrDefault("cleanup.policy", "delete").equals("delete")) {
            return;
        }
        long limit = topic.limit("retention.bytes");
        if (limit > 0 && free.stream().noneMatch(line -> draw(line, topic, meaning))) {
            String size = NumberFormats.kilobytes(limit);
            lines.addIfReferenced(
                    scene.note(
                            lines.log().row().id("size-limit"),
                            Note.Look.FILLED_PILL,
                            meaning,
                            say("size limit: %s (retention.bytes)", size),
                            say("size limit: %s", size)));
        }
    }

    /// @return false if the size of the records is not known, or the line has no room
    private boolean draw(Box line, TopicView topic, SignMeaning meaning) {
        ReplicaView log = lines.log().row().log();
        long size = recordBytes(topic.name());
        long records = size == 0 ? 0 : topic.limit("retention.bytes") / size;
        long from = Math.max(log.logStartOffset(), log.logEndOffset() - records);
        OffsetWindow window = lines.track().window();
        if (records == 0 || !window.shows(from) || from + records > window.to()) {
            return false;
        }
        Box span = lines.at(line, from, from + records);
        String noun = RecordNoun.of(topic.name(), records);
        String number = NumberFormats.grouped(records);
        DrawingBuilder drawing = lines.drawing();
        String text =
                Stream.of(
                                say("size limit: %s %s", number, noun),
                                say("size limit: %s", number),
                                say("limit: %s", number))
                        .filter(each -> drawing.pillWidth(each) <= span.width())
                        .findFirst()
                        .orElse(say("limit: %s", number));
        Box whole =
                span.union(
                        LinesAroundLog.in(
                                span,
                                span.centreX() - drawing.pillWidth(text) / 2,
                                drawing.pillWidth(text)));
        if (!lines.take(whole)) {
            return false;
        }
        Colour colour = meaning.colour();
        double y = span.centreY();
        drawing.add(new Shape.Line(span.x(), y, span.right(), y, WIDTH, Paint.of(colour)));
        for (double x : List.of(span.x(), span.right())) {
            drawing.add(new Shape.Line(x, y - END, x, y + END, WIDTH, Paint.of(colour)));
        }
        drawing.pill(span.centreX(), y, text, colour, true);
        drawing.sign(
                lines.log().row().id("size-limit"), text, span, meaning.at(from, from + records));
        explainWholeSegment(line, from);
        return true;
    }

    /// Adds a label that explains why the records between the start of their segment and the ruler
    /// are not deleted yet.
    private void explainWholeSegment(Box line, long ruler) {
        List<Long> bases = lines.log().row().log().segments();
        long base = bases.stream().filter(at -> at <= ruler).reduce(ruler, (_, next) -> next);
        if (base == ruler || !lines.track().window().shows(base)) {
            return;
        }
        String text = say("a segment goes only as a whole");
        double width = lines.drawing().width(text, TextStyle.STRONG);
        Box box = LinesAroundLog.in(line, lines.track().cell(ruler).x() - 2 * END - width, width);
        if (scene.has(Feature.SEGMENT_WORDS) && lines.take(box)) {
            Paint on = lines.track().on();
            lines.drawing().label(box.x(), box.centreY(), text, TextStyle.STRONG, Colour.TEXT, on);
        }
    }

    /// The record size in bytes that all producers of a topic use; 0 if they differ or it is
    /// unknown.
    private long recordBytes(String topic) {
        List<Long> sizes =
                scene.snapshot().clients().stream()
                        .filter(client -> client.produces() && client.topics().contains(topic))
                        .map(client -> number(client.settings().get("bytes")))
                        .distinct()
                        .toList();
        return sizes.size() == 1 ? sizes.getFirst() : 0;
    }

    private static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
