package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds the areas in which a drawing differs from the previous one, so that only these are
/// repainted.
///
/// Equal shapes in the same order give the same pixels. For every other shape, both its old and its
/// new area need repainting.
final class Damage {
    /// More areas than this are merged into fewer, larger ones.
    private static final int AREAS_MAX = 32;

    /// With more damaged shapes than this, everything is repainted.
    private static final int SHAPES_MAX = 600;

    private Damage() {}

    /// @return areas that do not overlap, or null to repaint everything
    @SuppressWarnings("ReferenceEquality") // The same object needs no deep comparison.
    static @Nullable List<Box> between(List<Shape> before, List<Shape> now) {
        if (before == now) {
            return List.of();
        }
        int start = 0;
        int shorter = Math.min(before.size(), now.size());
        while (start < shorter && isSame(before.get(start), now.get(start))) {
            start++;
        }
        int end = 0;
        while (end < shorter - start
                && isSame(before.get(before.size() - 1 - end), now.get(now.size() - 1 - end))) {
            end++;
        }
        List<Box> damaged =
                changed(
                        before.subList(start, before.size() - end),
                        now.subList(start, now.size() - end));
        return damaged.size() > SHAPES_MAX ? null : merged(damaged);
    }

    @SuppressWarnings("ReferenceEquality") // The same object needs no deep comparison.
    private static boolean isSame(Shape one, Shape other) {
        return one == other || one.equals(other);
    }

    private static List<Box> changed(List<Shape> before, List<Shape> now) {
        // Keep the drawing's order, so that the same change always gives the same areas. The hash
        // code of a shape differs from run to run, like that of an enum.
        Map<Shape, Deque<Integer>> places = new LinkedHashMap<>();
        for (int i = 0; i < before.size(); i++) {
            places.computeIfAbsent(before.get(i), absent -> new ArrayDeque<>()).addLast(i);
        }
        List<Shape> added = new ArrayList<>();
        int last = -1;
        for (Shape shape : now) {
            Deque<Integer> unmatched = places.get(shape);
            Integer was = unmatched == null ? null : unmatched.pollFirst();
            if (was == null || was < last) {
                added.add(shape);
            } else {
                last = was;
            }
        }
        Map<Shape, Shape.Cells> shorter = new LinkedHashMap<>();
        List<Box> damaged = new ArrayList<>();
        places.forEach((shape, unmatched) -> {
            if (unmatched.isEmpty()) {
                return;
            }
            if (shape instanceof Shape.Cells cells) {
                shorter.put(cells.of(1), cells);
            } else {
                damaged.addAll(shape.areas());
            }
        });
        for (Shape shape : added) {
            Shape.Cells was =
                    shape instanceof Shape.Cells cells ? shorter.remove(cells.of(1)) : null;
            if (was == null) {
                damaged.addAll(shape.areas());
            } else {
                damaged.add(difference(was, (Shape.Cells) shape));
            }
        }
        shorter.values().forEach(cells -> damaged.add(cells.bounds()));
        return damaged;
    }

    /// Returns the bounds of the cells that were added to a run or removed from it.
    private static Box difference(Shape.Cells before, Shape.Cells now) {
        int same = Math.min(before.count(), now.count());
        Shape.Cells longer = before.count() > now.count() ? before : now;
        return longer.from(same).bounds();
    }

    /// Merges areas that overlap, and the nearest ones when there are too many.
    private static List<Box> merged(List<Box> damaged) {
        List<Box> areas = new ArrayList<>();
        for (Box box : damaged) {
            add(box, areas);
            if (areas.size() > AREAS_MAX) {
                Box last = areas.removeLast();
                add(nearest(last, areas).union(last), areas);
            }
        }
        return areas;
    }

    private static void add(Box box, List<Box> areas) {
        Box whole = box;
        for (int i = 0; i < areas.size(); ) {
            if (areas.get(i).overlaps(whole)) {
                whole = whole.union(areas.remove(i));
                i = 0;
            } else {
                i++;
            }
        }
        areas.add(whole);
    }

    /// Returns the area that grows least when it is merged with `box`.
    private static Box nearest(Box box, List<Box> areas) {
        Box best = areas.getFirst();
        for (Box area : areas) {
            if (area.union(box).area() - area.area() < best.union(box).area() - best.area()) {
                best = area;
            }
        }
        return best;
    }
}
