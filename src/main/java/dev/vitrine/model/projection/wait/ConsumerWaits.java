package dev.vitrine.model.projection.wait;

import static dev.vitrine.model.projection.wait.PartitionWaits.reason;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Why a consumer or a whole group waits at one moment.
public record ConsumerWaits(
        Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions, GroupWaits groups) {
    /// Whether the consumer waits, with the reasons.
    State of(ClientView consumer) {
        String name = consumer.name();
        List<Wait> reasons = new ArrayList<>(paused(consumer));
        reasons.addAll(ClientTopics.missing(snapshot, nodes, consumer));
        reasons.addAll(injectedErrorsAndQuota(name));
        ClientActivity activity = snapshot.usage().clients().get(name);
        if (consumer.group().isEmpty() || (activity != null && activity.choosesPartitions())) {
            reasons.addAll(reading(withoutGroup(consumer), null));
        } else {
            reasons.addAll(inGroup(consumer, reasons.isEmpty()));
        }
        Message text = reasons.isEmpty() ? progress(consumer) : Message.of("%s waits", name);
        return State.of(text, new Subject.OfClient(name), reasons);
    }

    /// The progress sentence of a consumer. An outside consumer's sentence counts fetched records,
    /// because a broker does not see which records were processed.
    private static Message progress(ClientView consumer) {
        return consumer.outside() != null
                ? Message.of(
                        "%s has fetched %s {record|records}.",
                        consumer.name(), consumer.outside().read())
                : Message.of(
                        "%s has processed %s {record|records}.",
                        consumer.name(),
                        consumer.consumed() == null ? 0 : consumer.consumed().consumed());
    }

    /// The progress sentence of a group. A partition without a commit has an unknown lag, not a lag
    /// of 0.
    private Message progress(GroupView group) {
        if (!group.isLagKnown()) {
            return Message.of("The group %s has no committed offset.", group.name());
        }
        List<PartitionView> without =
                group.lags().stream()
                        .filter(each -> each.committed() == Lag.UNKNOWN && each.highWatermark() > 0)
                        .flatMap(each -> Stream.ofNullable(snapshot.partition(each.id())))
                        .toList();
        return without.isEmpty()
                ? Message.of("The group %s has a lag of %s.", group.name(), group.totalLag())
                : Message.of(
                        "The group %s has no commit for %s. In its other partitions, the lag is"
                                + " %s.",
                        group.name(), NameLists.ofPartitions(snapshot, without), group.totalLag());
    }

    /// Whether the group waits, with the reasons.
    State of(GroupView group) {
        Subject about = new Subject.OfGroup(group.name());
        List<Wait> reasons = new ArrayList<>(groups.ofCoordinator(group.name()));
        reasons.addAll(groups.ofRebalance(group));
        if (group.members().isEmpty() && snapshot.usage().assigners(group.name()).isEmpty()) {
            reasons.add(
                    State.of(Message.of("it has no members"), about, groups.lastDeparture(about)));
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
                reasons.addAll(injectedErrorsAndQuota(client.name()));
                reasons.addAll(DeniedWaits.of(snapshot, client.name()));
            }
            GroupWaits.owned(group, member).forEach(id -> readers.put(id, member.clientId()));
        }
        reasons.addAll(readingIn(group, readers));
        Message text =
                reasons.isEmpty() ? progress(group) : Message.of("group %s waits", group.name());
        return State.of(text, about, reasons);
    }

    /// The injected errors and the quota that hold up a consumer.
    private List<Wait> injectedErrorsAndQuota(String consumer) {
        List<Wait> reasons = new ArrayList<>(nodes.failing(consumer));
        reasons.addAll(new ThrottleWaits(snapshot).of(consumer, QuotaKey.CONSUMER_BYTE_RATE));
        return reasons;
    }

    private List<Wait> paused(ClientView consumer) {
        if (!snapshot.isPaused(consumer)) {
            return List.of();
        }
        Subject about = new Subject.OfClient(consumer.name());
        Message text = Message.of("%s is paused", consumer.name());
        long sinceMs =
                nodes.last(ClusterChange.Kind.ACTION, about).stream()
                        .mapToLong(each ->
                                each instanceof Wait.Change known ? known.change().atMs() : 0)
                        .max()
                        .orElse(0);
        return List.of(
                State.of(text, about, List.of())
                        .rootedIn(
                                Cause.of(Cause.Kind.CLIENT_PAUSED, text, "", sinceMs, about)
                                        .withPastText(
                                                Message.of("%s was paused", consumer.name()))));
    }

    /// Why one consumer gets no records of a partition that it reads. Keep the function for all
    /// partitions of the consumer: it computes their common reasons only once.
    public Function<PartitionView, List<Wait>> ofReader(String name) {
        List<Wait> common = ofClient(name);
        return partition -> {
            List<Wait> reasons = new ArrayList<>(common);
            reasons.addAll(of(name, partition, null));
            return reasons;
        };
    }

    /// Why one consumer gets no records, whatever the partition.
    private List<Wait> ofClient(String name) {
        ClientView client = snapshot.client(name);
        List<Wait> reasons = new ArrayList<>(client == null ? List.of() : paused(client));
        reasons.addAll(DeniedWaits.of(snapshot, name));
        reasons.addAll(injectedErrorsAndQuota(name));
        return reasons;
    }

    /// A member, and its reasons that are the same for all its partitions.
    private record Owner(String client, List<Wait> first, List<Wait> last) {}

    /// Why a group gets no records of a partition that it has subscribed to. Keep the function for
    /// all partitions of the group: it computes their common reasons only once.
    public Function<PartitionView, List<Wait>> ofPartitions(GroupView group) {
        Map<TopicPartition, List<Owner>> owners = new HashMap<>();
        for (MemberView member : group.members()) {
            List<Wait> first = new ArrayList<>(groups.ofGone(group, member));
            first.addAll(ofClient(member.clientId()));
            Owner owner = new Owner(member.clientId(), first, groups.ofLate(group, member));
            for (TopicPartition id : new HashSet<>(GroupWaits.owned(group, member))) {
                owners.computeIfAbsent(id, _ -> new ArrayList<>()).add(owner);
            }
        }
        List<Wait> withoutOwner = withoutOwner(group);
        return partition -> {
            List<Owner> its = owners.get(partition.id());
            if (its != null) {
                return ofOwners(its, partition, group);
            }
            List<Wait> reasons = new ArrayList<>(withoutOwner);
            reasons.addAll(groups.ofUndiscoveredPartition(group, partition));
            return reasons;
        };
    }

    private List<Wait> ofOwners(List<Owner> owners, PartitionView partition, GroupView group) {
        List<Wait> reasons = new ArrayList<>();
        for (Owner owner : owners) {
            List<Wait> its = new ArrayList<>(owner.first());
            its.addAll(of(owner.client(), partition, group));
            its.addAll(owner.last());
            if (its.isEmpty()) {
                // One working member of a share group is enough.
                return its;
            }
            reasons.addAll(its);
        }
        return reasons;
    }

    private List<Wait> withoutOwner(GroupView group) {
        List<Wait> reasons = new ArrayList<>(groups.ofCoordinator(group.name()));
        reasons.addAll(groups.ofRebalance(group));
        List<ClientView> clients =
                snapshot.clients().stream()
                        .filter(each -> each.group().equals(group.name()))
                        .toList();
        for (ClientView each : clients) {
            if (each.isHere()) {
                reasons.addAll(DeniedWaits.of(snapshot, each.name()));
                reasons.addAll(nodes.failing(each.name()));
                reasons.addAll(groups.ofLink(each.name(), group.name()));
            }
        }
        if (group.members().isEmpty() && clients.stream().noneMatch(ClientView::isHere)) {
            reasons.addAll(groups.ofEmpty(group));
        }
        return reasons;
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
        if (group != null && own.isEmpty() && mayHaveJoinedAgain(consumer, group)) {
            return reasons;
        }
        if (group == null || own.isEmpty()) {
            Message text = Message.of("%s is not a member of group %s now", name, consumer.group());
            return List.of(State.of(text, about, reasons));
        }
        Map<TopicPartition, String> readers = new HashMap<>();
        own.forEach(member -> GroupWaits.owned(group, member).forEach(id -> readers.put(id, name)));
        if (!readers.isEmpty()) {
            reasons.addAll(readingIn(group, readers));
        } else if (group.state().isRebalancing()) {
            reasons.addAll(groups.ofRebalance(group));
        } else if (isUnexplained) {
            Message text =
                    Message.of(
                            group.isShared()
                                    ? "share group %s has not assigned a partition to %s yet"
                                    : groups.isLeftOutBySubscriptions(group, own.getFirst())
                                            ? "group %s has no partition for %s: its members"
                                                    + " subscribed to different topics"
                                            : "group %s has no partition for %s: each partition has"
                                                    + " only one reader",
                            group.name(),
                            name);
            reasons.add(State.of(text, about, List.of()));
        }
        return reasons;
    }

    /// Whether a member has the consumer's client id. No request identifies its process, so that
    /// member may be this program.
    private static boolean mayHaveJoinedAgain(ClientView consumer, GroupView group) {
        return group.members().stream()
                .anyMatch(each ->
                        NumberedName.clientIdOf(each.clientId()).equals(consumer.clientId()));
    }

    /// The reasons of [#reading], preceded by the reasons for new partitions that the group has not
    /// discovered.
    private List<Wait> readingIn(GroupView group, Map<TopicPartition, String> readers) {
        List<Wait> reasons = new ArrayList<>();
        groups.subscribed(group)
                .forEach(each -> reasons.addAll(groups.ofUndiscoveredPartition(group, each)));
        reasons.addAll(reading(readers, group));
        return reasons;
    }

    /// Why the given partitions are not being read. If nothing blocks them and all are read to the
    /// end, the reason is that there is nothing new.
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
                read.stream()
                        .allMatch(each ->
                                position(readers.getOrDefault(each.id(), ""), each, group)
                                        >= each.highWatermark());
        return reasons.isEmpty() && isAllRead
                ? PartitionWaits.ofEach(
                        read,
                        each ->
                                List.of(
                                        reason(
                                                Message.of("there is nothing new to read"),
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
                    reason(
                            Message.of("%s gets no answer from broker %s", reader, broker),
                            "",
                            faults));
        }
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return reasons;
        }
        List<Wait> replicas = List.copyOf(partitions.ofReplicas(partition));
        if (log.logEndOffset() > log.highWatermark() && !replicas.isEmpty()) {
            reasons.add(
                    reason(
                            Message.of("the newest records are above the high watermark"),
                            "",
                            replicas));
        }
        if (group != null && group.isShared()) {
            reasons.addAll(new ShareWaits(snapshot, partitions, group).of(partition));
        }
        if (snapshot.usage().isHeldBack(reader, log)) {
            reasons.addAll(partitions.ofTransactions(partition));
        }
        return reasons;
    }

    /// The offset of the next record to read; [Lag#UNKNOWN] if neither a fetch nor a commit shows
    /// it. A client fetches ahead of its processing, so the committed offset takes precedence.
    private long position(String reader, PartitionView partition, @Nullable GroupView group) {
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return Lag.UNKNOWN;
        }
        Lag lag = group == null ? null : group.lag(partition.id());
        if (lag != null && lag.committed() != Lag.UNKNOWN) {
            return log.afterMarkers(lag.committed());
        }
        FetchPosition reading = snapshot.usage().reading(reader, partition.id());
        if (reading != null && reading.records() == 0) {
            return reading.position();
        }
        return log.logStartOffset() == log.highWatermark() ? log.highWatermark() : Lag.UNKNOWN;
    }
}
