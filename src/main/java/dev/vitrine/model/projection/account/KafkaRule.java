package dev.vitrine.model.projection.account;

import dev.vitrine.support.text.Message;

import java.util.List;

/// A rule of Kafka that follows an observation about a client. It holds for every program.
public enum KafkaRule {
    START(
            Message.of("Without a commit, a consumer chooses where it begins."),
            "no-records",
            "auto.offset.reset"),
    OWN_COMMITS(Message.of("Each group has its own commits."), "read-again", "group.id"),
    OUT_OF_RANGE(
            Message.of("A consumer chooses where it goes on after such an answer."),
            "retention",
            "auto.offset.reset"),
    COVERS(
            Message.of("A commit covers all records before it."),
            "commit-before-or-after",
            "commit()"),
    CONTINUES(
            Message.of(
                    "The next reader gets the record at the committed offset, and all after it."),
            "commit-before-or-after",
            "commit()"),
    EACH_PARTITION(
            Message.of("The next reader continues only in partitions that have a commit."),
            "commit-before-or-after",
            "enable.auto.commit",
            "commit()"),
    SAME_RECORDS(Message.of("The same offset gives the same records."), "bad-record", "seek()"),
    KEEPS_PARTITIONS(
            Message.of("No other member reads its partitions meanwhile."),
            "lag-grows",
            "poll()",
            "resume()"),
    REPLACES(Message.of("A subscription replaces the one before."), "", "subscribe()"),
    ONLY_MEMBERS(
            Message.of("A group shares out partitions only among its members."),
            "four-cooks",
            "assign()",
            "subscribe()"),
    BUFFERS(
            Message.of("A producer keeps a record in its own memory until it sends it."),
            "batching",
            "flush()"),
    PRODUCER_ID(
            Message.of(
                    "An idempotent producer needs one first. A broker gets these ids from the"
                            + " active controller."),
            "",
            "enable.idempotence");

    @SuppressWarnings("ImmutableEnumChecker") // A message never changes.
    private final Message text;

    private final String lesson;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> settings;

    KafkaRule(Message text, String lesson, String... settings) {
        this.text = text;
        this.lesson = lesson;
        this.settings = List.of(settings);
    }

    public Message text() {
        return text;
    }

    /// The id of the lesson that teaches it; empty for none.
    public String lesson() {
        return lesson;
    }

    /// The usual names of the settings and calls that it belongs to.
    public List<String> settings() {
        return settings;
    }
}
