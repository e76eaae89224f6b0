package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Explains from one snapshot why a client, group, topic or partition waits. Only a current
/// condition is a reason. A past change appears only as the cause of such a reason.
public final class Waits {
    private final Snapshot snapshot;
    private final PartitionWaits partitions;
    private final ProducerWaits producers;
    private final ConsumerWaits consumers;

    public Waits(Snapshot snapshot) {
        NodeWaits nodes = new NodeWaits(snapshot);
        this.snapshot = snapshot;
        this.partitions = new PartitionWaits(snapshot, nodes);
        this.producers = new ProducerWaits(snapshot, nodes, partitions);
        this.consumers =
                new ConsumerWaits(
                        snapshot, nodes, partitions, new GroupWaits(snapshot, nodes, partitions));
    }

    public ProducerWaits producers() {
        return producers;
    }

    public ConsumerWaits consumers() {
        return consumers;
    }

    public GroupWaits groups() {
        return consumers.groups();
    }

    public PartitionWaits partitions() {
        return partitions;
    }

    public NodeWaits nodes() {
        return partitions.nodes();
    }

    /// The statements about a subject. A statement without causes describes the subject's progress
    /// instead of a wait. Empty for a subject that cannot wait, such as a node, or a client that
    /// has ended.
    public List<Wait> of(Subject subject) {
        return switch (subject) {
            case Subject.OfClient(String name) -> of(snapshot.client(name));

            case Subject.OfGroup(String name) -> {
                GroupView group = snapshot.group(name);
                yield group == null ? List.of() : List.of(consumers.of(group));
            }
            case Subject.OfTopic(String name) -> {
                TopicView topic = snapshot.topic(name);
                yield topic == null ? List.of() : of(name, subject, topic.partitions());
            }
            case Subject.OfPartition(String topic, int number) -> ofPartition(topic, number);
            case Subject.OfReplica(String topic, int number, int _) -> ofPartition(topic, number);
            case Subject.OfNode _,
                    Subject.OfMember _,
                    Subject.OfMessage _,
                    Subject.OfFrame _,
                    Subject.OfCluster _ ->
                    List.of();
        };
    }

    private List<Wait> of(@Nullable ClientView client) {
        if (client != null && snapshot.rights().denials().containsKey(client.name())) {
            // The refusal is a finding of its own, and nothing else matters until it ends.
            return List.of();
        }
        List<Wait> statements = new ArrayList<>();
        // An outside client may still be waiting after it has lost its connections to the brokers.
        if (client != null
                && (client.isHere()
                        || (!client.inApp()
                                && (snapshot.brokersDown() > 0
                                        || snapshot.usage().mayRun(client.name()))))) {
            if (client.produces()) {
                statements.add(producers.of(client));
            }
            if (client.consumes()) {
                statements.add(consumers.of(client));
            }
        }
        return statements;
    }

    private List<Wait> ofPartition(String topic, int number) {
        PartitionView partition = snapshot.partition(topic, number);
        Subject about = new Subject.OfPartition(topic, number);
        return partition == null
                ? List.of()
                : of(partition.id().toString(), about, List.of(partition));
    }

    private List<Wait> of(String name, Subject about, List<PartitionView> all) {
        List<Wait> reasons =
                PartitionWaits.ofEach(
                        all,
                        each -> {
                            List<Wait.State> its = new ArrayList<>(partitions.ofWriting(each));
                            its.addAll(partitions.ofTransactions(each));
                            its.addAll(new ThrottleWaits(snapshot).of(each));
                            return its;
                        });
        return reasons.isEmpty()
                ? List.of(
                        Wait.State.of(
                                Message.of(
                                        "%s can store records: each leader runs, and enough"
                                                + " replicas are in sync.",
                                        name),
                                about,
                                List.of()))
                : reasons;
    }
}
