package dev.vitrine.lesson;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ConsumerPlan.Output;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.config.TopicSettings;
import dev.vitrine.model.projection.snapshot.Subject;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Something that the student may change in a challenge, or that a comparison varies. Most are
/// Kafka's settings. The others have a constant here.
///
/// @param name the name of its owner, such as `shop` or `orders-0`
/// @param values the values to choose from; the usual buttons of the window can set others, too
public record ChangeableSetting(Owner owner, String name, String setting, List<String> values) {
    /// What a setting belongs to. The names in lower case are fields in a lesson file.
    public enum Owner {
        PRODUCER,
        CONSUMER,
        TOPIC,
        PARTITION,
        GROUP,
        /// All brokers, with the name [#ALL_BROKERS]. Not in a challenge's file. For a puzzle's
        /// move, also one broker or a quota.
        BROKERS
    }

    public static final String ALL_BROKERS = "brokers";

    /// The `acks` of a producer.
    public static final String ACKS = "acks";

    /// The keys of a producer's records: `Ann, Ben`, or [#DEFAULT] for none.
    public static final String KEYS = "keys";

    /// When a consumer commits, as text of [dev.vitrine.cluster.workload.ConsumerPlan.Commit].
    public static final String COMMIT = "commit";

    /// How many records a producer sends by itself.
    public static final String RECORDS_PER_SECOND = "recordsPerSecond";

    /// How long a consumer works on each record.
    public static final String PROCESSING_MS = "processingMs";

    /// Whether a consumer goes on after a record that it cannot process.
    public static final String SKIPS_FAILURES = "skipsFailures";

    /// The transactional id of a consumer that writes results, or [#DEFAULT] for none.
    public static final String TRANSACTIONAL_ID = "transactionalId";

    /// The number of replicas of a topic's partitions. Not in a challenge.
    public static final String REPLICATION_FACTOR = "replicationFactor";

    /// The number of partitions of a topic.
    public static final String PARTITIONS = "partitions";

    /// The brokers that hold a partition, the preferred leader first: `1, 3, 5`.
    public static final String REPLICAS = "replicas";

    /// The number of consumers in a group.
    public static final String CONSUMERS = "consumers";

    /// The value of a client's setting that the lesson does not set.
    public static final String DEFAULT = "default";

    public ChangeableSetting {
        values = List.copyOf(values);
    }

    /// The setting that an action sets, without values.
    static ChangeableSetting of(Action.Configure action) {
        String setting = action.setting();
        return switch (action.owner()) {
            case Administrator.Owner.Topic(String name) ->
                    new ChangeableSetting(Owner.TOPIC, name, setting, List.of());
            case Administrator.Owner.Producer(String name) ->
                    new ChangeableSetting(Owner.PRODUCER, name, setting, List.of());
            case Administrator.Owner.Group(String name) ->
                    new ChangeableSetting(Owner.GROUP, name, setting, List.of());
            case Administrator.Owner.AllBrokers _ ->
                    new ChangeableSetting(Owner.BROKERS, ALL_BROKERS, setting, List.of());
            case Administrator.Owner.Broker _, Administrator.Owner.Clients _ ->
                    new ChangeableSetting(Owner.BROKERS, action.owner().text(), setting, List.of());
        };
    }

    /// Its name in a solution: `shop acks`.
    public String key() {
        return name + " " + setting;
    }

    /// Whether its value decides which partition gets a record.
    public boolean decidesPartitions() {
        return setting.equals(KEYS)
                || setting.equals(PARTITIONS)
                || setting.startsWith("partitioner.");
    }

    /// The names of all settings that an owner has, and that can change while it exists.
    public static SortedSet<String> settingsOf(Owner owner) {
        return switch (owner) {
            case PRODUCER -> with(ProducerConfig.configNames(), ACKS, KEYS, RECORDS_PER_SECOND);
            case CONSUMER ->
                    with(
                            ConsumerConfig.configNames(),
                            COMMIT,
                            PROCESSING_MS,
                            SKIPS_FAILURES,
                            TRANSACTIONAL_ID);
            case TOPIC -> with(TopicSettings.ALL.keySet(), PARTITIONS);
            case PARTITION -> with(List.of(), REPLICAS);
            case GROUP -> with(List.of(), CONSUMERS);
            case BROKERS -> with(BrokerSettings.ALL.keySet());
        };
    }

    private static SortedSet<String> with(Collection<String> names, String... more) {
        SortedSet<String> all = new TreeSet<>(names);
        all.addAll(List.of(more));
        return all;
    }

