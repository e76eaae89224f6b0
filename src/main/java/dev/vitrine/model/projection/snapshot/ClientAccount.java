package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Accounts.ClientChange;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The brokers' observations of one client, across all its starts.
///
/// @param name its client id, perhaps with a number
/// @param software the client library with its version; empty if the client names none
/// @param declared the values of each setting, by the setting's name in Kafka's Java client
/// @param subscribed the topics of its newest subscription in each group
/// @param tallies the record counts by partition
/// @param errors the number of responses with each error, by keys such as `NOT_ENOUGH_REPLICAS
///   (Produce)`
/// @param keys the texts of the sampled record keys, as far as they are known
/// @param changes what its requests have changed, the newest last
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
        List<String> keys,
        List<ClientChange> changes,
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

    /// Whether it has asked for a producer id, and has not got one. A broker notices that a client
    /// has left only when it responds. So a late response to a client that has left counts as no
    /// response.
    public boolean lacksProducerId() {
        return count(Count.PRODUCER_ID_REQUESTS) > 0
                && (count(Count.PRODUCER_IDS) == 0
                        || (!times.isConnected()
                                && count(Count.PRODUCE_REQUESTS) == 0
                                && count(Count.PRODUCER_ID_WAIT_MS) >= RecordTotals.STUCK_MS));
    }

    /// Whether it reads a topic at present. Without a subscription, each fetched topic counts.
    public boolean reads(String topic) {
        return subscribed.isEmpty()
                ? Stream.concat(assigned.stream(), fetched().keySet().stream())
                        .anyMatch(id -> id.topic().equals(topic))
                : subscribed.contains(topic);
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
