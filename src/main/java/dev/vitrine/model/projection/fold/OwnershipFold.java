package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The owner of each partition of a group.
///
/// The coordinator assigns partitions. Consumers of a lesson also report what the coordinator
/// learns later or never: that they read a partition, paused it or revoked it. Other members report
/// nothing, so they count as owners of all partitions that are assigned to them.
///
/// ```text
///   assigned to   coordinator              member reports    ownership
///   nobody        –                        –                 UNOWNED
///   m             assigned                 owned             OWNED
///   m             assigned                 paused            PAUSED
///   m             must be revoked          owned             REVOKING
///   m             either                   not owned         UNOWNED
/// ```
final class OwnershipFold implements Copyable {
    private final RingBuffer<Hold> ended = new RingBuffer<>(GroupHistory.HOLDS_MAX);
    private final Map<TopicPartition, Lane> lanes = new TreeMap<>();

    /// The partitions that each consumer of a lesson reports as its own, by member id. At most
    /// [GroupHistory#MEMBERS_MAX] entries.
    private final Map<String, Set<TopicPartition>> said = new TreeMap<>();

    private final Listener listener;
    private long lastMs = Long.MIN_VALUE;
    private long rebalancedMs = Long.MIN_VALUE;
    private int unowned;
    private @Nullable List<Hold> openView = List.of();

    OwnershipFold(Listener listener) {
        this.listener = listener;
    }

    interface Listener extends Copyable {
        /// Called when a hold ends. Its duration may be zero.
        ///
        /// @param lost whether its owner lost the partition
        void ended(Hold hold, boolean lost);

        /// Reports how many partitions have had no owner since the last call.
        ///
        /// @param partitions their number, excluding partitions that were already unowned when the
        ///   last rebalance ended
        void unowned(int partitions);
    }

    /// The assignment of a partition.
    private static final class Lane implements Copyable {
        String owner = "";
        boolean toGiveUp;

        /// Whether the owner has reported the partition as paused.
        boolean paused;

        @Nullable Hold hold;

        void passTo(String next) {
            if (!owner.equals(next)) {
                owner = next;
                toGiveUp = false;
                paused = false;
            }
        }
    }

    private Ownership ownership(TopicPartition id, Lane lane) {
        Set<TopicPartition> its = said.get(lane.owner);
        if (lane.owner.isEmpty() || (its != null && !its.contains(id))) {
            return Ownership.UNOWNED;
        }
        if (lane.toGiveUp) {
            return Ownership.REVOKING;
        }
        return lane.paused ? Ownership.PAUSED : Ownership.OWNED;
    }

    /// Replaces a member's assignment with the partitions that it keeps and the partitions that it
    /// must revoke.
    void setAssignment(
            String member, Collection<TopicPartition> kept, Collection<TopicPartition> toGiveUp) {
        Set<TopicPartition> all = new TreeSet<>(kept);
        all.addAll(toGiveUp);
        lanes.forEach((id, lane) -> {
            if (lane.owner.equals(member) && !all.contains(id)) {
                lane.passTo("");
            }
        });
        for (TopicPartition id : all) {
            Lane lane = lane(id);
            if (lane != null) {
                lane.passTo(member);
                lane.toGiveUp = toGiveUp.contains(id);
            }
        }
    }

    /// Assigns a partition to a member.
    void assign(TopicPartition id, String member) {
        Lane lane = lane(id);
        if (lane != null) {
            lane.passTo(member);
        }
    }

    /// Unassigns each partition whose current owner differs from its entry in `owners`, unless
    /// `keeps` accepts the partition.
    void unassignChangedOwners(
            Map<TopicPartition, String> owners, Predicate<TopicPartition> keeps) {
        lanes.forEach((id, lane) -> {
            if (!lane.owner.equals(owners.getOrDefault(id, "")) && !keeps.test(id)) {
                lane.passTo("");
            }
        });
    }

    /// Marks a partition that its owner must revoke, because it is no longer assigned to that
    /// owner.
    void markRevoking(TopicPartition id) {
        Lane lane = lanes.get(id);
        if (lane != null) {
            lane.toGiveUp = true;
        }
    }

    boolean isRevoking(TopicPartition id, String member) {
        Lane lane = lanes.get(id);
        return lane != null && lane.toGiveUp && lane.owner.equals(member);
    }

    String owner(TopicPartition id) {
        Lane lane = lanes.get(id);
        return lane == null ? "" : lane.owner;
    }

    /// All partitions of a member, including those that it must revoke.
    List<TopicPartition> of(String member) {
        List<TopicPartition> its = new ArrayList<>();
        lanes.forEach((id, lane) -> {
            if (lane.owner.equals(member)) {
                its.add(id);
            }
        });
        return its;
    }

    /// Adds partitions that the group reads.
    void reads(Collection<TopicPartition> ids) {
        ids.forEach(this::lane);
    }

    /// Removes the partitions that the group no longer reads, except those with an owner.
    void removeUnread(Predicate<TopicPartition> read, long atMs) {
        List<TopicPartition> unread =
                lanes.entrySet().stream()
                        .filter(entry -> entry.getValue().owner.isEmpty())
                        .map(Map.Entry::getKey)
                        .filter(read.negate())
                        .toList();
        forget(unread, atMs);
    }

