package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.wire.WireDrawing;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Draws requests and responses between the lifelines: an arrow to the node when it received the
/// request, and one back when it responded. Requests that belong to the selection are highlighted.
final class TimelineArrows {
    private static final double HEAD = 4;
    private static final double REACH = 3;

    private final DrawingBuilder drawing;
    private final TimeAxis axis;
    private final LabelPlacer labels;
    private final DrawingInput input;

    private final List<Arrow> arrows;

    /// @param levels the y coordinate of each lifeline, by its key
    TimelineArrows(
            DrawingBuilder drawing,
            TimeAxis axis,
            LabelPlacer labels,
            DrawingInput input,
            TimelineTraffic traffic,
            Map<String, Double> levels) {
        this.drawing = drawing;
        this.axis = axis;
        this.labels = labels;
        this.input = input;

        this.arrows = traffic.arrows(levels, new Related(input.selection(), input.snapshot()));
    }

    void draw() {
        arrows.forEach(this::arrow);
    }

    /// @param isLit whether the request belongs to the selection; always true when nothing is
    ///   selected
    record Arrow(Message message, double fromY, double toY, boolean isLit) {}

    /// Decides which requests belong to the selection.
    record Related(@Nullable Subject selection, Snapshot snapshot) {
        boolean lights(Message message) {
            return switch (selection) {
                case Subject.OfNode(int node) -> message.to() == node || message.fromNode() == node;
                case Subject.OfClient(String client) -> message.from().equals(client);
                case Subject.OfPartition(String topic, int partition) ->
                        isAbout(message, topic, partition);
                case Subject.OfReplica(String topic, int partition, int _) ->
                        isAbout(message, topic, partition);
                case Subject.OfTopic(String topic) ->
                        message.about().stream().anyMatch(id -> id.topic().equals(topic));
                case Subject.OfGroup(String group) -> isOf(group, message);
                case Subject.OfMember(String group, String _) -> isOf(group, message);
                case Subject.OfMessage(long seq) -> message.seq() == seq;
                case null -> true;
                case Subject.OfFrame _, Subject.OfCluster _ -> true;
            };
        }

        private static boolean isAbout(Message message, String topic, int partition) {
            return message.about().stream()
                    .anyMatch(id -> id.partition() == partition && id.topic().equals(topic));
        }

        private boolean isOf(String name, Message message) {
            Snapshot.GroupView group = snapshot.group(name);
            return group != null
                    && group.members().stream()
                            .anyMatch(member -> member.clientId().equals(message.from()));
        }
    }

    private void arrow(Arrow arrow) {
        Message message = arrow.message();
        double asked = axis.x(message.atMs());
        boolean isSelected = input.selection() instanceof Subject.OfMessage && arrow.isLit();
        double share = arrow.isLit() ? 1 : 0.25;
        Colour colour = isSelected ? Colour.TEXT : Colour.ACCENT;
        boolean ended = message.outcome() != RequestOutcome.WAITING;
        double answered = ended ? axis.x(message.endedAtMs()) : axis.x(input.nowMs());
        service(arrow, asked, Math.min(answered, axis.right()), ended);
        double top = Math.min(arrow.fromY(), arrow.toY());
        double bottom = Math.max(arrow.fromY(), arrow.toY());
        if (asked >= axis.left() && asked <= axis.right()) {
            line(asked, arrow.fromY(), arrow.toY(), Paint.mix(colour, share, Colour.STAGE), false);
        }
        if (message.outcome() == RequestOutcome.ANSWERED
                && answered >= axis.left()
                && answered <= axis.right()) {
            Colour back = message.isError() ? Colour.DANGER : Colour.GOOD;
            line(
                    answered,
                    arrow.toY(),
                    arrow.fromY(),
                    Paint.mix(back, share, Colour.STAGE),
                    message.isError());
        }
        if (message.isError()) {
            double x = Math.clamp(answered, axis.left(), axis.right());
            cross(drawing, x, (top + bottom) / 2, Paint.mix(Colour.DANGER, share, Colour.STAGE));
        }
        String tip = axis.exactTime(message.atMs()) + "  " + WireDrawing.text(message);
        clickable("arrow-" + message.seq(), message, tip, asked, top, bottom);
        if (ended && answered - asked > 2 * REACH) {
            clickable("answer-" + message.seq(), message, tip, answered, top, bottom);
        }
    }

