package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// A client's activity since its newest start, as the brokers have seen it. It is kept for some
/// time after the client has left [Snapshot#clients]. A time is [#NEVER] if its event did not
/// happen.
///
/// @param group empty for none
/// @param topics the topics that its newest Metadata request named
/// @param leftAtMs when it ended, or closed its last connection itself
/// @param fetchedAtMs the time of its newest Fetch request or response
/// @param committedAtMs the time of its newest commit request
/// @param readings its fetch position in each partition; empty in recordings up to version 12
/// @param membership null unless it has asked to join its group

public record ClientActivity(
        String name,
        boolean isInApp,
        ClientRole role,
        String group,
        List<String> topics,
        long sinceMs,
        long leftAtMs,
        long metadataAtMs,
        long producedAtMs,
        long fetchedAtMs,
        boolean hasOpenFetch,
        long firstRecordAtMs,
        long committedAtMs,
        boolean isReadCommitted,
        Map<TopicPartition, FetchPosition> readings,
        @Nullable Membership membership) {
    public static final long NEVER = -1;

    /// A consumer that has not fetched a partition for this long no longer counts as its reader.
    private static final long READER_IDLE_MS_MAX = 10_000;

    /// @param rejoins how often it was out of the group and joined again on the same connection.
    ///   For an outside client, see [#isFailure]
    public record Membership(int rejoins, long rejoinedAtMs) {
        /// Whether Kafka's Java client has left because its program did not poll in time.
        public static boolean isPollTimeout(Reason why) {
            return why instanceof Reason.MemberRequested(String message)
                    && message.contains("poll timeout");
        }

        /// Whether the member has missed a time limit. A correct program may leave in any other
        /// way.
        public static boolean isFailure(Reason why) {
            return why instanceof Reason.MemberSessionTimedOut
                    || why instanceof Reason.RebalanceTimedOut
                    || isPollTimeout(why);
        }
    }

    public boolean hasLeft() {
        return leftAtMs != NEVER;
    }

    /// Whether it fetches without a membership, as after `assign()`.
    public boolean choosesPartitions() {
        return membership == null && !readings.isEmpty();
    }

    public boolean fetches(TopicPartition id, long nowMs) {
        FetchPosition its = readings.get(id);
        return its != null
                && !hasLeft()
                && (hasOpenFetch ? fetchedAtMs : nowMs) - its.fetchedAtMs() < READER_IDLE_MS_MAX;
    }

    /// The fetch positions of the partitions that the client is reading at this time.
    public List<FetchPosition> current(long nowMs) {
        return readings.values().stream().filter(each -> fetches(each.id(), nowMs)).toList();
    }
}
