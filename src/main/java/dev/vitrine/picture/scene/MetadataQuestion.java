package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Delivery.Attempt;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;
import java.util.Optional;

/// A producer's last request for metadata, as an [Exchange]. Producers ask all the time, so it is
/// shown only while a text refers to it.
final class MetadataQuestion {
    private MetadataQuestion() {}

    static Optional<Exchange> of(StageScene scene, ClientView producer) {
        ClientMetadata metadata = scene.snapshot().metadataOf(producer.name());
        if (metadata == null
                || metadata.leaders().size() != 1
                || metadata.leaders().getFirst().node() < 0
                || !scene.refersTo(Sign.METADATA, new Subject.OfClient(producer.name()))) {
            return Optional.empty();
        }
        ClientMetadata.Leader leader = metadata.leaders().getFirst();
        for (Message each : scene.snapshot().messages().reversed()) {
            if (each.from().equals(producer.name()) && each.outcome() == RequestOutcome.ANSWERED) {
                if (each.isError()) {
                    // A refusal can name the leader, too.
                    return Optional.empty();
                }
                if (RequestApi.of(each.api()) == RequestApi.METADATA) {
                    return Optional.of(exchange(producer, each.to(), leader));
                }
            }
        }
        return Optional.empty();
    }

    /// If the producer asked the leader, the exchange gets the partition, because that wire also
    /// carries the records.
    private static Exchange exchange(ClientView producer, int node, ClientMetadata.Leader leader) {
        List<TopicPartition> written = node == leader.node() ? List.of(leader.id()) : List.of();
        Attempt attempt =
                new Attempt(
                        node,
                        written,
                        Delivery.Result.STORED,
                        "",
                        1,
                        leader.node(),
                        Attempt.UNKNOWN,
                        false);
        return new Exchange(producer, Exchange.Kind.METADATA, attempt, 0);
    }
}
