package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.OffsetResets;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Consumer groups as their coordinators last reported them, and their lag.
public final class GroupsFold implements Copyable {
    /// The error with which a group that has members refuses a commit from outside.
    private static final String HAS_MEMBERS = "UNKNOWN_MEMBER_ID";

    private final ActivityLog activity;
    private final TopicsFold topics;
    private final ClientRunsFold runs;
    private final Map<String, Group> groups = new TreeMap<>();
    private long nextLagSampleMs = Long.MIN_VALUE;
    private long nextPartitionLagSampleMs = Long.MIN_VALUE;

    /// The histories of the groups with recent events, the most recent last.
    private final Map<String, GroupHistoryFold> histories = new LinkedHashMap<>();

    /// The unanswered OffsetCommit requests without a member id, such as an administrator's offset
    /// reset.
    private final OpenRequests resets = new OpenRequests();

    public GroupsFold(ActivityLog activity, TopicsFold topics, ClientRunsFold runs) {
        this.activity = activity;
        this.topics = topics;
        this.runs = runs;
    }

    /// Whether an event comes from a group's former coordinator. A node that is cut off does not
    /// learn of its successor, and removes members that have long moved to the new coordinator.
    public boolean isOutdated(Event event) {
        return switch (event) {
            case Event.GroupChanged e -> isFormer(e.node(), e.group());
            case Event.GroupMemberJoined e -> isFormer(e.node(), e.group());
            case Event.GroupMemberLeft e -> isFormer(e.node(), e.group());
            case Event.GroupEpochBumped e -> isFormer(e.node(), e.group());
            case Event.TargetAssignmentComputed e -> isFormer(e.node(), e.group());
            case Event.MemberReconciled e -> isFormer(e.node(), e.group());
            case Event.GroupDeleted e -> isFormer(e.node(), e.group());
            default -> false;
        };
    }

    private boolean isFormer(int node, String group) {
        int leader = coordinator(group);
        return leader >= 0 && leader != node;
    }

    /// The leader of the offsets partition that stores the group; -1 if there is none.
    private int coordinator(String group) {
        int partitions = topics.partitions(OffsetsTopic.NAME);
        return partitions == 0
                ? -1
                : topics.leader(OffsetsTopic.NAME, OffsetsTopic.partitionOf(group, partitions));
    }

    public void changed(Event.GroupChanged event) {
        Group group = group(event.group());
        if (group == null) {
            return;
        }
        GroupStep before = group.step;
        GroupStep step = GroupStep.of(event);
        group.lastChange = event;
        group.step = step;
        past(event.group(), event.atMs()).changed(event);
        group.members = event.members().stream().map(GroupsFold::member).toList();
        if (step.isChanged(before)) {
            boolean settled = step.state() == GroupState.STABLE || step.state() == GroupState.EMPTY;
            int size = event.members().size();
            activity.emit(
                    event.atMs(),
                    settled ? Severity.GOOD : Severity.WARNING,
                    new Subject.OfGroup(event.group()),
                    Message.of(
                            "group %s: %s, generation %s, %s {member|members}",
                            event.group(), step.state(), event.generation(), size));
        }
    }

    private static MemberView member(Event.GroupMember member) {
        List<TopicPartition> owned = new ArrayList<>();
        for (Map.Entry<String, List<Integer>> entry : member.assignment().entrySet()) {
            for (int partition : entry.getValue()) {
                owned.add(new TopicPartition(entry.getKey(), partition));
            }
        }
        owned.sort(null);
        return new MemberView(member.memberId(), member.clientId(), List.copyOf(owned));
    }

    // The members and their assignments come from GroupChanged. The member events below update only
    // the history and the activity log.

    /// @param ofApp whether the member is a consumer of the app, which reports its own partitions
    public void joined(Event.GroupMemberJoined event, boolean ofApp) {
        past(event.group(), event.atMs()).joined(event, ofApp);
        String name = event.clientId().isEmpty() ? event.memberId() : event.clientId();
        emit(event.atMs(), Severity.GOOD, event.group(), Message.of("%s joined", name));
    }

