package dev.vitrine.picture.motion.timing;

import dev.vitrine.model.projection.snapshot.Snapshot;

/// Decides whether records are animated in free play. Only the picture waits for them, never the
/// cluster.
public final class FreePlayPace {
    /// At a higher rate nobody could follow a record, so the picture shows each at once.
    public static final int RECORDS_PER_SECOND_MAX = 20;

    static final int PARTITIONS_MAX = 100;

    /// A longer step of the cluster's time between two frames is a jump on the time bar.
    private static final long STEP_MS_MAX = 1_500;

    private long lastMs = Long.MIN_VALUE;

    public static boolean isTooFast(Snapshot snapshot) {
        return snapshot.counters().recordsPerSecond() > RECORDS_PER_SECOND_MAX;
    }

    /// Whether records are animated in this frame. Call it for each frame, because it detects jumps
    /// in time.
    public boolean animatesRecords(Snapshot now) {
        boolean goesOn = lastMs <= now.atMs() && now.atMs() <= lastMs + STEP_MS_MAX;
        lastMs = now.atMs();
        return goesOn && now.partitionsOfUsers().size() <= PARTITIONS_MAX && !isTooFast(now);
    }
}
