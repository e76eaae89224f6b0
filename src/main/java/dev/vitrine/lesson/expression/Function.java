package dev.vitrine.lesson.expression;

import static dev.vitrine.lesson.expression.Function.Parameter.API;
import static dev.vitrine.lesson.expression.Function.Parameter.BROKER;
import static dev.vitrine.lesson.expression.Function.Parameter.CLIENT;
import static dev.vitrine.lesson.expression.Function.Parameter.CONSUMER;
import static dev.vitrine.lesson.expression.Function.Parameter.COUNT;
import static dev.vitrine.lesson.expression.Function.Parameter.ERROR;
import static dev.vitrine.lesson.expression.Function.Parameter.EXCEPTION;
import static dev.vitrine.lesson.expression.Function.Parameter.GROUP;
import static dev.vitrine.lesson.expression.Function.Parameter.KEY;
import static dev.vitrine.lesson.expression.Function.Parameter.METRIC;
import static dev.vitrine.lesson.expression.Function.Parameter.OFFSET;
import static dev.vitrine.lesson.expression.Function.Parameter.PARTITION;
import static dev.vitrine.lesson.expression.Function.Parameter.PRODUCER;
import static dev.vitrine.lesson.expression.Function.Parameter.SET;
import static dev.vitrine.lesson.expression.Function.Parameter.TABLE;
import static dev.vitrine.lesson.expression.Function.Parameter.TOPIC;
import static dev.vitrine.lesson.expression.Function.Parameter.TRANSACTIONAL_ID;
import static dev.vitrine.lesson.expression.Value.Type.NUMBER;
import static dev.vitrine.lesson.expression.Value.Type.NUMBERS;
import static dev.vitrine.lesson.expression.Value.Type.TRUTH;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The functions of conditions. Their descriptions are in `scenarios/REFERENCE.md`.
public enum Function {
    LEADER("leader", NUMBER, "the broker that leads a partition, or none", PARTITION),
    LEADER_EPOCH(
            "leaderEpoch",
            NUMBER,
            "the leader epoch of a partition, which grows with every new leader",
            PARTITION),
    ISR("isr", NUMBERS, "the in-sync replicas (ISR) of a partition", PARTITION),
    PROPOSED_ISR(
            "proposedIsr",
            NUMBERS,
            "the ISR that the leader has requested from the controller; without a request, the"
                    + " present ISR",
            PARTITION),
    REPLICAS("replicas", NUMBERS, "the brokers that hold a partition", PARTITION),
    FOLLOWERS("followers", NUMBERS, "the replicas of a partition except its leader", PARTITION),
    ADDING("adding", NUMBERS, "the replicas that a reassignment adds", PARTITION),
    REMOVING(
            "removing",
            NUMBERS,
            "the replicas that a reassignment removes once the new ones are in sync",
            PARTITION),
    RACKS("racks", NUMBER, "the number of racks that hold a replica of a partition", PARTITION),
    PREFERRED("preferred", NUMBER, "the preferred leader of a partition", PARTITION),
    LEADING(
            "leading",
            NUMBERS,
            "the brokers that believe that they lead a partition, also a leader that was replaced",
            PARTITION),
    ELIGIBLE(
            "eligible",
            NUMBERS,
            "the eligible leader replicas: not in sync, but they have all committed records",
            PARTITION),
    PARTITIONS(
            "partitions",
            NUMBER,
            "the number of partitions of a topic, 0 if the topic does not exist",
            TOPIC),
    FILLED("filled", NUMBERS, "the partitions of a topic that have committed records", TOPIC),
    BATCHES(
            "batches",
            NUMBER,
            "the number of batches that the leaders of a topic have stored",
            TOPIC),
    SUPPRESSED(
            "suppressed",
            NUMBER,
            "the number of repeated batches that the leaders of a topic did not store again",
            TOPIC),
    LOG_START("logStart", NUMBER, "the first offset in the leader's log", PARTITION),
    LOG_START_AT("logStart", NUMBER, "the same, for the log of one broker", PARTITION, BROKER),
    HIGH_WATERMARK("highWatermark", NUMBER, "the high watermark of the leader", PARTITION),
    HIGH_WATERMARK_AT(
            "highWatermark", NUMBER, "the high watermark that a broker knows", PARTITION, BROKER),
    LAST_STABLE_OFFSET(
            "lastStableOffset",
            NUMBER,
            "the last stable offset of the leader: consumers with read_committed read up to there",
            PARTITION),
    LOG_END(
            "logEnd",
            NUMBER,
            "the end offset of the leader's log: the offset of the next record",
            PARTITION),
    LOG_END_AT("logEnd", NUMBER, "the same, for the log of one broker", PARTITION, BROKER),
    EPOCH_AT(
            "epochAt",
            NUMBER,
            "the leader epoch of the record at an offset in the leader's log",
            PARTITION,
            OFFSET),
    EPOCH_AT_ON(
            "epochAt", NUMBER, "the same, for the log of one broker", PARTITION, OFFSET, BROKER),
    GHOSTS(
            "ghosts",
            NUMBER,
            "the number of records that a broker has truncated from its log",
            PARTITION,
            BROKER),
    TRUNCATED_TO(
            "truncatedTo",
            NUMBER,
            "the offset to which a broker last truncated its log, or none",
            PARTITION,
            BROKER),
    CHECKSUM(
            "checksum", NUMBER, "the checksum over all bytes of a broker's log", PARTITION, BROKER),
    UP("up", TRUTH, "whether a broker is running", BROKER),
    FENCED("fenced", TRUTH, "whether the controller has fenced a broker", BROKER),
    CONTROLLER("controller", NUMBER, "the active controller, or none"),
    APPLIED(
            "applied",
            NUMBER,
            "the offset of the last metadata record that a broker has applied",
            BROKER),
    CONTROLLER_EPOCH(
            "controllerEpoch",
            NUMBER,
            "the epoch of the active controller, which grows with every election"),
    BROKERS_DOWN("brokersDown", NUMBER, "the number of brokers that are not running"),
    UNDER_REPLICATED(
            "underReplicated",
            NUMBER,
            "the number of partitions with a replica that is not in sync"),
    SENT("sent", NUMBER, "the number of records that a producer has sent", PRODUCER),
    ACKNOWLEDGED(
            "acknowledged",
            NUMBER,
            "the number of records whose storage the brokers have confirmed to a producer",
            PRODUCER),
    FAILED("failed", NUMBER, "the number of records that a producer could not send", PRODUCER),
    PENDING(
            "pending",
            NUMBER,
            "the number of records for which a producer still waits for an answer",
            PRODUCER),
    TOLD_OFFSET(
            "toldOffset",
            NUMBER,
            "the offset that a producer was given for its newest acknowledged record, or none",
            PRODUCER),
    LOST("lost", NUMBER, "the number of acknowledged records that are lost", TOPIC),
    DUPLICATES(
            "duplicates",
            NUMBER,
            "the number of records that are in the log again, also as a second result of the same"
                    + " input",
            TOPIC),
    CONSUMED("consumed", NUMBER, "the number of records that a consumer has read", CONSUMER),
    COUNT_OF(
            "countOf",
            NUMBER,
            "the count of a key in the state store of a consumer with countsBy, or none",
            CONSUMER,
            KEY),
    RESTORED_OF(
            "restoredOf",
            NUMBER,
            "the part of that count that the consumer read from its changelog, or none",
            CONSUMER,
            KEY),
    ROWS(
            "rows",
            NUMBER,
            "the number of rows in a table; it follows consumed a moment later, so wait for it",
            TABLE),
    UNSENT("unsent", NUMBER, "the number of rows in an outbox that are not marked as sent", TABLE),
    REREAD(
            "reread",
            NUMBER,
            "the number of records that a consumer has read more than once",
            CONSUMER),
    LATE(
            "late",
            NUMBER,
            "the number of records that a consumer's group read after a record that was sent later",
            CONSUMER),
    LATE_OF_KEY(
            "lateOfKey",
            NUMBER,
            "the number of records that a consumer's group read after a later record with the same"
                    + " key",
            CONSUMER),
    PARTITIONS_OF(
            "partitionsOf",
            NUMBERS,
            "the partitions that have acknowledged records with a key",
            TOPIC,
            KEY),
    NEWEST_OF(
            "newestOf",
            NUMBER,
            "the partition of the newest acknowledged record with a key",
            TOPIC,
            KEY),
    HIGHEST_READ(
            "highestRead",
            NUMBER,
            "the highest offset that any consumer has read, or none",
            PARTITION),
    LOST_BUT_READ(
            "lostButRead",
            NUMBER,
            "the number of lost records that a consumer had read before",
            TOPIC),
    READ_TIMES(
            "readTimes",
            NUMBER,
            "the number of acknowledged records that all consumers together have read this many"
                    + " times",
            TOPIC,
            COUNT),
    KEPT(
            "kept",
            NUMBER,
            "the number of acknowledged records with a key that are still in the log, tombstones"
                    + " included",
            TOPIC,
            KEY),
    REMOVED(
            "removed",
            NUMBER,
            "the number of acknowledged records that retention or compaction has removed",
            TOPIC),
    REMOVED_UNREAD("removedUnread", NUMBER, "the number of those that no consumer had read", TOPIC),
    ABORTED(
            "aborted",
            NUMBER,
            "the number of acknowledged records whose transaction was aborted",
            TOPIC),
    PRODUCER_EPOCH(
            "producerEpoch",
            NUMBER,
            "the epoch of the newest producer with a transactional.id; older producers are fenced",
            TRANSACTIONAL_ID),
    REFUSED_RESETS(
            "refusedResets",
            NUMBER,
            "how often Kafka refused to set the offsets of a group because it had members",
            GROUP),
    DELETED_UNREAD(
            "deletedUnread",
            NUMBER,
            "the number of records that were deleted before a group had read them",
            GROUP),
    SKIPPED(
            "skipped",
            NUMBER,
            "the number of unread records that a group's offset has passed, by a reset or by a"
                    + " commit before processing",
            GROUP),
    READ_ABORTED(
            "readAborted",
            NUMBER,
            "the number of records of aborted transactions that a group has read",
            GROUP),
    READ_TWICE(
            "readTwice",
            NUMBER,
            "how often a group has read a record again, whichever member had it before",
            GROUP),
    MEMBERS("members", NUMBER, "the number of members of a group", GROUP),
    LAG(
            "lag",
            NUMBER,
            "the lag of a group: the number of records after its committed offsets; of a"
                    + " partition without one, all records count",
            GROUP),
    LAG_OF("lag", NUMBER, "the same, for one partition", GROUP, PARTITION),
    STABLE(
            "stable",
            TRUTH,
            "whether every member of a group has its partitions and no rebalance is running",
            GROUP),
    GENERATION(
            "generation",
            NUMBER,
            "the generation of a group; in the consumer protocol, the group epoch",
            GROUP),
    COMMITTED(
            "committed",
            NUMBER,
            "the committed offset of a group: the next one that it will read, or none",
            GROUP,
            PARTITION),
    OWNED(
            "owned",
            NUMBERS,
            "the partitions of a topic that are assigned to a consumer",
            CONSUMER,
            TOPIC),
    MEMBER_EPOCH(
            "memberEpoch",
            NUMBER,
            "the generation of a member; in the consumer protocol, the member epoch",
            CONSUMER),
    REVOKED(
            "revoked",
            NUMBER,
            "the number of partitions that members lost in the last rebalance",
            GROUP),
    REVOKED_SINCE(
            "revoked", NUMBER, "the same, for all rebalances after a generation", GROUP, COUNT),
    UNOWNED_MOST(
            "unownedMost",
            NUMBER,
            "the largest number of partitions that nobody read at the same time, in the rebalances"
                    + " after a generation",
            GROUP,
            COUNT),
    UNOWNED_MS(
            "unownedMs",
            NUMBER,
            "how long partitions had no reader in the last rebalance: the sum over all partitions,"
                    + " in milliseconds",
            GROUP),
    UNOWNED_MS_SINCE(
            "unownedMs", NUMBER, "the same, for all rebalances after a generation", GROUP, COUNT),
    BELIEVED(
            "believes",
            NUMBER,
            "the broker that a client believes to be the leader of a partition, or none",
            CLIENT,
            PARTITION),
    STALE("stale", TRUTH, "whether a client has outdated metadata", CLIENT),
    FETCHES_FROM(
            "fetchesFrom",
            NUMBERS,
            "the brokers from which a consumer recently fetched a partition",
            CONSUMER,
            PARTITION),
    PREFERRED_READ_REPLICA(
            "preferredReadReplica",
            NUMBER,
            "the broker that a leader last named to a consumer as preferred read replica of a"
                    + " partition, or none",
            CONSUMER,
            PARTITION),
    REQUESTS(
            "requests",
            NUMBER,
            "the number of requests of one API that brokers received from a client",
            CLIENT,
            API),
    ERRORS(
            "errors",
            NUMBER,
            "the number of responses with an error that a client received since it last started or"
                    + " was configured",
            CLIENT,
            ERROR),
    LOCKED_BY(
            "lockedBy",
            NUMBERS,
            "the offsets that a member of a share group holds",
            CONSUMER,
            PARTITION),
    LOCKED(
            "locked",
            NUMBERS,
            "the offsets that all members of a share group hold",
            GROUP,
            PARTITION),
    ACCEPTED(
            "accepted",
            NUMBERS,
            "the recent offsets that a share group has accepted",
            GROUP,
            PARTITION),
    ARCHIVED(
            "archived",
            NUMBERS,
            "the recent offsets that a share group has rejected, or delivered too often",
            GROUP,
            PARTITION),
    DELIVERIES(
            "deliveries",
            NUMBER,
            "how often a share group has delivered a recent record",
            GROUP,
            PARTITION,
            OFFSET),
    LOGGED_IN("loggedIn", TRUTH, "whether a client has logged in since its start", CLIENT),
    DENIED(
            "denied",
            TRUTH,
            "whether a broker has refused a client for a right that is still missing",
            CLIENT),
    GAVE_UP("gaveUp", TRUTH, "whether a client has stopped because of an error", CLIENT),
    GAVE_UP_WITH(
            "gaveUp",
            TRUTH,
            "whether a client has stopped because of this exception",
            CLIENT,
            EXCEPTION),
    REQUEST_BYTES(
            "requestBytes",
            NUMBER,
            "the bytes of the requests of one API that a client has sent since its start",
            CLIENT,
            API),
    RESPONSE_BYTES(
            "responseBytes", NUMBER, "the bytes of the responses to these requests", CLIENT, API),
    THROTTLED_MS(
            "throttledMs",
            NUMBER,
            "for how long a client has been in its present pause for a quota; none without one",
            CLIENT),
    THROTTLES(
            "throttles",
            NUMBER,
            "how often brokers have asked a client to pause because of a quota",
            CLIENT),
    PRODUCE_QUOTA(
            "produceQuota",
            NUMBER,
            "the producer_byte_rate that applies to a client; none without one. While users have"
                    + " such quotas, it is known only after a throttle",
            CLIENT),
    STORED_BYTES(
            "storedBytes",
            NUMBER,
            "the bytes that the leaders of a topic have appended to their logs, after compression",
            TOPIC),
    BATCH_RECORDS(
            "batchRecords",
            NUMBER,
            "the mean number of records in the batches of a topic, rounded",
            TOPIC),
    BATCH_BYTES(
            "batchBytes",
            NUMBER,
            "the mean size of the batches of a topic in bytes, rounded",
            TOPIC),
    LATENCY_MS(
            "latencyMs",
            NUMBER,
            "the median time from sending a record to its acknowledgement, with the wait in its"
                    + " batch",
            PRODUCER),
    LATENCY_MS_AFTER(
            "latencyMs", NUMBER, "the same, without this many first records", PRODUCER, COUNT),
    LATENCY_P99_MS(
            "latencyP99Ms",
            NUMBER,
            "the time within which 99 of 100 records were acknowledged",
            PRODUCER),
    LATENCY_P99_MS_AFTER(
            "latencyP99Ms", NUMBER, "the same, without this many first records", PRODUCER, COUNT),
    THROUGHPUT(
            "throughput",
            NUMBER,
            "the acknowledged records per second, from the first send to the last answer",
            PRODUCER),
    THROUGHPUT_AFTER(
            "throughput", NUMBER, "the same, without this many first records", PRODUCER, COUNT),
    PER("per", NUMBER, "the first number divided by the second, rounded", COUNT, COUNT),
    METRIC_VALUE("metric", NUMBER, "the value of a Kafka metric, rounded", METRIC),
    HELD("held", NUMBER, "the number of requests and responses that are held"),
    HELD_OF(
            "held",
            NUMBER,
            "the number of held requests and responses of one API between a client and the brokers",
            CLIENT,
            API),
    SIZE("size", NUMBER, "the size of a set", SET),
    LOWEST("lowest", NUMBER, "the lowest number in a set, or none", SET),
    HIGHEST("highest", NUMBER, "the highest number in a set, or none", SET),
    RUNNING("running", TRUTH, "whether the student's program runs"),
    ENDED("ended", TRUTH, "whether the program has ended with exit code 0 after closeInput"),
    RESULTS(
            "results",
            NUMBER,
            "the number of records that a consumer with read_committed gets",
            TOPIC),
    WRITTEN(
            "written",
            NUMBER,
            "the same, with records that are not replicated yet or in an open transaction",
            TOPIC),
    FINISHED(
            "finished",
            TRUTH,
            "whether the program's last input has a result, or a result is foreign",
            TOPIC),
    MISSING("missing", NUMBER, "the number of the program's inputs without a result", TOPIC),
    DOUBLED("doubled", NUMBER, "the number of results whose input has an earlier result", TOPIC),
    REORDERED(
            "reordered",
            NUMBER,
            "the number of results behind a later one with the same name, or in another partition"
                    + " than the first with that name",
            TOPIC),
    KEYLESS("keyless", NUMBER, "the number of results without a key", TOPIC),
    REKEYED(
            "rekeyed",
            NUMBER,
            "the number of results with another key than the first result with their name",
            TOPIC),
    FOREIGN("foreign", NUMBER, "the number of results that match no input", TOPIC),
    WHO(
            "who",
            Value.Type.TEXT,
            "the names of the records that missing, doubled, reordered, keyless or rekeyed counts;"
                    + " of foreign, how the first record differs from its input",
            COUNT),
    ACKS("acks", NUMBER, "0 or 1 if a producer of the program has sent with these acks, or none"),
    NOW_MS("nowMs", NUMBER, "the cluster's time; the difference of two values is a duration"),
    TRANSACTIONAL_IDS(
            "transactionalIds", NUMBER, "the number of transactional ids that the brokers know"),
    WAITING_MS(
            "waitingMs",
            NUMBER,
            "how long brokers have been working on the oldest unanswered request of one API from a"
                    + " client, or none",
            CLIENT,
            API);

