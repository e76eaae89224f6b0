package dev.vitrine.workload;

import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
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

    private static final Map<String, ConfigKey> PRODUCER_KEYS =
            ProducerConfig.configDef().configKeys();
    private static final Map<String, ConfigKey> CONSUMER_KEYS =
            ConsumerConfig.configDef().configKeys();

    /// The address for settings that are only checked.
    private static final String NO_BROKER = "127.0.0.1:0";

    private static final int AUDIT_FETCH_WAIT_MS = 10;
    private static final int BACKOFF_MS = 20;
    private static final int BACKOFF_MAX_MS = 200;

    /// @throws WorkloadException with one sentence when Kafka's client rejects them
    static ProducerConfig ofProducer(ProducerPlan plan, String bootstrap) {
        Map<String, Object> settings = ofClient(plan.name(), bootstrap);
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
        try {
            return new ProducerConfig(settings);
        } catch (KafkaException e) {
            throw rejected("producer", plan.name(), e);
        }
    }

    /// @throws WorkloadException with one sentence when Kafka's client rejects them
    static ConsumerConfig ofConsumer(ConsumerPlan plan, String bootstrap) {
        Map<String, Object> settings = ofReader(plan.name(), bootstrap);
        if (plan.group().isEmpty()) {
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
        try {
            return new ConsumerConfig(settings);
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
        ProducerPlan checked = plan;
        for (String name : namingClasses(PRODUCER_KEYS, plan.settings())) {
            checked = checked.with(name, "");
        }
        ofProducer(checked, NO_BROKER);
    }

    /// The same for a consumer.
    static void checkTogether(ConsumerPlan plan) {
        ConsumerPlan checked = plan;
        for (String name : namingClasses(CONSUMER_KEYS, plan.settings())) {
            checked = checked.with(name, "");
        }
        ofConsumer(checked, NO_BROKER);
    }

    private static List<String> namingClasses(
            Map<String, ConfigKey> known, Map<String, String> settings) {
        return known.values().stream()
                .filter(key -> namesClass(key) && settings.containsKey(key.name))
                .map(key -> key.name)
                .toList();
    }

    /// Checking such a setting would load the class. Reading a lesson must not do that.
    private static boolean namesClass(ConfigKey key) {
        return key.type == ConfigDef.Type.CLASS
                || key.name.equals(AbstractConfig.CONFIG_PROVIDERS_CONFIG);
    }

    private static void checkValue(ConfigKey key, String value) {
        try {
            if (!namesClass(key)) {
                Object parsed = ConfigDef.parseType(key.name, value, key.type);
                if (key.validator != null) {
                    key.validator.ensureValid(key.name, parsed);
                }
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
