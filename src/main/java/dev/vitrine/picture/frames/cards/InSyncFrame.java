package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Draws a frame around the in-sync replicas: around their brokers' cards if the stage has one
/// partition, and otherwise around each of their rows.
public final class InSyncFrame {
    private static final double RADIUS = 16;
    private static final double EDGE = 2;
    private static final double WASH = 0.13;
    private static final double PADDING_MIN = 5;
    private static final double PADDING_MAX = 8;
    private static final double ROW_RADIUS = 7;
    private static final double ROW_WASH = 0.07;
    private static final double ROW_BAR = 3;

    /// The title of a row begins this far above the row.
    private static final double ROW_LIFT = 2;

    /// The position of the label on the frame, as a fraction of its width. The copy lines are to
    /// the right.
    private static final double WORDS_AT = 0.36;

    private final Replication replication;
    private final StageGeometry geometry;
    private final BrokerCards brokers;
    private final Placer placer;

    private InSyncFrame(
            Replication replication, StageGeometry geometry, BrokerCards brokers, Placer placer) {
        this.placer = placer;
        this.replication = replication;
        this.geometry = geometry;
        this.brokers = brokers;
    }

    /// @param below gets the frame, which lies below the wires and the cards
    /// @param above gets the frame's label
    public static void aroundCards(
            DrawingBuilder below,
            DrawingBuilder above,
            StageScene scene,
            StageGeometry geometry,
            BrokerCards brokers,
            Placer placer) {
        if (scene.allows(Sign.ISR)) {
            try (var _ = above.as(ShapeKey.of("in-sync"))) {
                Replication.ofOnly(scene)
                        .ifPresent(only ->
                                new InSyncFrame(only, geometry, brokers, placer)
                                        .draw(below, above));
            }
        }
    }

    private void draw(DrawingBuilder below, DrawingBuilder above) {
        List<List<Integer>> groups = groups();
        for (List<Integer> group : groups) {
            Box frame = around(group).inset(-padding());
            Colour colour = replication.inSyncColour();
            Paint wash = Paint.mix(colour, WASH, Colour.STAGE);
            below.add(
                    new Shape.Plate(frame, RADIUS, wash, Paint.of(colour), EDGE, Shape.Dash.SOLID));
            sign(above, group, frame.union(drawLabel(above, frame, text(groups, group))));
        }
        if (groups.isEmpty()) {
            noMembers(above);
        }
    }

    /// Draws the label without a frame if no in-sync replica has a card. The label stands at the
    /// broker for which the partition waits.
    private void noMembers(DrawingBuilder drawing) {
        Box card =
                replication.awaited().stream()
                        .flatMap(node -> Stream.ofNullable(brokers.card(node)))
                        .findFirst()
                        .orElse(geometry.cards().getFirst());
        Box box = drawLabel(drawing, card.inset(-padding()), replication.inSyncText());
        sign(drawing, List.of(), box);
        if (replication.partition().isOffline()) {
            drawing.sign(
                    "no-leader-" + replication.partition().id(),
                    replication.inSyncText(),
                    box,
                    SignMeaning.of(Sign.NO_LEADER, Colour.DANGER_TEXT, replication.subject()));
        }
    }

    /// The label of one frame. If there are several frames, the first lists the members, because a
    /// count would seem to apply to that frame alone.
    private String text(List<List<Integer>> groups, List<Integer> group) {
        if (groups.size() == 1 || replication.partition().isOffline()) {
            return replication.inSyncText();
        }
        return group.equals(groups.getFirst()) ? replication.membersText() : say("also in sync");
    }

    private Box drawLabel(DrawingBuilder drawing, Box frame, String whole) {
        String text = whole;
        if (replication.partition().isOffline() && drawing.pillWidth(text) > frame.width()) {
            text = say("no leader");
        }
        double x = frame.x() + Math.max(frame.width() * WORDS_AT, drawing.pillWidth(text) / 2);
        double y = Math.max(frame.y(), DrawingBuilder.PILL_HEIGHT / 2);
        Box line =
                new Box(
                        frame.x(),
                        y - DrawingBuilder.PILL_HEIGHT / 2,
                        frame.width(),
                        DrawingBuilder.PILL_HEIGHT);
        Box box =
                placer.find(
                                new Place(line, x, 0.5, false, Paint.of(Colour.STAGE)),
                                drawing.pillWidth(text),
                                line.height())
                        .orElse(null);
        return box == null
                ? frame
                : drawing.pill(
                        box.centreX(), box.centreY(), text, replication.inSyncTextColour(), true);
    }