    enum Parameter {
        PARTITION("a partition such as orders-0"),
        TOPIC("a topic"),
        PRODUCER("a producer"),
        CONSUMER("a consumer"),
        GROUP("a group"),
        CLIENT("a producer or consumer"),
        KEY("a key that a producer sends"),
        TRANSACTIONAL_ID("a transactional.id"),
        TABLE("a table"),
        API("an API such as PRODUCE"),
        ERROR("an error such as NOT_ENOUGH_REPLICAS"),
        EXCEPTION("an exception such as LogTruncationException"),
        METRIC("a metric such as UnderReplicatedPartitions"),
        BROKER("a broker"),
        OFFSET("an offset"),
        COUNT("a number"),
        SET("a set of brokers");

        final String words;

        Parameter(String words) {
            this.words = words;
        }

        /// Whether the argument is a name, not an expression.
        boolean isName() {
            return this != BROKER && this != OFFSET && this != COUNT && this != SET;
        }

        Value.Type type() {
            return this == SET ? NUMBERS : NUMBER;
        }
    }

    final String word;
    public final Value.Type type;
    public final String words;

    @SuppressWarnings("ImmutableEnumChecker") // The list is from List.of.
    final List<Parameter> parameters;

    Function(String word, Value.Type type, String words, Parameter... parameters) {
        this.word = word;
        this.type = type;
        this.words = words;
        this.parameters = List.of(parameters);
    }

