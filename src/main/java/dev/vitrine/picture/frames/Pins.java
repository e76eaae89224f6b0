package dev.vitrine.picture.frames;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.Shift;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Callout;
import dev.vitrine.picture.signs.Dropped;
import dev.vitrine.picture.signs.PinArrow;

import java.util.List;
import java.util.Optional;

/// Draws a lesson's pins on top of a finished drawing. The player passes a pin on only when the
/// facts of its step hold.
public final class Pins {

    private static final double WIDTH_MAX = 260;

    /// The padding and line width of the frame around the records that a pin refers to.
    private static final double FRAME = 2;

    private static final double FRAME_RADIUS = 7;

    private static final double INTO_BROKER = 26;

    /// The bounds and role of the element to which a pin is attached.
    private record End(Box box, DrawnElement.Role role) {
        /// The box at which an arrow ends. For a broker it lies inside the card, because an arrow
        /// that ends outside could mean the neighbouring broker.
        Box forArrow() {
            return role == DrawnElement.Role.BROKER
                    ? box.inset(Math.min(INTO_BROKER, box.height() / 3))
                    : box;
        }
    }

    private Pins() {}

    /// Adds the pins to a chart that replaces the brokers.
    public static Drawing onChart(Drawing chart, StageScene scene, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        new Shift(0, 0).copy(chart, "", drawing);
        Box area = new Box(0, 0, chart.width(), chart.height());
        draw(new Callout(drawing, new TakenPlaces(drawing), area), chart, scene);
        return drawing.drawing(chart.width(), chart.height());
    }

    static void draw(Callout callout, Drawing stage, StageScene scene) {
        DrawingBuilder drawing = callout.drawing();
        List<Reference> pins = scene.pins();
        for (int i = 0; i < pins.size(); i++) {
            Reference pin = pins.get(i);
            List<End> ends =
                    pin.ends().stream()
                            .flatMap(end -> end(end, stage, scene.snapshot()).stream())
                            .toList();
            if (ends.isEmpty() || ends.size() < pin.ends().size()) {
                continue;
            }
            for (End end : ends) {
                if (end.role == DrawnElement.Role.RECORD || isEmptyLog(end, stage)) {
                    drawing.add(
                            new Shape.Plate(
                                    end.box.inset(-FRAME),
                                    FRAME_RADIUS,
                                    null,
                                    Paint.of(Colour.ACCENT),
                                    FRAME,
                                    Shape.Dash.SOLID));
                }
            }
            try (var _ = drawing.as(ShapeKey.of("pin-" + i))) {
                String text = drawing.fit(pin.phrase(), WIDTH_MAX, TextStyle.STRONG);
                End start = ends.getFirst();
                Optional<Box> onArrow =
                        ends.size() == 1
                                ? Optional.empty()
                                : new PinArrow(
                                                callout,
                                                start.forArrow(),
                                                ends.getLast().forArrow(),
                                                otherBrokers(ends, stage))
                                        .draw(text, Colour.ACCENT);
                SignMeaning meaning =
                        new SignMeaning(
                                Sign.PIN, false, pin.subjects(), pin.offsets(), Colour.ACCENT);
                if (ends.size() > 1 && onArrow.isEmpty()) {
                    drawing.add(
                            new Dropped(meaning, Dropped.DropReason.NO_ARROW).element("pin-" + i));
                }
                drawing.sign(
                        "pin-" + i,
                        text,
                        onArrow.orElseGet(() -> beside(start, text, callout, stage)),
                        meaning);
            }
        }
    }

    /// Whether the end is a log without records. Such a log needs a frame, because it has no edge
    /// for a pin to point to.
    private static boolean isEmptyLog(End end, Drawing stage) {
        return end.role == DrawnElement.Role.REPLICA
                && stage.elements().stream()
                        .noneMatch(each ->
                                each.role() == DrawnElement.Role.RECORD
                                        && each.bounds().overlaps(end.box));
    }

    private static List<Box> otherBrokers(List<End> ends, Drawing stage) {
        return stage.elements().stream()
                .filter(each -> each.role() == DrawnElement.Role.BROKER)
                .map(DrawnElement::bounds)
                .filter(card -> ends.stream().noneMatch(end -> card.overlaps(end.box)))
                .toList();
    }

    private static Box beside(End thing, String text, Callout callout, Drawing stage) {
        if (thing.role == DrawnElement.Role.RECORD) {
            return callout.drawAtRecords(thing.box, text, Colour.ACCENT);
        }
        Callout own = new Callout(callout.drawing(), callout.taken().forOneSign(), callout.area());
        if (thing.role == DrawnElement.Role.CLIENT) {
            // Avoid the cards of other clients: there the pin would seem to refer to them.
            stage.elements().stream()
                    .filter(each -> each.role() == thing.role && !each.bounds().equals(thing.box))
                    .forEach(each -> own.taken().reserve(each.bounds()));
        }
        boolean isLog = thing.role == DrawnElement.Role.REPLICA;
        return existingLabelBounds(text, thing.box, stage)
                .orElseGet(() -> own.draw(thing.box, isLog, text, Colour.ACCENT));
    }

    /// The bounds of a label inside `thing` that already has the pin's text; empty if there is
    /// none.
    private static Optional<Box> existingLabelBounds(String word, Box thing, Drawing stage) {
        return stage.labels().stream()
                .filter(label -> label.text().equalsIgnoreCase(word) && thing.contains(label.box()))
                .map(label -> label.box().inset(-FRAME))
                .findFirst();
    }

    /// Finds the element at one end of a pin; empty if it is not drawn. Of several replicas, the
    /// leader represents the partition.
    private static Optional<End> end(Reference thing, Drawing stage, Snapshot snapshot) {
        List<DrawnElement> all = ReferencedElements.of(thing, stage.elements()).elements();
        List<DrawnElement> leading =
                all.stream().filter(each -> isOfLeader(each, snapshot)).toList();
        List<DrawnElement> meant = leading.isEmpty() ? all : leading;
        if (meant.isEmpty()) {
            return Optional.empty();
        }
        DrawnElement first = meant.getFirst();
        return Optional.of(
                thing.sign() == Sign.RECORDS
                        ? new End(
                                Box.union(meant.stream().map(DrawnElement::bounds).toList()),
                                DrawnElement.Role.RECORD)
                        : new End(first.bounds(), first.role()));
    }

    private static boolean isOfLeader(DrawnElement element, Snapshot snapshot) {
        if (element.subject() instanceof Subject.OfReplica(String topic, int number, int node)) {
            PartitionView partition = snapshot.partition(topic, number);
            return partition != null && partition.leader() == node;
        }
        return false;
    }
}
