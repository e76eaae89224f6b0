package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.signs.GridMeasure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The partitions that get a large row in the grid, and the heights of large and thin rows.
///
/// @param largePitch the height of a large row, or of its inset without the title
/// @param abovePitch the height of a row that has an inset; 0 if large rows need none
record RowSizes(
        Set<TopicPartition> large,
        LargeRow parts,
        double largePitch,
        double thinPitch,
        double abovePitch) {
    static final double THIN_MIN = 16;
    private static final double THIN_GOOD = 22;
    private static final double THIN_MAX = 30;

    private static final double ABOVE_MIN = LargeRow.SMALL.height() + LargeRow.FOR_LANES;

    /// The most extra height of a large row that has all its parts.
    private static final double PADDING = 22;

    /// The height that all rows share.
    ///
    /// @param rows the number of rows, including those that the chapter will add
    /// @param sizes the possible sizes of a large row, from [LargeRow#sizes]
    /// @param hasInsets whether a large row has small cells, and its parts in an inset
    /// @param isNarrow whether the grid takes only the height that it needs
    record Room(
            double height, int rows, List<LargeRow> sizes, boolean hasInsets, boolean isNarrow) {

        /// The height that a large row needs beside its parts.
        private double beside() {
            return hasInsets ? ABOVE_MIN + Insets.HEAD : 0;
        }

        private double pitch(int large, double thin) {
            return Math.floor((height - (rows - large) * thin) / Math.max(1, large)) - beside();
        }

        /// The height of a single large row. The row gets its spare line, unless only that line
        /// would make the grid scroll.
        private double singleLargeRowPitch(double free, double good) {
            double roomy = LargeRow.withSpare(sizes);
            return free < good && roomy < height / 2 ? roomy : Math.clamp(free, good, roomy);
        }

        boolean fits(int large) {
            return large == 0 || pitch(large, THIN_MIN) >= sizes.getFirst().height();
        }

        boolean fitsWell(int large) {
            return pitch(large, THIN_MIN) >= LargeRow.good(sizes);
        }

        /// Divides the height among large and thin rows.
        RowSizes with(Collection<TopicPartition> large) {
            int count = Math.min(rows, large.size());
            boolean fills =
                    !isNarrow
                            && rows >= GridMeasure.FILLING_ROWS_MIN
                            && height <= GridMeasure.FILLED_HEIGHT_MAX;
            double pitch = Math.max(leastPitch(count), pitch(count, THIN_GOOD));
            double most = sizes.getLast().height() + (hasInsets ? LargeRow.FOR_LANES : PADDING);
            double largePitch =
                    fills && count == rows && !hasInsets ? pitch : Math.min(pitch, most);
            // The lanes get their distance once a row has its lines for marks.
            double forParts =
                    Math.clamp(
                            LargeRow.withSpare(sizes), largePitch - LargeRow.FOR_LANES, largePitch);
            LargeRow parts =
                    sizes.reversed().stream()
                            .filter(each -> each.height() <= forParts)
                            .findFirst()
                            .orElseThrow();
            double thin =
                    Math.floor(
                            (height - count * (largePitch + beside())) / Math.max(1, rows - count));
            double thinPitch = Math.clamp(thin, THIN_MIN, fills ? Double.MAX_VALUE : THIN_MAX);
            if (!hasInsets) {
                return new RowSizes(new HashSet<>(large), parts, largePitch, thinPitch, 0);
            }
            // If the height allows it, all rows above the insets are alike.
            double small = ABOVE_MIN;
            double alike =
                    Math.floor((height - count * (largePitch + Insets.HEAD)) / Math.max(1, rows));
            double above =
                    Math.clamp(
                            alike,
                            small,
                            fills ? Double.MAX_VALUE : small + (isNarrow ? 0 : PADDING));
            return new RowSizes(
                    new HashSet<>(large),
                    parts,
                    largePitch,
                    alike >= small ? above : thinPitch,
                    above);
        }

        /// Thin rows get less than their good height before large rows get less than this.
        private double leastPitch(int count) {
            double good = LargeRow.good(sizes);
            double free = pitch(count, THIN_MIN);
            // An inset shrinks so that the grid need not scroll, but it keeps a line for marks.
            boolean insetShrinks =
                    hasInsets && !isNarrow && free < good && free >= LargeRow.withMarks(sizes);
            boolean isTight = fits(count) && (count > 1 || rows == 1 || insetShrinks);
            return isTight
                    ? Math.min(good, Math.max(sizes.getFirst().height(), free))
                    : singleLargeRowPitch(free, good);
        }
    }

    /// Chooses the large rows of a lesson: the rows that the chapter names, then rows with its
    /// signs as far as they fit. If the chapter names too many rows, only those of the current step
    /// count.
    static Set<TopicPartition> ofLesson(ReferencedRows named, Room room) {
        Set<TopicPartition> large = new LinkedHashSet<>(named.ofChapter());
        if (large.size() > 1 && !room.fits(large.size())) {
            List<TopicPartition> ofStep = new ArrayList<>(named.ofStep());
            while (ofStep.size() > 1 && !room.fits(ofStep.size())) {
                ofStep.removeLast();
            }
            large.retainAll(ofStep);
        }
        List<TopicPartition> more =
                named.withSigns().stream().filter(id -> !large.contains(id)).toList();
        boolean allFit = room.fits(large.size() + more.size());
        for (TopicPartition id : more) {
            if (allFit || room.fitsWell(large.size() + 1) || large.isEmpty()) {
                large.add(id);
            }
        }
        return large;
    }

    boolean isLarge(GridLine line) {
        return !line.isFolded() && large.contains(line.partitions().getFirst().id());
    }

    boolean hasInset(GridLine line) {
        return abovePitch > 0 && isLarge(line);
    }

    /// The height of a row without its inset.
    double rowPitch(GridLine line) {
        return hasInset(line) ? abovePitch : isLarge(line) ? largePitch : thinPitch;
    }

    double insetPitch(GridLine line) {
        return hasInset(line) ? Insets.HEAD + largePitch : 0;
    }

    double pitch(GridLine line) {
        return rowPitch(line) + insetPitch(line);
    }
}