    /// Whether computing it needs the contents of the logs.
    boolean needsAudit() {
        return switch (this) {
            case LOST,
                    DUPLICATES,
                    LOST_BUT_READ,
                    KEPT,
                    REMOVED,
                    REMOVED_UNREAD,
                    ABORTED,
                    CHECKSUM ->
                    true;
            case RUNNING,
                    ENDED,
                    RESULTS,
                    WRITTEN,
                    FINISHED,
                    MISSING,
                    DOUBLED,
                    REORDERED,
                    KEYLESS,
                    REKEYED,
                    FOREIGN ->
                    true;
            default -> false;
        };
    }

    /// Whether only the tests of an exercise can use it.
    public boolean needsProgram() {
        return switch (this) {
            case RUNNING,
                    ENDED,
                    RESULTS,
                    WRITTEN,
                    FINISHED,
                    MISSING,
                    DOUBLED,
                    REORDERED,
                    KEYLESS,
                    REKEYED,
                    FOREIGN,
                    WHO,
                    ACKS,
                    NOW_MS,
                    TRANSACTIONAL_IDS,
                    WAITING_MS ->
                    true;
            default -> false;
        };
    }

    /// Whether [MeasureFunctions] or [ClientFunctions] measures it.
    private boolean measures() {
        return switch (this) {
            case REQUEST_BYTES,
                    RESPONSE_BYTES,
                    STORED_BYTES,
                    BATCH_RECORDS,
                    BATCH_BYTES,
                    LATENCY_MS,
                    LATENCY_MS_AFTER,
                    LATENCY_P99_MS,
                    LATENCY_P99_MS_AFTER,
                    THROUGHPUT,
                    THROUGHPUT_AFTER,
                    PER ->
                    true;
            default -> false;
        };
    }

