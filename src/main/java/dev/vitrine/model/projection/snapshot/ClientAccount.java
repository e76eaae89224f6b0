package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The brokers' observations of one client, across all its starts.
///
/// @param name its client id, perhaps with a number
/// @param software the client library with its version; empty if the client names none
/// @param declared the values of each setting, by the setting's name in Kafka's Java client
/// @param subscribed the topics of its newest subscription in each group
/// @param tallies the record counts by partition
/// @param errors the number of responses with each error, by keys such as `NOT_ENOUGH_REPLICAS
///   (Produce)`
/// @param departures how often it ceased to be a group member, by reason
/// @param sinceMs the time of its first connection
public record ClientAccount(
        String name,
        String software,
        Map<String, List<String>> declared,
        List<String> subscribed,
        List<String> subscribedEarlier,
        List<TopicPartition> assigned,
        Map<Count, Long> counts,
        Map<TopicPartition, Tally> tallies,
        Map<String, Long> errors,
        Map<Reason, Long> departures,
        long sinceMs,
        ClientTimes times) {
    /// The maximum number of distinct record keys that are counted.
    public static final int KEYS_MAX = 100;

    public enum Count {
        CONNECTIONS,
        OPEN_CONNECTIONS,
        METADATA_REQUESTS,
        PRODUCER_ID_REQUESTS,
        PRODUCER_IDS,
        /// The total time that InitProducerId requests have waited for their responses.
        PRODUCER_ID_WAIT_MS,
        /// Produce requests that stored records.
        PRODUCE_REQUESTS,
        /// The written records, summed over all tallies. Like [#FETCHED], it also includes records
        /// whose partition no event names.
        WRITTEN,
        /// Produce requests whose records were created just after the previous response.
        AFTER_ANSWER,
        /// Produce requests that have a record timestamp, and so a known record age.
        AGES,
        AGE_MS_SUM,
        OLDEST_MS,
        /// The distinct record keys in the sample.
        KEYS,
        FETCHES,
        FETCHED,
        FETCHED_ABORTED,
        /// Fetch responses with a known delay: the time from the append of their oldest record to
        /// the response.
        DELAYS,
        DELAY_MS_SUM,
        LONGEST_DELAY_MS,
        COMMITS,
        /// The time from the first commit to the last.
        COMMIT_SPAN_MS,
        /// Offset commits that a producer has sent to a transaction.
        TRANSACTIONAL_COMMITS,
        ASSIGNMENTS,
        TRANSACTIONS,
        COMMITTED_TRANSACTIONS,
        ABORTED_TRANSACTIONS
    }

    /// The tallies of the partitions in which it has stored records.
    public Map<TopicPartition, Tally> written() {
        return where(each -> each.stored() > 0);
    }

    /// The tallies of the partitions that it has fetched.
    public Map<TopicPartition, Tally> fetched() {
        return where(each -> each.reads() != null);
    }

    private Map<TopicPartition, Tally> where(Predicate<Tally> isWanted) {
        Map<TopicPartition, Tally> wanted = new TreeMap<>(tallies);
        wanted.values().removeIf(isWanted.negate());
        return wanted;
    }

    public long count(Count count) {
        return counts.getOrDefault(count, 0L);
    }

    /// Empty if no request has shown the setting.
    public List<String> values(String setting) {
        return declared.getOrDefault(setting, List.of());
    }
}
