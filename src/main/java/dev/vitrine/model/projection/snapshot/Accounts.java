package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The accounts of all clients, and further data that findings compare with the state of the
/// clients' groups.
///
/// @param all the accounts, by the client name that the stage shows
/// @param subscriptions the subscribed topics by member id, as far as they are known
/// @param aheadSinceMs by group and partition, when the group last committed a new offset or
///   fetched the record at its committed offset
/// @param owners the client that last requested each transactional id
public record Accounts(
        Map<String, ClientAccount> all,
        Map<String, List<String>> subscriptions,
        Map<Commit, Long> aheadSinceMs,
        Map<String, String> owners) {
    public static final Accounts NONE = new Accounts(Map.of(), Map.of(), Map.of(), Map.of());

    public record Commit(String group, TopicPartition id) {}

    /// A value that a client's requests have changed. A series of similar changes is one entry.
    ///
    /// @param subject a partition, a topic, a setting or a group; empty for the client itself
    /// @param before null if there was no value
    /// @param after a number, a text, a list, or the [Reason] of a departure
    /// @param times the number of changes in the series
    /// @param largest the largest single step of a series of numbers; null for none
    /// @param atMs the time of the newest change

    public record ClientChange(
            Aspect aspect,
            String subject,
            @Nullable Object before,
            Object after,
            long times,
            @Nullable Step largest,
            long atMs) {
        public enum Aspect {
            /// It has connected again, after it had closed all its connections.
            START,
            SETTING,
            SUBSCRIPTION,
            ASSIGNMENT,
            DEPARTURE,
            /// The offset of a fetch, unless that continues the fetch before.
            POSITION,
            COMMIT,
            /// The number of a topic's partitions.
            PARTITIONS,
            TOPIC_SETTING;

            /// Whether one request changes it for many subjects.
            public boolean isListed() {
                return switch (this) {
                    case SETTING, POSITION, COMMIT, PARTITIONS, TOPIC_SETTING -> true;
                    case START, SUBSCRIPTION, ASSIGNMENT, DEPARTURE -> false;
                };
            }
        }

        public record Step(long from, long to) {
            public long size() {
                return to - from;
            }
        }

        public static ClientChange of(
                Aspect aspect, String subject, @Nullable Object before, Object after, long atMs) {
            Step step =
                    before instanceof Long from && after instanceof Long to
                            ? new Step(from, to)
                            : null;
            return new ClientChange(aspect, subject, before, after, 1, step, atMs);
        }

        /// Whether it is a step of a number that usually only grows.
        public boolean isProgress() {
            return (aspect == Aspect.COMMIT || aspect == Aspect.PARTITIONS)
                    && (largest == null || largest.size() > 0);
        }

        /// This series, continued by one more change.
        public ClientChange followedBy(ClientChange next) {
            boolean isLarger =
                    largest == null
                            || (next.largest != null && next.largest.size() > largest.size());
            return new ClientChange(
                    aspect,
                    subject,
                    before,
                    next.after,
                    times + 1,
                    isLarger ? next.largest : largest,
                    next.atMs);
        }
    }

    public Optional<ClientAccount> of(String name) {
        return Optional.ofNullable(all.get(name));
    }
}
