package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.LagSeries;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.GroupHistory.StateSpan;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.OffsetResets;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Computes the history of one group, from the events of its coordinator and of its members in the
/// app.
///
/// During a rebalance, a member of the classic protocol owns the partitions that its JoinGroup
/// request names: none with the eager protocol, the retained partitions with the cooperative
/// protocol. Until it rejoins, it owns its old assignment. It must revoke a partition that it names
/// and is not assigned again. The revocation is complete at its next join (KIP-429).
public final class GroupHistoryFold implements Copyable {
    private final long sinceMs;
    private final OwnershipFold ownership = new OwnershipFold(new Ownerships());
    private final RingBuffer<StateSpan> states = new RingBuffer<>(GroupHistory.STATES_MAX);
    private final RingBuffer<Rebalance> rebalances = new RingBuffer<>(GroupHistory.REBALANCES_MAX);
    private final Map<String, MemberPast> members = new LinkedHashMap<>();

    /// The partitions in the last target assignment of a group with the consumer protocol.
    private TreeSet<TopicPartition> targeted = new TreeSet<>();

    private final Map<TopicPartition, RingBuffer<Long>> lags = new TreeMap<>();
    private GroupProtocol protocol = GroupProtocol.UNKNOWN;
    private GroupState state = GroupState.UNKNOWN;
    private int generation;
    private long unownedMs;
    private OffsetResets resets = OffsetResets.NONE;
    private boolean rebalancing;
    private long rebalancingFromMs;

    // Counters since the end of the last rebalance.
    private int lost;
    private long unownedSince;
    private int unownedMost;
    private int joinGroups;
    private int syncGroups;
    private int heartbeats;

    /// Clients that joined a stable group. Either a rebalance follows, or their assignment is still
    /// valid, as for a restarted static member. At most [GroupHistory#MEMBERS_MAX].
    private final Set<String> joinedSettled = new LinkedHashSet<>();

    private @Nullable GroupHistory view;

    GroupHistoryFold(long sinceMs) {
        this.sinceMs = sinceMs;
    }

    private final class Ownerships implements OwnershipFold.Listener {
        @Override
        public void ended(Hold hold, boolean wasLost) {
            if (hold.ownership() == Ownership.UNOWNED) {
                long lengthMs = hold.toMs() - hold.fromMs();
                unownedMs += lengthMs;
                if (rebalancing || !addLateUnownedTime(hold)) {
                    unownedSince += lengthMs;
                }
            }
            lost += wasLost ? 1 : 0;
        }

        @Override
        public void unowned(int partitions) {
            unownedMost = Math.max(unownedMost, partitions);
        }
    }

    /// @param ofApp whether the member is a consumer of the app, which reports its own partitions
    void joined(Event.GroupMemberJoined event, boolean ofApp) {
        view = null;
        if (ofApp) {
            ownership.expectReports(event.memberId());
        }
        replaceStaticMember(event.instanceId(), event.atMs());
        remember(
                new MemberPast(
                        event.memberId(),
                        event.clientId(),
                        event.instanceId(),
                        event.atMs(),
                        GroupHistory.NEVER,
                        Message.EMPTY,
                        generation,
                        List.of()));
    }

    /// A restarted static member is a new member, and replaces the former one.
    private void replaceStaticMember(String instanceId, long atMs) {
        if (!instanceId.isEmpty()) {
            for (MemberPast member : List.copyOf(members.values())) {
                if (member.isHere() && member.instanceId().equals(instanceId)) {
                    leaves(
                            member.memberId(),
                            atMs,
                            Message.of("its instance %s came back", instanceId));
                }
            }
        }
    }

    void left(Event.GroupMemberLeft event) {
        view = null;
        leaves(event.memberId(), event.atMs(), ReasonText.message(event.why()));
        ownership.setAssignment(event.memberId(), List.of(), List.of());
        ownership.settle(event.atMs());
    }

    private void leaves(String memberId, long atMs, Message why) {
        MemberPast member = members.get(memberId);
        if (member != null && member.isHere()) {
            members.put(
                    memberId,
                    new MemberPast(
                            memberId,
                            member.clientId(),
                            member.instanceId(),
                            member.joinedMs(),
                            atMs,
                            why,
                            member.epoch(),
                            List.of()));
        }
    }

