package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The settings of the lesson's clients. They are Kafka's defaults with two exceptions: records
/// have a very long delivery timeout, and clients retry sooner.
final class ClientSettings {
    private ClientSettings() {}

    /// How long a record may take before its producer reports it as failed (Kafka: 2 minutes).
    private static final int DELIVERY_TIMEOUT_MS = 3_600_000;

    /// How long a producer without a rate waits for more records (Kafka: 5 ms), so that records
    /// requested together are sent in one batch. A second batch would have to wait for the response
    /// to the first one, because a broker handles one request per connection at a time.
    private static final int LINGER_MS = 200;

    /// A broker's number or address.
    private static final Pattern BOOTSTRAP =
            Pattern.compile("broker \\d{1,3}|127\\.0\\.0\\.1:\\d{1,5}");

    /// Settings that can name a class, a file or a server of a login.
    private static final Pattern OF_SECURITY =
            Pattern.compile("(sasl|ssl)\\..*|(config|security)\\.providers");

    /// The settings that are lists of classes.
    private static final List<String> CLASS_LISTS =
            List.of(
                    ProducerConfig.INTERCEPTOR_CLASSES_CONFIG,
                    CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG,
                    ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG);

    /// The classes of kafka-clients that a setting can name. None of them uses a file or a socket.
    private static final Pattern OWN_CLASSES =
            Pattern.compile(
                    "org\\.apache\\.kafka\\.(clients\\.producer\\.RoundRobinPartitioner"
                        + "|clients\\.consumer\\.(Range|RoundRobin|Sticky|CooperativeSticky)Assignor"
                        + "|common\\.serialization\\.(String|ByteArray)(Serializer|Deserializer)"
                        + "|common\\.metrics\\.JmxReporter)");

    private static final Map<String, ConfigKey> PRODUCER_KEYS =
            ProducerConfig.configDef().configKeys();
    private static final Map<String, ConfigKey> CONSUMER_KEYS =
            ConsumerConfig.configDef().configKeys();

    /// The address for settings that are only checked.
    private static final Bootstrap NO_BROKER = Bootstrap.of("127.0.0.1:0");

    private static final int AUDIT_FETCH_WAIT_MS = 10;

    /// An audit may ask a paused broker first. It must turn to another one before a fact stops
    /// waiting for the logs.
    private static final int AUDIT_REQUEST_MS_MAX = 4_000;

    private static final int BACKOFF_MS = 20;
    private static final int BACKOFF_MAX_MS = 200;

