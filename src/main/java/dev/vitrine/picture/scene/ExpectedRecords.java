package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.KeyNumber;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Spot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Predicts from the actions of a lesson which logs will exist, and how long they will get. The
/// result only decides how much space the stage reserves.
final class ExpectedRecords {
    /// The maximum number of records counted for one send. A longer log scrolls anyway.
    private static final int COUNTED_MAX = 1_000;

    private final Map<String, ProducerPlan> producers = new HashMap<>();
    private final Map<String, Long> sent = new HashMap<>();
    private final Map<String, Integer> partitions = new HashMap<>();
    private final Map<TopicPartition, Long> records = new HashMap<>();

    private final Map<String, Integer> changed = new TreeMap<>();
    private final Map<String, Set<String>> keys = new HashMap<>();
    private final Map<String, Set<String>> values = new HashMap<>();

    /// @param isOfChapter whether the action belongs to the current chapter, and not to an earlier
    ///   one
    void add(Action action, boolean isOfChapter) {
        Map<String, Integer> before = new HashMap<>(partitions);
        add(action);
        // Without a majority, a request waits until a later chapter.
        if (isOfChapter || action instanceof Action.Unawaited) {
            partitions.forEach((topic, count) -> {
                if (!count.equals(before.get(topic))) {
                    changed.put(topic, count);
                }
            });
        }
    }

    ExpectedLogs logs() {
        return new ExpectedLogs(
                fullest(),
                Collections.unmodifiableMap(changed),
                Collections.unmodifiableMap(keys),
                Collections.unmodifiableMap(values),
                Collections.unmodifiableSet(records.keySet()));
    }

    private static void remember(Map<String, Set<String>> texts, String topic, List<String> more) {
        more.stream()
                .filter(text -> !text.isEmpty())
                .forEach(texts.computeIfAbsent(topic, _ -> new TreeSet<>())::add);
    }

    private void add(Action action) {
        switch (action) {
            case Action.Unawaited(var request) -> add(request);
            case Action.CreateTopic(var topic) -> partitions.put(topic.name(), topic.partitions());
            case Action.CreatePartitions more -> partitions.put(more.topic(), more.partitions());
            case Action.DeleteTopic(String topic) -> {
                partitions.put(topic, 0);
                records.keySet().removeIf(id -> id.topic().equals(topic));
            }
            case Action.StartProducer(var plan) -> {
                producers.put(plan.name(), plan);
                remember(keys, plan.topic(), plan.keys());
                remember(values, plan.topic(), plan.values());
            }
            case Action.Send send -> {
                send(send.producer(), send.records(), send.partition(), send.key(), send.topic());
                ProducerPlan plan = producers.get(send.producer());
                if (plan != null) {
                    remember(keys, send.topicOf(plan), List.of(send.key()));
                    remember(values, send.topicOf(plan), List.of(send.value()));
                }
            }
            case Action.DeleteKey(String producer, String key) -> send(producer, 1, -1, key, "");
            case Action.Transact(String producer, var call) when call != TransactionCall.BEGIN ->
                    Stream.ofNullable(producers.get(producer))
                            .forEach(plan -> count(plan.topic(), -1, ""));
            case Action.SendRecord(var record) -> count(record.topic(), -1, "");
            case Action.Administrative _,
                    Action.OfClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Break _,
                    Action.Time _ -> {}
        }
    }

    private void send(String producer, int count, int partition, String key, String topic) {
        ProducerPlan plan = producers.get(producer);
        for (int i = 0; plan != null && i < Math.min(count, COUNTED_MAX); i++) {
            long number = sent.merge(producer, 1L, Long::sum) - 1;
            String own =
                    key.isEmpty() && !plan.keys().isEmpty()
                            ? plan.keys().get((int) (number % plan.keys().size()))
                            : key;
            count(
                    topic.isEmpty() ? plan.topic() : topic,
                    Math.max(partition, plan.partition()),
                    own);
        }
    }

    /// Counts one record. Without a key and a partition it may go to any partition, so it counts
    /// for each. An unknown topic gets one partition, because Kafka may create it.
    private void count(String topic, int partition, String key) {
        int all = partitions.merge(topic, 1, Math::max);
        IntStream chosen =
                partition >= 0
                        ? IntStream.of(partition)
                        : key.isEmpty()
                                ? IntStream.range(0, all)
                                : IntStream.of(KeyNumber.of(key) % all);
        chosen.forEach(number -> records.merge(new TopicPartition(topic, number), 1L, Long::sum));
    }

    /// Counts the output of a consumer that writes: a result for each record, and in transactions
    /// also a marker.
    void addResults(ConsumerPlan plan) {
        long read =
                plan.topics().stream().mapToLong(topic -> fullest().getOrDefault(topic, 0L)).sum();
        String topic = plan.output().topic();
        for (int i = 0; i < Math.max(1, partitions.getOrDefault(topic, 1)); i++) {
            records.merge(
                    new TopicPartition(topic, i),
                    read * (plan.output().isTransactional() ? 2 : 1),
                    Math::max);
        }
    }

    /// Reserves a cell for an offset that answers a question, even after the last record.
    void add(Spot offset) {
        if (offset.thing() instanceof Subject.OfPartition(String topic, int number)) {
            records.merge(new TopicPartition(topic, number), offset.offset() + 1, Math::max);
        }
    }

    /// The number of records in the fullest partition, by topic.
    private Map<String, Long> fullest() {
        return records.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                each -> each.getKey().topic(), Map.Entry::getValue, Math::max));
    }
}
