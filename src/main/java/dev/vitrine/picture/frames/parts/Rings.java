package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Draws a ring and an arrow for each subject that a lesson points at. A partition or a topic gets
/// a ring on every card that has one of its replicas.
public final class Rings {
    private static final double SPACING = 3;
    private static final double WIDTH = 2;
    private static final double RADIUS = 8;
    private static final double ARROW = 13;

    private Rings() {}

    /// @param elements all elements of the drawing
    public static void draw(
            DrawingBuilder drawing, List<DrawnElement> elements, List<Subject> pointedOut) {
        for (Subject thing : pointedOut) {
            parts(thing, elements).forEach((id, parts) -> ring(drawing, id, parts));
        }
    }

    /// The elements that share a ring, by the ring's id.
    private static Map<String, List<DrawnElement>> parts(
            Subject thing, List<DrawnElement> elements) {
        Map<String, List<DrawnElement>> parts = new LinkedHashMap<>();
        for (DrawnElement element : elements) {
            if (isThing(element) && thing.equals(element.subject())) {
                parts.put("ring-" + element.id(), List.of(element));
            } else if (element.role() == DrawnElement.Role.REPLICA
                    && element.subject() instanceof Subject.OfReplica replica
                    && isPart(replica, thing)) {
                parts.computeIfAbsent(
                                "ring-" + name(thing) + "@" + replica.node(),
                                _ -> new ArrayList<>())
                        .add(element);
            }
        }
        if (parts.isEmpty()) {
            // The layout of topics and programs draws no replicas, and there a card may stand for a
            // group.
            List<DrawnElement> others = ReferencedElements.ofThing(thing, elements);
            if (!others.isEmpty()) {
                String id =
                        thing instanceof Subject.OfClient(String client)
                                ? "client-" + client
                                : name(thing) + "@";
                parts.put("ring-" + id, others);
            }
        }
        return parts;
    }

    private static boolean isThing(DrawnElement element) {
        return switch (element.role()) {
            case BROKER, CLIENT, GROUP -> true;
            default -> false;
        };
    }

    private static boolean isPart(Subject.OfReplica replica, Subject thing) {
        return switch (thing) {
            case Subject.OfPartition(String topic, int partition) ->
                    replica.topic().equals(topic) && replica.partition() == partition;
            case Subject.OfTopic(String topic) -> replica.topic().equals(topic);
            case Subject.OfNode _,
                    Subject.OfReplica _,
                    Subject.OfClient _,
                    Subject.OfGroup _,
                    Subject.OfMember _,
                    Subject.OfMessage _,
                    Subject.OfFrame _,
                    Subject.OfCluster _ ->
                    false;
        };
    }

    private static String name(Subject thing) {
        return thing instanceof Subject.OfPartition(String topic, int partition)
                ? topic + "-" + partition
                : thing instanceof Subject.OfTopic(String topic) ? topic : thing.toString();
    }

    private static void ring(DrawingBuilder drawing, String id, List<DrawnElement> parts) {
        DrawnElement first = parts.getFirst();
        // Cards have a margin for the ring, but rows do not.
        double spacing = first.role() == DrawnElement.Role.REPLICA ? 0 : SPACING;
        Box box = Box.union(parts.stream().map(DrawnElement::bounds).toList()).inset(-spacing);
        Paint colour = Paint.of(Colour.TEXT);
        drawing.add(new Shape.Plate(box, RADIUS, null, colour, WIDTH, Shape.Dash.SOLID));
        drawing.add(
                new Shape.Icon(
                        Shape.Glyph.TRIANGLE,
                        new Box(box.x() - ARROW - SPACING, box.centreY() - ARROW / 2, ARROW, ARROW),
                        colour));
        drawing.add(
                new DrawnElement(
                        id,
                        DrawnElement.Role.NOTE,
                        "",
                        say("POINTED OUT"),
                        say("The lesson points here. %s", first.tip()),
                        box,
                        first.subject()));
    }
}