    /// Checks that the owner can have a value.
    ///
    /// @param brokers how many the lesson has
    /// @throws WorkloadException with one sentence if it cannot
    public void check(String value, int brokers) {
        try {
            switch (owner) {
                case PRODUCER -> in(ProducerPlan.of(name, "any"), value);
                case CONSUMER ->
                        in(
                                ConsumerPlan.of(name, "any", "any")
                                        .withFailures(new ConsumerPlan.Failures("any", false, ""))
                                        .withOutput(new Output("any", "")),
                                value);
                case GROUP -> number(value);
                case TOPIC -> checkOfTopic(value, brokers);
                case PARTITION -> checkReplicas(value, brokers);
                case BROKERS -> Settings.ofBroker(Map.of(setting, value));
            }
        } catch (IllegalArgumentException e) {
            throw new WorkloadException(String.valueOf(e.getMessage()), e);
        }
    }

    private void checkOfTopic(String value, int brokers) {
        switch (setting) {
            case PARTITIONS -> number(value);
            case REPLICATION_FACTOR -> {
                if (number(value) > brokers) {
                    throw new WorkloadException(
                            value
                                    + " replicas need as many brokers, and the lesson has "
                                    + brokers);
                }
            }
            default -> Settings.ofTopic(Map.of(setting, value), Settings.ofBroker(Map.of()));
        }
    }

    private static void checkReplicas(String value, int brokers) {
        List<Integer> listed = brokers(value);
        if (listed.isEmpty()
                || new TreeSet<>(listed).size() < listed.size()
                || listed.stream().anyMatch(each -> each > brokers)) {
            throw new WorkloadException(
                    "\"" + value + "\" must list different brokers from 1 to " + brokers);
        }
    }

    // ---- the plans of clients ------------------------------------------------------------------

