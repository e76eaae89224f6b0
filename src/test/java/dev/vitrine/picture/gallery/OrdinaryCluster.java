package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// An ordinary state that a seed chooses: up to 9 brokers with racks, 3 topics, 12 partitions, 3
/// groups of any kind, real names, and up to two faults.
final class OrdinaryCluster {
    private static final List<String> TOPICS =
            List.of(
                    "orders",
                    "payment.authorized.v1",
                    "payment.refunded.v1",
                    "sensor-readings",
                    "clicks");
    private static final List<String> GROUPS =
            List.of("kitchen", "search-api", "fraud-detection-service", "waiters");
    private static final List<List<String>> RACKS =
            List.of(
                    List.of(),
                    List.of(),
                    List.of("cellar", "attic"),
                    List.of("eu-west-1a", "eu-west-1b", "eu-west-1c"));
    private static final int PARTITIONS_MAX = 12;

    final ClusterScript script = new ClusterScript();
    private final Random random;
    private final int brokers;
    private final Map<TopicPartition, List<Integer>> replicas = new LinkedHashMap<>();
    private final Map<TopicPartition, List<Integer>> inSync = new LinkedHashMap<>();
    private final List<String> topics = new ArrayList<>(TOPICS);
    private final List<String> consumers = new ArrayList<>();

    OrdinaryCluster(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        brokers = 1 + random.nextInt(9);
        script.setRacks(any(RACKS));
        script.nodes(brokers);
        script.controller(1, 1);
        Collections.shuffle(topics, random);
        topics.subList(1 + random.nextInt(3), topics.size()).clear();
        topics.forEach(this::topic);
        List<String> groups = new ArrayList<>(GROUPS);
        Collections.shuffle(groups, random);
        groups.subList(0, random.nextInt(4)).forEach(this::readers);
        script.pass(1_000);
        for (int faults = random.nextInt(3); faults > 0; faults--) {
            fault();
            script.pass(1_500);
        }
        script.emit(new Event.TimeChanged(Event.OUTSIDE, script.nowMs(), false, 1));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void topic(String topic) {
        int partitions = 1 + random.nextInt(PARTITIONS_MAX / topics.size());
        int copies = 1 + random.nextInt(Math.min(3, brokers));
        int first = random.nextInt(brokers);
        List<List<Integer>> placement =
                IntStream.range(first, first + partitions)
                        .mapToObj(leader ->
                                IntStream.range(0, copies)
                                        .mapToObj(i -> (leader + i) % brokers + 1)
                                        .toList())
                        .toList();
        script.foundTopic(topic, topic + "-id", placement);
        for (int number = 0; number < partitions; number++) {
            long end = random.nextInt(random.nextBoolean() ? 8 : 5_000);
            Map<Integer, Long> ends = new LinkedHashMap<>();
            placement.get(number).forEach(node -> ends.put(node, end));
            script.logs(topic, number, end, ends);
            replicas.put(new TopicPartition(topic, number), placement.get(number));
            inSync.put(new TopicPartition(topic, number), placement.get(number));
        }
        script.producer(
                any(List.of("shop", "checkout-service", "gateway"))
                        + "-"
                        + (topics.indexOf(topic) + 1),
                topic,
                Map.of("acks", "all"));
    }

    private void readers(String group) {
        String topic = any(topics);
        List<TopicPartition> all =
                replicas.keySet().stream().filter(id -> id.topic().equals(topic)).toList();
        String kind = any(List.of("classic", "consumer", "share", "none"));
        int count = 1 + random.nextInt(kind.equals("none") ? Math.min(3, all.size()) : 4);
        List<GroupMember> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int member = i;
            String name = group + "-" + (i + 1);
            boolean readsAll = kind.equals("share") && random.nextBoolean();
            List<TopicPartition> owned =
                    all.stream()
                            .filter(id ->
                                    readsAll
                                            || ((kind.equals("share") && count > all.size())
                                                    ? member % all.size() == id.partition()
                                                    : id.partition() % count == member))
                            .toList();
            script.consumer(name, topic, kind.equals("none") ? "" : group);
            consumers.add(name);
            if (kind.equals("none")) {
                owned.stream()
                        .map(id -> replicas.get(id).getFirst())
                        .distinct()
                        .forEach(node -> script.connect(name, node, ""));
                owned.forEach(id ->
                        script.ask(name, replicas.get(id).getFirst(), "Fetch", id.toString()));
            }
            members.add(
                    ClusterScript.member(
                            name,
                            owned.isEmpty()
                                    ? Map.of()
                                    : Map.of(
                                            topic,
                                            owned.stream()
                                                    .map(TopicPartition::partition)
                                                    .toList())));
        }
        if (kind.equals("none")) {
            return;
        }
        script.group(1 + random.nextInt(brokers), group, kind, "Stable", 1, "uniform", members);
        for (TopicPartition id : kind.equals("share") ? List.<TopicPartition>of() : all) {
            long end = script.end(replicas.get(id).getFirst(), id);
            script.commit(group, id, random.nextBoolean() ? end : random.nextLong(end + 1));
        }
    }

    private void fault() {
        int node = any(List.copyOf(script.up()));
        int other = node % brokers + 1;
        switch (brokers == 1 || script.up().size() == 1 ? 0 : random.nextInt(5)) {
            case 0 -> {
                if (!consumers.isEmpty()) {
                    script.emit(
                            new Event.ClientStopped(
                                    Event.OUTSIDE,
                                    script.nowMs(),
                                    consumers.remove(random.nextInt(consumers.size())),
                                    Reason.NONE,
                                    true));
                }
            }
            case 1 -> {
                script.end(node, Event.Ending.KILLED);
                script.pass(500);
                leaveInSync(node);
            }
            case 2 ->
                    script.emit(
                            new Event.FaultInjected(
                                    Event.OUTSIDE, script.nowMs(), "hold FETCH " + node + "->any"));
            case 3 ->
                    script.emit(
                            new Event.FaultInjected(
                                    Event.OUTSIDE, script.nowMs(), "cut " + node + " " + other));
            default ->
                    script.emit(
                            new Event.FaultInjected(
                                    Event.OUTSIDE, script.nowMs(), "slow-disk " + node + " 1000"));
        }
    }

    private void leaveInSync(int node) {
        inSync.replaceAll((id, isr) -> {
            List<Integer> rest = isr.stream().filter(each -> each != node).toList();
            if (rest.size() < isr.size()) {
                script.partition(
                        id.topic(), id.partition(), rest, rest.isEmpty() ? -1 : rest.getFirst());
            }
            return rest;
        });
    }
}
