package dev.vitrine.picture.playback;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Three brokers and the topic `orders` of one partition, told by hand. Broker 1 is its leader, and
/// broker 3 the controller.
final class SmallCluster {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static final List<Integer> ALL = List.of(1, 2, 3);

    final List<Event> events = new ArrayList<>();
    private final Projector projector = new Projector();
    private long nowMs = 1_000;
    private long offset;
    private int epoch;

    SmallCluster() {
        ALL.forEach(this::start);
        emit(new Event.QuorumRoleTaken(3, nowMs, 1, Event.QuorumRole.LEADER, 3, Reason.NONE));
        emit(new Event.ControllerActivated(3, nowMs, 1));
        for (int node : ALL) {
            emit(new Event.BrokerRegistered(3, nowMs, node, node, "localhost", 9_090 + node, ""));
            emit(new Event.BrokerFencingChanged(3, nowMs, node, node, false, false));
            applied(Reason.NONE);
        }
        topic("orders").lead("orders", 0, ALL, Reason.NONE);
        ALL.forEach(node ->
                emit(new Event.ReplicaOpened(node, nowMs, "orders", 0, 0, 0, 0, List.of())));
    }

    Snapshot now() {
        return projector.snapshot();
    }

    SmallCluster pass(long ms) {
        nowMs += ms;
        return this;
    }

    SmallCluster start(int node) {
        return emit(new Event.NodeStarted(node, nowMs, true, true, 9_090 + node, 0, ""));
    }

    SmallCluster kill(int node) {
        return emit(new Event.NodeEnded(node, nowMs, Event.Ending.KILLED, ""));
    }

    /// Broker 1 dies, and broker 2 leads `orders-0` 1.5 seconds later.
    SmallCluster failOver() {
        kill(1).pass(1_500).lead("orders", 0, List.of(2, 3), new Reason.BrokerFenced(1));
        emit(new Event.BrokerFencingChanged(3, nowMs, 1, 1, true, false));
        return applied(new Reason.BrokerSessionTimedOut(1_500));
    }

    SmallCluster topic(String name) {
        return emit(new Event.TopicCreated(3, nowMs, name, name + "-id", Map.of()));
    }

    /// @param isr the leader first
    SmallCluster lead(String topic, int number, List<Integer> isr, Reason why) {
        emit(
                new Event.PartitionChanged(
                        3, nowMs, topic, number, ALL, isr, isr.getFirst(), epoch++, (int) offset));
        return applied(why);
    }

    /// Stores a topic's first record on these brokers.
    SmallCluster append(String topic, int... nodes) {
        for (int node : nodes) {
            emit(new Event.RecordsAppended(node, nowMs, topic, 0, 0, 0, 0, 1, 100));
        }
        return this;
    }

    SmallCluster producer(String name) {
        return emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        nowMs,
                        name,
                        Event.ClientKind.PRODUCER,
                        "orders",
                        "",
                        Map.of()));
    }

    SmallCluster consumer(String name) {
        return emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        nowMs,
                        name,
                        Event.ClientKind.CONSUMER,
                        "orders",
                        "cooks",
                        Map.of()));
    }

    /// A program that Vitrine has not started connects.
    SmallCluster connect(String name) {
        return emit(
                new Event.ClientConnected(1, nowMs, 7, Event.OUTSIDE, name, "kcat", "127.0.0.1"));
    }

    SmallCluster failed(String producer, long total) {
        return emit(
                new Event.ProducerProgressed(Event.OUTSIDE, nowMs, producer, total, 0, total, 0));
    }

    SmallCluster read(String consumer, long total) {
        return emit(
                new Event.ConsumerProgressed(Event.OUTSIDE, nowMs, consumer, total, 0, Map.of()));
    }

    /// The group `cooks` begins to rebalance.
    SmallCluster rebalance(String... members) {
        return group("PreparingRebalance", "range", members);
    }

    /// The group `cooks` ends its rebalance.
    SmallCluster assign(String assignor, String... members) {
        return group("Stable", assignor, members);
    }

    private SmallCluster group(String state, String assignor, String... members) {
        List<Event.GroupMember> all =
                Stream.of(members)
                        .map(id -> new Event.GroupMember(id, id, "/", Map.of("orders", List.of(0))))
                        .toList();
        return emit(
                new Event.GroupChanged(
                        3, nowMs, "cooks", "classic", state, members.length, assignor, "", all));
    }

    private SmallCluster applied(Reason why) {
        return emit(new Event.MetadataApplied(3, nowMs, offset++, 1, "Some", "words", why));
    }

    private SmallCluster emit(Event event) {
        events.add(event);
        projector.apply(event);
        return this;
    }
}