    /// The value that an action gives to this setting.
    public Optional<String> setBy(Action action) {
        if (action instanceof Action.Configure set) {
            ChangeableSetting its = of(set);
            return its.owner == owner && its.key().equals(key())
                    ? Optional.of(Objects.requireNonNullElse(set.value(), DEFAULT))
                    : Optional.empty();
        } else if (action.startedClient().equals(name)) {
            if (owner == Owner.PRODUCER && action instanceof Action.StartProducer(var plan)) {
                return Optional.of(of(plan));
            }
            if (owner == Owner.CONSUMER && action instanceof Action.StartConsumer(var plan)) {
                return Optional.of(of(plan));
            }
        } else if (owner == Owner.TOPIC && action.subjects().contains(new Subject.OfTopic(name))) {
            if (action instanceof Action.CreateTopic(var topic)) {
                return Optional.of(
                        setting.equals(PARTITIONS)
                                ? Integer.toString(topic.partitions())
                                : topic.settings().getOrDefault(setting, DEFAULT));
            }

            if (action instanceof Action.CreatePartitions more && setting.equals(PARTITIONS)) {
                return Optional.of(Integer.toString(more.partitions()));
            }
        } else if (owner == Owner.PARTITION) {
            return replicasIn(action)
                    .map(all ->
                            all.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        return Optional.empty();
    }

    private Optional<List<Integer>> replicasIn(Action action) {
        if (action instanceof Action.CreateTopic(var topic)) {
            return IntStream.range(0, topic.replicas().size())
                    .filter(number -> name.equals(topic.name() + "-" + number))
                    .mapToObj(topic.replicas()::get)
                    .findFirst();
        }
        return action instanceof Action.Reassign(var id, var replicas, int _)
                        && id.toString().equals(name)
                ? Optional.of(replicas)
                : Optional.empty();
    }

    /// This setting with an earlier value and that of an action; empty unless the action sets it to
    /// another value.
    Optional<ChangeableSetting> changedBy(String before, Action later) {
        return setBy(later)
                .filter(value -> !value.equals(before))
                .map(value -> new ChangeableSetting(owner, name, setting, List.of(before, value)));
    }

    /// An action with another value for this setting. An action that does not set it is unchanged.
    public Action in(Action action, String value) {
        if (setBy(action).isEmpty()) {
            return action;
        } else if (action instanceof Action.StartProducer(var plan)) {
            return new Action.StartProducer(in(plan, value));
        } else if (action instanceof Action.StartConsumer(var plan)) {
            return new Action.StartConsumer(in(plan, value));
        } else if (action instanceof Action.Configure set) {
            return new Action.Configure(set.owner(), setting, value.equals(DEFAULT) ? null : value);
        } else if (action instanceof Action.Reassign move) {
            return new Action.Reassign(move.partition(), brokers(value), move.throttle());
        }
        return action instanceof Action.CreatePartitions
                ? new Action.CreatePartitions(name, number(value), List.of())
                : action;
    }

    /// The value in the plan of a producer.
    public String of(ProducerPlan plan) {
        return switch (setting) {
            case ACKS -> plan.acks();
            case RECORDS_PER_SECOND ->
                    BigDecimal.valueOf(plan.recordsPerSecond())
                            .stripTrailingZeros()
                            .toPlainString();
            case KEYS -> plan.keys().isEmpty() ? DEFAULT : String.join(", ", plan.keys());
            default -> plan.settings().getOrDefault(setting, DEFAULT);
        };
    }

    /// The value in the plan of a consumer.
    public String of(ConsumerPlan plan) {
        return switch (setting) {
            case COMMIT -> plan.commit().text();
            case SKIPS_FAILURES -> Boolean.toString(plan.failures().skipped());
            case PROCESSING_MS -> Long.toString(plan.processingMs());
            case TRANSACTIONAL_ID ->
                    plan.output().isTransactional() ? plan.output().transactionalId() : DEFAULT;
            default -> plan.settings().getOrDefault(setting, DEFAULT);
        };
    }

    /// A producer's plan with another value.
    ///
    /// @throws WorkloadException with one sentence if the producer cannot have this value
    public ProducerPlan in(ProducerPlan plan, String value) {
        if (setting.equals(RECORDS_PER_SECOND)) {
            return plan.withRecordsPerSecond(
                    Double.parseDouble(
                            matching(value, "\\d{1,9}(\\.\\d{1,9})?", "a number of records")));
        }
        boolean isAcks = setting.equals(ACKS);
        if (!isAcks && !setting.equals(KEYS)) {
            return plan.with(setting, value.equals(DEFAULT) ? "" : value);
        }
        return new ProducerPlan(
                plan.name(),
                plan.topic(),
                plan.partition(),
                isAcks ? value : plan.acks(),
                isAcks ? value.equals("all") : plan.idempotent(),
                isAcks ? plan.keys() : value.equals(DEFAULT) ? List.of() : texts(value),
                plan.values(),
                plan.recordBytes(),
                plan.filling(),
                plan.recordsPerSecond(),
                plan.login(),
                plan.settings());
    }

    /// A consumer's plan with another value.
    ///
    /// @throws WorkloadException with one sentence if the consumer cannot have this value
    public ConsumerPlan in(ConsumerPlan plan, String value) {
        if (setting.equals(PROCESSING_MS)) {
            return plan.with(
                    plan.commit(),
                    Long.parseLong(matching(value, "\\d{1,9}", "a whole number of milliseconds")));
        }
        if (setting.equals(SKIPS_FAILURES)) {
            boolean skips = Boolean.parseBoolean(matching(value, "true|false", "true or false"));
            return plan.withFailures(
                    new ConsumerPlan.Failures(
                            plan.failures().on(), skips, plan.failures().deadLetterTopic()));
        }
        if (setting.equals(TRANSACTIONAL_ID)) {
            // A consumer with transactions commits in them.
            boolean isNone = value.equals(DEFAULT);
            return plan.with(isNone ? plan.commit() : Commit.AUTO, plan.processingMs())
                    .withOutput(new Output(plan.output().topic(), isNone ? "" : value));
        }
        if (!setting.equals(COMMIT)) {
            return plan.with(setting, value.equals(DEFAULT) ? "" : value);
        }
        Commit commit =
                Stream.of(Commit.values())
                        .filter(each -> each.text().equals(value))
                        .findFirst()
                        .orElseThrow(() ->
                                new WorkloadException(
                                        "a consumer commits "
                                                + Stream.of(Commit.values())
                                                        .map(Commit::text)
                                                        .toList()
                                                + ", not \""
                                                + value
                                                + "\""));
        return plan.with(commit, plan.processingMs());
    }

    // ---- values --------------------------------------------------------------------------------

    /// The number that a text stands for.
    ///
    /// @throws WorkloadException with one sentence if it is no such number
    public static int number(String value) {
        if (value.matches("\\d{1,3}") && Integer.parseInt(value) >= 1) {
            return Integer.parseInt(value);
        }
        throw new WorkloadException("\"" + value + "\" is not a number from 1 to 999");
    }

    /// The brokers that a text lists: `1, 3, 5`.
    ///
    /// @throws WorkloadException with one sentence if it lists something else
    public static List<Integer> brokers(String value) {
        return texts(value).stream().map(ChangeableSetting::number).toList();
    }

    private static String matching(String value, String pattern, String what) {
        if (!value.matches(pattern)) {
            throw new WorkloadException("\"" + value + "\" is not " + what);
        }
        return value;
    }

    private static List<String> texts(String value) {
        return Stream.of(value.split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