    private void clickable(
            String id, Message message, String tip, double x, double top, double bottom) {
        if (x >= axis.left() && x <= axis.right()) {
            drawing.add(
                    new DrawnElement(
                            id,
                            DrawnElement.Role.NOTE,
                            message.api(),
                            message.isError() ? "ERROR" : message.outcome().name(),
                            tip,
                            new Box(x - REACH, top + REACH, 2 * REACH, bottom - top - 2 * REACH),
                            new Subject.OfMessage(message.seq())));
        }
    }

    /// Draws a bar for the request's time at the node; a dashed outline while there is no response.
    private void service(Arrow arrow, double asked, double answered, boolean ended) {
        double left = Math.max(axis.left(), asked);
        if (answered - left < 2) {
            return;
        }
        Box box = new Box(left, arrow.toY() - 4, answered - left, 8);
        Paint edge = Paint.mix(Colour.ACCENT, arrow.isLit() ? 0.8 : 0.25, Colour.STAGE);
        drawing.add(
                ended
                        ? new Shape.Plate(
                                box,
                                2,
                                Paint.mix(Colour.ACCENT, arrow.isLit() ? 0.35 : 0.1, Colour.STAGE),
                                null,
                                0,
                                Shape.Dash.SOLID)
                        : new Shape.Plate(box, 2, null, edge, 1, Shape.Dash.DASHED));
    }

    private void line(double x, double fromY, double toY, Paint paint, boolean dashed) {
        drawing.add(
                dashed
                        ? new Shape.Wire(x, fromY, x, toY, 1.2, paint, Shape.Dash.DASHED)
                        : new Shape.Line(x, fromY, x, toY, 1.2, paint));
        double back = toY > fromY ? -HEAD : HEAD;
        drawing.add(new Shape.Line(x, toY, x - HEAD * 0.7, toY + back, 1.2, paint));
        drawing.add(new Shape.Line(x, toY, x + HEAD * 0.7, toY + back, 1.2, paint));
    }

    static void cross(DrawingBuilder drawing, double x, double y, Paint paint) {
        drawing.add(new Shape.Icon(Shape.Glyph.CROSS, new Box(x - 5, y - 5, 10, 10), paint));
    }

    /// Labels the arrows where the labels fit: errors first, then the selection, then the newest.
    void name(double pitch) {
        List<Arrow> byWeight = new ArrayList<>(arrows.reversed());
        byWeight.sort((a, b) -> Integer.compare(weight(b), weight(a)));
        for (Arrow arrow : byWeight) {
            Message message = arrow.message();
            double x = axis.x(message.isError() ? message.endedAtMs() : message.atMs());
            double toward = arrow.toY() < arrow.fromY() ? -pitch : pitch;
            double y = arrow.fromY() + toward / 2;
            if (arrow.isLit() || message.isError()) {
                String words = message.isError() ? error(message) : message.api();
                Colour colour = message.isError() ? Colour.DANGER_TEXT : Colour.TEXT;
                labels.write(x + 8, y, words, TextStyle.SMALL, colour);
            }
        }
    }

    private static String error(Message message) {
        if (message.injected()) {
            // "injected" comes first, because a long label is cut at its end.
            return say("injected: %s", message.api() + " " + message.error());
        }
        return message.api()
                + " "
                + (message.outcome() == RequestOutcome.CUT
                        ? say("connection lost")
                        : message.error());
    }

    private static int weight(Arrow arrow) {
        return (arrow.message().isError() ? 2 : 0) + (arrow.isLit() ? 1 : 0);
    }
}
