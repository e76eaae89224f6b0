package dev.vitrine.model.projection.snapshot;

import org.apache.kafka.clients.consumer.ConsumerConfig;

import java.util.Map;

/// Typed access to the settings that a consumer reported when it started.
///
/// @param settings the names and values as the consumer's card shows them
public record ShownConsumer(Map<String, String> settings) {
    public static final String IN_TRANSACTIONS = "in transactions";
    public static final String PROCESSING = "processing";
    public static final String FAILS_ON = "failsOn";
    public static final String WORKER_THREAD = "worker thread";
    public static final String SKIPS_FAILURES = "skipsFailures";
    public static final String DEAD_LETTER_TOPIC = "deadLetterTopic";

    public static final String RESET = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;

    /// The protocol of a member of a share group.
    public static final String SHARE = "share";

    public boolean isShared() {
        return SHARE.equals(settings.get("protocol"));
    }

    /// Its `auto.offset.reset`.
    public String reset() {
        return settings.getOrDefault(RESET, "earliest");
    }

    /// Whether the consumer has a processing time per record.
    public boolean takesTime() {
        return settings.containsKey(PROCESSING);
    }

    /// The processing time per record; 0 if none is set.
    public long processingMs() {
        String digits = settings.getOrDefault(PROCESSING, "").replace(" ms", "");
        return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : 0;
    }

    public boolean neverCommits() {
        return "never".equals(settings.get("commit"));
    }

    /// Whether there are records that it cannot process.
    public boolean mayFail() {
        return settings.containsKey(FAILS_ON);
    }

    public boolean failsOn(String value) {
        String text = settings.get(FAILS_ON);
        return text != null && value.contains(text);
    }

    public boolean skipsFailures() {
        return settings.containsKey(SKIPS_FAILURES);
    }

    /// Empty for none.
    public String deadLetterTopic() {
        return settings.getOrDefault(DEAD_LETTER_TOPIC, "");
    }

    /// Whether its offsets are committed with the transactions of its producer.
    public boolean commitsInTransactions() {
        return IN_TRANSACTIONS.equals(settings.get("commit"));
    }
}
