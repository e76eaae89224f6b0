package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Leader;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;
import java.util.Optional;

/// Answers questions about the broker addresses that a producer knows, for the signs that show
/// them.
public record Addresses(StageScene scene, ClientView producer) {
    static final String BOOTSTRAP = "bootstrap.servers";

    /// The producer's bootstrap broker, if it has only one and the stage shows that sign. A step
    /// with references shows the sign only for the producers that it names.
    public Optional<NodeView> bootstrap() {
        StageOptions options = scene.options();
        Subject subject = new Subject.OfClient(producer.name());
        boolean isShown =
                producer.isHere()
                        && scene.allows(Sign.BOOTSTRAP_SERVER)
                        && !options.showsInternals()
                        && (options.references().isEmpty()
                                || scene.refersTo(Sign.BOOTSTRAP_SERVER, subject)
                                || scene.refersTo(Sign.ADDRESSES, subject));
        String address = producer.settings().getOrDefault(BOOTSTRAP, "");
        return scene.brokers().stream()
                .filter(node -> isShown && address.endsWith(":" + node.brokerPort()))
                .findFirst();
    }

    /// Whether the producer's note names a broker's address. The note has room only for the brokers
    /// that the step refers to.
    public boolean showsAddressOf(NodeView broker) {
        return broker.advertisedPort() > 0 && scene.refersTo(new Subject.OfNode(broker.id()));
    }

    /// The address of a broker's port. Brokers listen only on the loopback interface.
    public static String of(int port) {
        return "127.0.0.1:" + port;
    }

    /// The partition leaders in the producer's metadata.
    public List<Leader> leaders() {
        ClientMetadata metadata = scene.snapshot().metadataOf(producer.name());
        return metadata == null
                ? List.of()
                : metadata.leaders().stream().filter(leader -> leader.node() >= 0).toList();
    }

    /// The partitions that the producer cannot reach on a broker, because the broker advertises a
    /// wrong address. Empty while the producer has nothing to send, or waits for a broker's answer.
    public List<TopicPartition> unreachable(int node) {
        NodeView broker = scene.snapshot().node(node);
        Produced totals = producer.produced();
        boolean isStuck =
                broker != null
                        && broker.isUp()
                        && !broker.isAdvertised()
                        && scene.shows(Sign.ADVERTISED_ADDRESS)
                        && totals != null
                        && totals.pending() > 0
                        && producer.delivery().attempts().stream()
                                .noneMatch(each -> each.result() == Delivery.Result.WAITING);
        return scene.rowsOn(node).stream()
                .filter(each -> isStuck && each.leader() == node)
                .map(PartitionView::id)
                .filter(id -> id.topic().equals(producer.topic()))
                .toList();
    }
}
