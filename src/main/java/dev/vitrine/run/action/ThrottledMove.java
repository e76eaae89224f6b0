package dev.vitrine.run.action;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Begins the move of a partition, with the settings for its throttle. As after Kafka's tool, a
/// throttle stays set. The partition's next move replaces or removes it.
record ThrottledMove(Administrator administrator, Action.Reassign move) {
    private static final String RATE = "follower.replication.throttled.rate";
    private static final String REPLICAS = "follower.replication.throttled.replicas";

    void run() {
        TopicPartition id = move.partition();
        Owner topic = new Owner.Topic(id.topic());
        List<String> before =
                administrator.settings(topic).stream()
                        .filter(each -> each.name().equals(REPLICAS))
                        .flatMap(each -> Stream.of(each.value().split(",")))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .toList();
        List<String> throttled = new ArrayList<>(before);
        throttled.removeIf(each -> each.startsWith(id.partition() + ":"));
        for (int broker :
                move.throttle() == Action.Reassign.NO_THROTTLE
                        ? List.<Integer>of()
                        : newBrokers()) {
            administrator.set(new Owner.Broker(broker), RATE, Integer.toString(move.throttle()));
            throttled.add(id.partition() + ":" + broker);
        }
        // A star throttles all replicas already.
        if (!throttled.equals(before) && !before.contains("*")) {
            administrator.set(
                    topic, REPLICAS, throttled.isEmpty() ? null : String.join(",", throttled));
        }
        administrator.reassign(id.topic(), id.partition(), move.replicas());
    }

    private List<Integer> newBrokers() {
        List<Integer> brokers = new ArrayList<>(move.replicas());
        administrator.replicas().stream()
                .filter(each ->
                        new TopicPartition(each.topic(), each.partition()).equals(move.partition()))
                .forEach(each -> brokers.removeAll(each.brokers()));
        return brokers;
    }
}