    private void remember(MemberPast member) {
        members.put(member.memberId(), member);
        if (members.size() > GroupHistory.MEMBERS_MAX) {
            String oldest =
                    members.values().stream()
                            .filter(each -> !each.isHere())
                            .map(MemberPast::memberId)
                            .findFirst()
                            .orElse(members.keySet().iterator().next());
            members.remove(oldest);
        }
    }

    private void updateMember(String memberId, int epoch, List<TopicPartition> target) {
        MemberPast member = members.get(memberId);
        if (member != null && (member.epoch() != epoch || !member.target().equals(target))) {
            members.put(
                    memberId,
                    new MemberPast(
                            memberId,
                            member.clientId(),
                            member.instanceId(),
                            member.joinedMs(),
                            member.leftMs(),
                            member.why(),
                            epoch,
                            target));
        }
    }

    void changed(Event.GroupChanged event) {
        view = null;
        syncMembers(event);
        GroupStep step = GroupStep.of(event);
        if (step.protocol() != protocol) {
            protocol = step.protocol();
            targeted = new TreeSet<>();
        }
        generation = event.generation();
        if (protocol == GroupProtocol.SHARE) {
            // Nobody owns a partition. The first assignment came before the protocol was known.
            ownership.forgetAll(event.atMs());
            changeState(step.state(), event.atMs());
            return;
        }
        Map<TopicPartition, String> owners = new TreeMap<>();
        Map<String, List<TopicPartition>> assignments = new TreeMap<>();
        for (Event.GroupMember member : event.members()) {
            List<TopicPartition> its = ids(member.assignment());
            assignments.put(member.memberId(), its);
            for (TopicPartition id : its) {
                // If two members claim a partition, its previous owner keeps it.
                owners.merge(
                        id,
                        member.memberId(),
                        (one, other) -> other.equals(ownership.owner(id)) ? other : one);
            }
        }
        if (protocol == GroupProtocol.CLASSIC) {
            classic(event, step.state(), owners, assignments);
        } else {
            ownership.unassignChangedOwners(owners, id -> false);
            owners.forEach(ownership::assign);
        }
        ownership.retainMembers(assignments.keySet());
        if (event.members().isEmpty()) {
            ownership.forgetAll(event.atMs());
        }
        ownership.settle(event.atMs());
        if (step.state() == GroupState.COMPLETING_REBALANCE) {
            // On a fast computer the new assignment follows in the same millisecond.
            ownership.reportUnowned();
        }
        changeState(step.state(), event.atMs());
    }

    /// Adds and removes members whose joining or leaving had no event, because another coordinator
    /// loaded the group.
    private void syncMembers(Event.GroupChanged event) {
        TreeSet<String> gone = new TreeSet<>(members.keySet());
        for (Event.GroupMember member : event.members()) {
            gone.remove(member.memberId());
            if (!members.containsKey(member.memberId())) {
                remember(
                        new MemberPast(
                                member.memberId(),
                                member.clientId(),
                                "",
                                GroupHistory.NEVER,
                                GroupHistory.NEVER,
                                Message.EMPTY,
                                event.generation(),
                                List.of()));
            }
        }
        gone.forEach(memberId -> leaves(memberId, event.atMs(), Message.EMPTY));
    }

    private void classic(
            Event.GroupChanged event,
            GroupState next,
            Map<TopicPartition, String> owners,
            Map<String, List<TopicPartition>> assignments) {
        boolean settled = next == GroupState.STABLE;
        boolean allJoined = next == GroupState.COMPLETING_REBALANCE;
        if (settled && state != GroupState.STABLE) {
            // A member must give up a partition that it named and that no member was assigned.
            for (String memberId : assignments.keySet()) {
                for (TopicPartition id : ownership.of(memberId)) {
                    if (!owners.containsKey(id)) {
                        ownership.markRevoking(id);
                    }
                }
            }
        }
        ownership.unassignChangedOwners(
                owners,
                id ->
                        !allJoined
                                && !owners.containsKey(id)
                                && assignments.containsKey(ownership.owner(id))
                                && ownership.isRevoking(id, ownership.owner(id)));
        owners.forEach(ownership::assign);
        if (settled) {
            ownership.removeUnread(id -> false, event.atMs());
            assignments.forEach((memberId, its) -> updateMember(memberId, event.generation(), its));
        }
    }