    /// @throws WorkloadException with one sentence when Kafka's client rejects them
    static ProducerConfig ofProducer(ProducerPlan plan, Bootstrap bootstrap) {
        Map<String, Object> settings = ofClient(plan.name(), bootstrap.servers());
        settings.put(ProducerConfig.ACKS_CONFIG, plan.acks());
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, plan.idempotent());
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        if (plan.recordsPerSecond() == 0) {
            settings.put(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
        }
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class.getName());
        settings.put(
                ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class.getName());
        settings.putAll(plan.settings());
        settings.putAll(bootstrap.security());
        try {
            return new ProducerConfig(settings);
        } catch (KafkaException e) {
            throw rejected("producer", plan.name(), e);
        }
    }

    /// @throws WorkloadException with one sentence when Kafka's client rejects them
    static ConsumerConfig ofConsumer(ConsumerPlan plan, Bootstrap bootstrap) {
        Map<String, Object> settings = ofReader(plan.name(), bootstrap.servers());
        if (plan.isShared()) {
            settings.remove(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG);
            settings.put(ConsumerConfig.GROUP_ID_CONFIG, plan.group());
            settings.put(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit");
            // Otherwise the first member would lock a whole batch.
            settings.put(ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG, "record_limit");
            settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);
        } else if (plan.group().isEmpty()) {
            settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        } else {
            settings.put(ConsumerConfig.GROUP_ID_CONFIG, plan.group());
            settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
            settings.put(
                    ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                    plan.commit() == ConsumerPlan.Commit.AUTO && !plan.output().isTransactional());
        }
        if (plan.output().isTransactional()) {
            settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        settings.putAll(plan.settings());
        settings.putAll(bootstrap.security());
        try {
            return plan.isShared()
                    ? ClockedClients.shareConfig(settings)
                    : new ConsumerConfig(settings);
        } catch (KafkaException e) {
            throw rejected("consumer", plan.name(), e);
        }
    }

    /// A consumer without a group and without commits.
    static Map<String, Object> ofAudit(String clientId, String bootstrap) {
        Map<String, Object> settings = ofReader(clientId, bootstrap);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        // A fetch that waits at the log's end would delay the next audit.
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, AUDIT_FETCH_WAIT_MS);
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, AUDIT_REQUEST_MS_MAX);
        return settings;
    }

    static Map<String, Object> ofAdmin(String clientId, String bootstrap) {
        return ofClient(clientId, bootstrap);
    }

    private static Map<String, Object> ofReader(String clientId, String bootstrap) {
        Map<String, Object> settings = ofClient(clientId, bootstrap);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(
                ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
                ByteArrayDeserializer.class.getName());
        settings.put(
                ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
                ByteArrayDeserializer.class.getName());
        return settings;
    }

    private static Map<String, Object> ofClient(String clientId, String bootstrap) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        settings.put(ProducerConfig.CLIENT_ID_CONFIG, clientId);
        settings.put(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, BACKOFF_MS);
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, BACKOFF_MAX_MS);
        settings.put(ProducerConfig.RECONNECT_BACKOFF_MS_CONFIG, BACKOFF_MS);
        settings.put(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, BACKOFF_MAX_MS);
        settings.put(ProducerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }

    /// These settings with another one; an empty value removes it.
    static Map<String, String> with(Map<String, String> settings, String name, String value) {
        Map<String, String> all = new HashMap<>(settings);
        if (value.isEmpty()) {
            all.remove(name);
        } else {
            all.put(name, value);
        }
        return all;
    }

    /// @throws WorkloadException when Kafka's client does not know a setting, or rejects its value
    static void checkProducer(Map<String, String> asked) {
        checkKnown("producer", PRODUCER_KEYS, asked);
    }

    /// @throws WorkloadException when Kafka's client does not know a setting, or rejects its value
    static void checkConsumer(Map<String, String> asked) {
        checkKnown("consumer", CONSUMER_KEYS, asked);
    }

    /// Lets Kafka's client check whether the settings fit together.
    ///
    /// @throws WorkloadException with one sentence when it rejects them
    static void checkTogether(ProducerPlan plan) {
        ofProducer(plan, NO_BROKER);
    }

    /// The same for a consumer.
    static void checkTogether(ConsumerPlan plan) {
        ofConsumer(plan, NO_BROKER);
    }

    /// A lesson comes from anybody. Its clients must not load other classes than [#OWN_CLASSES],
    /// read a file or ask another server.
    private static void checkHarmless(ConfigKey key, String value) {
        if (OF_SECURITY.matcher(key.name).matches()) {
            throw new WorkloadException(
                    key.name
                            + " cannot be set: Vitrine's clients use no TLS or providers, and log"
                            + " in with \"user\"");
        }
        if (key.type == ConfigDef.Type.CLASS || CLASS_LISTS.contains(key.name)) {
            for (String name : value.split(",")) {
                if (!name.isBlank() && !OWN_CLASSES.matcher(name.strip()).matches()) {
                    throw new WorkloadException(
                            key.name
                                    + " can name only Kafka's own partitioners, assignors and"
                                    + " serializers, not \""
                                    + name.strip()
                                    + "\"");
                }
            }
        }
    }

    private static void checkValue(ConfigKey key, String value) {
        checkHarmless(key, value);
        try {
            Object parsed = ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(key.name, parsed);
            }
        } catch (ConfigException e) {
            throw new WorkloadException(String.valueOf(e.getMessage()), e);
        }
    }

    private static void checkKnown(
            String kind, Map<String, ConfigKey> known, Map<String, String> asked) {
        asked.forEach((name, value) -> {
            ConfigKey key = known.get(name);
            if (key == null) {
                throw new WorkloadException("Kafka's " + kind + " has no setting \"" + name + "\"");
            }
            checkValue(key, value);
        });
        String bootstrap = asked.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
        if (bootstrap != null && !BOOTSTRAP.matcher(bootstrap).matches()) {
            throw new WorkloadException(
                    "bootstrap.servers must be a broker of this cluster, as in \"broker 2\", not \""
                            + bootstrap
                            + "\"");
        }
    }

    static WorkloadException rejected(String kind, String name, RuntimeException e) {
        Throwable cause = e;
        while (!(cause instanceof ConfigException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return new WorkloadException(
                "cannot start " + kind + " " + name + ": " + cause.getMessage(), e);
    }
}
