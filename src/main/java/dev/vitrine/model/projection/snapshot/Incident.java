package dev.vitrine.model.projection.snapshot;

/// A problem in the cluster that lasts for a period of time.
///
/// @param about the group; the cluster for an incident of brokers or partitions
/// @param fromMs when it began
/// @param toMs when it ended; [#LASTS] until then
/// @param count its latest size, in brokers, partitions, rebalances or records
/// @param withinMs the period in which the rebalances of a loop occurred, or in which a lag has
///   grown
/// @param written for a lag: the number of offsets written in that period
/// @param committed for a lag: how far the committed offsets advanced in that period
public record Incident(
        Kind kind,
        Subject about,
        long fromMs,
        long toMs,
        long count,
        long withinMs,
        long written,
        long committed) {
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

    public Incident(Kind kind, Subject about, long fromMs, long toMs, long count, long withinMs) {
        this(kind, about, fromMs, toMs, count, withinMs, 0, 0);
    }

    public boolean lasts() {
        return toMs == LASTS;
    }

    public Incident until(long ms) {
        return new Incident(kind, about, fromMs, ms, count, withinMs, written, committed);
    }
}