    public void left(Event.GroupMemberLeft event) {
        Message why = ReasonText.message(event.why());
        past(event.group(), event.atMs()).left(event);
        emit(
                event.atMs(),
                Severity.WARNING,
                event.group(),
                why.isEmpty()
                        ? Message.of("%s left", name(event.group(), event.memberId()))
                        : Message.of("%s left: %s", name(event.group(), event.memberId()), why));
    }

    public void bumped(Event.GroupEpochBumped event) {
        emit(event.atMs(), Severity.WARNING, event.group(), Message.of("epoch %s", event.epoch()));
    }

    public void targeted(Event.TargetAssignmentComputed event) {
        past(event.group(), event.atMs()).targeted(event);
        emit(
                event.atMs(),
                Severity.GOOD,
                event.group(),
                Message.of("%s assigned for epoch %s", event.assignor(), event.epoch()));
    }

    public void reconciled(Event.MemberReconciled event) {
        past(event.group(), event.atMs()).reconciled(event);
        String name = name(event.group(), event.memberId());
        MemberState state = MemberState.of(event);

        Message words =
                switch (state) {
                    case UNREVOKED_PARTITIONS ->
                            Message.of("%s must give up %s", name, text(event.pendingRevocation()));
                    case UNRELEASED_PARTITIONS ->
                            Message.of(
                                    "%s has %s in epoch %s and waits for more",
                                    name, text(event.assigned()), event.memberEpoch());
                    case STABLE, UNKNOWN ->
                            Message.of(
                                    "%s has %s in epoch %s",
                                    name, text(event.assigned()), event.memberEpoch());
                };
        Severity severity = state == MemberState.STABLE ? Severity.GOOD : Severity.WARNING;
        emit(event.atMs(), severity, event.group(), words);
    }

    public void rebalanced(Event.ConsumerRebalanced event) {
        GroupHistoryFold past = histories.get(event.group());
        if (past != null) {
            past.rebalanced(event);
        }
    }

    public void paused(Event.ConsumerPaused event) {
        Group group = groups.get(event.group());
        if (group != null && group.isShared()) {
            group.shares.setPaused(event.client(), !event.partitions().isEmpty());
        }
        GroupHistoryFold past = histories.get(event.group());
        if (past != null) {
            past.paused(event);
        }
    }

    public void clientStopped(Event.ClientStopped event) {
        groups.values().forEach(group -> group.shares.setPaused(event.client(), false));
        List.copyOf(histories.values())
                .forEach(past -> past.clientStopped(event.client(), event.atMs()));
    }

    public void requested(Event.RequestReceived event) {
        GroupHistoryFold past = histories.get(event.group());
        if (past != null && groups.containsKey(event.group())) {
            past.requested(event);
            Event.Sender sender = event.sender();
            if (RequestApi.of(event.api()) == RequestApi.OFFSET_COMMIT
                    && sender != null
                    && sender.memberId().isEmpty()) {
                resets.received(event);
            }
        }
    }

    public void answered(Event.ResponseSent event) {
        Event.RequestReceived reset = resets.answered(event);
        if (reset != null && !event.injected() && event.error().equals(HAS_MEMBERS)) {
            changeResets(reset.group(), OffsetResets::andRefusal);
        }
    }

    private void changeResets(String group, UnaryOperator<OffsetResets> change) {
        GroupHistoryFold past = histories.get(group);
        if (past != null) {
            past.changeResets(change);
        }
    }

    /// A group member as its coordinator last reported it; null if the group has no such member.
    @Nullable MemberView member(String group, String memberId) {
        Group known = groups.get(group);
        if (known != null) {
            for (MemberView member : known.members) {
                if (member.memberId().equals(memberId)) {
                    return member;
                }
            }
        }
        return null;
    }

