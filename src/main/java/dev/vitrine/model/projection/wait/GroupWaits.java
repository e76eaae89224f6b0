package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Why a group's coordinator or its members keep it waiting at one moment.
public record GroupWaits(Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions) {
    private static final String SESSION = "session.timeout.ms";

    private static final String METADATA_AGE = "metadata.max.age.ms";

    /// After this time in a rebalance state, a member counts as late. A member learns of a
    /// rebalance within 5 seconds, with its next heartbeat.
    private static final long LATE_MS = 8_000;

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
    public List<Wait> ofLink(String client, String group) {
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
        group.members().forEach(member -> reasons.addAll(ofLate(group, member)));
        reasons.add(
                State.of(
                        Message.of("group %s is in a rebalance", group.name()),
                        about,
                        startOfRebalance(about)));
        return reasons;
    }

    /// The change that started the group's rebalance. The group's own state changes are skipped,
    /// because they would only repeat that it is rebalancing.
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

    /// The newest membership change of a group, if it is a departure or a removal; otherwise empty.
    List<Wait> lastDeparture(Subject group) {
        return snapshot.diagnostics().changes().reversed().stream()
                .filter(each -> each.kind() == Kind.MEMBER && each.concerns(group))
                .limit(1)
                .filter(each -> each.effect() instanceof ChangeEffect.MemberLeft)
                .<Wait>map(Wait.Change::new)
                .toList();
    }

    /// Whether the members' subscriptions differ, and a partition that this member subscribed to
    /// has no owner that is subscribed to it.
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

    /// The topics that a member has subscribed to; empty if they are not known.
    private List<String> subscription(MemberView member) {
        return snapshot.usage()
                .accounts()
                .subscriptions()
                .getOrDefault(member.memberId(), List.of());
    }

    /// Describes the step that a rebalance awaits from a member; empty if it awaits none.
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

    /// Why a rebalance waits for a member. Without a working coordinator no member is late.
    List<Wait> ofLate(GroupView group, MemberView member) {
        Message text =
                group.state().isRebalancing() && nodes.works(group.coordinator())
                        ? awaited(group, member)
                        : Message.EMPTY;
        if (text.isEmpty()) {
            return List.of();
        }
        String name = member.clientId();
        String limit = Library.of(snapshot, name).rebalanceTimeout();
        List<Wait> causes = new ArrayList<>(gone(member));
        causes.addAll(ofLink(name, group.name()));
        long lateMs =
                group.past().states().isEmpty()
                        ? Long.MAX_VALUE
                        : group.past().states().getLast().fromMs() + LATE_MS;
        Cause root =
                hasVanished(member)
                        ? goneCause(member)
                        : snapshot.atMs() < lateMs
                                ? null
                                : Cause.of(
                                                Cause.Kind.MEMBER_LATE,
                                                Message.of("%s holds up a rebalance", name),
                                                limit,
                                                lateMs,
                                                new Subject.OfClient(name))
                                        .withPastText(Message.of("%s held up a rebalance", name));
        return List.of(
                new State(
                        text,
                        causes.isEmpty() && !hasVanished(member) ? limit : session(member),
                        new Subject.OfMember(group.name(), member.memberId()),
                        causes,
                        root));
    }

    private Cause goneCause(MemberView member) {
        Usage.Vanished gone = snapshot.usage().vanished().get(member.memberId());
        return Causes.ofGone(snapshot, member.clientId(), gone == null ? 0 : gone.sinceMs());
    }

    private String session(MemberView member) {
        return Library.of(snapshot, member.clientId()).spell(SESSION);
    }

    /// Why a group has no members, if the last one was a client of the app. Only then is it known
    /// that the client has ended.
    List<Wait> ofEmpty(GroupView group) {
        return group.past().members().stream()
                .max(Comparator.comparingLong(GroupHistory.MemberPast::leftMs))
                .stream()
                .filter(last ->
                        !nodes.last(Kind.CLIENT, new Subject.OfClient(last.name())).isEmpty())
                .<Wait>map(last ->
                        State.of(
                                        Message.of("it has no members"),
                                        new Subject.OfGroup(group.name()),
                                        List.of())
                                .rootedIn(Causes.ofGone(snapshot, last.name(), last.leftMs())))
                .toList();
    }

    /// The partitions of the topics that the members subscribe to. For a group without members, the
    /// topics with committed offsets count.
    public List<PartitionView> subscribed(GroupView group) {
        Set<String> topics = new HashSet<>();
        for (MemberView member : group.members()) {
            List<String> wanted = subscription(member);
            topics.addAll(
                    wanted.isEmpty()
                            ? member.assignment().stream().map(TopicPartition::topic).toList()
                            : wanted);
        }
        if (group.members().isEmpty()) {
            group.lags().forEach(each -> topics.add(each.id().topic()));
        }
        snapshot.clients().stream()
                .filter(each ->
                        each.inApp()
                                && each.group().equals(group.name())
                                && (each.isHere() || group.members().isEmpty()))
                .forEach(each -> topics.addAll(each.reads()));
        return snapshot.partitionsOfUsers().stream()
                .filter(each -> topics.contains(each.id().topic()))
                .toList();
    }

    /// Why a stable group has no reader for a new partition. In the classic protocol, a member must
    /// first discover the partition through a metadata request.
    List<Wait> ofUndiscoveredPartition(GroupView group, PartitionView partition) {
        long addedAtMs = partition.age().createdAtMs();
        if (group.protocol() != GroupProtocol.CLASSIC
                || group.state() != GroupState.STABLE
                || group.members().isEmpty()
                || group.members().stream()
                        .anyMatch(each -> each.assignment().contains(partition.id()))
                || snapshot.usage().completeFromMs() >= addedAtMs
                || group.members().stream()
                        .map(each -> snapshot.usage().clients().get(each.clientId()))
                        .anyMatch(each -> each == null || each.metadataAtMs() >= addedAtMs)) {
            return List.of();
        }
        Subject about = PartitionWaits.subject(partition);
        String age =
                Library.of(snapshot, group.members().getFirst().clientId()).spell(METADATA_AGE);
        Cause root =
                Cause.of(
                                Cause.Kind.NEW_PARTITION,
                                Message.of(
                                        "no member has asked for metadata since partitions were"
                                                + " added to %s",
                                        partition.id().topic()),
                                age,
                                addedAtMs)
                        .withPastText(
                                Message.of(
                                        "no member had heard of the new partitions of %s",
                                        partition.id().topic()));
        return List.of(
                new State(
                        Message.of("%s is new, and has no reader yet", partition.id()),
                        age,
                        about,
                        List.of(),
                        root));
    }

    private boolean hasVanished(MemberView member) {
        return snapshot.usage().vanished().containsKey(member.memberId());
    }

    /// The change in which a vanished member's client ended; empty if it is not known.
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
                                session(member),
                                new Subject.OfMember(group.name(), member.memberId()),
                                end,
                                goneCause(member)));
    }
}
