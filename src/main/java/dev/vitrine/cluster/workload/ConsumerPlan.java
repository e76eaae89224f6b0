package dev.vitrine.cluster.workload;

import dev.vitrine.model.projection.snapshot.ShownConsumer;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The configuration of a lesson's consumer. It reads from the earliest record unless its group has
/// committed offsets or its settings say otherwise.
///
/// @param name its client id
/// @param group its consumer group; it uses the classic protocol unless its settings contain
///   `group.protocol=consumer`; without a group, the consumer reads all partitions of its topics
///   and commits nothing
/// @param commit when it commits offsets
/// @param processingMs processing time per record, in the cluster's time
/// @param stuckAfter how many records it finishes before it hangs; [#NEVER_STUCK] for all
/// @param failures which records it cannot process, and what it does then
/// @param output where it writes a result for each record
/// @param settings further settings of Kafka's consumer, which override the lesson's
/// @param share whether its group is a share group
public record ConsumerPlan(
        String name,
        String group,
        List<String> topics,
        Commit commit,
        long processingMs,
        int stuckAfter,
        Loop loop,
        Failures failures,
        Output output,
        Share share,
        Login login,
        Map<String, String> settings) {
    public static final int TOPICS_MAX = 20;
    public static final long PROCESSING_MS_MAX = 600_000;

    private static final String ERRORS = "-errors";
    private static final String RESULTS = "-producer";

    /// Kafka Streams begins the names of its topics with that of its group.
    private static final Pattern APPLICATION = Pattern.compile("[A-Za-z0-9._-]{1,200}");

    /// It finishes every record.
    public static final int NEVER_STUCK = -1;

    public enum Commit {
        /// Kafka's default: regularly while polling.
        AUTO,
        /// As soon as records are read: after a crash, some were never processed.
        BEFORE_PROCESSING,
        /// When the records of a poll are processed: after a crash, some are processed twice.
        AFTER_PROCESSING,
        NEVER;

        /// `after processing`
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// How the program around `poll()` is written.
    public enum Loop {
        /// It processes all records of a poll before the next poll. It goes on after a failed
        /// commit.
        PLAIN,
        /// It hands the records to a worker thread, and polls again at once.
        WORKER_THREAD,
        /// Like [#PLAIN], but a `CommitFailedException` ends it.
        NO_CATCH;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// How a member of a share group acknowledges its records.
    public enum Share {
        /// It is in no share group.
        NO,
        /// When it has processed them.
        AUTOMATIC,
        /// When an action says so.
        MANUAL;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// What a Kafka Streams program counts its records by.
    public enum CountsBy {
        /// It is a plain consumer.
        NOTHING,
        KEY,
        /// It needs a repartition topic.
        VALUE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Records that a consumer cannot process. Without the two other fields it stops with an error.
    ///
    /// @param on a text in the values of these records; empty for none
    /// @param skipped whether it continues with the next record
    /// @param deadLetterTopic where it writes the record before it continues; empty for nowhere
    public record Failures(String on, boolean skipped, String deadLetterTopic) {
        public static final Failures NONE = new Failures("", false, "");

        public Failures {
            if (on.isEmpty() && (skipped || !deadLetterTopic.isEmpty())) {
                throw new WorkloadException(
                        "a consumer skips or moves only records that it cannot process: say which"
                                + " with failsOn");
            }
            if (skipped && !deadLetterTopic.isEmpty()) {
                throw new WorkloadException(
                        "a consumer either skips a record or writes it to a dead-letter topic, not"
                                + " both");
            }
        }

        boolean isFailure(byte @Nullable [] value) {
            return !on.isEmpty()
                    && value != null
                    && new String(value, StandardCharsets.UTF_8).contains(on);
        }
    }

    /// Makes a consumer a pipeline: for each record it writes a result to another topic.
    ///
    /// @param topic empty for none
    /// @param transactionalId if not empty, it commits its results and its offsets in the same
    ///   transaction
    /// @param countsBy makes it a Kafka Streams program, which writes only to its own topics
    public record Output(String topic, String transactionalId, CountsBy countsBy) {
        public static final Output NONE = new Output("", "");

        public Output(String topic, String transactionalId) {
            this(topic, transactionalId, CountsBy.NOTHING);
        }

        public Output {
            if (topic.isEmpty() && !transactionalId.isEmpty()) {
                throw new WorkloadException(
                        "a consumer has transactions only for what it writes: say where with"
                                + " writesTo");
            }
        }

        public boolean isTransactional() {
            return !transactionalId.isEmpty();
        }
    }

    /// Settings that [#summary] contains, if the plan has them.
    private static final List<String> SETTINGS_SHOWN =
            List.of(
                    ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                    ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG,
                    ConsumerConfig.ISOLATION_LEVEL_CONFIG);

    private static final List<String> TIMEOUTS =
            List.of(
                    ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
                    ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG);

    public ConsumerPlan {
        topics = List.copyOf(topics);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        ClientNames.check("consumer", name);
        if (topics.isEmpty() || topics.size() > TOPICS_MAX) {
            throw new WorkloadException(
                    "a consumer reads 1 to " + TOPICS_MAX + " topics, not " + topics.size());
        }
        if (processingMs < 0 || processingMs > PROCESSING_MS_MAX) {
            throw new WorkloadException(
                    "the processing time of a record is 0 to "
                            + PROCESSING_MS_MAX
                            + " ms, not "
                            + processingMs);
        }
        if (!failures.deadLetterTopic().isEmpty()) {
            ClientNames.check("producer", name + ERRORS);
        }
        if (!output.topic().isEmpty()) {
            ClientNames.check("producer", name + RESULTS);
        }
        if (output.isTransactional() && (group.isEmpty() || commit != Commit.AUTO)) {
            throw new WorkloadException(
                    "a consumer with a transactionalId needs a group, and commits in its"
                            + " transactions: leave out commit");
        }
        if (output.countsBy() != CountsBy.NOTHING) {
            ClientNames.check("producer", name + RESULTS);
            if (topics.size() > 1 || !APPLICATION.matcher(group).matches()) {
                throw new WorkloadException(
                        "a consumer with countsBy reads one topic, and needs a group that can be"
                                + " part of a topic's name");
            }
            if (commit != Commit.AUTO
                    || processingMs > 0
                    || stuckAfter != NEVER_STUCK
                    || !failures.equals(Failures.NONE)
                    || !output.topic().isEmpty()) {
                throw new WorkloadException(
                        "a consumer with countsBy only counts: leave out commit, processingMs,"
                                + " stuckAfter, failsOn and writesTo");
            }
        }
        if (share != Share.NO
                && (group.isEmpty()
                        || commit != Commit.AUTO
                        || !failures.deadLetterTopic().isEmpty()
                        || !output.equals(Output.NONE)
                        || settings.containsKey(
                                ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG))) {
            throw new WorkloadException(
                    "a share consumer needs a group, and only acknowledges records: leave out"
                            + " commit, deadLetterTopic, writesTo, countsBy and"
                            + " share.acknowledgement.mode");
        }
        if (share == Share.MANUAL
                && (processingMs > 0
                        || stuckAfter != NEVER_STUCK
                        || !failures.equals(Failures.NONE))) {
            throw new WorkloadException(
                    "a manual share consumer waits for actions: leave out processingMs, stuckAfter"
                            + " and failsOn");
        }
        if (loop != Loop.PLAIN
                && (share != Share.NO
                        || !output.equals(Output.NONE)
                        || !failures.equals(Failures.NONE))) {
            throw new WorkloadException(
                    "a consumer with another loop only reads: leave out share, writesTo, countsBy"
                            + " and failsOn");
        }
        if (loop == Loop.WORKER_THREAD && commit != Commit.AUTO) {
            throw new WorkloadException(
                    "a consumer with a worker thread commits automatically: leave out commit");
        }
        login.checkWith(settings);
        ClientSettings.checkConsumer(settings);
    }

    /// Kafka's consumer rejects these settings with the consumer protocol, because the coordinator
    /// decides.
    public static final List<String> CLASSIC_ONLY =
            List.of("session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy");

    /// The values that the consumer's card shows.
    Map<String, String> summary() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("protocol", group.isEmpty() ? "assigned" : protocol());
        if (!group.isEmpty() && !isShared()) {
            shown.put(
                    "commit",
                    output.isTransactional() ? ShownConsumer.IN_TRANSACTIONS : commit.text());
        }
        if (loop == Loop.WORKER_THREAD) {
            shown.put(ShownConsumer.WORKER_THREAD, "");
        }
        if (processingMs > 0) {
            shown.put(ShownConsumer.PROCESSING, processingMs + " ms");
        }
        if (output.isTransactional()) {
            shown.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        for (String name : SETTINGS_SHOWN) {
            String value = settings.get(name);
            if (value != null) {
                shown.put(name, value.replaceAll("[\\w.]+\\.", ""));
            }
        }
        String instance = settings.get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        if (instance != null) {
            shown.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, instance);
        }
        for (String name : group.isEmpty() ? List.<String>of() : TIMEOUTS) {
            String value = settings.get(name);
            if (value != null) {
                shown.put(name, value);
            }
        }
        String rack = settings.get(ConsumerConfig.CLIENT_RACK_CONFIG);
        if (rack != null) {
            shown.put(ConsumerConfig.CLIENT_RACK_CONFIG, rack);
        }
        String reset = settings.get(ShownConsumer.RESET);
        if (reset != null) {
            shown.put(ShownConsumer.RESET, reset.strip().toLowerCase(Locale.ROOT));
        }
        if (!failures.on().isEmpty()) {
            shown.put(ShownConsumer.FAILS_ON, failures.on());
        }
        if (failures.skipped()) {
            shown.put(ShownConsumer.SKIPS_FAILURES, "");
        }
        if (!failures.deadLetterTopic().isEmpty()) {
            shown.put(ShownConsumer.DEAD_LETTER_TOPIC, failures.deadLetterTopic());
        }
        return shown;
    }

    /// The client id of the producer that writes to the dead-letter topic.
    public String deadLetterProducer() {
        return name + ERRORS;
    }

    /// The client ids that the producers of a consumer have, if it has any.
    public static List<String> producersOf(String consumer) {
        return List.of(consumer + RESULTS, consumer + ERRORS);
    }

    /// Whether it is a Kafka Streams program.
    public boolean isStreams() {
        return output.countsBy() != CountsBy.NOTHING;
    }

    /// The client id of the producer of a pipeline or a Kafka Streams program.
    String producerName() {
        return name + RESULTS;
    }

    /// The producer that writes the results.
    public ProducerPlan resultProducer() {
        return ProducerPlan.of(name + RESULTS, output.topic())
                .with(ProducerConfig.TRANSACTIONAL_ID_CONFIG, output.transactionalId());
    }

    /// Whether it is a member of a share group.
    public boolean isShared() {
        return share != Share.NO;
    }

    /// `classic`, `consumer` or `share`.
    public String protocol() {
        return isShared()
                ? ShownConsumer.SHARE
                : settings.getOrDefault("group.protocol", "classic").toLowerCase(Locale.ROOT);
    }

    public static ConsumerPlan of(String name, String group, String topic) {
        return of(name, group, List.of(topic), Map.of());
    }

    public static ConsumerPlan of(
            String name, String group, List<String> topics, Map<String, String> settings) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                Commit.AUTO,
                0,
                NEVER_STUCK,
                Loop.PLAIN,
                Failures.NONE,
                Output.NONE,
                Share.NO,
                Login.NONE,
                settings);
    }

    /// With these settings as defaults.
    public ConsumerPlan withDefaults(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        if (!protocol().equals("classic")) {
            all.keySet().removeAll(CLASSIC_ONLY);
        }
        all.putAll(settings);
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                output,
                share,
                login,
                all);
    }

    public ConsumerPlan with(Commit when, long workMs) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                when,
                workMs,
                stuckAfter,
                loop,
                failures,
                output,
                share,
                login,
                settings);
    }

    public ConsumerPlan withStuckAfter(int records) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                records,
                loop,
                failures,
                output,
                share,
                login,
                settings);
    }

    public ConsumerPlan withFailures(Failures others) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                others,
                output,
                share,
                login,
                settings);
    }

    public ConsumerPlan withOutput(Output other) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                other,
                share,
                login,
                settings);
    }

    public ConsumerPlan with(Loop other) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                other,
                failures,
                output,
                share,
                login,
                settings);
    }

    public ConsumerPlan with(Share other) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                output,
                other,
                login,
                settings);
    }

    public ConsumerPlan with(Login other) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                output,
                share,
                other,
                settings);
    }

    /// With this setting; an empty value removes it.
    public ConsumerPlan with(String setting, String value) {
        return new ConsumerPlan(
                name,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                output,
                share,
                login,
                ClientSettings.with(settings, setting, value));
    }

    /// @throws WorkloadException with one sentence when its settings contradict each other
    public void checkSettings() {
        if (!settings.isEmpty()) {
            ClientSettings.checkTogether(this);
        }
    }

    /// A second consumer like this one. It gets its own ids, or it would fence this one.
    public ConsumerPlan another(String otherName) {
        Map<String, String> own = new TreeMap<>(settings);
        own.computeIfPresent("group.instance.id", (_, _) -> otherName);
        return new ConsumerPlan(
                otherName,
                group,
                topics,
                commit,
                processingMs,
                stuckAfter,
                loop,
                failures,
                output.isTransactional()
                        ? new Output(output.topic(), otherName, output.countsBy())
                        : output,
                share,
                login,
                own);
    }
}