    /// Whether `let` must not give this name to a value. Lessons are older than the functions of
    /// exercises, share groups, rights and tables and those that measure, and may use their names.
    public static boolean isReserved(String word) {
        return called(word).stream()
                .anyMatch(each ->
                        !each.needsProgram() && !each.measures() && !each.isNewerThanLessons());
    }

    private boolean isNewerThanLessons() {
        return switch (this) {
            case LOCKED_BY,
                    LOCKED,
                    ACCEPTED,
                    ARCHIVED,
                    DELIVERIES,
                    LOGGED_IN,
                    DENIED,
                    ROWS,
                    UNSENT,
                    DELETED_UNREAD,
                    SKIPPED,
                    READ_ABORTED,
                    READ_TWICE,
                    LEADING,
                    REMOVED_UNREAD ->
                    true;
            default -> false;
        };
    }

    public static List<String> all() {
        return Arrays.stream(values()).map(each -> each.word).distinct().toList();
    }

    /// All forms of a function, ordered by their number of parameters.
    static List<Function> called(String word) {
        return Arrays.stream(values()).filter(each -> each.word.equals(word)).toList();
    }

    static Optional<Function> called(String word, int parameters) {
        return called(word).stream()
                .filter(each -> each.parameters.size() == parameters)
                .findFirst();
    }

    /// `logEnd(a partition such as orders-0, a broker)`.
    public String usage() {
        return word
                + "("
                + String.join(", ", parameters.stream().map(each -> each.words).toList())
                + ")";
    }
}
