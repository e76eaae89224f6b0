package dev.vitrine.projection.snapshot;

/// Something that was wrong in the cluster for a while.
///
/// @param about the group; the cluster where it is about brokers or partitions
/// @param fromMs when it began
/// @param toMs when it was over; [#LASTS] until then
/// @param count its latest size, in brokers, partitions, rebalances or records
/// @param withinMs the time in which the rebalances of a loop came; 0 for all others
public record Incident(
        Kind kind, Subject about, long fromMs, long toMs, long count, long withinMs) {
    public static final long LASTS = -1;

    /// How many ended incidents are kept; the oldest are dropped.
    public static final int INCIDENTS_MAX = 100;

    public enum Kind {
        BROKERS_DOWN,
        /// Partitions without a leader.
        LEADERLESS,
        UNDER_REPLICATED,
        /// As [RebalanceLoops] defines it.
        REBALANCE_LOOP,
        /// As [LagTrends] defines it.
        GROWING_LAG
    }

    public boolean lasts() {
        return toMs == LASTS;
    }

    public Incident until(long ms) {
        return new Incident(kind, about, fromMs, ms, count, withinMs);
    }
}
