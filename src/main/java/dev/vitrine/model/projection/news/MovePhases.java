package dev.vitrine.model.projection.news;

import static dev.vitrine.model.projection.news.PhaseWords.brokers;
import static dev.vitrine.model.projection.news.PhaseWords.joined;
import static dev.vitrine.model.projection.news.PhaseWords.names;
import static dev.vitrine.model.projection.news.PhaseWords.partitions;

import static java.util.Objects.requireNonNull;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

/// The sentences of partitions that move to other brokers.
record MovePhases(Episode episode, Phase phase, Snapshot now) {
    PhaseText text() {
        Message partitions = partitions(phase.moves());
        Message who = names(phase.actors());
        int count = phase.actors().size();
        return switch (phase.step()) {
            case MOVE_BEGINS ->
                    new PhaseText(
                            Message.of(
                                    "The controller adds a replica of %s on %s.",
                                    partitions, brokers(phase.actors())),
                            Message.of(
                                    "The old replicas stay until the new ones are in sync. Clients"
                                            + " go on meanwhile."));
            case COPYING ->
                    new PhaseText(
                            Message.of(
                                    "{3$Broker|Brokers} %s {3$copies|copy} %s from the leader.",
                                    who, partitions, count),
                            joined(progress(), throttle()));
            case IN_SYNC ->
                    new PhaseText(
                            Message.of(
                                    "The new replica of %s on %s is in sync.",
                                    partitions, brokers(phase.actors())),
                            new BrokerPhases(episode, phase, now).whyInSync());
            case REPLICA_IS_DELETED ->
                    new PhaseText(
                            Message.of(
                                    "{3$Broker|Brokers} %s {3$deletes|delete} the old replica of"
                                            + " %s.",
                                    who, partitions, count),
                            Message.of("The move is over."));
            default -> new BrokerPhases(episode, phase, now).text();
        };
    }

    private Message progress() {
        long copied = 0;
        long all = 0;
        for (Move move : episode.phases().getFirst().moves()) {
            PartitionView partition = now.partition(requireNonNull(move.partition()));
            ReplicaView source = partition == null ? null : partition.log(partition.leader());
            if (partition != null
                    && source != null
                    && move.to() instanceof Subject.OfNode(int node)) {
                ReplicaView copy = partition.log(node);
                all += source.logEndOffset() - source.logStartOffset();
                copied +=
                        copy == null
                                ? 0
                                : Math.max(0, copy.logEndOffset() - source.logStartOffset());
            }
        }
        return all == 0 ? Message.EMPTY : Message.of("%s of %s records are copied.", copied, all);
    }

    private Message throttle() {
        return phase.detail() instanceof PhaseDetail.Throttle(long rate)
                ? Message.of("A throttle allows %s bytes a second.", rate)
                : Message.EMPTY;
    }
}
