package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What the brokers have seen of one client, in all its starts.
///
/// @param name its client id, perhaps with a number
/// @param software the library with its version; empty if it names none
/// @param declared the values of each setting, by its name in Kafka's Java client
/// @param subscribed the topics of its newest subscription in each group
/// @param tallies by partition
/// @param errors how many answers had each, by texts such as `NOT_ENOUGH_REPLICAS (Produce)`
/// @param departures how often it ceased to be a member for each reason
/// @param sinceMs its first connection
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
    /// The most keys that are told apart.
    public static final int KEYS_MAX = 100;

    public enum Count {
        CONNECTIONS,
        OPEN_CONNECTIONS,
        METADATA_REQUESTS,
        PRODUCER_ID_REQUESTS,
        PRODUCER_IDS,
        /// How long these requests have waited for their answers.
        PRODUCER_ID_WAIT_MS,
        /// Those that stored records.
        PRODUCE_REQUESTS,
        /// The sum of its tallies. It includes records whose partition no event names, like
        /// [#FETCHED].
        WRITTEN,
        /// Requests whose records were made just after the answer before.
        AFTER_ANSWER,
        /// Requests with a timestamp.
        AGES,
        AGE_MS_SUM,
        OLDEST_MS,
        /// The different ones in the sample.
        KEYS,
        FETCHES,
        FETCHED,
        FETCHED_ABORTED,
        /// Answers to a fetch for whose oldest record the time in the log is known.
        DELAYS,
        DELAY_MS_SUM,
        LONGEST_DELAY_MS,
        COMMITS,
        /// From the first commit to the last.
        COMMIT_SPAN_MS,
        /// Offsets that a producer has sent to a transaction.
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
