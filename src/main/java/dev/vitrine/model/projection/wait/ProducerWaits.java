package dev.vitrine.model.projection.wait;

import static dev.vitrine.model.projection.wait.PartitionWaits.reason;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Why a producer's records wait at one moment.
public record ProducerWaits(Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions) {
    /// Whether the producer waits, with the reasons.
    State of(ClientView producer) {
        String name = producer.name();
        Subject about = new Subject.OfClient(name);
        long pending = producer.produced() == null ? 0 : producer.produced().pending();
        Message records = Message.of("%s {record|records}", pending);
        long written =
                producer.outside() != null
                        ? producer.outside().written()
                        : producer.produced() == null ? 0 : producer.produced().acknowledged();
        List<Wait> reasons = reasons(producer);
        if (reasons.isEmpty() && pending > 0) {
            reasons = slow(producer);
        }
        Message text;
        if (reasons.isEmpty()) {
            text =
                    pending == 0
                            ? Message.of("%s has written %s {record|records}.", name, written)
                            : Message.of("%s has %s on the way.", name, records);
        } else {
            text =
                    pending == 0
                            ? Message.of("Records of %s have to wait", name)
                            : Message.of("%s waits: %s not acknowledged", name, records);
        }
        return State.of(text, about, reasons);
    }

    private List<Wait> reasons(ClientView producer) {
        List<Wait> reasons = new ArrayList<>(ofAllPartitions(producer));
        reasons.addAll(withoutMetadata(producer));
        reasons.addAll(PartitionWaits.ofEach(written(producer), each -> of(producer, each)));
        return reasons;
    }

    /// Why a producer's records for one partition wait.
    ///
    /// @param partition null for a record that has no partition yet
    public List<Wait> ofRecords(ClientView producer, @Nullable PartitionView partition) {
        return ofRecords(producer).apply(partition);
    }

    /// Keep the function for all partitions of the producer: it computes their common reasons only
    /// once.
    public Function<@Nullable PartitionView, List<Wait>> ofRecords(ClientView producer) {
        List<Wait> first = List.copyOf(DeniedWaits.of(snapshot, producer.name()));
        List<Wait> last = new ArrayList<>(ofAllPartitions(producer));
        last.addAll(withoutMetadata(producer));
        return partition -> {
            List<Wait> reasons = new ArrayList<>(first);
            if (partition != null) {
                reasons.addAll(of(producer, partition));
            }
            reasons.addAll(last);
            return reasons;
        };
    }

    private List<Wait> ofAllPartitions(ClientView producer) {
        List<Wait> reasons = new ArrayList<>(ClientTopics.missing(snapshot, nodes, producer));
        reasons.addAll(nodes.failing(producer.name()));
        reasons.addAll(
                new ThrottleWaits(snapshot).of(producer.name(), QuotaKey.PRODUCER_BYTE_RATE));
        String transactionalId = producer.settings().get(PartitionWaits.TRANSACTIONAL_ID);
        if (transactionalId != null) {
            reasons.addAll(partitions.ofTransactionCoordinator(transactionalId));
        }
        if (snapshot.usage()
                        .accounts()
                        .of(producer.name())
                        .filter(ClientAccount::lacksProducerId)
                        .isPresent()
                && !nodes.noController().isEmpty()) {
            reasons.add(
                    State.of(
                            Message.of("%s gets no producer id", producer.name()),
                            new Subject.OfClient(producer.name()),
                            nodes.noController()));
        }
        return reasons;
    }

    /// Why `send()` of a producer of the app blocks: it has asked a broker that does not answer.
    private List<Wait> withoutMetadata(ClientView producer) {
        if (producer.delivery().piles().stream()
                .noneMatch(each -> each.partition() == Event.PendingRecords.UNKNOWN)) {
            return List.of();
        }
        List<Wait> causes = new ArrayList<>();
        List<Integer> brokers =
                snapshot.nodes().stream()
                        .filter(Snapshot.NodeView::broker)
                        .map(Snapshot.NodeView::id)
                        .toList();
        for (int broker : brokers) {
            // A broker that is down refuses a connection at once, and the producer asks the next.
            if (snapshot.isUp(broker) || snapshot.brokersDown() == brokers.size()) {
                causes.addAll(nodes.stalled(broker));
                causes.addAll(
                        nodes.blocked(
                                NumberedName.endOf(producer.name()), broker, RequestApi.METADATA));
            }
        }
        return causes.isEmpty()
                ? causes
                : List.of(
                        State.of(
                                Message.of("%s gets no metadata", producer.name()),
                                new Subject.OfClient(producer.name()),
                                causes.stream().distinct().toList()));
    }

