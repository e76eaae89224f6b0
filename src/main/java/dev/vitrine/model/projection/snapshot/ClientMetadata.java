package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The cached metadata of a client of the app, compared with the cluster's state.
///
/// @param leaders each partition's leader, according to the cached metadata
/// @param assignment the partitions that the client considers its own
/// @param memberId its member id; empty when it is in no group
/// @param generation its generation, or member epoch; below zero when it has none
/// @param stale its outdated entries for partitions that it writes to or owns, leaders first
/// @param healed formerly outdated entries, oldest first, at most [#HEALED_MAX]
public record ClientMetadata(
        String client,
        List<Leader> leaders,
        List<TopicPartition> assignment,
        String memberId,
        int generation,
        List<Stale> stale,
        List<Stale> healed) {
    /// How many corrected entries of a client are kept; the oldest are dropped.
    public static final int HEALED_MAX = 16;

    /// How many partitions of a client have their leaders compared; more are left out.
    public static final int PARTITIONS_MAX = 1_024;

    /// @param node below zero if the client knows no leader
    public record Leader(TopicPartition id, int node) {}

    public enum About {
        LEADER,
        ASSIGNMENT
    }

    /// An outdated entry.
    ///
    /// @param id the partition whose leader is outdated; null for an assignment
    /// @param believed the client's value as text: `1`, `orders-0 orders-1`, `nobody`
    /// @param truth the cluster's value
    /// @param sinceMs when the two values began to differ
    /// @param untilMs when they agreed again; [#STILL] while they differ
    public record Stale(
            About about,
            @Nullable TopicPartition id,
            String believed,
            String truth,
            long sinceMs,
            long untilMs) {
        public static final long STILL = -1;

        public boolean isOver() {
            return untilMs != STILL;
        }

        /// How long it has been outdated, or was.
        public long forMs(long nowMs) {
            return Math.max(0, (isOver() ? untilMs : nowMs) - sinceMs);
        }

        /// The label of the entry: `leader of orders-0` or `its partitions`.
        public Message label() {
            return about == About.LEADER
                    ? Message.of("leader of %s", id)
                    : Message.of("its partitions");
        }
    }

    public boolean isStale() {
        return !stale.isEmpty();
    }
}