    private void changeState(GroupState next, long atMs) {
        boolean another =
                next != state
                        || states.view().isEmpty()
                        || states.view().getLast().generation() != generation;
        if (!another) {
            return;
        }
        state = next;
        states.add(new StateSpan(next, generation, atMs));
        boolean now = next.isRebalancing();
        if (now && !rebalancing) {
            rebalancingFromMs = atMs;
            joinedSettled.clear();
        } else if (!now && rebalancing) {
            rebalances.add(rebalance(atMs));
            ownership.rebalanced(atMs);
            lost = 0;
            unownedSince = 0;
            unownedMost = 0;
            joinGroups = 0;
            syncGroups = 0;
            heartbeats = 0;
        }
        rebalancing = now;
    }

    private Rebalance rebalance(long toMs) {
        return new Rebalance(
                generation,
                rebalancingFromMs,
                toMs,
                lost,
                unownedSince,
                unownedMost,
                joinGroups,
                syncGroups,
                heartbeats);
    }

    void targeted(Event.TargetAssignmentComputed event) {
        if (protocol == GroupProtocol.SHARE) {
            return;
        }
        view = null;
        targeted = new TreeSet<>();
        event.targets()
                .forEach((memberId, target) -> {
                    List<TopicPartition> its = ids(target);
                    targeted.addAll(its);
                    MemberPast member = members.get(memberId);
                    if (member != null) {
                        updateMember(memberId, member.epoch(), its);
                    }
                });
        ownership.reads(targeted);
        ownership.removeUnread(targeted::contains, event.atMs());
        ownership.settle(event.atMs());
    }

    void reconciled(Event.MemberReconciled event) {
        view = null;
        MemberPast member = members.get(event.memberId());
        if (member != null) {
            updateMember(event.memberId(), event.memberEpoch(), member.target());
        }
        if (protocol == GroupProtocol.SHARE) {
            return;
        }
        ownership.setAssignment(
                event.memberId(), ids(event.assigned()), ids(event.pendingRevocation()));
        ownership.removeUnread(targeted::contains, event.atMs());
        ownership.settle(event.atMs());
    }

    void rebalanced(Event.ConsumerRebalanced event) {
        view = null;
        setClientId(event.memberId(), event.client());
        String memberId = memberOf(event.client(), event.memberId());
        List<TopicPartition> ids = ids(event.partitions());
        switch (event.step()) {
            case REVOKED, LOST -> ownership.gaveUp(memberId, ids);
            case ASSIGNED -> ownership.tookUp(memberId, ids);
        }
        ownership.settle(event.atMs());
    }

    void paused(Event.ConsumerPaused event) {
        view = null;
        ownership.paused(memberOf(event.client(), ""), ids(event.partitions()));
        ownership.settle(event.atMs());
    }

    /// A client has stopped, so nobody reads the partitions that are still assigned to it.
    void clientStopped(String client, long atMs) {
        view = null;
        String memberId = memberOf(client, "");
        ownership.gaveUp(memberId, ownership.of(memberId));
        ownership.settle(atMs);
    }

    /// Corrects a member's client id. The group lists the replacement of a static member under the
    /// former member's client id.
    private void setClientId(String memberId, String client) {
        MemberPast member = members.get(memberId);
        if (member != null && !member.clientId().equals(client)) {
            members.put(
                    memberId,
                    new MemberPast(
                            memberId,
                            client,
                            member.instanceId(),
                            member.joinedMs(),
                            member.leftMs(),
                            member.why(),
                            member.epoch(),
                            member.target()));
        }
    }

    private String memberOf(String client, String memberId) {
        if (members.containsKey(memberId)) {
            return memberId;
        }
        String found = "";
        for (MemberPast member : members.values()) {
            if (member.isHere() && member.clientId().equals(client)) {
                found = member.memberId();
            }
        }
        return found;
    }

