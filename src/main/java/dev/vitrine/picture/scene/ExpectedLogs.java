package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;

import java.util.Map;
import java.util.Set;

/// The expected contents of the logs at the end of a chapter, by topic. [ExpectedRecords] computes
/// them.
///
/// @param records the number of records that the fullest partition may have
/// @param partitions the number of partitions, only of topics that the chapter creates, enlarges or
///   deletes
/// @param keys the keys of the producers and of single actions; likewise `values`
/// @param written the partitions that get records from the actions
public record ExpectedLogs(
        Map<String, Long> records,
        Map<String, Integer> partitions,
        Map<String, Set<String>> keys,
        Map<String, Set<String>> values,
        Set<TopicPartition> written) {
    public static final ExpectedLogs NONE =
            new ExpectedLogs(Map.of(), Map.of(), Map.of(), Map.of(), Set.of());

    /// Whether the records of its topic all go to other partitions.
    public boolean staysEmpty(TopicPartition id) {
        return records.getOrDefault(id.topic(), 0L) > 0 && !written.contains(id);
    }
}
