package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.TopicPartition;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Maps each error that a client may receive to the changes that explain it.
///
/// An error that is not in the table has no explanation. If an error is in several rows, the first
/// row that finds a change explains it.
final class ErrorTable {
    /// The subjects of a request, as far as they are known.
    ///
    /// @param topic empty if the request named none
    /// @param group empty if the request named none
    /// @param coordinator the group's partition of the offsets topic, whose leader coordinates the
    ///   group
    record Target(
            @Nullable TopicPartition partition,
            String topic,
            String group,
            @Nullable TopicPartition coordinator,
            String client) {}

    /// Finds the key of a change for the target of a request; null when the target has no such key.
    private interface KeyFinder {
        @Nullable ChangeKey of(Target target);
    }

    /// Selects the partitions of a request that an error can be about.
    enum Fits {
        /// The partition's leader is not the broker that answers.
        LED_ELSEWHERE,
        UNDER_MIN_ISR,
        ANY
    }

    sealed interface Row {
        Errors error();

        Fits fits();
    }

    /// A row whose error is explained by the newest change with one of the finders' keys.
    record ByChange(Errors error, Fits fits, List<KeyFinder> finders) implements Row {
        List<ChangeKey> keys(Target target) {
            return finders.stream()
                    .map(finder -> finder.of(target))
                    .filter(Objects::nonNull)
                    .toList();
        }
    }

    /// The replicas that are out of sync explain the error, and so does the change that set
    /// `min.insync.replicas`.
    record ByMissingReplicas(Errors error) implements Row {
        @Override
        public Fits fits() {
            return Fits.UNDER_MIN_ISR;
        }
    }

    /// The change that set the maximum batch size explains the error.
    record ByBatchLimit(Errors error) implements Row {
        @Override
        public Fits fits() {
            return Fits.ANY;
        }
    }

    private static final KeyFinder LEADER = partition(ChangeKey.LeaderElected::new);
    private static final KeyFinder DELETED = topic(ChangeKey.TopicDeleted::new);
    private static final KeyFinder GROUP = group(ChangeKey.GroupChanged::new);
    private static final KeyFinder GROUP_ENDED = group(ChangeKey.GroupEnded::new);
    private static final KeyFinder MEMBER_LEFT = client(ChangeKey.MemberLeft::new);
    private static final KeyFinder OTHER_INSTANCE = group(ChangeKey.StaticMemberJoined::new);
    private static final KeyFinder COORDINATOR = coordinator(ChangeKey.LeaderElected::new);

    static final List<Row> ROWS =
            List.of(
                    new ByChange(
                            Errors.NOT_LEADER_OR_FOLLOWER, Fits.LED_ELSEWHERE, List.of(LEADER)),
                    row(Errors.LEADER_NOT_AVAILABLE, LEADER),
                    row(Errors.FENCED_LEADER_EPOCH, LEADER),
                    row(Errors.UNKNOWN_LEADER_EPOCH, LEADER),
                    row(Errors.OFFSET_NOT_AVAILABLE, LEADER),
                    // Offsets after a log's end were truncated, or its leader never had them.
                    // Offsets before its start were deleted.
                    row(
                            Errors.OFFSET_OUT_OF_RANGE,
                            partition(ChangeKey.LogTruncated::new),
                            partition(ChangeKey.UncleanLeaderElected::new),
                            partition(ChangeKey.LogStartMoved::new)),
                    new ByMissingReplicas(Errors.NOT_ENOUGH_REPLICAS),
                    new ByMissingReplicas(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND),
                    new ByBatchLimit(Errors.MESSAGE_TOO_LARGE),
                    row(Errors.UNKNOWN_TOPIC_OR_PARTITION, DELETED),
                    row(Errors.UNKNOWN_TOPIC_ID, DELETED),
                    row(Errors.INCONSISTENT_TOPIC_ID, DELETED),
                    row(Errors.TOPIC_ALREADY_EXISTS, topic(ChangeKey.TopicCreated::new)),
                    row(Errors.REBALANCE_IN_PROGRESS, GROUP),
                    row(Errors.ILLEGAL_GENERATION, MEMBER_LEFT),
                    row(Errors.ILLEGAL_GENERATION, GROUP),
                    row(Errors.UNKNOWN_MEMBER_ID, MEMBER_LEFT),
                    row(
                            Errors.UNKNOWN_MEMBER_ID,
                            GROUP_ENDED,
                            coordinator(ChangeKey.LeaderChanged::new)),
                    row(Errors.FENCED_MEMBER_EPOCH, MEMBER_LEFT),
                    row(Errors.FENCED_MEMBER_EPOCH, GROUP),
                    row(Errors.STALE_MEMBER_EPOCH, GROUP),
                    row(Errors.FENCED_INSTANCE_ID, OTHER_INSTANCE),
                    row(Errors.UNRELEASED_INSTANCE_ID, OTHER_INSTANCE),
                    row(Errors.GROUP_ID_NOT_FOUND, GROUP_ENDED),
                    // The member must join again with the id that it got (KIP-394).
                    row(Errors.MEMBER_ID_REQUIRED, MEMBER_LEFT),
                    row(
                            Errors.MEMBER_ID_REQUIRED,
                            target -> new ChangeKey.ClientStarted(target.client)),
                    row(Errors.NOT_COORDINATOR, COORDINATOR),
                    row(Errors.COORDINATOR_NOT_AVAILABLE, COORDINATOR),
                    row(Errors.COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR),
                    row(Errors.NOT_CONTROLLER, _ -> ChangeKey.Newest.CONTROLLER));

    private ErrorTable() {}

    private static Row row(Errors error, KeyFinder... finders) {
        return new ByChange(error, Fits.ANY, List.of(finders));
    }

    private static KeyFinder partition(Function<TopicPartition, ChangeKey> key) {
        return target -> target.partition == null ? null : key.apply(target.partition);
    }

    private static KeyFinder topic(Function<String, ChangeKey> key) {
        return target -> target.topic.isEmpty() ? null : key.apply(target.topic);
    }

    private static KeyFinder group(Function<String, ChangeKey> key) {
        return target -> target.group.isEmpty() ? null : key.apply(target.group);
    }

    private static KeyFinder coordinator(Function<TopicPartition, ChangeKey> key) {
        return target -> target.coordinator == null ? null : key.apply(target.coordinator);
    }

    private static KeyFinder client(BiFunction<String, String, ChangeKey> key) {
        return target -> target.group.isEmpty() ? null : key.apply(target.group, target.client);
    }

    /// @param error Kafka's name of the error
    static List<Row> rowsOf(String error) {
        return ROWS.stream().filter(row -> row.error().name().equals(error)).toList();
    }
}
