package dev.vitrine.ui.view.why;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.view.why.PartitionWaits.reason;

import dev.vitrine.config.QuotaKey;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.ClientMetadata;
import dev.vitrine.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.projection.snapshot.NumberedName;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.view.why.Wait.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Why a consumer or a whole group waits at one moment.
record ConsumerWaits(
        Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions, GroupWaits groups) {
    /// Whether the consumer waits, with the reasons.
    State of(ClientView consumer) {
        String name = consumer.name();
        List<Wait> reasons = new ArrayList<>(paused(consumer));
        reasons.addAll(ClientTopics.missing(snapshot, nodes, consumer));
        reasons.addAll(atBrokers(name));
        if (consumer.group().isEmpty()) {
            reasons.addAll(reading(withoutGroup(consumer), null));
        } else {
            reasons.addAll(inGroup(consumer, reasons.isEmpty()));
        }
        String text = say(reasons.isEmpty() ? "Nothing holds back %s." : "%s waits", name);
        return State.of(text, new Subject.OfClient(name), reasons);
    }

    /// Whether the group waits, with the reasons.
    State of(GroupView group) {
        Subject about = new Subject.OfGroup(group.name());
        List<Wait> reasons = new ArrayList<>(groups.ofCoordinator(group.name()));
        reasons.addAll(groups.ofRebalance(group));
        if (group.members().isEmpty()) {
            reasons.add(State.of(say("it has no members"), about, nodes.last(Kind.GROUP, about)));
        }
        Map<TopicPartition, String> readers = new HashMap<>();
        for (MemberView member : group.members()) {
            if (!group.state().isRebalancing()) {
                reasons.addAll(groups.ofGone(group, member));
                reasons.addAll(groups.ofLink(member.clientId(), group.name()));
            }
            ClientView client = snapshot.client(member.clientId());
            if (client != null) {
                reasons.addAll(paused(client));
                reasons.addAll(atBrokers(client.name()));
                reasons.addAll(DeniedWaits.of(snapshot, client.name()));
            }
            GroupWaits.owned(group, member).forEach(id -> readers.put(id, member.clientId()));
        }
        reasons.addAll(reading(readers, group));
        String text =
                say(
                        reasons.isEmpty() ? "Nothing holds back group %s." : "group %s waits",
                        group.name());
        return State.of(text, about, reasons);
    }

    /// Its injected errors and its quota.
    private List<Wait> atBrokers(String consumer) {
        List<Wait> reasons = new ArrayList<>(nodes.failing(consumer));
        reasons.addAll(new ThrottleWaits(snapshot).of(consumer, QuotaKey.CONSUMER_BYTE_RATE));
        return reasons;
    }

    private List<Wait> paused(ClientView consumer) {
        Subject about = new Subject.OfClient(consumer.name());
        return snapshot.isPaused(consumer)
                ? List.of(State.of(say("%s is paused", consumer.name()), about, List.of()))
                : List.of();
    }

    private Map<TopicPartition, String> withoutGroup(ClientView consumer) {
        ClientMetadata metadata = snapshot.metadataOf(consumer.name());
        List<TopicPartition> assigned =
                metadata != null && !metadata.assignment().isEmpty()
                        ? metadata.assignment()
                        : ClientTopics.partitions(snapshot, consumer, RequestApi.FETCH).stream()
                                .map(PartitionView::id)
                                .toList();
        Map<TopicPartition, String> readers = new HashMap<>();
        assigned.forEach(id -> readers.put(id, consumer.name()));
        return readers;
    }

    /// @param isUnexplained whether no other reason is known so far
    private List<Wait> inGroup(ClientView consumer, boolean isUnexplained) {
        String name = consumer.name();
        Subject about = new Subject.OfGroup(consumer.group());
        List<Wait> reasons = new ArrayList<>(groups.ofCoordinator(consumer.group()));
        reasons.addAll(groups.ofLink(name, consumer.group()));
        GroupView group = snapshot.group(consumer.group());
        List<MemberView> own =
                group == null
                        ? List.of()
                        : group.members().stream()
                                .filter(member -> member.clientId().equals(name))
                                .toList();
        if (group == null || own.isEmpty()) {
            String text = say("%s is not a member of group %s now", name, consumer.group());
            return List.of(State.of(text, about, reasons));
        }
        Map<TopicPartition, String> readers = new HashMap<>();
        own.forEach(member -> GroupWaits.owned(group, member).forEach(id -> readers.put(id, name)));
        if (!readers.isEmpty()) {
            reasons.addAll(reading(readers, group));
        } else if (group.state().isRebalancing()) {
            reasons.addAll(groups.ofRebalance(group));
        } else if (isUnexplained) {
            String text =
                    say(
                            group.isShared()
                                    ? "share group %s has not assigned a partition to %s yet"
                                    : "group %s has no partition for %s: each partition has only"
                                            + " one reader",
                            group.name(),
                            name);
            reasons.add(State.of(text, about, List.of()));
        }
        return reasons;
    }

    /// What stops the reading of some partitions. Otherwise, that all of them are read to the end.
    ///
    /// @param readers the client that reads each partition
    private List<Wait> reading(Map<TopicPartition, String> readers, @Nullable GroupView group) {
        List<PartitionView> read =
                snapshot.partitions().stream()
                        .filter(each -> readers.containsKey(each.id()))
                        .toList();
        List<Wait> reasons =
                PartitionWaits.ofEach(
                        read, each -> of(readers.getOrDefault(each.id(), ""), each, group));
        boolean isAllRead =
                read.stream().allMatch(each -> position(each, group) >= each.highWatermark());
        return reasons.isEmpty() && isAllRead
                ? PartitionWaits.ofEach(
                        read,
                        each ->
                                List.of(
                                        reason(
                                                say("there is nothing new to read"),
                                                "",
                                                List.copyOf(partitions.ofReplicas(each)))))
                : reasons;
    }

    private List<State> of(String reader, PartitionView partition, @Nullable GroupView group) {
        List<State> reasons = new ArrayList<>(partitions.ofLeader(partition));
        if (!reasons.isEmpty()) {
            return reasons;
        }
        ClientView client = snapshot.client(reader);
        Integer near = client == null ? null : client.readReplicas().get(partition.id());
        int broker = near != null && nodes.works(near) ? near : partition.leader();
        List<Wait> faults =
                nodes.blocked(
                        NumberedName.endOf(reader),
                        broker,
                        group != null && group.isShared()
                                ? new RequestApi[] {
                                    RequestApi.SHARE_FETCH, RequestApi.SHARE_ACKNOWLEDGE
                                }
                                : new RequestApi[] {RequestApi.FETCH});
        if (!faults.isEmpty()) {
            reasons.add(
                    reason(say("%s gets no answer from broker %s", reader, broker), "", faults));
        }
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return reasons;
        }
        List<Wait> replicas = List.copyOf(partitions.ofReplicas(partition));
        if (log.logEndOffset() > log.highWatermark() && !replicas.isEmpty()) {
            reasons.add(
                    reason(say("the newest records are above the high watermark"), "", replicas));
        }
        if (group != null && group.isShared()) {
            reasons.addAll(new ShareWaits(snapshot, partitions, group).of(partition));
        }
        // A reader beyond the last stable offset does not use read_committed.
        long position = position(partition, group);
        if (position == Lag.UNKNOWN || position == log.afterMarkers(log.lastStableOffset())) {
            reasons.addAll(partitions.ofTransactions(partition));
        }
        return reasons;
    }

    /// The next record to read, by the group's commit; [Lag#UNKNOWN] without a commit, unless the
    /// log has no records.
    private static long position(PartitionView partition, @Nullable GroupView group) {
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return Lag.UNKNOWN;
        }
        for (Lag lag : group == null ? List.<Lag>of() : group.lags()) {
            if (lag.id().equals(partition.id()) && lag.committed() != Lag.UNKNOWN) {
                return log.afterMarkers(lag.committed());
            }
        }
        return log.logStartOffset() == log.highWatermark() ? log.highWatermark() : Lag.UNKNOWN;
    }
}
