package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A Kafka setting that lessons mention, and that a form offers by its name.
///
/// @param choices the possible values, the default first; empty if the user types the value
public record FormSetting(String name, List<String> choices) {
    public static final String IDEMPOTENCE = "enable.idempotence";
    public static final String BATCH_SIZE = "batch.size";
    private static final String INSTANCE_ID = "group.instance.id";

    public static final List<FormSetting> OF_TOPIC =
            List.of(
                    of("cleanup.policy", "delete", "compact"),
                    of("retention.ms"),
                    of("retention.bytes"),
                    of("segment.ms"),
                    of("unclean.leader.election.enable", "false", "true"));

    public static final List<FormSetting> OF_PRODUCER =
            List.of(
                    of("linger.ms"),
                    of(BATCH_SIZE),
                    of(IDEMPOTENCE, "true", "false"),
                    of("request.timeout.ms"),
                    of("max.block.ms"),
                    of("metadata.max.age.ms"),
                    of("transaction.timeout.ms"));

    /// Vitrine's consumers begin with the earliest record, unlike Kafka's.
    public static final List<FormSetting> OF_CONSUMER =
            List.of(
                    of("auto.offset.reset", "earliest", "latest", "none"),
                    of("auto.commit.interval.ms"),
                    of(INSTANCE_ID),
                    of("session.timeout.ms"),
                    of("max.poll.interval.ms"),
                    of("max.poll.records"),
                    of("metadata.max.age.ms"));

    private static FormSetting of(String name, String... choices) {
        return new FormSetting(name, List.of(choices));
    }

    /// Filters a client's settings down to the offered ones.
    static Map<String, String> among(List<FormSetting> offered, Map<String, String> all) {
        Map<String, String> values = new TreeMap<>(all);
        values.keySet().retainAll(offered.stream().map(FormSetting::name).toList());
        return values;
    }

    /// The error message for the first numeric setting whose value is not a whole number. Kafka
    /// validates the ranges.
    static Optional<String> rejection(List<FormSetting> offered, Map<String, String> values) {
        return offered.stream()
                .filter(each -> each.choices.isEmpty() && !each.name.equals(INSTANCE_ID))
                .filter(each -> !values.getOrDefault(each.name, "0").matches("-?\\d{1,18}"))
                .findFirst()
                .map(each -> say("%s must be a whole number.", each.name));
    }
}
