package dev.vitrine.projection.snapshot;

import dev.vitrine.projection.snapshot.Snapshot.Range;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// How the replicas of a partition came to their present state.
///
/// @param hasUncleanLeader whether the leader was neither in sync nor eligible at its election
/// @param caughtUp by node: what a follower copied when it was last out of sync
/// @param wiped the nodes whose disk was ever wiped
/// @param formerLeader null unless the last election replaced a leader that was stopping or down
public record PartitionPast(
        boolean hasUncleanLeader,
        Map<Integer, Range> caughtUp,
        Set<Integer> wiped,
        @Nullable FormerLeader formerLeader) {
    public static final PartitionPast NONE = new PartitionPast(false, Map.of(), Set.of(), null);

    /// @param hasHandedOver whether it still ran when the next leader was elected
    public record FormerLeader(int node, boolean hasHandedOver) {}

    PartitionPast afterElection(boolean isUnclean, @Nullable FormerLeader former) {
        return new PartitionPast(isUnclean, caughtUp, wiped, former);
    }

    PartitionPast afterLeavingIsr(List<Integer> nodes) {
        Map<Integer, Range> rest = new TreeMap<>(caughtUp);
        nodes.forEach(rest::remove);
        return new PartitionPast(
                hasUncleanLeader, Collections.unmodifiableMap(rest), wiped, formerLeader);
    }

    PartitionPast afterCopying(int node, Range records) {
        Map<Integer, Range> all = new TreeMap<>(caughtUp);
        all.merge(
                node,
                records,
                (before, now) ->
                        before.to() == now.from() ? new Range(before.from(), now.to()) : now);
        return new PartitionPast(
                hasUncleanLeader, Collections.unmodifiableMap(all), wiped, formerLeader);
    }

    PartitionPast afterWipe(int node) {
        Set<Integer> all = new TreeSet<>(wiped);
        all.add(node);
        return new PartitionPast(
                        hasUncleanLeader, caughtUp, Collections.unmodifiableSet(all), formerLeader)
                .afterLeavingIsr(List.of(node));
    }
}
