package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Logs the changes of groups and their members, and links each rebalance to its causes.
final class GroupCauses implements Copyable {
    private static final int TRIGGERS_MAX = 4;

    private final ChangeLog changes;
    private final Map<String, Map<String, String>> members = new TreeMap<>();
    private final Map<String, GroupStep> groups = new TreeMap<>();

    /// Groups whose partitions were assigned before.
    private final Set<String> assigned = new TreeSet<>();

    /// By group, the sequence numbers of the changes since its last step that need a new
    /// assignment. Only the first [#TRIGGERS_MAX] are kept.
    private final Map<String, List<Long>> calls = new TreeMap<>();

    /// The ids of members that no coordinator of this run has admitted. They come from a data
    /// folder.
    private final Set<String> ofLastRun = new TreeSet<>();

    private boolean isContinued;

    GroupCauses(ChangeLog changes) {
        this.changes = changes;
    }

    void continued() {
        isContinued = true;
    }

    private boolean exceedsGroupLimit(String group) {
        return !members.containsKey(group) && members.size() >= SnapshotLimits.GROUPS_MAX;
    }

    void joined(Event.GroupMemberJoined e) {
        joined(e.atMs(), e.group(), e.memberId(), e.clientId());
        if (!e.instanceId().isEmpty()) {
            changes.mark(new ChangeKey.StaticMemberJoined(e.group()));
        }
    }

    private void joined(long atMs, String group, String memberId, String clientId) {
        if (exceedsGroupLimit(group)) {
            return;
        }
        Map<String, String> known = members.computeIfAbsent(group, _ -> new TreeMap<>());
        if (known.put(memberId, clientId) != null) {
            return;
        }
        ChangeKey left = new ChangeKey.MemberLeft(group, clientId);
        changes.add(
                atMs,
                Kind.MEMBER,
                new Subject.OfMember(group, memberId),
                Message.of("%s joins group %s", clientId, group),
                Reason.NONE,
                // The client rejoins, or it has just been started.
                changes.newest(ClusterChange.UNKNOWN, new ChangeKey.ClientStarted(clientId), left),
                new ChangeKey.MembersChanged(group));
        changes.effect(new ChangeEffect.MemberJoined(clientId));
        calls(group);
        changes.forget(left);
    }

    void left(Event.GroupMemberLeft e) {
        Map<String, String> known = members.getOrDefault(e.group(), Map.of());
        String client = known.getOrDefault(e.memberId(), e.memberId());
        if (known.containsKey(e.memberId())) {
            known.remove(e.memberId());
        }
        boolean isRequested = e.why() instanceof Reason.MemberRequested;
        changes.add(
                e.atMs(),
                Kind.MEMBER,
                new Subject.OfMember(e.group(), e.memberId()),
                Message.of(
                        isRequested ? "%s leaves group %s" : "%s is removed from group %s",
                        client,
                        e.group()),
                e.why(),
                changes.newest(new ChangeKey.ClientStopped(client)),
                new ChangeKey.MembersChanged(e.group()));
        if (ofLastRun.remove(e.memberId())) {
            return;
        }
        changes.effect(new ChangeEffect.MemberLeft(client, e.why()));
        calls(e.group());
        // If a client has several members, the events do not show which one sent a request.
        if (!known.containsValue(client)) {
            changes.mark(new ChangeKey.MemberLeft(e.group(), client));
        }
    }

    void rejoined(Event.GroupMemberRejoined e) {
        String client =
                members.getOrDefault(e.group(), Map.of()).getOrDefault(e.memberId(), e.memberId());
        changes.add(
                e.atMs(),
                Kind.MEMBER,
                new Subject.OfMember(e.group(), e.memberId()),
                Message.of("%s joins group %s again", client, e.group()),
                new Reason.MemberRequested(e.reason()),
                ClusterChange.UNKNOWN,
                new ChangeKey.MembersChanged(e.group()));
        changes.effect(new ChangeEffect.MemberRejoined(client));
        calls(e.group());
    }

