package dev.vitrine.picture.frames;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Dims everything on a lesson's stage that the step does not point at.
///
/// A translucent plate covers the stage, and the shapes that the step points at are drawn above it.
/// The other shapes stay unchanged, so a change on the stage repaints only its own area.
record Dimming(List<Box> bright, List<Shape> grounds) {
    /// The opacity of the plate. A higher value would make dimmed text hard to read in the dark
    /// theme.
    private static final double SHARE = 0.35;

    /// How far shapes may reach out of the card or the row to which they belong.
    private static final double REACH = 6;

    private static final double RADIUS = 8;

    /// Adds the topics that a client or group uses, if the step points only at that client or
    /// group.
    static List<Subject> withTopics(List<Subject> pointedOut, Snapshot snapshot) {
        if (pointedOut.size() != 1) {
            return pointedOut;
        }
        Stream<Subject> topics =
                snapshot.clients().stream()
                        .filter(client ->
                                pointedOut.contains(new Subject.OfClient(client.name()))
                                        || pointedOut.contains(new Subject.OfGroup(client.group())))
                        .flatMap(client -> client.topics().stream())
                        .distinct()
                        .map(Subject.OfTopic::new);
        return Stream.concat(pointedOut.stream(), topics).toList();
    }

    /// @param pointedOut the elements of `Rings`
    /// @param elements all elements of the cards' layer
    /// @param cards the bounds of the broker cards, whose rows are `pitch` high; empty in the grid
    static Dimming of(
            List<DrawnElement> pointedOut,
            List<DrawnElement> elements,
            StageScene scene,
            List<Box> cards,
            double pitch) {
        List<Box> bright = new ArrayList<>();
        List<Shape> grounds = new ArrayList<>();
        for (DrawnElement ring : pointedOut) {
            Box box = ring.bounds();
            for (int i = 0; i < cards.size(); i++) {
                Box card = cards.get(i);
                boolean isRow = card.contains(box.centreX(), box.centreY()) && !box.contains(card);
                int rows = scene.rowsOn(scene.brokers().get(i).id()).size();
                if (isRow && box.height() > (rows - 0.5) * pitch) {
                    // The step points at all rows, so the card's header stays bright too.
                    box = card.inset(-REACH / 2);
                } else if (isRow) {
                    Paint ground = Paint.of(scene.stateOf(scene.brokers().get(i)).fill());
                    grounds.add(new Shape.Plate(box, RADIUS, ground, null, 0, Shape.Dash.SOLID));
                }
            }
            bright.add(box);
        }
        if (!bright.isEmpty()) {
            elements.stream()
                    .filter(Pulsing::isOfTurn)
                    .map(DrawnElement::bounds)
                    .forEach(bright::add);
            elements.stream().flatMap(each -> betweenCards(each, cards)).forEach(bright::add);
        }
        return new Dimming(bright, grounds);
    }

    /// The bounds of a sign between the cards; empty for other elements. Such a sign overlaps the
    /// cards and must stay bright, or a bright card would cover a part of its label.
    private static Stream<Box> betweenCards(DrawnElement element, List<Box> cards) {
        Sign sign = element.value() instanceof SignMeaning meaning ? meaning.sign() : null;
        Box box = element.bounds();
        if (sign == null || cards.stream().anyMatch(card -> card.contains(box))) {
            return Stream.empty();
        }
        if (sign == Sign.ISR) {
            return Stream.of(new Box(box.x(), box.y(), box.width(), DrawingBuilder.PILL_HEIGHT));
        }
        return sign == Sign.COPY_LINE || sign == Sign.BARRIER ? Stream.of(box) : Stream.empty();
    }

    /// The shapes of all layers in paint order, with the dimming plate below the bright shapes.
    ///
    /// @param layers from bottom to top
    Drawing apply(List<Drawing> layers) {
        Drawing first = layers.getFirst();
        List<Shape> shapes = new ArrayList<>();
        List<ShapeKey> keys = new ArrayList<>();
        List<Shape> above = new ArrayList<>();
        List<ShapeKey> keysAbove = new ArrayList<>();
        for (Drawing layer : layers) {
            for (int i = 0; i < layer.shapes().size(); i++) {
                boolean isAbove = !bright.isEmpty() && isBright(layer.shapes().get(i));
                (isAbove ? above : shapes).add(layer.shapes().get(i));
                (isAbove ? keysAbove : keys).add(layer.keys().get(i));
            }
        }
        if (!bright.isEmpty()) {
            Box stage = new Box(0, 0, first.width(), first.height());
            Shape plate =
                    new Shape.Plate(stage, 0, Paint.of(Colour.STAGE), null, 0, Shape.Dash.SOLID);
            shapes.add(new Shape.Translucent(SHARE, List.of(plate)));
            shapes.addAll(grounds);
            keys.addAll(Collections.nCopies(1 + grounds.size(), ShapeKey.NONE));
            shapes.addAll(above);
            keys.addAll(keysAbove);
        }
        return new Drawing(first.width(), first.height(), shapes, List.of(), keys);
    }

    private boolean isBright(Shape shape) {
        if (shape instanceof Shape.Wire wire) {
            return isBright(wire.x1(), wire.y1()) && isBright(wire.x2(), wire.y2());
        }
        Box box = shape.bounds();
        return bright.stream().anyMatch(each -> each.inset(-REACH).contains(box));
    }

    private boolean isBright(double x, double y) {
        return bright.stream().anyMatch(each -> each.inset(-REACH).contains(x, y));
    }
}