    /// The committed offset; [Lag#UNKNOWN] before the first commit.
    long committed(String group, TopicPartition id) {
        Group known = groups.get(group);
        return known == null ? Lag.UNKNOWN : known.committed.getOrDefault(id, Lag.UNKNOWN);
    }

    /// Whether a coordinator ever reported the group.
    boolean knows(String group) {
        Group known = groups.get(group);
        return known != null && known.lastChange != null;
    }

    boolean hasMembers(String group) {
        Group known = groups.get(group);
        return known != null && !known.members.isEmpty();
    }

    /// The consumer groups that own a partition, or have committed an offset of it.
    List<String> readersOf(TopicPartition id) {
        return groups.values().stream()
                .filter(each ->
                        !each.isShared()
                                && (each.committed.containsKey(id)
                                        || each.members.stream()
                                                .anyMatch(member ->
                                                        member.assignment().contains(id))))
                .map(each -> each.name)
                .toList();
    }

    private GroupHistoryFold past(String group, long atMs) {
        GroupHistoryFold known = histories.remove(group);
        GroupHistoryFold past = known == null ? new GroupHistoryFold(atMs) : known;
        histories.put(group, past);
        if (histories.size() > GroupHistory.GROUPS_MAX) {
            histories.remove(histories.keySet().iterator().next());
        }
        return past;
    }

    private void emit(long atMs, Severity severity, String group, Message words) {
        activity.emit(
                atMs,
                severity,
                new Subject.OfGroup(group),
                Message.of("group %s: %s", group, words));
    }

    /// The client id of a member, or its member id if the client id is unknown.
    private String name(String group, String memberId) {
        Group known = groups.get(group);
        if (known != null) {
            for (MemberView member : known.members) {
                if (member.memberId().equals(memberId) && !member.clientId().isEmpty()) {
                    return member.clientId();
                }
            }
        }
        return memberId;
    }

    /// Formats partitions as `orders-0 orders-1`, or `nothing` if there are none.
    private static Message text(Map<String, List<Integer>> partitions) {
        List<String> words = new ArrayList<>();
        partitions.forEach(
                (topic, numbers) -> numbers.forEach(number -> words.add(topic + "-" + number)));
        return words.isEmpty() ? Message.of("nothing") : Message.plain(String.join(" ", words));
    }

    public void committed(Event.OffsetCommitted event) {
        Group group = group(event.group());
        if (group != null && group.committed.size() < SnapshotLimits.GROUP_PARTITIONS_MAX) {
            TopicPartition id = new TopicPartition(event.topic(), event.partition());
            long offset = event.offset();
            Long before = group.committed.put(id, offset);
            if (before != null && offset < before && group.members.isEmpty() && !event.found()) {
                changeResets(
                        group.name, all -> all.and(new OffsetResets.Rewind(id, before, offset)));
            } else if (before == null || offset != before) {
                changeResets(group.name, all -> all.without(id));
            }
        }
    }

    public void shareLoaded(Event.SharePartitionLoaded event) {
        Group group = groups.get(event.group());
        if (group != null) {
            group.shares.loaded(event);
        }
    }

    public void shareReset(Event.ShareStateReset event) {
        Group group = event.startOffset() < 0 ? groups.get(event.group()) : group(event.group());
        if (group != null) {
            group.shares.reset(event);
        }
    }

    /// Updates the state of a share group's records. Locks and accepted records are too frequent
    /// for the activity log, so they get no entry.
    public void shareChanged(Event.ShareRecordsChanged event) {
        Group group = groups.get(event.group());
        if (group == null) {
            return;
        }
        for (ShareSpan span : group.shares.changed(event, name(group.name, event.memberId()))) {
            if (span.hasRecords() && !span.isLocked() && event.change() != ShareChange.ACCEPTED) {
                emit(
                        event.atMs(),
                        Severity.WARNING,
                        group.name,
                        Message.of(
                                "%s-%s, offset %s: %s",
                                event.topic(), event.partition(), span.offsets(), span.message()));
            }
        }
    }