    /// Removes all partitions.
    void forgetAll(long atMs) {
        forget(List.copyOf(lanes.keySet()), atMs);
    }

    void forget(Collection<TopicPartition> ids, long atMs) {
        long now = clock(atMs);
        for (TopicPartition id : ids) {
            Lane lane = lanes.remove(id);
            if (lane != null && lane.hold != null) {
                end(lane.hold, now, !lane.hold.memberId().isEmpty());
            }
        }
        countUnowned();
    }

    /// A consumer of a lesson joined. From now on it owns only the partitions that it reports.
    void expectReports(String member) {
        if (said.size() < GroupHistory.MEMBERS_MAX) {
            said.putIfAbsent(member, new TreeSet<>());
        }
    }

    /// Drops the reported partitions of all members except the given ones.
    void retainMembers(Set<String> members) {
        said.keySet().retainAll(members);
    }

    /// Whether a consumer of a lesson reports a partition as its own.
    boolean isReportedBy(String member, TopicPartition id) {
        Set<TopicPartition> its = said.get(member);
        return its != null && its.contains(id);
    }

    void gaveUp(String member, Collection<TopicPartition> ids) {
        said(member).removeAll(ids);
    }

    void tookUp(String member, Collection<TopicPartition> ids) {
        Set<TopicPartition> its = said(member);
        ids.stream().filter(lanes::containsKey).forEach(its::add);
    }

    /// The mutable set of partitions that a member has reported. Before the member's first report,
    /// the set starts with its assigned partitions.
    private Set<TopicPartition> said(String member) {
        Set<TopicPartition> known = said.get(member);
        if (known != null) {
            return known;
        }
        Set<TopicPartition> its = new TreeSet<>(of(member));
        if (!member.isEmpty() && said.size() < GroupHistory.MEMBERS_MAX) {
            said.put(member, its);
        }
        return its;
    }

    void paused(String member, Collection<TopicPartition> ids) {
        lanes.forEach((id, lane) -> {
            if (lane.owner.equals(member)) {
                lane.paused = ids.contains(id);
            }
        });
    }

    /// Ends the hold of each partition whose owner or ownership has changed, and begins a new hold.
    /// Call it after each change.
    void settle(long atMs) {
        long now = clock(atMs);
        lanes.forEach((id, lane) -> {
            Ownership ownership = ownership(id, lane);
            String member = ownership == Ownership.UNOWNED ? "" : lane.owner;
            Hold hold = lane.hold;
            if (hold == null || hold.ownership() != ownership || !hold.memberId().equals(member)) {
                if (hold != null) {
                    boolean had = !hold.memberId().isEmpty();
                    end(hold, now, had && !hold.memberId().equals(member));
                }
                lane.hold = new Hold(id, member, ownership, now, Hold.OPEN);
                openView = null;
            }
        });
        countUnowned();
    }

    /// Records the end of a rebalance. Members may not have received their assignment yet.
    void rebalanced(long atMs) {
        rebalancedMs = clock(atMs);
        countUnowned();
    }

    /// Reports the partitions that have no owner now, even if it is for less than a millisecond.
    void reportUnowned() {
        listener.unowned(unowned);
    }

    private void countUnowned() {
        unowned = 0;
        for (Lane lane : lanes.values()) {
            Hold hold = lane.hold;
            if (hold != null && hold.ownership() == Ownership.UNOWNED && !isFromBefore(hold)) {
                unowned++;
            }
        }
    }

    /// Whether the hold began no later than the end of the last rebalance.
    boolean isFromBefore(Hold hold) {
        return hold.fromMs() <= rebalancedMs;
    }

    private void end(Hold hold, long now, boolean lost) {
        openView = null;
        Hold done = new Hold(hold.id(), hold.memberId(), hold.ownership(), hold.fromMs(), now);
        if (done.toMs() > done.fromMs()) {
            ended.add(done);
        }
        listener.ended(done, lost);
    }

    /// Advances the clock, which never goes back, and returns its time. Members and the coordinator
    /// report on different threads, so an event may arrive late. A late event gets the time of the
    /// previous event.
    private long clock(long atMs) {
        if (atMs > lastMs) {
            listener.unowned(unowned);
            lastMs = atMs;
        }
        return lastMs;
    }

    private @Nullable Lane lane(TopicPartition id) {
        Lane known = lanes.get(id);
        if (known != null || lanes.size() >= GroupHistory.PARTITIONS_MAX) {
            return known;
        }
        Lane lane = new Lane();
        lanes.put(id, lane);
        return lane;
    }

    List<Hold> ended() {
        return ended.view();
    }

    List<Hold> open() {
        List<Hold> known = openView;
        if (known == null) {
            List<Hold> holds = new ArrayList<>();
            for (Lane lane : lanes.values()) {
                if (lane.hold != null) {
                    holds.add(lane.hold);
                }
            }
            known = List.copyOf(holds);
            openView = known;
        }
        return known;
    }
}
