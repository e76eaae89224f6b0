package dev.vitrine.picture.frames.wires;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.WrappedPill;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Draws the wire of each refused client, labelled with the missing permission or the failed login.
/// The wire ends at a barrier before the broker.
public record RefusedLines(
        DrawingBuilder drawing,
        StageScene scene,
        StageGeometry geometry,
        BrokerCards brokers,
        ClientPlaces places,
        TakenPlaces taken) {
    /// The width that the label needs between clients and brokers.
    public static final double GAP = 136;

    private static final double SPACING = 4;
    private static final double BAR = 26;

    /// The distance from the label to the broker, for the wire's curve and the barrier.
    private static final double BEND = 24;

    /// Whether a side needs the width `GAP`. A lesson with ACLs always reserves it, so that no card
    /// moves.
    public static boolean needsRoom(StageScene scene, boolean atLeft) {
        Rights rights = scene.snapshot().rights();
        if (scene.has(Feature.STEADY_ROOM)
                && (scene.chapterNeeds().hasRights() || !rights.acls().isEmpty())) {
            return true;
        }
        return !rights.denials().isEmpty()
                && scene.clients().stream()
                        .anyMatch(client ->
                                rights.denials().containsKey(client.name())
                                        && atLeft == (client.produces() || !client.consumes()));
    }

    public void draw() {
        Map<String, Denial> denials = scene.snapshot().rights().denials();

        for (ClientView client : denials.isEmpty() ? List.<ClientView>of() : scene.clients()) {
            Denial denial = denials.get(client.name());
            if (denial != null) {
                try (var _ = drawing.as(ShapeKey.of("refusal-" + client.name()))) {
                    draw(client.name(), client.topics(), denial);
                }
            }
        }
    }

    private void draw(String client, List<String> topics, Denial denial) {
        boolean atLeft = places.left(client) != null;
        Box own = atLeft ? places.left(client) : places.reader(client);
        if (own == null) {
            return;
        }
        double toBrokers = atLeft ? 1 : -1;
        double from = atLeft ? geometry.clients().right() : geometry.groups().x();
        double to = atLeft ? geometry.brokers().x() : geometry.brokers().right();
        WrappedPill pill = label(denial, Math.abs(to - from) - BEND - SPACING);
        double y = Math.round(own.centreY());
        Box box =
                pill.at(
                        atLeft ? from + SPACING : from - SPACING - pill.width(),
                        Math.max(0, y - pill.height() / 2));
        if (!taken.hasNoText(box)) {
            return;
        }
        double barX = to - toBrokers * LineMarks.BAR_WIDTH;
        double endY = endY(denial, topics, y);
        Paint red = Paint.of(Colour.DANGER);
        drawing.add(
                new Shape.Line(
                        atLeft ? own.right() : own.x(),
                        y,
                        from + toBrokers * SPACING,
                        y,
                        LineMarks.PEN,
                        red));
        drawing.add(
                atLeft
                        ? new Shape.Wire(
                                box.right(), y, barX, endY, LineMarks.PEN, red, Shape.Dash.SOLID)
                        : new Shape.Wire(
                                barX, endY, box.x(), y, LineMarks.PEN, red, Shape.Dash.SOLID));
        LineMarks.bar(drawing, LineMarks.barAt(barX, endY, BAR), Colour.DANGER);
        pill.draw(drawing, box, Colour.DANGER_TEXT, true);
        Subject subject = new Subject.OfClient(client);
        drawing.add(
                new DrawnElement(
                                "refused-" + client,
                                DrawnElement.Role.NOTE,
                                pill.text(),
                                "REFUSED",
                                pill.text(),
                                box,
                                subject)
                        .with(SignMeaning.of(Sign.REFUSED, Colour.DANGER_TEXT, subject)));
    }

    /// The y at which the wire ends: at the topic's row, clear of the other wires to that row, or
    /// else at the nearest point of the broker's card.
    ///
    /// @param topics the client's topics. Beside the row of another topic, the wire would seem to
    ///   mean that topic
    private double endY(Denial denial, List<String> topics, double y) {
        Box card = brokers.card(denial.node());
        if (card == null) {
            return y;
        }
        List<PartitionView> rows = scene.rowsOn(denial.node());
        Predicate<PartitionView> isDenied =
                row -> denial instanceof Denial.OfRight right && right.isOfTopic(row.id().topic());
        boolean namesRow = rows.stream().anyMatch(isDenied);
        for (PartitionView row : rows) {
            if (namesRow
                    ? isDenied.test(row)
                    : rows.size() > 1 && topics.contains(row.id().topic())) {
                double middle = brokers.wireY(denial.node(), row.id());
                return geometry.level() == ZoomLevel.RECORDS
                        ? middle + Math.copySign(BAR / 2 + SPACING, y - middle)
                        : middle;
            }
        }
        return StageGeometry.clamp(y, card.y() + BAR, card.bottom() - BAR);
    }

    private WrappedPill label(Denial denial, double width) {
        List<String> whole =
                switch (denial) {
                    case Denial.OfLogin login when login.why() instanceof Reason.PasswordWrong ->
                            Stream.concat(
                                            Stream.of(say("login failed")),
                                            WrappedPill.of(drawing, say("wrong password"), width)
                                                    .lines()
                                                    .stream())
                                    .toList();
                    case Denial.OfLogin _ -> List.of(say("refused"), say("login failed"));
                    case Denial.OfRight right ->
                            List.of(
                                    say("refused"),
                                    say("missing right:"),
                                    say("%s on", right.right()),
                                    say(right.resource()));
                };
        List<String> lines =
                whole.stream()
                        .map(line ->
                                drawing.fit(line, width - drawing.pillWidth(""), TextStyle.STRONG))
                        .toList();
        return new WrappedPill(
                say(denial.message()),
                lines,
                lines.stream().mapToDouble(drawing::pillWidth).max().orElse(0));
    }
}