    public void partitionChanged(Event.PartitionChanged event) {
        groups.values().forEach(group -> group.shares.partitionChanged(event));
    }

    public void nodeEnded(int node) {
        groups.values().forEach(group -> group.shares.nodeEnded(node));
    }

    public void forgotten(Event.OffsetsForgotten event) {
        Group group = groups.get(event.group());
        if (group == null) {
            return;
        }
        event.partitions()
                .forEach(p -> group.committed.remove(new TopicPartition(event.topic(), p)));
        int count = event.partitions().size();
        activity.emit(
                event.atMs(),
                Severity.WARNING,
                new Subject.OfGroup(event.group()),
                count == 1
                        ? Message.of(
                                "group %s forgets an offset of %s: %s",
                                event.group(), event.topic(), ReasonText.message(event.why()))
                        : Message.of(
                                "group %s forgets %s offsets of %s: %s",
                                event.group(),
                                count,
                                event.topic(),
                                ReasonText.message(event.why())));
    }

    public void deleted(Event.GroupDeleted event) {
        histories.remove(event.group());
        if (groups.remove(event.group()) != null) {
            activity.emit(
                    event.atMs(),
                    Severity.WARNING,
                    new Subject.OfGroup(event.group()),
                    Message.of(
                            "group %s is gone: %s",
                            event.group(), ReasonText.message(event.why())));
        }
    }

    public void topicDeleted(String topic, long atMs) {
        List.copyOf(histories.values()).forEach(past -> past.topicDeleted(topic, atMs));
        for (Group group : groups.values()) {
            group.shares.topicDeleted(topic);
            group.committed.keySet().removeIf(id -> id.topic().equals(topic));
        }
    }

    /// Takes the lag samples that have become due.
    public void timePassed(long nowMs) {
        if (nextLagSampleMs == Long.MIN_VALUE) {
            nextLagSampleMs = nowMs;
        }
        if (nowMs < nextLagSampleMs) {
            return;
        }
        long due = (nowMs - nextLagSampleMs) / SnapshotLimits.LAG_SAMPLE_MS + 1;
        nextLagSampleMs += due * SnapshotLimits.LAG_SAMPLE_MS;
        for (Group group : groups.values()) {
            long lag = Lag.total(lags(group));
            for (long i = 0; i < Math.min(due, SnapshotLimits.LAG_SAMPLES_MAX); i++) {
                group.sample(lag);
            }
        }
        if (nextPartitionLagSampleMs == Long.MIN_VALUE) {
            nextPartitionLagSampleMs = nowMs;
        }
        if (nowMs >= nextPartitionLagSampleMs) {
            long samples = (nowMs - nextPartitionLagSampleMs) / GroupHistory.LAG_SAMPLE_MS + 1;
            nextPartitionLagSampleMs += samples * GroupHistory.LAG_SAMPLE_MS;
            histories.forEach((name, past) -> {
                Group group = groups.get(name);
                if (group != null) {
                    past.sampled(
                            lags(group), (int) Math.min(samples, GroupHistory.LAG_SAMPLES_MAX));
                }
            });
        }
    }

    public List<GroupView> view() {
        return groups.values().stream().map(this::view).toList();
    }

    /// Each group's largest partition lag, for the first `groupsMax` groups in name order.
    public Map<String, Long> largestLags(int groupsMax) {
        Map<String, Long> largest = new TreeMap<>();
        groups.values().stream()
                .limit(groupsMax)
                .forEach(group -> largest.put(group.name, largestLag(group)));
        return largest;
    }

    private long largestLag(Group group) {
        if (group.isShared()) {
            return lags(group).stream().mapToLong(Lag::lag).max().orElse(Lag.UNKNOWN);
        }
        long largest = Lag.UNKNOWN;
        for (Map.Entry<TopicPartition, Long> each : group.committed.entrySet()) {
            PartitionView partition = topics.partition(each.getKey());
            if (partition != null) {
                largest = Math.max(largest, lag(partition.highWatermark(), each.getValue()));
            }
        }
        return largest;
    }

