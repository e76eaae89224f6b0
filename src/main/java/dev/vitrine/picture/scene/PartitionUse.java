package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A partition that a client writes or reads, and the broker that it asks for that. A lesson draws
/// one wire for each.
///
/// @param node -1 for none
public record PartitionUse(String client, boolean writes, TopicPartition id, int node) {
    public static List<PartitionUse> of(StageScene scene) {
        List<PartitionUse> uses = new ArrayList<>();
        for (ClientView client : scene.snapshot().clients()) {
            if (!client.isHere()) {
                continue;
            }
            if (client.produces()) {
                uses.addAll(ofProducer(scene, client));
            }
            if (client.consumes()) {
                for (TopicPartition id : read(scene, client)) {
                    uses.add(new PartitionUse(client.name(), false, id, source(scene, client, id)));
                }
            }
        }
        return uses;
    }

    public static List<PartitionUse> ofProducer(StageScene scene, ClientView producer) {
        return written(scene, producer).stream()
                .map(id -> new PartitionUse(producer.name(), true, id, target(scene, producer, id)))
                .toList();
    }

    /// The leader in the producer's metadata. Until a lesson explains metadata, it is the true
    /// leader, except during a failover.
    private static int target(StageScene scene, ClientView producer, TopicPartition id) {
        ClientMetadata metadata = scene.snapshot().metadataOf(producer.name());
        if (metadata != null
                && (scene.options().explains(Term.METADATA) || scene.episode().awaitsClients(id))) {
            for (ClientMetadata.Leader believed : metadata.leaders()) {
                if (believed.id().equals(id)) {
                    return believed.node();
                }
            }
        }
        return leader(scene, id);
    }

    /// The partitions that the producer has written to: for a topic's only producer all that have
    /// records. Where there is only one partition, the producer can only write to that one.
    private static Set<TopicPartition> written(StageScene scene, ClientView producer) {
        Set<TopicPartition> written = new TreeSet<>();
        producer.links().forEach(link -> written.addAll(link.produced()));
        producer.delivery().attempts().forEach(each -> written.addAll(each.partitions()));
        for (TopicView topic :
                producer.topics().stream()
                        .flatMap(name -> Stream.ofNullable(scene.snapshot().topic(name)))
                        .toList()) {
            Produced results = producer.produced();
            boolean isAlone =
                    scene.snapshot().clients().stream()
                                    .filter(each ->
                                            each.produces() && each.topics().contains(topic.name()))
                                    .count()
                            == 1;
            boolean hasSent = results != null && results.sent() > 0 && isAlone;
            for (PartitionView each : topic.partitions()) {
                boolean hasRecords = each.logs().stream().anyMatch(log -> log.logEndOffset() > 0);
                if (topic.partitions().size() == 1 || (hasSent && hasRecords)) {
                    written.add(each.id());
                }
            }
        }
        return written;
    }

    /// The partitions that a consumer owns in its groups, or without a group those that it fetched
    /// lately.
    private static Set<TopicPartition> read(StageScene scene, ClientView consumer) {
        Set<TopicPartition> read = new TreeSet<>();
        boolean isMember = false;
        for (GroupView group : scene.groups()) {
            for (MemberView member : group.members()) {
                if (Membership.clientOf(group, member).equals(consumer.name())) {
                    isMember = true;
                    Membership.owned(group, member).stream()
                            .filter(id -> !scene.episode().awaitsReading(id, consumer.name()))
                            .forEach(read::add);
                }
            }
        }
        if (!isMember && consumer.group().isEmpty()) {
            consumer.links().forEach(link -> read.addAll(link.fetched()));
        }
        return read;
    }

    private static int leader(StageScene scene, TopicPartition id) {
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        return partition == null ? -1 : partition.leader();
    }

    /// The broker from which a consumer reads a partition: the leader, unless it recently fetched
    /// only from a follower (KIP-392).
    public static int source(StageScene scene, ClientView client, TopicPartition id) {
        PartitionView partition = scene.snapshot().partition(id);
        if (partition != null && scene.episode().awaitsClients(id)) {
            return scene.traffic().ofConsumer(client, partition).node();
        }
        int leader = leader(scene, id);
        List<Integer> asked =
                client.links().stream()
                        .filter(link -> link.fetched().contains(id))
                        .map(Link::node)
                        .toList();
        return asked.isEmpty() || asked.contains(leader) ? leader : asked.getFirst();
    }
}
