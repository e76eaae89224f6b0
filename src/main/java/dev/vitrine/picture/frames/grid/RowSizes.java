package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.scene.ReferencedRows;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The partitions that get a large row in the grid, and the heights of large and thin rows.
record RowSizes(Set<TopicPartition> large, LargeRow parts, double largePitch, double thinPitch) {
    static final double THIN_MIN = 16;
    private static final double THIN_GOOD = 22;
    private static final double THIN_MAX = 30;

    /// The most extra height of a large row that has all its parts.
    private static final double PADDING = 22;

    /// The height that all rows share.
    ///
    /// @param rows the number of rows, including those that the chapter will add
    /// @param sizes the possible sizes of a large row, from [LargeRow#sizes]
    record Room(double height, int rows, List<LargeRow> sizes) {
        private double pitch(int large, double thin) {
            return Math.floor((height - (rows - large) * thin) / Math.max(1, large));
        }

        /// The height of a single large row. The row gets its spare line, unless only that line
        /// would make the grid scroll.
        private double singleLargeRowPitch(double free, double good) {
            double roomy = LargeRow.withSpare(sizes);
            return free < good && roomy < height / 2 ? roomy : Math.clamp(free, good, roomy);
        }

        boolean fits(int large) {
            return pitch(large, THIN_MIN) >= (large == 0 ? 0 : sizes.getFirst().height());
        }

        boolean fitsWell(int large) {
            return pitch(large, THIN_MIN) >= LargeRow.good(sizes);
        }

        /// Divides the height among large and thin rows.
        ///
        /// @param kept the minimum number of large rows to reserve height for
        RowSizes with(Collection<TopicPartition> large, int kept) {
            int count = Math.min(rows, Math.max(kept, large.size()));
            double good = LargeRow.good(sizes);
            boolean isTight = fits(count) && (count > 1 || rows == 1);
            double pitch =
                    Math.clamp(
                            pitch(count, THIN_GOOD),
                            isTight
                                    ? Math.min(
                                            good,
                                            Math.max(
                                                    sizes.getFirst().height(),
                                                    pitch(count, THIN_MIN)))
                                    : singleLargeRowPitch(pitch(count, THIN_MIN), good),
                            sizes.getLast().height() + PADDING);
            LargeRow parts =
                    sizes.reversed().stream()
                            .filter(each -> each.height() <= pitch)
                            .findFirst()
                            .orElseThrow();
            return new RowSizes(
                    new HashSet<>(large),
                    parts,
                    pitch,
                    Math.clamp(
                            Math.floor((height - count * pitch) / Math.max(1, rows - count)),
                            THIN_MIN,
                            THIN_MAX));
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

    double pitch(GridLine line) {
        return isLarge(line) ? largePitch : thinPitch;
    }
}
