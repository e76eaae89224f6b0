package dev.vitrine.lesson;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A part of the stage's drawing that a lesson's text can refer to, see [Reference].
public enum Sign {
    RECORDS("the cells of records in a log"),
    VALUE("a frame at records, with their value below; shown only while a text refers to it"),
    PIN(
            "the phrase itself, beside a thing or on an arrow; shown only in an explanation, when"
                    + " the facts of its step hold"),
    OFFSETS("the numbers below the records of a log"),
    TIMES("the timestamps below the records, in UTC; shown only while a text refers to them"),
    LEADER("the word that marks a leader"),
    TOOK_OVER("the words at a leader while the broker that usually leads is down"),
    HANDOVER("the words at a leader: whether the former one handed over, or left a gap"),
    FOLLOWER("the word that marks a follower"),
    ISR("the frame around the in-sync replicas, or the marks on them"),
    COPY_LINE("the line from a leader to a follower"),
    BEHIND("how many records a follower lacks"),
    COMMITTED_RECORDS("the frame at the records before the leader's high watermark"),
    UNCOMMITTED_RECORDS("the frame at the records after the leader's high watermark"),
    ONLY_COPY("the frame at records that only one broker has"),
    CAUGHT_UP("the frame at the records that a follower copied to be in sync again"),
    NO_LEADER("the words that a partition has no leader, and for which broker it waits"),
    MAY_NOT_LEAD("the words at a running broker that is not in sync while nobody leads"),
    UNCLEAN_LEADER("the words at a leader that was not in sync at its election"),
    EMPTY_DISK(
            "the place of a log whose disk was wiped, or the words at a broker that came back so"),
    LEADER_EPOCH("the epoch of the leader"),
    EPOCH_RECORDS("the bands at the records of each leader epoch"),
    CHANGED_LOG("what a consumer did when the log no longer had records that it had read"),
    COUNTDOWN("the clock on a follower, broker or member whose time runs out, or has run out"),
    BARRIER("a request or an answer that is held, cut or lost"),
    ANSWER("what a broker answered to a producer"),
    INJECTED("the note on a client that got an injected error in the last ten seconds"),
    ACKS("the copies that a producer waits for; shown only while a text refers to them"),
    TOLD_OFFSET("the offset that a producer knows for its last record"),
    KEPT("the records that a producer keeps until it has an answer"),
    REQUESTS("how many requests a producer needed for its records"),
    METADATA("a producer's question for the leader, with the answer"),
    BATCH("the brackets at stored batches, with their numbers"),
    BATCH_SETTINGS("the linger.ms, batch.size and compression.type that a producer sets"),
    LINGERING("the batch that fills in a producer, with the time that is left"),
    BATCH_COSTS("what a producer's batches cost since its start: requests, bytes and time"),
    BATCH_BYTES("the bar for the size of a stored batch, against its size without compression"),
    LOAD(
            "a producer's part of all bytes that the producers on the stage have sent; shown only"
                    + " while a text refers to it"),
    QUOTA("the quota of a client; that it has none is shown only while a text refers to it"),
    THROTTLED("the words at a client or a follower that a broker slows down"),
    HIGH_WATERMARK("the line of the high watermark"),
    LAST_STABLE_OFFSET("the line of the last stable offset"),
    COMMITTED("the flag at a group's committed offset"),
    RESET(
            "the arrow from a group's former committed offset back to the new one; shown only while"
                    + " a text refers to it"),
    RESET_REFUSED(
            "the words that a group with members refused new offsets; shown only while a text"
                    + " refers to them"),
    COMMIT_RULE("when a consumer commits; shown only while a text refers to it"),
    POSITION("where a consumer reads next"),
    LAG("the bracket at the records that wait for a group"),
    LAG_CHART(
            "the lag of a group in the last minute, as a chart; shown only in a chapter that refers"
                    + " to it"),
    UNREAD("the bracket at records that a group has committed, but not read"),
    CONTINUED("where a group continued after it went back, skipped or changed its member"),
    START("a consumer's auto.offset.reset, and whether it decided where the consumer began"),
    READ("the marks at records that were read"),
    SKIPPED("the word at records that a group skipped"),
    MISSED("the words at deleted records that a group never read"),
    FAILURE("why a consumer has failed, and the record that it failed on"),
    ON_FAILURE("what a consumer does with a record that it cannot process"),
    DEAD_LETTER("the words at a dead-letter topic, and at the records that were copied to it"),
    LOCKED("the word at records that a member of a share group holds, with its name"),
    HOLDS("the records that a member of a share group holds, on its card"),
    ACCEPTED("the word at records that a member of a share group has accepted"),
    AVAILABLE("the word at records that a share group will deliver again"),
    ARCHIVED("the word at records that a share group has rejected, or delivered too often"),
    DELIVERIES("how often a share group has delivered a record"),
    USER("the user as whom a client has logged in"),
    ACL("the ACLs of a topic below its first partition, or of a group in its frame"),
    REFUSED("the missing right or the failed login on a client's line"),
    TWICE("the word at records that were read or stored twice"),
    REPEATED("the word at records that equal an earlier one; shown only while a text refers to it"),
    LOST("the word at acknowledged records that are lost"),
    DELETED("records that a log deleted"),
    UNACKNOWLEDGED("the words at truncated records that were never acknowledged"),
    ABORTED("the word at records of an aborted transaction"),
    TRANSACTION("the word at an open or committed transaction, in a log or on its producer"),
    MARKER("the word at the marker that ends a transaction"),
    ISOLATION("whether a consumer reads only committed records"),
    OVERTAKEN("the words at records that a log has in another order than they were sent"),
    OUT_OF_DATE("records whose key has a newer record"),
    LATEST("the word at the latest record of each key; shown only while a text refers to it"),
    SIZE_LIMIT("the ruler for retention.bytes, if all records have one size"),
    SENT_AGAIN("the word at records that a producer sent again"),
    ORDER("the order of sending beside the order of reading"),
    REMAINDER("how a producer computes the partition of each key"),
    MOVED("the word at a record whose key was in another partition before"),
    NOTHING_MOVED("the words at an empty partition that old records do not move there"),
    SHARE("how many of its topic's records a partition got"),
    KEY_ORDER("which record a group read first: of a key in several partitions, or of those named"),
    TABLE("the last value that a consumer has read for each key"),
    DATABASE("the database of a client, with its tables"),
    REPARTITION_TOPIC(
            "the repartition topic of a Kafka Streams program, which replaces the brokers"),
    STATE_STORE("the counts of a Kafka Streams program, which replaces the brokers"),
    CHANGELOG("the changelog of a Kafka Streams program, which replaces the brokers"),
    SEGMENT("the boxes of full segments; only if segment.bytes is at most 4194304"),
    ACTIVE_SEGMENT("the box of the active segment; only if segment.bytes is at most 4194304"),
    TOMBSTONE("the word at a tombstone"),
    AGE_LIMIT("the retention.ms of a topic"),
    STATE("the state of a client or a broker, such as paused or killed"),
    NOBODY_READS("the partitions that no member of a group reads"),
    GENERATION("the generation of a group"),
    PROTOCOL("the protocol of a group"),
    SAME_PLACE("the note of a static member that got the place of an earlier one"),
    READERS("who read each partition in a group's last change; all groups replace the brokers"),
    STOPPED("with `readers`: how many partitions stopped"),
    GAVE_UP("with `readers`: what an old member gave up, or whether it could read on"),
    NEW_MEMBER("with `readers`: whether the new member had to wait for a busy one"),
    NOTE("what a producer believes: the leader, or the partition of each key"),
    NAME_TAG("a group.instance.id or transactional.id"),
    REPLICA_LIST("the list of a partition's replicas"),
    NO_REPLICA("the words on a broker without any replica"),
    ONLY_REPLICA("the words at a topic that has only one replica"),
    PORT("the port of a broker"),
    INTERNAL_TOPIC("the line with the internal topics of a broker"),
    COORDINATOR("the words on a broker that coordinates transactions"),
    RACK("the rack of a broker"),
    READS_FROM("the rack that a consumer names, and the broker that it reads from"),
    MAJORITY("the frame around the controllers"),
    ACTIVE_CONTROLLER("the word that marks the active controller"),
    STANDBY("the word that marks the other controllers"),
    WAITING_CHANGE("a new topic, leader or ISR that waits for a majority of the controllers"),
    WITHOUT_CONTROLLER("the words at a leader that stores records while no controller is active"),
    BOOTSTRAP_SERVER("the words on the broker whose address a producer started with"),
    ADDRESSES("the first address of a producer, and the leaders that it has learnt"),
    ADVERTISED_ADDRESS("whether a broker tells clients its right address"),
    TOPIC_NAME("the topic that a producer sends to, and whether it exists"),
    NEW_TOPIC("who has created a topic"),
    UNREAD_TOPIC("the words at a topic without a consumer"),
    AUTO_CREATE("whether a broker creates topics by itself");

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String meaning;

    Sign(String meaning) {
        this.meaning = meaning;
    }

    /// The sign as a lesson file names it: `high-watermark`.
    public String word() {
        return word;
    }

    /// For `scenarios/REFERENCE.md` and for messages to the author of a lesson.
    public String meaning() {
        return meaning;
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(Sign::word).toList();
    }

    public static Optional<Sign> called(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
