package dev.vitrine.lesson;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;

import org.apache.kafka.clients.consumer.ConsumerConfig;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Compares two plans of one client.
public final class ClientPlans {
    private ClientPlans() {}

    /// Whether two actions start the same client, and differ at most in these settings.
    public static boolean differOnlyIn(List<ChangeableSetting> settings, Action one, Action other) {
        if (!one.startedClient().equals(other.startedClient())) {
            return false;
        }
        Action adjusted = one;
        for (ChangeableSetting each : settings) {
            Optional<String> value = each.setBy(other);
            if (value.isPresent()) {
                adjusted = each.in(adjusted, value.get());
            }
        }
        return (adjusted instanceof Action.StartProducer(var producer)
                        && other instanceof Action.StartProducer(var otherProducer)
                        && areEqual(producer, otherProducer))
                || (adjusted instanceof Action.StartConsumer(var consumer)
                        && other instanceof Action.StartConsumer(var otherConsumer)
                        && areEqual(consumer, otherConsumer));
    }

    /// The settings in which a restarted client differs from its first start. Each has the first
    /// value and the new one.
    static List<ChangeableSetting> differences(Action first, Action again) {
        Set<String> names = new TreeSet<>();
        ChangeableSetting.Owner owner;
        if (first instanceof Action.StartProducer(var one)
                && again instanceof Action.StartProducer(var other)) {
            owner = ChangeableSetting.Owner.PRODUCER;
            names.addAll(
                    List.of(
                            ChangeableSetting.ACKS,
                            ChangeableSetting.KEYS,
                            ChangeableSetting.RECORDS_PER_SECOND));
            names.addAll(one.settings().keySet());
            names.addAll(other.settings().keySet());
        } else if (first instanceof Action.StartConsumer(var one)
                && again instanceof Action.StartConsumer(var other)) {
            owner = ChangeableSetting.Owner.CONSUMER;
            names.addAll(
                    List.of(
                            ChangeableSetting.COMMIT,
                            ChangeableSetting.PROCESSING_MS,
                            ChangeableSetting.SKIPS_FAILURES));
            names.addAll(withoutDefaults(one.settings()).keySet());
            names.addAll(withoutDefaults(other.settings()).keySet());
        } else {
            return List.of();
        }
        return names.stream()
                .map(name -> new ChangeableSetting(owner, first.startedClient(), name, List.of()))
                .flatMap(each ->
                        each.setBy(first).flatMap(before -> each.changedBy(before, again)).stream())
                .toList();
    }

    private static boolean areEqual(ProducerPlan one, ProducerPlan other) {
        return one.topic().equals(other.topic())
                && one.partition() == other.partition()
                && one.acks().equals(other.acks())
                && one.keys().equals(other.keys())
                && one.values().equals(other.values())
                && one.recordBytes() == other.recordBytes()
                && one.filling() == other.filling()
                && one.recordsPerSecond() == other.recordsPerSecond()
                && one.settings().equals(other.settings());
    }

    private static boolean areEqual(ConsumerPlan one, ConsumerPlan other) {
        return one.group().equals(other.group())
                && one.topics().equals(other.topics())
                && one.commit() == other.commit()
                && one.processingMs() == other.processingMs()
                && one.stuckAfter() == other.stuckAfter()
                && one.loop() == other.loop()
                && one.failures().equals(other.failures())
                && one.output().equals(other.output())
                && withoutDefaults(one.settings()).equals(withoutDefaults(other.settings()));
    }

    /// The consumer form of the window also stores Kafka's default values.
    private static Map<String, String> withoutDefaults(Map<String, String> settings) {
        Map<String, Object> defaults = ConsumerConfig.configDef().defaultValues();
        Map<String, String> left = new TreeMap<>(settings);
        left.entrySet()
                .removeIf(each ->
                        each.getValue().equals(String.valueOf(defaults.get(each.getKey()))));
        return left;
    }
}
