package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Replicas;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.run.action.ReplicaMoves;
import dev.vitrine.ui.offer.Offer.Change;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the offers that move replicas from or to a broker, including the replicas of internal
/// topics.
record BrokerReplicaOffers(Snapshot now, int broker) {
    List<Offer> all() {
        return List.of(moveAll(), giveShare());
    }

    private Offer moveAll() {
        ReplicaMoves plan = plan(now.partitions());
        Optional<Replicas> stuck = plan.stuckOn(broker);
        List<Replicas> moves = stuck.isPresent() ? List.of() : plan.planMovesOff(broker);
        return offer("move-all", say("Move all to other brokers"), moves)
                .unless(stuck.isPresent(), stuck.map(BrokerReplicaOffers::whyStuck).orElse(""))
                .unless(moves.isEmpty(), say("It has no replicas."));
    }

    private static String whyStuck(Replicas partition) {
        return partition.hasLeader()
                ? say(
                        "Each running broker has a replica of %s. Add a broker, or start one.",
                        id(partition))
                : say("%s has no leader.", id(partition));
    }

    /// The offer that moves a fair share of the replicas to the broker. Internal topics are
    /// balanced separately, or the broker might get only hidden replicas.
    private Offer giveShare() {
        boolean runs = running().contains(broker);
        List<PartitionView> internal =
                now.topics().stream()
                        .filter(Snapshot.TopicView::internal)
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
        List<Replicas> moves =
                runs
                        ? Stream.of(now.partitionsOfUsers(), internal)
                                .flatMap(each -> plan(each).shareOf(broker).stream())
                                .toList()
                        : List.of();
        return offer("give-share", say("Give it its share"), moves)
                .unless(!now.isUp(broker), say("Broker %s is down.", broker))
                .unless(!runs, say("Broker %s cannot copy replicas now.", broker))
                .unless(moves.isEmpty(), say("It already has its share."));
    }

    private Offer offer(String id, String text, List<Replicas> moves) {
        List<Action> there =
                moves.stream()
                        .<Action>map(each -> new Action.Reassign(id(each), each.brokers()))
                        .toList();
        List<Action> back =
                moves.stream()
                        .flatMap(each -> Stream.ofNullable(now.partition(id(each))))
                        .map(PartitionOffers::restoreAssignment)
                        .toList();
        return Offer.of(id, text, Change.of(there, back))
                .noting(
                        say(
                                "Moves %s {replica|replicas}. Internal topics count, too.",
                                moves.size()))
                .unless(
                        now.partitions().stream().anyMatch(PartitionOffers::isMoving),
                        PartitionOffers.moving());
    }

    private ReplicaMoves plan(List<PartitionView> partitions) {
        return new ReplicaMoves(
                partitions.stream()
                        .map(each ->
                                new Replicas(
                                        each.id().topic(),
                                        each.id().partition(),
                                        each.replicas(),
                                        !each.isOffline() && now.isUp(each.leader())))
                        .toList(),
                running());
    }

    private List<Integer> running() {
        return now.nodes().stream()
                .filter(each ->
                        each.broker() && each.state() == NodeState.RUNNING && !each.fenced())
                .map(NodeView::id)
                .toList();
    }

    private static TopicPartition id(Replicas partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }
}
