package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Optional;

/// Adds the messages with which a follower catches up. Returns and moves both have them.
record CatchUp(ClusterState cluster) implements Copyable {
    /// Adds the fetch whose answer has told the follower where to cut its log.
    void addTruncation(EpisodeDraft episode, Event.LogTruncated cut, int leader) {
        Subject partition = new Subject.OfPartition(cut.topic(), cut.partition());
        fetch(cut.node(), leader)
                .ifPresent(it -> {
                    it.addTo(
                            episode,
                            Arrow.Kind.FETCH_FROM,
                            Arrow.Content.of(partition, cut.oldEndOffset()));
                    it.addTo(
                            episode,
                            Arrow.Kind.CUT_AT,
                            Arrow.Content.of(partition, cut.toOffset()));
                });
    }

    /// Adds the answer that has brought these records.
    void addCopies(EpisodeDraft episode, Event.RecordsAppended copies, int leader) {
        Subject partition = new Subject.OfPartition(copies.topic(), copies.partition());
        fetch(copies.node(), leader)
                .ifPresent(it -> it.addTo(episode, Arrow.Kind.COPIES, Arrow.Content.of(partition)));
    }

    private Optional<Exchange> fetch(int follower, int leader) {
        return cluster.exchanges().newest(each -> each.isFetchOfFollower(follower, leader));
    }

    /// Adds the request with which the leader has asked the controller to count the follower.
    void addInSync(EpisodeDraft episode, int follower, int leader) {
        cluster.exchanges()
                .newest(each ->
                        each.api == RequestApi.ALTER_PARTITION && each.request.fromNode() == leader)
                .ifPresent(it ->
                        it.addTo(
                                episode,
                                Arrow.Kind.IN_SYNC,
                                Arrow.Content.of(new Subject.OfNode(follower))));
    }
}
