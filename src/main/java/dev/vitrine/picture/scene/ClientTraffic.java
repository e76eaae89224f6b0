package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.shapes.DrawnElement;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the brokers that clients really send to and fetch from, and the cuts and errors that stop
/// their records. For an external client, only the requests that the brokers saw are known.
public final class ClientTraffic {
    /// How long an error is shown. Clients retry within a second.
    private static final long ERROR_MS = 3_000;

    private final StageScene scene;
    private final Snapshot now;
    private final Map<String, Map<TopicPartition, Snapshot.Message>> errors = new HashMap<>();

    /// The traffic of one client for one partition.
    ///
    /// @param node the broker at the wire's end; -1 for none
    /// @param error the error in that broker's answer to the newest records; null for none
    public record Wire(
            String client,
            TopicPartition id,
            boolean writes,
            int node,
            boolean isCut,
            @Nullable ErrorLook error)
            implements DrawnElement.Value {}

    ClientTraffic(StageScene scene) {
        this.scene = scene;
        this.now = scene.snapshot();
    }

    /// A producer's wire to a partition. An idle producer's wire goes to the current leader,
    /// because it asks for the leader when it sends again.
    public Wire ofProducer(ClientView client, PartitionView partition) {
        TopicPartition id = partition.id();
        OutsideClient seen = client.outside();
        int node = partition.leader();
        if (seen != null) {
            node = lastAsked(seen.sendsTo(), partition);
        } else if (pending(client, id) > 0
                || (client.settings().containsKey("rate") && !client.delivery().isPaused())) {
            node = leaderInMetadata(client, partition);
        }
        Snapshot.Message failed = errors(client).get(id);
        return new Wire(
                client.name(),
                id,
                true,
                node,
                isCut(client, node),
                failed != null && failed.to() == node ? ErrorLook.of(failed.error()) : null);
    }

    public Wire ofConsumer(ClientView client, PartitionView partition) {
        OutsideClient seen = client.outside();
        int leader =
                seen != null
                        ? lastAsked(seen.fetchesFrom(), partition)
                        : now.isPaused(client)
                                ? partition.leader()
                                : leaderInMetadata(client, partition);
        int node = client.readReplicas().getOrDefault(partition.id(), leader);
        return new Wire(client.name(), partition.id(), false, node, isCut(client, node), null);
    }

    /// The broker that an external client asked last, if that broker still believes that it leads.
    /// Otherwise the leader, because the broker redirects the client.
    private static int lastAsked(Map<TopicPartition, Integer> brokers, PartitionView partition) {
        int node = brokers.getOrDefault(partition.id(), partition.leader());
        return partition.past().selfLeaders().contains(node) ? node : partition.leader();
    }

    private int leaderInMetadata(ClientView client, PartitionView partition) {
        ClientMetadata known = now.metadataOf(client.name());
        // A client reports its metadata a moment after it has used it.
        boolean hasFetched =
                client.links().stream()
                        .anyMatch(link ->
                                link.node() == partition.leader()
                                        && link.fetched().contains(partition.id()));
        return known == null || !known.isStale() || hasFetched
                ? partition.leader()
                : known.leaders().stream()
                        .filter(each -> each.id().equals(partition.id()))
                        .mapToInt(ClientMetadata.Leader::node)
                        .findFirst()
                        .orElse(partition.leader());
    }

    private boolean isCut(ClientView client, int node) {
        Obstacles obstacles = now.diagnostics().obstacles();
        return node >= 0
                && !obstacles.linkFaults().isEmpty()
                && obstacles.isCut(NumberedName.endOf(client.name()), LinkEnd.of(node));
    }

    /// The number of the client's overdue records without an acknowledgement; 0 while they are on
    /// time.
    public int pending(ClientView client, TopicPartition id) {
        return overdue(client)
                .filter(each ->
                        each.partition() == id.partition() && each.topic().equals(id.topic()))
                .mapToInt(PendingRecords::records)
                .sum();
    }

    /// Whether the client's call of `send()` blocks.
    public boolean isBlocked(ClientView client) {
        return overdue(client).anyMatch(each -> each.partition() == PendingRecords.UNKNOWN);
    }

    private Stream<PendingRecords> overdue(ClientView client) {
        long nowMs = scene.isStill() || scene.options().isLesson() ? now.atMs() : scene.nowMs();
        return client.delivery().piles().stream()
                .filter(each -> client.isHere() && Delivery.isOverdue(each, nowMs));
    }

    /// Whether the newest answer for one of the client's partitions has such an error.
    public boolean has(ClientView client, ErrorLook error) {
        return errors(client).values().stream()
                .anyMatch(each -> ErrorLook.of(each.error()) == error);
    }

    /// The newest answered request of each partition, if it has failed.
    private Map<TopicPartition, Snapshot.Message> errors(ClientView client) {
        return client.errors().isEmpty() || !client.isHere()
                ? Map.of()
                : errors.computeIfAbsent(client.name(), _ -> findErrors(client));
    }

    private Map<TopicPartition, Snapshot.Message> findErrors(ClientView client) {
        Map<TopicPartition, Snapshot.Message> failed = new HashMap<>();
        Set<TopicPartition> answered = new HashSet<>();
        for (Snapshot.Message each : now.messages().reversed()) {
            if (each.from().equals(client.name())
                    && each.outcome() == Snapshot.RequestOutcome.ANSWERED
                    && RequestApi.of(each.api()) == RequestApi.PRODUCE) {
                for (TopicPartition id : each.about()) {
                    if (answered.add(id)
                            && each.failsRecords()
                            && now.isUp(each.to())
                            && now.atMs() - each.endedAtMs() < ERROR_MS
                            && (pending(client, id) > 0 || isCertainlyAbout(each, id))) {
                        failed.put(id, each);
                    }
                }
            }
        }
        return failed;
    }

    /// Whether an answer's error certainly concerns the partition. Only the first error of an
    /// answer is known, and not its partition.
    private boolean isCertainlyAbout(Snapshot.Message refusal, TopicPartition id) {
        PartitionView partition = now.partition(id);
        return refusal.about().size() == 1
                || refusal.injected()
                || (partition != null
                        && refusal.error().startsWith("NOT_ENOUGH_REPLICAS")
                        && partition.isr().size() < new Replication(scene, partition).minimum());
    }
}
