package dev.vitrine.picture.motion;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Animates one layer of the stage from any drawing to the next, matching shapes by their
/// [ShapeKey]s. A shape that both drawings have moves and changes its colour. The others fade:
/// first the old ones out, and then the new ones in.
///
/// Each shape has its own start time. So a change during an animation begins at the shape's current
/// position, and does not disturb the other shapes.
final class MovingShapes {

    /// The shares of the animation's time at which old shapes have faded out, and new ones begin to
    /// fade in.
    private static final double FADED_OUT = 0.3;

    private static final double FADES_IN = 0.55;

    /// Matches a number beside a word. A label keeps its identity when only such a number changes.
    private static final Pattern COUNT = Pattern.compile("(?<= )\\d[\\d.]*|^\\d+(?= )");

    /// Identifies a shape across drawings.
    ///
    /// @param kind the text of a label, the glyph of an icon, or else the class of the shape
    /// @param number counts the shapes with the same key and kind
    private record Id(String keyId, Object kind, int number) {}

    private record Time(long beganMs, long lengthMs) {

        double way(long frameMs) {
            return frameMs < beganMs ? 1 : Math.min(1, (double) (frameMs - beganMs) / lengthMs);
        }
    }

    /// @param from null for a shape that fades in
    private record Movement(@Nullable Shape from, Time time) {}

    /// A shape that fades out.
    ///
    /// @param after the shape just below it in paint order; null if it is the lowest
    private record Leaving(Id id, Shape shape, @Nullable Id after, Time time) {}

    private record ElementMovement(Box from, Time time) {}

    private Drawing goal = Drawing.EMPTY;

    /// The ids of the goal's shapes, in order. Valid only during an animation.
    private List<Id> ids = List.of();

    private Map<Id, Movement> movements = new HashMap<>();
    private final List<Leaving> leaving = new ArrayList<>();
    private final Map<String, ElementMovement> elements = new HashMap<>();

    boolean isMoving() {
        return !movements.isEmpty() || !leaving.isEmpty() || !elements.isEmpty();
    }

    /// Shows a drawing at once.
    void jumpTo(Drawing there) {
        goal = there;
        movements.clear();
        leaving.clear();
        elements.clear();
    }

    /// Shows a drawing at once, apart from the shapes that are moving. They get their new goals.
    void update(Drawing there) {
        goal = there;
        if (isMoving()) {
            ids = idsOf(there);
            movements.keySet().retainAll(new HashSet<>(ids));
        }
    }

