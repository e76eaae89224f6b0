package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.support.text.Message;

import java.util.List;

/// The recent history of a group: the owners of its partitions, its states, its rebalances and its
/// members. It comes from the events of its coordinator, and from the listeners of the members that
/// run in the app. Immutable.
///
/// Times are engine time. A partition has at most one owner at any moment, even if a removed member
/// still considers the partition its own.
///
/// @param sinceMs when the history begins; [#NEVER] if no history of this group is kept
/// @param ended the ended holds, in the order of their ends, at most [#HOLDS_MAX]
/// @param open the current hold of each partition that the group reads, sorted by partition
/// @param states oldest first, the last state is current; at most [#STATES_MAX]
/// @param rebalances oldest first, at most [#REBALANCES_MAX]
/// @param members in the order in which they joined, at most [#MEMBERS_MAX]
/// @param unownedMs the total length of the unowned holds that have ended since `sinceMs`, over all
///   partitions; [#unownedMs(long)] adds the open holds
/// @param lags the lag samples of each partition, for at most [#LAG_PARTITIONS_MAX] partitions
public record GroupHistory(
        long sinceMs,
        List<Hold> ended,
        List<Hold> open,
        List<StateSpan> states,
        List<Rebalance> rebalances,
        List<MemberPast> members,
        long unownedMs,
        List<LagSeries> lags,
        OffsetResets resets) {
    /// How many holds of a group are kept; the oldest are dropped.
    public static final int HOLDS_MAX = 4_096;

    public static final int STATES_MAX = 256;
    public static final int REBALANCES_MAX = 64;

    /// The maximum number of kept members, including former members. Former members are dropped
    /// first.
    public static final int MEMBERS_MAX = 128;

    /// The maximum number of groups with a history. The group that has been inactive longest loses
    /// its history.
    public static final int GROUPS_MAX = 64;

    /// How many partitions of a group are tracked; more are left out.
    public static final int PARTITIONS_MAX = 1_024;

    /// The maximum number of a group's partitions whose lag is sampled.
    public static final int LAG_PARTITIONS_MAX = 128;

    /// Time between two samples of a partition's lag.
    public static final long LAG_SAMPLE_MS = 1_000;

    /// The maximum number of lag samples per partition, which covers the last minute.
    public static final int LAG_SAMPLES_MAX = 60;

    public static final long NEVER = -1;

    /// For a group without a history.
    public static final GroupHistory NONE =
            new GroupHistory(
                    NEVER,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    0,
                    List.of(),
                    OffsetResets.NONE);

    /// The visible state of a partition's ownership.
    public enum Ownership {
        OWNED,
        /// The partition is being revoked.
        REVOKING,
        /// Its owner has paused it.
        PAUSED,
        /// The group subscribes to it, and it has no owner.
        UNOWNED
    }

    /// A time span in which a partition has one owner, or none, and one state.
    ///
    /// @param memberId empty for nobody
    /// @param toMs exclusive; [#OPEN] while it lasts
    public record Hold(
            TopicPartition id, String memberId, Ownership ownership, long fromMs, long toMs) {
        public static final long OPEN = -1;

        public boolean isOpen() {
            return toMs == OPEN;
        }

        /// The end of the hold, or `nowMs` while it is open.
        public long until(long nowMs) {
            return isOpen() ? Math.max(fromMs, nowMs) : toMs;
        }

        public long lengthMs(long nowMs) {
            return until(nowMs) - fromMs;
        }
    }

    /// @param generation the generation, or the group epoch in the consumer protocol
    public record StateSpan(GroupState state, int generation, long fromMs) {}

    /// A rebalance lasts from the moment when members must rejoin, or an epoch begins, until the
    /// group is stable. Its counters also include the events since the previous rebalance that led
    /// to it.
    ///
    /// @param generation the resulting generation, or group epoch
    /// @param toMs [Hold#OPEN] while it goes on
    /// @param lost how often a member lost a partition
    /// @param unownedMs the total length of the unowned holds that have ended, over all partitions
    /// @param unownedMost the most partitions that were without an owner at a time
    /// @param joinGroups JoinGroup requests. All three request counts are taken at the coordinator
    /// @param syncGroups SyncGroup requests
    /// @param heartbeats ConsumerGroupHeartbeat requests since it began; heartbeats between
    ///   rebalances do not count
    public record Rebalance(
            int generation,
            long fromMs,
            long toMs,
            int lost,
            long unownedMs,
            int unownedMost,
            int joinGroups,
            int syncGroups,
            int heartbeats) {
        public boolean isOpen() {
            return toMs == Hold.OPEN;
        }

        /// A copy that adds SyncGroup requests and unowned time from after the rebalance's end.
        /// Members learn the result later than their coordinator.
        public Rebalance andLate(int syncs, long moreUnownedMs) {
            return new Rebalance(
                    generation,
                    fromMs,
                    toMs,
                    lost,
                    unownedMs + moreUnownedMs,
                    unownedMost,
                    joinGroups,
                    syncGroups + syncs,
                    heartbeats);
        }
    }

    /// @param instanceId empty for a dynamic member
    /// @param joinedMs [#NEVER] when it was a member already
    /// @param leftMs [#NEVER] while it is a member
    /// @param why the reason that it left; empty while it is a member
    /// @param epoch its generation, or its own epoch
    /// @param target its target assignment; in the classic protocol, its current assignment
    public record MemberPast(
            String memberId,
            String clientId,
            String instanceId,
            long joinedMs,
            long leftMs,
            Message why,
            int epoch,
            List<TopicPartition> target) {
        public boolean isHere() {
            return leftMs == NEVER;
        }

        /// The client id; the member id when there is no client id.
        public String name() {
            return clientId.isEmpty() ? memberId : clientId;
        }
    }

    /// @param samples one each [#LAG_SAMPLE_MS], oldest first; [Snapshot.Lag#UNKNOWN] where nothing
    ///   was committed yet
    public record LagSeries(TopicPartition id, List<Long> samples) {}

    /// Milliseconds without an owner, summed over the partitions, until now.
    public long unownedMs(long nowMs) {
        return unownedMs + openUnownedMs(nowMs);
    }

    /// The unowned time of one rebalance in milliseconds, summed over the partitions. Open holds
    /// belong to the current rebalance.
    public long unownedMs(Rebalance rebalance, long nowMs) {
        return rebalance.unownedMs() + (rebalance.isOpen() ? openUnownedMs(nowMs) : 0);
    }

    private long openUnownedMs(long nowMs) {
        long sum = 0;
        for (Hold hold : open) {
            if (hold.ownership() == Ownership.UNOWNED) {
                sum += hold.lengthMs(nowMs);
            }
        }
        return sum;
    }

    /// Whether older holds were dropped.
    public boolean isTruncated() {
        return ended.size() == HOLDS_MAX;
    }
}