    private void sign(DrawingBuilder drawing, List<Integer> group, Box box) {
        List<Subject> about = new ArrayList<>(List.of(replication.subject()));
        group.forEach(node -> about.add(replication.replica(node)));
        drawing.sign(
                "isr-"
                        + replication.partition().id()
                        + (group.isEmpty() ? "" : "@" + group.getFirst()),
                replication.inSyncText(),
                box,
                SignMeaning.of(Sign.ISR, replication.inSyncTextColour(), about));
    }

    /// Splits the in-sync brokers into groups that share a frame. A frame never includes the card
    /// of another broker.
    private List<List<Integer>> groups() {
        List<Integer> members =
                replication.partition().isr().stream()
                        .filter(node -> brokers.card(node) != null)
                        .sorted()
                        .toList();
        if (!members.isEmpty() && encloseNoOtherCard(members)) {
            return List.of(members);
        }
        List<List<Integer>> groups = new ArrayList<>();
        for (int node : members) {
            List<Integer> joined = new ArrayList<>(groups.isEmpty() ? List.of() : groups.getLast());
            joined.add(node);
            if (!groups.isEmpty() && encloseNoOtherCard(joined)) {
                groups.set(groups.size() - 1, joined);
            } else {
                groups.add(List.of(node));
            }
        }
        return groups;
    }

    private boolean encloseNoOtherCard(List<Integer> nodes) {
        return geometry.cards().stream().filter(around(nodes)::overlaps).count() == nodes.size();
    }

    private Box around(List<Integer> nodes) {
        return Box.union(
                nodes.stream().flatMap(node -> Stream.ofNullable(brokers.card(node))).toList());
    }

    /// The padding around the cards: just under half of the gap between two cards, within limits.
    private double padding() {
        List<Box> cards = geometry.cards();
        double gap = cards.size() < 2 ? 0 : cards.get(1).y() - cards.getFirst().bottom();
        return StageGeometry.clamp(Math.floor(gap / 2) - 1, PADDING_MIN, PADDING_MAX);
    }

    /// Whether a replica's row has a frame of its own.
    static boolean isAroundRow(Replication replication, int node) {
        StageScene scene = replication.scene();
        return scene.shows(Sign.ISR)
                && scene.partitions().size() > 1
                && replication.partition().replicas().size() > 1
                && replication.partition().isr().contains(node);
    }

    /// Marks one row as in sync.
    ///
    /// @param hasTitle whether the row has a title. An outline would cross its labels, so it gets a
    ///   bar at its left edge instead
    /// @return the background of the row
    static Paint aroundRow(
            DrawingBuilder drawing,
            Replication replication,
            int node,
            Box band,
            Colour ground,
            boolean hasTitle) {
        Colour colour = replication.inSyncColour();
        Paint wash = Paint.mix(colour, ROW_WASH, ground);
        if (hasTitle) {
            Box area =
                    new Box(band.x() + 1, band.y() - ROW_LIFT, band.width() - 2, band.height() - 1);
            Box bar = new Box(area.x(), area.y(), ROW_BAR, area.height());
            drawing.add(new Shape.Plate(area, ROW_BAR, wash, null, 0, Shape.Dash.SOLID));
            drawing.add(new Shape.Plate(bar, 1, Paint.of(colour), null, 0, Shape.Dash.SOLID));
        } else {
            drawing.add(
                    new Shape.Plate(
                            band.inset(1),
                            ROW_RADIUS,
                            wash,
                            Paint.of(colour),
                            1,
                            Shape.Dash.SOLID));
        }
        drawing.sign(
                "isr-" + replication.partition().id() + "@" + node,
                replication.inSyncText(),
                band,
                SignMeaning.of(
                        Sign.ISR, replication.inSyncTextColour(), replication.replica(node)));
        return wash;
    }
}
