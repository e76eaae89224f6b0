package dev.vitrine.model.projection.incident;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Detects groups that rebalance repeatedly because members drop out and come back.
///
/// A rebalance counts if a member dropped out without being stopped, or came back. [#REBALANCES]
/// such rebalances within [#WITHIN_MS] are a loop. The loop ends after a period without such a
/// rebalance. That period is as long as those rebalances spanned, and at least [#CALM_MS].
///
/// So no loop is reported when a group starts, when a user adds and removes consumers, or when the
/// group's topics get more partitions.
public final class RebalanceLoops implements Copyable {
    static final int REBALANCES = 5;

    /// A consumer that is too slow drops out once each `max.poll.interval.ms`, which is 5 minutes.
    static final long WITHIN_MS = 15 * 60_000;

    static final long CALM_MS = 10_000;

    /// @param fromMs when the first of these rebalances began
    /// @param rebalances 0 when there is no loop
    record Loop(long fromMs, int rebalances, long withinMs) {
        static final Loop NONE = new Loop(0, 0, 0);
    }

    private static final class Group implements Copyable {
        /// The client name of each member, by member id.
        final Map<String, String> members = new HashMap<>();

        /// Clients that dropped out and are not back, at most [GroupHistory#MEMBERS_MAX].
        final Set<String> out = new HashSet<>();

        /// The start times of the last rebalances that count.
        final Deque<Long> beganMs = new ArrayDeque<>();

        /// Whether a member dropped out or came back since the last rebalance.
        boolean called;

        /// Whether the last member that left was stopped.
        boolean stopped;

        @Nullable GroupStep step;
    }

    private final Map<String, Group> groups = new TreeMap<>();

    /// Clients of the app that were stopped and not started again.
    private final Set<String> stopped = new HashSet<>();

    void apply(Event event) {
        switch (event) {
            case Event.ClientStarted e -> {
                stopped.remove(e.client());
                groups.values().forEach(group -> group.out.remove(e.client()));
            }
            case Event.ConsumerStopping e -> stop(e.client());
            case Event.ClientStopped e -> stop(e.client());
            case Event.GroupMemberJoined e -> joined(e.group(), e.memberId(), e.clientId());
            case Event.GroupMemberLeft e -> left(e);
            case Event.GroupChanged e -> changed(e);
            case Event.GroupDeleted e -> groups.remove(e.group());
            default -> {}
        }
    }

    private void stop(String client) {
        if (stopped.size() < SnapshotLimits.CLIENTS_MAX) {
            stopped.add(client);
        }
    }

    private @Nullable Group group(String name) {
        if (groups.size() >= SnapshotLimits.GROUPS_MAX) {
            return groups.get(name);
        }
        return groups.computeIfAbsent(name, _ -> new Group());
    }

    private void joined(String name, String memberId, String client) {
        Group group = group(name);
        if (group != null && group.members.put(memberId, client) == null) {
            group.called |= group.out.remove(client);
            group.stopped = false;
        }
    }

    private void left(Event.GroupMemberLeft e) {
        Group group = group(e.group());
        String client = group == null ? null : group.members.remove(e.memberId());
        if (group == null || client == null) {
            return;
        }
        group.stopped = stopped.contains(client);
        if (!group.stopped && group.out.size() < GroupHistory.MEMBERS_MAX) {
            group.out.add(client);
            group.called = true;
        }
    }

    private void changed(Event.GroupChanged e) {
        Group group = group(e.group());
        if (group == null) {
            return;
        }
        Set<String> there = new HashSet<>();
        for (Event.GroupMember member : e.members()) {
            there.add(member.memberId());
            joined(e.group(), member.memberId(), member.clientId());
        }
        group.members.keySet().retainAll(there);
        GroupStep step = GroupStep.of(e);
        if (step.startsRebalance(group.step) && group.called) {
            group.called = false;
            group.beganMs.addLast(e.atMs());
            if (group.beganMs.size() > REBALANCES) {
                group.beganMs.removeFirst();
            }
        }
        group.step = step;
    }

    /// Discards the counted rebalances of a group, because all members that have left so far were
    /// programs that ended.
    void wereStoppedOnPurpose(String name) {
        Group group = groups.get(name);
        if (group != null) {
            group.beganMs.clear();
            group.stopped = true;
        }
    }

    Loop of(String name, long nowMs) {
        Group group = groups.get(name);
        if (group == null || group.beganMs.size() < REBALANCES) {
            return Loop.NONE;
        }
        long first = group.beganMs.getFirst();
        long last = group.beganMs.getLast();
        long within = last - first;
        if (within > WITHIN_MS) {
            return Loop.NONE;
        }
        if (nowMs - last >= Math.max(within, CALM_MS)) {
            group.beganMs.clear();
            return Loop.NONE;
        }
        return new Loop(first, REBALANCES, within);
    }

    /// Whether a group has no members, because the last one was stopped on purpose.
    boolean isAtRest(String name) {
        Group group = groups.get(name);
        return group != null && group.members.isEmpty() && group.stopped;
    }
}
