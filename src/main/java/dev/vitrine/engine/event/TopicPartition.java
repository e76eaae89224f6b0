package dev.vitrine.engine.event;

import org.jspecify.annotations.Nullable;

/// A partition's name. Sorts by topic, then by number.
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
    @Override
    public int compareTo(TopicPartition other) {
        return topic.equals(other.topic)
                ? Integer.compare(partition, other.partition)
                : topic.compareTo(other.topic);
    }

    /// Written out, like [#hashCode]: without the optimising compiler, the generated methods of a
    /// record are slow, and each event calls these many times.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicPartition that
                && partition == that.partition
                && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        return 31 * topic.hashCode() + partition;
    }

    /// Kafka's way to write it: `orders-1`.
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