    /// Records that the newest change needs a new assignment in the group.
    private void calls(String group) {
        if (calls.size() >= SnapshotLimits.GROUPS_MAX && !calls.containsKey(group)) {
            return;
        }
        List<Long> known = calls.computeIfAbsent(group, _ -> new ArrayList<>());
        if (known.size() < TRIGGERS_MAX) {
            known.add(changes.nextSeq() - 1);
        }
    }

    /// Logs that a topic of the group has changed. The cause is the topic's newest change since the
    /// group's last rebalance began.
    void topicChanged(Event.GroupTopicChanged e) {
        changes.add(
                e.atMs(),
                Kind.GROUP,
                new Subject.OfGroup(e.group()),
                Message.of("group %s needs a rebalance: topic %s changed", e.group(), e.topic()),
                e.why(),
                changes.newest(
                        changes.newest(new ChangeKey.RebalanceStarted(e.group())),
                        new ChangeKey.TopicChanged(e.topic())));
        changes.effect(new ChangeEffect.GroupTopicChanged(e.topic()));
        calls(e.group());
    }

    void changed(Event.GroupChanged e) {
        String group = e.group();
        if (exceedsGroupLimit(group)) {
            return;
        }
        TreeSet<String> there = new TreeSet<>();
        for (Event.GroupMember member : e.members()) {
            there.add(member.memberId());
            Map<String, String> known = members.computeIfAbsent(group, _ -> new TreeMap<>());
            if (isContinued
                    && !groups.containsKey(group)
                    && known.putIfAbsent(member.memberId(), member.clientId()) == null) {
                ofLastRun.add(member.memberId());
            }
            joined(e.atMs(), group, member.memberId(), member.clientId());
        }
        members.computeIfAbsent(group, _ -> new TreeMap<>()).keySet().retainAll(there);
        GroupStep step = GroupStep.of(e);
        GroupStep before = groups.put(group, step);
        if (!step.isChanged(before)) {
            return;
        }
        changes.add(
                e.atMs(),
                Kind.GROUP,
                new Subject.OfGroup(group),
                Message.of("group %s: %s, generation %s", group, step.state(), e.generation()),
                Reason.NONE,
                causes(group, before),
                new ChangeKey.GroupChanged(group));
        if (step.state() == GroupState.STABLE) {
            changes.effect(new ChangeEffect.GroupAssigned(assigned.add(group)));
        } else if (step.state() == GroupState.EMPTY) {
            changes.effect(new ChangeEffect.GroupEmptied());
        }
        if (step.startsRebalance(before)) {
            changes.mark(new ChangeKey.RebalanceStarted(group));
        }
    }

    /// The causes of a rebalance step: the previous step, and the changes since then. The first
    /// step has only the changes.
    private List<Long> causes(String group, @Nullable GroupStep before) {
        List<Long> causes = new ArrayList<>();
        if (before != null && before.state().isRebalancing()) {
            causes.add(changes.newest(new ChangeKey.GroupChanged(group)));
        }
        List<Long> called = calls.remove(group);
        if (called != null) {
            causes.addAll(called);
        }
        return causes;
    }

    void deleted(Event.GroupDeleted e) {
        groups.remove(e.group());
        assigned.remove(e.group());
        calls.remove(e.group());
        if (members.remove(e.group()) == null && !(e.why() instanceof Reason.DeletionRequested)) {
            return;
        }
        changes.add(
                e.atMs(),
                Kind.GROUP,
                new Subject.OfGroup(e.group()),
                Message.of("group %s is deleted", e.group()),
                e.why(),
                e.why() instanceof Reason.DeletionRequested
                        ? ClusterChange.ROOT
                        : changes.newest(new ChangeKey.GroupChanged(e.group())),
                new ChangeKey.GroupEnded(e.group()));
        if (e.why() instanceof Reason.DeletionRequested) {
            changes.done(Message.of("The group %s was deleted.", e.group()));
        }
    }
}