    public List<PartitionView> written(ClientView producer) {
        return ClientTopics.partitions(snapshot, producer, RequestApi.PRODUCE);
    }

    private List<State> of(ClientView producer, PartitionView partition) {
        List<State> reasons = new ArrayList<>(partitions.ofLeader(partition));
        if (!reasons.isEmpty()) {
            return reasons;
        }
        String name = producer.name();
        LinkEnd end = NumberedName.endOf(name);
        List<Wait> faults = nodes.blocked(end, partition.leader(), RequestApi.PRODUCE);
        if (!faults.isEmpty()) {
            Message text = Message.of("%s gets no answer from broker %s", name, partition.leader());
            reasons.add(reason(text, "", faults));
        }
        int believed = believedLeader(producer, partition.id());
        if (believed >= 0 && believed != partition.leader()) {
            List<Wait> causes = new ArrayList<>(nodes.stalled(believed));
            causes.addAll(nodes.blocked(end, believed, RequestApi.PRODUCE, RequestApi.METADATA));
            if (producer.waitsForReplicas() && snapshot.isFormerLeader(believed, partition)) {
                causes.addAll(nodes.noControllerFor(believed));
            }
            if (!causes.isEmpty()) {
                Message text =
                        Message.of("%s still takes broker %s for the leader", name, believed);
                reasons.add(reason(text, "", causes));
            }
        }
        if (producer.waitsForReplicas()) {
            reasons.addAll(partitions.ofReplicas(partition));
        }
        return reasons;
    }

    /// The broker that a producer believes to be the leader; below zero when it is not known.
    public int believedLeader(ClientView client, TopicPartition id) {
        if (client.outside() != null) {
            // Only an open connection shows that the client has not learnt of another leader.
            int last = client.outside().sendsTo().getOrDefault(id, -1);
            return client.links().stream()
                            .anyMatch(each -> each.node() == last && each.connections() > 0)
                    ? last
                    : -1;
        }
        ClientMetadata metadata = snapshot.metadataOf(client.name());
        return metadata == null
                ? -1
                : metadata.leaders().stream()
                        .filter(leader -> leader.id().equals(id))
                        .mapToInt(ClientMetadata.Leader::node)
                        .findFirst()
                        .orElse(-1);
    }

    /// Why records are delayed, although nothing blocks them.
    public List<Wait> slow(ClientView producer) {
        List<Wait> causes = new ArrayList<>();
        long lingering = producer.delivery().batching().lingeringRecords();
        if (producer.delivery().batching().lingering().stream()
                .anyMatch(each -> each.leavesAtMs() > each.beganAtMs())) {
            Message text =
                    Message.of(
                            "%s {record waits|records wait} in the producer until the batch is full"
                                    + " or linger.ms is over",
                            lingering);
            causes.add(reason(text, "", List.of()));
        }
        for (PartitionView partition : written(producer)) {
            int leader = partition.leader();
            causes.addAll(
                    nodes.delayed(NumberedName.endOf(producer.name()), leader, RequestApi.PRODUCE));
            causes.addAll(nodes.slowed(leader));
            causes.addAll(nodes.slowed(believedLeader(producer, partition.id())));
            if (producer.waitsForReplicas()) {
                for (int follower : partition.isr()) {
                    causes.addAll(nodes.delayed(LinkEnd.of(follower), leader, RequestApi.FETCH));
                    causes.addAll(nodes.slowed(follower));
                }
            }
        }
        if (snapshot.traffic().paused()) {
            causes.add(reason(Message.of("the cluster's time stands still"), "", List.of()));
        }
        return causes.stream().distinct().toList();
    }
}
