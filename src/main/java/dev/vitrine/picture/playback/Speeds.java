package dev.vitrine.picture.playback;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;

/// The speed of a playback between two episodes, for each time of the cluster.
///
/// @param from the cluster's milliseconds for one on the screen, by the time from which on it holds
record Speeds(NavigableMap<Long, Double> from) {
    /// How many times slower than the cluster a slow replay is.
    private static final long SLOWER = 4;

    /// The minimum and the maximum time on the screen from one moment of a slow replay to the next.
    private static final long LEG_MS_MIN = 1_200;

    private static final long LEG_MS_MAX = 3_000;

    static Speeds constant(double speed) {
        return new Speeds(new TreeMap<>(Map.of(Long.MIN_VALUE, speed)));
    }

    /// Speeds at which a viewer can tell these moments apart, however close they are.
    static Speeds through(SortedSet<Long> moments) {
        Speeds speeds = constant(1);
        long before = moments.first();
        for (long next : moments.tailSet(before + 1)) {
            long gapMs = next - before;
            speeds.from.put(
                    before, (double) gapMs / Math.clamp(gapMs * SLOWER, LEG_MS_MIN, LEG_MS_MAX));
            before = next;
        }
        return speeds;
    }

    double at(double ms) {
        return Objects.requireNonNull(from.floorEntry((long) ms)).getValue();
    }
}
