package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;

/// Why a group's coordinator or its members keep it waiting at one moment.
public record GroupWaits(Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions) {
    private static final String SESSION = "session.timeout.ms";

    public List<Wait> ofCoordinator(String group) {
        List<Wait> causes = partitions.ofCoordinator(OffsetsTopic.NAME, group);
        Message text =
                Message.of(
                        "the coordinator of group %s cannot store commits or finish a rebalance",
                        group);
        return causes.isEmpty()
                ? causes
                : List.of(State.of(text, new Subject.OfGroup(group), causes));
    }

    /// Why a client gets no answer from the coordinator of its group.
    List<Wait> ofLink(String client, String group) {
        PartitionView offsets = partitions.coordinating(OffsetsTopic.NAME, group);
        if (offsets == null || offsets.isOffline()) {
            return List.of();
        }
        List<Wait> faults =
                nodes.blocked(
                        NumberedName.endOf(client),
                        offsets.leader(),
                        RequestApi.JOIN_GROUP,
                        RequestApi.SYNC_GROUP,
                        RequestApi.HEARTBEAT,
                        RequestApi.CONSUMER_GROUP_HEARTBEAT,
                        RequestApi.SHARE_GROUP_HEARTBEAT,
                        RequestApi.OFFSET_FETCH,
                        RequestApi.OFFSET_COMMIT);
        Message text =
                Message.of(
                        "%s gets no answer from its coordinator, broker %s",
                        client, offsets.leader());
        return faults.isEmpty()
                ? faults
                : List.of(State.of(text, new Subject.OfClient(client), faults));
    }

    /// The partitions that a member reads now. In a rebalance these may be fewer than it was
    /// assigned.
    static List<TopicPartition> owned(GroupView group, MemberView member) {
        return group.past().sinceMs() == GroupHistory.NEVER || !group.state().isRebalancing()
                ? member.assignment()
                : group.past().open().stream()
                        .filter(hold -> hold.memberId().equals(member.memberId()))
                        .map(GroupHistory.Hold::id)
                        .toList();
    }

    /// The members that a rebalance waits for, and what started it.
    List<Wait> ofRebalance(GroupView group) {
        if (!group.state().isRebalancing()) {
            return List.of();
        }
        Subject about = new Subject.OfGroup(group.name());
        List<Wait> reasons = new ArrayList<>();
        // Without a working coordinator no member is late.
        if (nodes.works(group.coordinator())) {
            for (MemberView member : group.members()) {
                Message text = awaited(group, member);
                if (!text.isEmpty()) {
                    reasons.add(late(group, member, text));
                }
            }
        }
        reasons.add(
                State.of(
                        Message.of("group %s is in a rebalance", group.name()),
                        about,
                        startOfRebalance(about)));
        return reasons;
    }

    /// The states that the group went through would only repeat that it is in a rebalance.
    private List<Wait> startOfRebalance(Subject group) {
        List<ClusterChange> changes = snapshot.diagnostics().changes();
        return changes.reversed().stream()
                .filter(each -> each.kind() == Kind.GROUP && each.about().equals(group))
                .limit(1)
                .flatMap(each -> CauseChain.of(changes, each).links().stream())
                .filter(each ->
                        each.kind() != Kind.GROUP
                                || each.effect() instanceof ChangeEffect.GroupTopicChanged)
                .limit(1)
                .<Wait>map(Wait.Change::new)
                .toList();
    }

    /// The last change of a group's members, if one left or was removed in it.
    List<Wait> lastDeparture(Subject group) {
        return snapshot.diagnostics().changes().reversed().stream()
                .filter(each -> each.kind() == Kind.MEMBER && each.concerns(group))
                .limit(1)
                .filter(each -> each.effect() instanceof ChangeEffect.MemberLeft)
                .<Wait>map(Wait.Change::new)
                .toList();
    }

    /// Whether the subscriptions differ, and a partition that a member asked for has no reader that
    /// wants it.
    boolean isLeftOutBySubscriptions(GroupView group, MemberView member) {
        List<String> wanted = subscription(member);
        return group.members().stream()
                        .map(this::subscription)
                        .anyMatch(each -> !each.isEmpty() && !each.equals(wanted))
                && snapshot.partitions().stream()
                        .map(PartitionView::id)
                        .anyMatch(id -> wanted.contains(id.topic()) && !hasReader(group, id));
    }

    private boolean hasReader(GroupView group, TopicPartition id) {
        return group.members().stream()
                .filter(each -> each.assignment().contains(id))
                .map(this::subscription)
                .anyMatch(topics -> topics.isEmpty() || topics.contains(id.topic()));
    }

    /// Empty if it is not known.
    private List<String> subscription(MemberView member) {
        return snapshot.usage()
                .accounts()
                .subscriptions()
                .getOrDefault(member.memberId(), List.of());
    }

    /// What a rebalance still needs from a member; empty for nothing.
    private Message awaited(GroupView group, MemberView member) {
        String name = member.clientId();
        if (group.state() == GroupState.PREPARING_REBALANCE) {
            return snapshot.diagnostics().obstacles().isJoining(name, group.coordinator())
                    ? Message.EMPTY
                    : Message.of("the rebalance waits for %s to join again", name);
        }
        if (group.state() == GroupState.COMPLETING_REBALANCE) {
            return member.memberId().equals(group.leader())
                    ? Message.of("the rebalance waits for the assignment that %s makes", name)
                    : Message.EMPTY;
        }
        boolean mustRevoke =
                group.past().open().stream()
                        .anyMatch(hold ->
                                hold.ownership() == Ownership.REVOKING
                                        && hold.memberId().equals(member.memberId()));
        return mustRevoke
                ? Message.of("the rebalance waits for %s to give up partitions", name)
                : Message.EMPTY;
    }

    private Wait late(GroupView group, MemberView member, Message text) {
        List<Wait> causes = new ArrayList<>(gone(member));
        causes.addAll(ofLink(member.clientId(), group.name()));
        return new State(
                text,
                causes.isEmpty() && !hasVanished(member) ? "max.poll.interval.ms" : SESSION,
                new Subject.OfMember(group.name(), member.memberId()),
                causes);
    }

    private boolean hasVanished(MemberView member) {
        return snapshot.usage().vanished().containsKey(member.memberId());
    }

    /// The end of a member's client, if it is known.
    private List<Wait> gone(MemberView member) {
        ClientView client = snapshot.client(member.clientId());
        return !hasVanished(member) || (client != null && client.isHere())
                ? List.of()
                : nodes.last(Kind.CLIENT, new Subject.OfClient(member.clientId()));
    }

    /// Why nobody reads the partitions of a member whose client has ended.
    List<Wait> ofGone(GroupView group, MemberView member) {
        List<Wait> end = gone(member);
        return !hasVanished(member) || group.isShared() || member.assignment().isEmpty()
                ? List.of()
                : List.of(
                        new State(
                                Message.of(
                                        "%s is gone, but still has its partitions",
                                        member.clientId()),
                                SESSION,
                                new Subject.OfMember(group.name(), member.memberId()),
                                end));
    }
}
