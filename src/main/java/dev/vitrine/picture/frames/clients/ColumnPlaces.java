package dev.vitrine.picture.frames.clients;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Computes the vertical positions of the cards and frame heads in a column of clients. The
/// positions follow from the height that the chapter reserves for each, not from its current
/// height. So a card can appear, grow and disappear without moving the others. Only a card that
/// outgrows its reserved height pushes its neighbours.
final class ColumnPlaces {
    static final double GAP_MIN = 14;
    private static final double GAP_FOR_NOTES = 24;

    /// The height of a card with a few lines. The next constant is the maximum pitch at which cards
    /// are spread over the column.
    private static final double USUAL_CARD = 94;

    private static final double PLACE_MAX = 200;

    /// A part of an item, by their indexes: see [ColumnItem#heights].
    record PartIndex(int item, int part) {}

    /// The height reserved for a card or a frame head.
    ///
    /// @param key null while the part is not on the stage
    /// @param least the height with the least detail
    /// @param details the height that all details add
    /// @param added the largest height that a step adds
    /// @param wish the extra height that the part would use if space is left
    record Room(
            @Nullable PartIndex key,
            double least,
            double details,
            double added,
            double wish,
            double gapAfter) {}

    /// The reserved heights of a frame, or that of a single card.
    ///
    /// @param cards how many of the `rooms` are for cards
    record Stack(List<Room> rooms, int cards) {}

    private final Box column;
    private final double overhang;
    private final Map<PartIndex, Double> tops = new HashMap<>();

    private final double gap;

    /// @param overhang how far the last card may reach beyond the column before it pushes others
    /// @param stacks from the top down
    ColumnPlaces(Box column, double overhang, List<Stack> stacks) {
        this.column = column;
        this.overhang = overhang;
        List<Room> rooms = stacks.stream().flatMap(each -> each.rooms.stream()).toList();
        int between = Math.max(0, stacks.size() - 1);
        double free = column.height() - sum(rooms, Room::gapAfter) - between * GAP_MIN;
        double[] kept = new double[rooms.size()];
        // In a column that is too low, the cards lose details before they lose the parts that a
        // step adds.
        free = share(free, rooms, Room::least, kept);
        free = share(free, rooms, Room::added, kept);
        free = share(free, rooms, Room::details, kept);
        // Notes stand in the gaps between the stacks.
        gap = Math.min(GAP_FOR_NOTES, GAP_MIN + Math.floor(free / Math.max(1, between)));
        share(free - between * (gap - GAP_MIN), rooms, Room::wish, kept);

        int cards = stacks.stream().mapToInt(Stack::cards).sum();
        double pitch = Math.min(PLACE_MAX, column.height() / cards);
        double next = column.centreY() - cards * pitch / 2 + Math.max(0, pitch - USUAL_CARD) / 2;
        double[] at = new double[kept.length];
        double[] pitches = new double[kept.length];
        Arrays.setAll(pitches, i -> kept[i] + rooms.get(i).gapAfter);
        int first = 0;
        for (Stack stack : stacks) {
            at[first] = next - (stack.rooms.size() > 1 ? GroupFrame.HEAD : 0);
            next += stack.cards * pitch;
            first += stack.rooms.size();
            pitches[first - 1] += first < at.length ? gap : 0;
        }
        push(at, pitches, column.bottom());
        for (int i = 0; i < at.length; i++) {
            PartIndex key = rooms.get(i).key;
            if (key != null) {
                tops.put(key, at[i]);
            }
        }
    }

    private static double sum(List<Room> rooms, ToDoubleFunction<Room> height) {
        return rooms.stream().mapToDouble(height).sum();
    }

    /// Distributes the free height: adds the same fraction of its wanted height to each entry of
    /// `kept`.
    ///
    /// @return the height that is still free
    private static double share(
            double free, List<Room> rooms, ToDoubleFunction<Room> wants, double[] kept) {
        double wanted = sum(rooms, wants);
        double given = Math.clamp(free, 0, wanted);
        if (given > 0) {
            Arrays.setAll(
                    kept,
                    i -> kept[i] + Math.floor(wants.applyAsDouble(rooms.get(i)) * given / wanted));
        }
        return Math.max(0, free - given);
    }

    /// Moves each part down until it clears the part above, and up again where it passes the
    /// column's bottom.
    private void push(double[] at, double[] pitches, double bottom) {
        double free = column.y();
        for (int i = 0; i < at.length; i++) {
            at[i] = Math.round(Math.max(at[i], free));
            free = at[i] + pitches[i];
        }
        double end = bottom;
        for (int i = at.length - 1; i >= 0; i--) {
            at[i] = Math.floor(Math.min(at[i], end - pitches[i]));
            end = at[i];
        }
    }

    /// By how many pixels a part exceeds its reserved height; negative if height is left.
    double excess(List<ColumnItem> items, PartIndex key) {
        List<Double> heights = items.get(key.item).heights();
        boolean endsItem = key.part + 1 == heights.size();
        Double next =
                tops.get(
                        endsItem
                                ? new PartIndex(key.item + 1, 0)
                                : new PartIndex(key.item, key.part + 1));
        double end = next == null ? column.bottom() + overhang : next - (endsItem ? GAP_MIN : 0);
        double top = tops.getOrDefault(key, 0.0);
        if (key.part == 1) {
            // The head of a frame can be higher than its room.
            top =
                    Math.max(
                            top,
                            tops.getOrDefault(new PartIndex(key.item, 0), 0.0)
                                    + heights.getFirst());
        }
        return top + heights.get(key.part) - end;
    }

    /// @param spare how much the part can grow without moving another
    record Place(double top, double spare) {}

    /// For each item the positions of its parts, at their current heights.
    List<List<Place>> of(List<ColumnItem> items) {
        List<PartIndex> keys = new ArrayList<>();
        List<Double> needed = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            List<Double> parts = items.get(i).heights();
            for (int part = 0; part < parts.size(); part++) {
                keys.add(new PartIndex(i, part));
                needed.add(parts.get(part));
            }
        }
        double[] at = keys.stream().mapToDouble(key -> tops.getOrDefault(key, 0.0)).toArray();
        double[] pitches = new double[at.length];
        Arrays.setAll(
                pitches,
                i ->
                        needed.get(i)
                                + (i + 1 < at.length && keys.get(i + 1).part == 0 ? GAP_MIN : 0));
        push(at, pitches, column.bottom() + overhang);
        List<List<Place>> places = new ArrayList<>();
        for (int i = 0; i < at.length; i++) {
            if (keys.get(i).part == 0) {
                places.add(new ArrayList<>());
            }
            double end =
                    i + 1 == at.length
                            ? column.bottom()
                            : at[i + 1] - (keys.get(i + 1).part == 0 ? gap - GAP_MIN : 0);
            places.getLast().add(new Place(at[i], end - at[i] - pitches[i]));
        }
        return places;
    }
}
