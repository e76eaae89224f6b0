package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.projection.snapshot.Snapshot.Range;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The history that explains the current state of a partition's replicas.
///
/// @param hasUncleanLeader whether the leader was neither in sync nor eligible at its election
/// @param caughtUp by node, the offsets that a follower copied when it was last out of sync
/// @param wiped the nodes whose disk was ever wiped
/// @param formerLeader null unless the last election replaced a leader that was stopping or down
/// @param election null while the partition has its first leader epoch
/// @param writes the newest writes, oldest first, at most [SnapshotLimits#WRITES_MAX]
/// @param selfLeaders the running brokers that have taken the leader role and not given it up
public record PartitionPast(
        boolean hasUncleanLeader,
        Map<Integer, Range> caughtUp,
        Set<Integer> wiped,
        @Nullable FormerLeader formerLeader,
        @Nullable Election election,
        List<Write> writes,
        List<Integer> selfLeaders) {
    public static final PartitionPast NONE =
            new PartitionPast(false, Map.of(), Set.of(), null, null, List.of(), List.of());

    /// @param hasHandedOver whether it still ran when the next leader was elected
    /// @param hasRestarted whether it has started again since. A later failure has not caused this
    ///   election
    public record FormerLeader(int node, boolean hasHandedOver, boolean hasRestarted) {
        public FormerLeader(int node, boolean hasHandedOver) {
            this(node, hasHandedOver, false);
        }
    }

    /// The leader and epoch that the newest leader epoch replaced. A period without a leader is
    /// skipped.
    ///
    /// @param before the previous leader; -1 for none
    public record Election(int before, int epochBefore, long atMs) {}

    /// Consecutive records that a leader appended for one client.
    public record Write(String client, Range records) {}

    /// @param client empty for a marker, and if the request is not known
    public PartitionPast afterAppend(String client, Range records) {
        if (client.isEmpty() && writes.isEmpty()) {
            return this;
        }
        List<Write> all = new ArrayList<>(writes);
        // After a truncation, other records get the same offsets.
        all.removeIf(each -> each.records().from() >= records.from());
        long from = records.from();
        if (!all.isEmpty() && all.getLast().records().to() >= from) {
            Write last = all.removeLast();
            if (last.client().equals(client)) {
                from = last.records().from();
            } else {
                all.add(new Write(last.client(), new Range(last.records().from(), from)));
            }
        }
        if (!client.isEmpty()) {
            all.add(new Write(client, new Range(from, records.to())));
        }
        if (all.size() > SnapshotLimits.WRITES_MAX) {
            all.removeFirst();
        }
        return new PartitionPast(
                hasUncleanLeader,
                caughtUp,
                wiped,
                formerLeader,
                election,
                List.copyOf(all),
                selfLeaders);
    }

    public PartitionPast afterElection(boolean isUnclean, @Nullable FormerLeader former) {
        return new PartitionPast(isUnclean, caughtUp, wiped, former, election, writes, selfLeaders);
    }

    /// @param leader of the epoch that has ended
    public PartitionPast afterEpoch(int leader, int epoch, long atMs) {
        Election next =
                leader < 0 && election != null
                        ? new Election(election.before(), election.epochBefore(), atMs)
                        : new Election(leader, epoch, atMs);
        return new PartitionPast(
                hasUncleanLeader, caughtUp, wiped, formerLeader, next, writes, selfLeaders);
    }

    public PartitionPast afterLeavingIsr(List<Integer> nodes) {
        Map<Integer, Range> rest = new TreeMap<>(caughtUp);
        nodes.forEach(rest::remove);
        return new PartitionPast(
                hasUncleanLeader,
                Collections.unmodifiableMap(rest),
                wiped,
                formerLeader,
                election,
                writes,
                selfLeaders);
    }

    public PartitionPast afterCopying(int node, Range records) {
        Map<Integer, Range> all = new TreeMap<>(caughtUp);
        all.merge(
                node,
                records,
                (before, now) ->
                        before.to() == now.from() ? new Range(before.from(), now.to()) : now);
        return new PartitionPast(
                hasUncleanLeader,
                Collections.unmodifiableMap(all),
                wiped,
                formerLeader,
                election,
                writes,
                selfLeaders);
    }

    public PartitionPast afterStart(int node) {
        return formerLeader == null || formerLeader.node != node
                ? this
                : afterElection(
                        hasUncleanLeader, new FormerLeader(node, formerLeader.hasHandedOver, true));
    }

    public PartitionPast afterWipe(int node) {
        Set<Integer> all = new TreeSet<>(wiped);
        all.add(node);
        return new PartitionPast(
                        hasUncleanLeader,
                        caughtUp,
                        Collections.unmodifiableSet(all),
                        formerLeader,
                        election,
                        writes,
                        selfLeaders)
                .afterLeavingIsr(List.of(node));
    }

    public PartitionPast afterRole(int node, boolean leads) {
        Set<Integer> all = new TreeSet<>(selfLeaders);
        boolean isNews = leads ? all.add(node) : all.remove(node);
        return isNews
                ? new PartitionPast(
                        hasUncleanLeader,
                        caughtUp,
                        wiped,
                        formerLeader,
                        election,
                        writes,
                        List.copyOf(all))
                : this;
    }
}