    void requested(Event.RequestReceived event) {
        switch (RequestApi.of(event.api())) {
            case JOIN_GROUP -> {
                joinGroups++;
                if (!rebalancing && joinedSettled.size() < GroupHistory.MEMBERS_MAX) {
                    joinedSettled.add(event.clientId());
                }
                rejoined(event.clientId(), event.atMs());
            }
            case SYNC_GROUP -> {
                if (joinedSettled.remove(event.clientId())) {
                    joinGroups--; // no rebalance came of it
                } else if (rebalancing || !addLateSyncGroup()) {
                    syncGroups++;
                }
            }
            case CONSUMER_GROUP_HEARTBEAT -> {
                if (!rebalancing) {
                    return;
                }
                heartbeats++;
            }
            default -> {
                return;
            }
        }
        view = null;
    }

    /// Adds an unowned period that ended after the last rebalance to that rebalance. A member reads
    /// a new partition only after it has received its assignment.
    ///
    /// @return false if the period began after the last rebalance, or if there was no rebalance
    private boolean addLateUnownedTime(Hold unowned) {
        long lengthMs = unowned.toMs() - unowned.fromMs();
        return ownership.isFromBefore(unowned)
                && rebalances.replace(rebalances.nextSeq() - 1, last -> last.andLate(0, lengthMs));
    }

    /// Adds a late SyncGroup request to the last rebalance. The group leader's SyncGroup ends a
    /// rebalance, and those of other members may arrive later.
    ///
    /// @return false if there was no rebalance
    private boolean addLateSyncGroup() {
        return rebalances.replace(rebalances.nextSeq() - 1, last -> last.andLate(1, 0));
    }

    /// Completes the pending revocations of a classic member that rejoins. A member that has missed
    /// its assignment keeps the partitions. Only a lesson's consumer reveals that case: it still
    /// reports the partitions as its own.
    private void rejoined(String client, long atMs) {
        String memberId = memberOf(client, "");
        List<TopicPartition> kept = new ArrayList<>(ownership.of(memberId));
        if (protocol == GroupProtocol.CLASSIC
                && kept.removeIf(id ->
                        ownership.isRevoking(id, memberId)
                                && !ownership.isReportedBy(memberId, id))) {
            ownership.setAssignment(memberId, kept, List.of());
            ownership.settle(atMs);
        }
    }

    void changeResets(UnaryOperator<OffsetResets> change) {
        view = null;
        resets = change.apply(resets);
    }

    /// Appends the current lag of each partition to its series.
    ///
    /// @param times the number of samples to append, all with the same value
    void sampled(Collection<Lag> now, int times) {
        view = null;
        TreeMap<TopicPartition, Long> known = new TreeMap<>();
        now.forEach(lag -> known.put(lag.id(), lag.lag()));
        lags.keySet().retainAll(known.keySet());
        known.forEach((id, lag) -> {
            RingBuffer<Long> series = lags.get(id);
            if (series == null && lags.size() < GroupHistory.LAG_PARTITIONS_MAX) {
                series = new RingBuffer<>(GroupHistory.LAG_SAMPLES_MAX);
                lags.put(id, series);
            }
            for (int i = 0; series != null && i < times; i++) {
                series.add(lag);
            }
        });
    }

    void topicDeleted(String topic, long atMs) {
        view = null;
        targeted.removeIf(id -> id.topic().equals(topic));
        ownership.forget(
                ownership.open().stream()
                        .map(Hold::id)
                        .filter(id -> id.topic().equals(topic))
                        .toList(),
                atMs);
    }

    private static List<TopicPartition> ids(Map<String, List<Integer>> byTopic) {
        List<TopicPartition> ids = new ArrayList<>();
        byTopic.forEach((topic, numbers) ->
                numbers.forEach(number -> ids.add(new TopicPartition(topic, number))));
        ids.sort(null);
        return List.copyOf(ids);
    }

    GroupHistory view() {
        GroupHistory known = view;
        if (known == null) {
            List<Rebalance> all = rebalances.view();
            if (rebalancing) {
                all = new ArrayList<>(all);
                all.add(rebalance(Hold.OPEN));
                all = List.copyOf(all);
            }
            known =
                    new GroupHistory(
                            sinceMs,
                            ownership.ended(),
                            ownership.open(),
                            states.view(),
                            all,
                            List.copyOf(members.values()),
                            unownedMs,
                            lags.entrySet().stream()
                                    .map(entry ->
                                            new LagSeries(entry.getKey(), entry.getValue().view()))
                                    .toList(),
                            resets);
            view = known;
        }
        return known;
    }
}