    private static long lag(long end, long committed) {
        return committed == Lag.UNKNOWN ? Lag.UNKNOWN : Math.max(0, end - committed);
    }

    private GroupView view(Group group) {
        Event.GroupChanged lastChange = group.lastChange;
        GroupStep step = group.step;
        return new GroupView(
                group.name,
                runs.ofGroup(group.name),
                lastChange == null || topics.partitions(OffsetsTopic.NAME) > 0
                        ? coordinator(group.name)
                        : lastChange.node(),
                step == null ? GroupProtocol.UNKNOWN : step.protocol(),
                step == null ? GroupState.UNKNOWN : step.state(),
                lastChange == null ? 0 : lastChange.generation(),
                lastChange == null ? "" : lastChange.assignor(),
                lastChange == null ? "" : lastChange.leader(),
                group.members,
                lags(group),
                List.copyOf(group.lagSamples),
                pastOf(group.name),
                group.shares.view());
    }

    private GroupHistory pastOf(String group) {
        GroupHistoryFold past = histories.get(group);
        return past == null ? GroupHistory.NONE : past.view();
    }

    private List<Lag> lags(Group group) {
        Map<TopicPartition, String> owners = new HashMap<>();
        Set<TopicPartition> all = new LinkedHashSet<>(group.committed.keySet());
        for (MemberView member : group.members) {
            for (TopicPartition id : member.assignment()) {
                owners.put(id, member.memberId());
                all.add(id);
            }
        }
        Map<TopicPartition, SharedPartition> shared = new HashMap<>();
        group.shares.view().partitions().forEach(each -> shared.put(each.id(), each));
        all.addAll(shared.keySet());
        List<Lag> lags = new ArrayList<>();
        for (TopicPartition id : all.stream().sorted().toList()) {
            PartitionView partition = topics.partition(id);
            if (partition != null && group.isShared()) {
                long end = partition.highWatermark();
                SharedPartition its =
                        shared.getOrDefault(id, new SharedPartition(id, -1, List.of()));
                lags.add(new Lag(id, its.startOffset(), end, its.lag(end), ""));
            } else if (partition != null) {
                long end = partition.highWatermark();
                long committed = group.committed.getOrDefault(id, Lag.UNKNOWN);
                long lag =
                        partition.logs().isEmpty() && committed > 0
                                ? Lag.UNKNOWN
                                : lag(end, committed);
                lags.add(
                        new Lag(
                                id,
                                committed,
                                end,
                                lag,
                                owners.getOrDefault(id, ""),
                                lag != Lag.UNKNOWN
                                        && committed > Math.max(end, partition.logEnd())));
            }
        }
        return List.copyOf(lags);
    }

    private @Nullable Group group(String name) {
        Group known = groups.get(name);
        if (known != null || groups.size() >= SnapshotLimits.GROUPS_MAX) {
            return known;
        }
        Group group = new Group(name);
        groups.put(name, group);
        runs.groupSeen(name);
        return group;
    }

    private static final class Group implements Copyable {
        final String name;
        final Map<TopicPartition, Long> committed = new TreeMap<>();
        final Deque<Long> lagSamples = new ArrayDeque<>();
        final SharesFold shares = new SharesFold();
        Event.@Nullable GroupChanged lastChange;
        @Nullable GroupStep step;
        List<MemberView> members = List.of();

        Group(String name) {
            this.name = name;
        }

        boolean isShared() {
            return step != null && step.protocol() == GroupProtocol.SHARE;
        }

        void sample(long lag) {
            lagSamples.addLast(lag);
            if (lagSamples.size() > SnapshotLimits.LAG_SAMPLES_MAX) {
                lagSamples.removeFirst();
            }
        }
    }
}
