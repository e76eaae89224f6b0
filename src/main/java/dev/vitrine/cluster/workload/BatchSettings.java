package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.List;
import java.util.Map;

/// The settings with which a producer makes its batches.
///
/// @param all what the producer has reported. It leaves out those that its plan does not set
public record BatchSettings(Map<String, String> all) {
    public static final String LINGER = ProducerConfig.LINGER_MS_CONFIG;
    public static final String SIZE = ProducerConfig.BATCH_SIZE_CONFIG;
    public static final String COMPRESSION = ProducerConfig.COMPRESSION_TYPE_CONFIG;
    public static final List<String> NAMES = List.of(LINGER, SIZE, COMPRESSION);

    /// The value of `compression.type` by default.
    public static final String UNCOMPRESSED = "none";

    /// The `batch.size` that the form of free play presets. Without keys, a producer changes the
    /// partition after each batch. With Kafka's default this would take minutes at a rate that one
    /// can watch.
    public static final String SIZE_PRESET = "256";

    /// Kafka's default for `batch.size`.
    private static final long SIZE_DEFAULT = 16_384;

    /// Those that are set: `linger.ms=500`.
    public List<String> texts() {
        return NAMES.stream()
                .filter(all::containsKey)
                .map(name -> name + "=" + all.get(name))
                .toList();
    }

    /// Whether a person has set one of them. The preset of the form does not count.
    public boolean isChosen() {
        return !List.of(SIZE + "=" + SIZE_PRESET).containsAll(texts());
    }

    /// `batch.size`
    public long size() {
        return number(SIZE, SIZE_DEFAULT);
    }

    /// `linger.ms`; 0 if it is not set.
    public long lingerMs() {
        return number(LINGER, 0);
    }

    public boolean compresses() {
        return compresses(all.getOrDefault(COMPRESSION, UNCOMPRESSED));
    }

    /// @param type a value of `compression.type`
    public static boolean compresses(String type) {
        return !type.equals(UNCOMPRESSED);
    }

    private long number(String name, long otherwise) {
        String value = all.getOrDefault(name, "").strip();
        return value.matches("\\d{1,10}") ? Long.parseLong(value) : otherwise;
    }
}
