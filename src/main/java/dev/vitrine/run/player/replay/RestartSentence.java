package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.support.text.Texts;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds the sentence that says which settings change when a client restarts. It names the
/// settings as a lesson file does.
final class RestartSentence {
    /// A longer value, such as a list of keys, is cut.
    private static final int VALUE_CHARS_MAX = 60;

    /// The consumer form always sets these defaults, even if the user has not changed them.
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    ConsumerConfig.GROUP_PROTOCOL_CONFIG,
                    ConsumerConfig.DEFAULT_GROUP_PROTOCOL,
                    ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                    ConsumerConfig.DEFAULT_ISOLATION_LEVEL);

    private RestartSentence() {}

    /// Removes the settings that only repeat a default from the start of a consumer. Returns other
    /// actions unchanged.
    static Action withoutDefaults(Action action) {
        if (!(action instanceof Action.StartConsumer(var plan))) {
            return action;
        }
        Map<String, String> settings = new TreeMap<>(plan.settings());
        DEFAULTS.forEach(settings::remove);
        return new Action.StartConsumer(
                new ConsumerPlan(
                        plan.name(),
                        plan.group(),
                        plan.topics(),
                        plan.commit(),
                        plan.processingMs(),
                        plan.stuckAfter(),
                        plan.loop(),
                        plan.failures(),
                        plan.output(),
                        plan.share(),
                        plan.login(),
                        settings));
    }

    /// @param earlier the preceding actions, which give the client's previous settings
    static String of(Action.StartClient start, List<Action> earlier) {
        String client = start.client();
        Action.StartClient last = last(client, earlier);
        List<String> changed = last == null ? List.of() : changed(fields(last), fields(start));
        if (changed.isEmpty()) {
            return say("We restart %s.", client);
        }
        if (start instanceof Action.StartConsumer(var plan)
                && changed.equals(List.of("processingMs"))) {
            return say("%s now needs %s ms per record.", client, plan.processingMs());
        }
        if (start instanceof Action.StartProducer(var plan)
                && changed.equals(List.of("recordsPerSecond"))) {
            return rate(client, plan.recordsPerSecond());
        }
        Map<String, String> values = fields(start);
        values.replaceAll((_, value) ->
                value.length() > VALUE_CHARS_MAX
                        ? value.substring(0, VALUE_CHARS_MAX) + "…"
                        : value);
        if (changed.size() > 1) {
            return JointSentence.ofSettings(client, changed, values);
        }
        String name = changed.getFirst();
        String value = values.get(name);
        return value == null
                ? say("We set %s of %s back to its default.", name, client)
                : say("We set %s of %s to %s.", name, client, value);
    }

    private static String rate(String client, double rate) {
        if (rate == 0) {
            return say("%s no longer sends by itself.", client);
        }
        return rate == 1
                ? say("%s now sends one record per second.", client)
                : say(
                        "%s now sends %s records per second.",
                        client,
                        BigDecimal.valueOf(rate)
                                .stripTrailingZeros()
                                .toPlainString()
                                .replace('.', Texts.decimalPoint()));
    }

    private static Action.@Nullable StartClient last(String client, List<Action> earlier) {
        Action.StartClient last = null;
        for (Action each : earlier) {
            if (each instanceof Action.StartClient start && start.client().equals(client)) {
                last = start;
            } else if (each instanceof Action.Configure set
                    && set.owner().equals(new Owner.Producer(client))
                    && last instanceof Action.StartProducer(var plan)) {
                last = new Action.StartProducer(set.in(plan));
            }
        }
        return last;
    }

    private static Map<String, String> fields(Action.StartClient start) {
        Map<String, String> fields = LessonWriter.fields(start);
        // A restart repeats the running plan, to which the executor has added an address and
        // timings.
        fields.remove("bootstrap.servers");
        if (start instanceof Action.StartProducer(var plan)) {
            fields.put("acks", plan.acks());
        } else {
            DEFAULTS.forEach(fields::putIfAbsent);
            for (TimingPreset timings : TimingPreset.values()) {
                timings.settings(TimingPreset.Where.CONSUMER).forEach(fields::remove);
            }
        }
        return fields;
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .sorted()
                .toList();
    }
}
