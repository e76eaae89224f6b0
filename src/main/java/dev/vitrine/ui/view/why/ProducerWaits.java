package dev.vitrine.ui.view.why;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.view.why.PartitionWaits.reason;

import dev.vitrine.config.QuotaKey;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.LinkEnd;
import dev.vitrine.projection.snapshot.ClientMetadata;
import dev.vitrine.projection.snapshot.NumberedName;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.view.why.Wait.State;
import dev.vitrine.workload.BatchSettings;

import java.util.ArrayList;
import java.util.List;

/// Why a producer's records wait at one moment.
record ProducerWaits(Snapshot snapshot, NodeWaits nodes, PartitionWaits partitions) {
    /// Whether the producer waits, with the reasons.
    State of(ClientView producer) {
        String name = producer.name();
        Subject about = new Subject.OfClient(name);
        long pending = producer.produced() == null ? 0 : producer.produced().pending();
        String records = say("%s {record|records}", NumberFormats.grouped(pending));
        List<Wait> reasons = reasons(producer);
        if (reasons.isEmpty() && pending > 0) {
            reasons = slow(producer);
        }
        String text;
        if (reasons.isEmpty()) {
            text =
                    pending == 0
                            ? say("Nothing holds back %s.", name)
                            : say("Nothing holds back %s: %s on the way.", name, records);
        } else {
            text =
                    pending == 0
                            ? say("Records of %s have to wait", name)
                            : say("%s waits: %s not acknowledged", name, records);
        }
        return State.of(text, about, reasons);
    }

    private List<Wait> reasons(ClientView producer) {
        List<Wait> reasons = new ArrayList<>(ClientTopics.missing(snapshot, nodes, producer));
        reasons.addAll(nodes.failing(producer.name()));
        reasons.addAll(
                new ThrottleWaits(snapshot).of(producer.name(), QuotaKey.PRODUCER_BYTE_RATE));
        String transactionalId = producer.settings().get(PartitionWaits.TRANSACTIONAL_ID);
        if (transactionalId != null) {
            reasons.addAll(partitions.ofTransactionCoordinator(transactionalId));
        }
        reasons.addAll(PartitionWaits.ofEach(written(producer), each -> of(producer, each)));
        return reasons;
    }

    private List<PartitionView> written(ClientView producer) {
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
            String text = say("%s gets no answer from broker %s", name, partition.leader());
            reasons.add(reason(text, "", faults));
        }
        int believed = believedLeader(name, partition.id());
        if (believed >= 0 && believed != partition.leader()) {
            List<Wait> causes = new ArrayList<>(nodes.stalled(believed));
            causes.addAll(nodes.blocked(end, believed, RequestApi.PRODUCE, RequestApi.METADATA));
            if (!causes.isEmpty()) {
                String text = say("%s still takes broker %s for the leader", name, believed);
                reasons.add(reason(text, "", causes));
            }
        }
        if (waitsForReplicas(producer)) {
            reasons.addAll(partitions.ofReplicas(partition));
        }
        return reasons;
    }

    /// The acks of a producer from outside are not known. Kafka's default is all.
    private static boolean waitsForReplicas(ClientView producer) {
        return !producer.asksForNoAnswer() && !"1".equals(producer.settings().get("acks"));
    }

    /// Below zero when it is not known.
    private int believedLeader(String client, TopicPartition id) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        return metadata == null
                ? -1
                : metadata.leaders().stream()
                        .filter(leader -> leader.id().equals(id))
                        .mapToInt(ClientMetadata.Leader::node)
                        .findFirst()
                        .orElse(-1);
    }

    /// Why records are still on the way, although nothing stops them.
    private List<Wait> slow(ClientView producer) {
        List<Wait> causes = new ArrayList<>();
        long lingering = producer.delivery().batching().lingeringRecords();
        if (lingering > 0 && new BatchSettings(producer.settings()).lingerMs() > 0) {
            String text =
                    say(
                            "%s {record waits|records wait} in the producer until the batch is full"
                                    + " or linger.ms is over",
                            NumberFormats.grouped(lingering));
            causes.add(reason(text, "", List.of()));
        }
        for (PartitionView partition : written(producer)) {
            int leader = partition.leader();
            causes.addAll(
                    nodes.delayed(NumberedName.endOf(producer.name()), leader, RequestApi.PRODUCE));
            if (waitsForReplicas(producer)) {
                for (int follower : partition.isr()) {
                    causes.addAll(nodes.delayed(LinkEnd.of(follower), leader, RequestApi.FETCH));
                }
            }
        }
        if (snapshot.traffic().paused()) {
            causes.add(reason(say("the cluster's time stands still"), "", List.of()));
        }
        return causes.stream().distinct().toList();
    }
}