    /// Begins to animate each shape that is different in the new drawing.
    void moveTo(Drawing there, long frameMs, long lengthMs) {
        Time time = new Time(frameMs, lengthMs);
        List<Id> oldIds = isMoving() ? ids : idsOf(goal);
        Map<Id, Shape> oldGoals = new HashMap<>();
        for (int i = 0; i < oldIds.size(); i++) {
            oldGoals.put(oldIds.get(i), goal.shapes().get(i));
        }
        ids = idsOf(there);
        Set<String> oldKeyIds = oldIds.stream().map(Id::keyId).collect(Collectors.toSet());
        Map<Id, Movement> next = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            Id id = ids.get(i);
            Shape old = oldGoals.remove(id);
            Movement running = movements.get(id);
            if (old == null && id.kind instanceof Shape.Glyph && oldKeyIds.contains(id.keyId)) {
                // Show the icon of a new state at once, because some users cannot see the change of
                // colour.
                leaving.removeIf(each -> each.id.equals(id));
            } else if (old == null) {
                next.put(id, new Movement(cancelFadeOut(id), time));
            } else if (!old.equals(there.shapes().get(i))
                    && (running == null || running.from != null)) {
                next.put(id, new Movement(place(old, running, frameMs), time));
            } else if (running != null) {
                next.put(id, running);
            }
        }
        fadeOut(oldIds, oldGoals, time);
        moveElements(there, time);
        movements = next;
        goal = there;
    }

    /// Cancels a shape's fade-out, and returns the shape, so that it moves on from its old
    /// position. Null for a new shape.
    private @Nullable Shape cancelFadeOut(Id id) {
        Leaving back = leaving.stream().filter(each -> each.id.equals(id)).findFirst().orElse(null);
        leaving.remove(back);
        return back == null ? null : back.shape;
    }

    /// @param gone the shapes that the new drawing does not have
    private void fadeOut(List<Id> oldIds, Map<Id, Shape> gone, Time time) {
        Id below = null;
        for (Id id : oldIds) {
            Shape shape = gone.get(id);
            Movement running = movements.get(id);
            if (shape == null) {
                below = id;
            } else if (running == null || running.from != null) {
                leaving.add(new Leaving(id, place(shape, running, time.beganMs), below, time));
            }
        }
    }

    private void moveElements(Drawing there, Time time) {
        Map<String, DrawnElement> before = new HashMap<>();
        goal.elements().forEach(each -> before.put(each.id(), each));
        for (DrawnElement each : there.elements()) {
            DrawnElement was = before.get(each.id());
            if (was != null && !was.bounds().equals(each.bounds())) {
                elements.put(
                        each.id(), new ElementMovement(place(was, time.beganMs).bounds(), time));
            }
        }
    }

    private static Shape place(Shape goal, @Nullable Movement movement, long frameMs) {
        return movement == null || movement.from == null
                ? goal
                : ShapeBetween.of(
                        movement.from, goal, movement.time.way(frameMs), movement.time.lengthMs);
    }

    private DrawnElement place(DrawnElement element, long frameMs) {
        ElementMovement movement = elements.get(element.id());
        return movement == null
                ? element
                : element.at(
                        movement.from.towards(
                                element.bounds(), StageMotion.eased(movement.time.way(frameMs))));
    }

    /// The drawing of a frame. It is the goal when all shapes have arrived.
    Drawing at(long frameMs) {
        movements.values().removeIf(each -> each.time.way(frameMs) >= 1);
        leaving.removeIf(each -> each.time.way(frameMs) >= FADED_OUT);
        elements.values().removeIf(each -> each.time.way(frameMs) >= 1);
        if (!isMoving()) {
            return goal;
        }
        Map<@Nullable Id, List<Shape>> fading = new HashMap<>();
        leaving.forEach(each ->
                fading.computeIfAbsent(each.after, _ -> new ArrayList<>())
                        .add(
                                new Shape.Translucent(
                                        1 - each.time.way(frameMs) / FADED_OUT,
                                        List.of(each.shape))));
        List<Shape> shapes = new ArrayList<>(fading.getOrDefault(null, List.of()));
        List<ShapeKey> keys = new ArrayList<>(Collections.nCopies(shapes.size(), ShapeKey.NONE));
        for (int i = 0; i < ids.size(); i++) {
            Shape shape = shown(goal.shapes().get(i), movements.get(ids.get(i)), frameMs);
            if (shape != null) {
                shapes.add(shape);
                keys.add(goal.keys().get(i));
            }
            for (Shape old : fading.getOrDefault(ids.get(i), List.of())) {
                shapes.add(old);
                keys.add(ShapeKey.NONE);
            }
        }
        return new Drawing(
                goal.width(),
                goal.height(),
                shapes,
                goal.elements().stream().map(each -> place(each, frameMs)).toList(),
                keys);
    }

    /// The shape as it is drawn in this frame. Null for a shape that has not begun to fade in.
    private static @Nullable Shape shown(Shape goal, @Nullable Movement movement, long frameMs) {
        if (movement == null || movement.from != null) {
            return place(goal, movement, frameMs);
        }
        double opacity = (movement.time.way(frameMs) - FADES_IN) / (1 - FADES_IN);
        return opacity <= 0 ? null : new Shape.Translucent(opacity, List.of(goal));
    }

    private static List<Id> idsOf(Drawing drawing) {
        Map<Id, Integer> counts = new HashMap<>();
        List<Id> all = new ArrayList<>(drawing.shapes().size());
        for (int i = 0; i < drawing.shapes().size(); i++) {
            String keyId = drawing.keys().get(i).id();
            Object kind = kindOf(drawing.shapes().get(i), keyId);
            all.add(new Id(keyId, kind, counts.merge(new Id(keyId, kind, 0), 1, Integer::sum)));
        }
        return all;
    }

    /// The `kind` of a shape's id. A shape without a key is its own kind, so it stays only if
    /// nothing about it changes.
    private static Object kindOf(Shape shape, String thing) {
        if (thing.isEmpty()) {
            return shape;
        }
        return switch (shape) {
            case Shape.Label label -> COUNT.matcher(label.text()).replaceAll("0");
            case Shape.Icon icon -> icon.glyph();
            default -> shape.getClass();
        };
    }
}
