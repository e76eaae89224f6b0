package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;

/// What has happened to some records since an action.
///
/// @param name of the producer or the group
/// @param topic empty if the records may be of several
/// @param records how many; of a lag, its present size
/// @param isExact false if compaction may have left fewer records than offsets
/// @param error with which a broker refuses the records; otherwise empty
public record RecordEffect(
        Kind kind,
        String name,
        String topic,
        long records,
        boolean isExact,
        String error,
        List<Subject> subjects,
        long atMs)
        implements Effect {
    /// The worst first.
    public enum Kind {
        LOST("acks-side-by-side"),
        DELETED_UNREAD("retention"),
        SKIPPED("read-again"),
        READ_ABORTED("open-transaction"),
        READ_TWICE("commit-before-or-after"),
        FAILED(""),
        REFUSED("too-few-replicas"),
        STUCK(""),
        LAG_GREW("lag-grows"),
        /// Records that were refused or stuck have been acknowledged.
        STORED_AT_LAST(""),
        LAG_FELL("lag-grows");

        private final String lesson;

        Kind(String lesson) {
            this.lesson = lesson;
        }

        /// The id of the lesson that teaches it; empty for none.
        public String lesson() {
            return lesson;
        }

        public boolean isHarm() {
            return this != STORED_AT_LAST && this != LAG_FELL;
        }

        public boolean isOfLag() {
            return this == LAG_GREW || this == LAG_FELL;
        }

        public boolean isPending() {
            return this == REFUSED || this == STUCK;
        }
    }

    /// Whether only their numbers differ.
    public boolean isLike(RecordEffect other) {
        return kind == other.kind && name.equals(other.name) && topic.equals(other.topic);
    }

    /// `6 records`
    public Message amount() {
        return Message.of(isExact ? "%s {record|records}" : "up to %s {record|records}", records);
    }

    /// Only a refusal says "because": the broker's answer has its cause.
    ///
    /// @param opening such as `After broker 2 was killed`
    /// @param amount the words for [#amount]
    public Message text(Message opening, Message amount) {
        return switch (kind) {
            case LOST ->
                    Message.of(
                            "%s, %s lost %s that a leader had acknowledged.",
                            opening, name, amount);
            case DELETED_UNREAD ->
                    Message.of("%s, Kafka deleted %s that %s had not read.", opening, amount, name);
            case SKIPPED -> Message.of("%s, %s skipped %s.", opening, name, amount);
            case READ_ABORTED ->
                    Message.of("%s has read %s of an aborted transaction.", name, amount);
            case READ_TWICE -> Message.of("%s, %s read %s again.", opening, name, amount);
            case FAILED -> Message.of("%s, %s gave up on %s.", opening, name, amount);
            case REFUSED ->
                    Message.of(
                            "%s cannot store %s, because the leader answers %s.",
                            name, amount, error);
            case STUCK -> Message.of("%s, %s is stuck with %s.", opening, name, amount);
            case LAG_GREW -> Message.of("%s, the lag of %s grew to %s.", opening, name, amount);
            case STORED_AT_LAST ->
                    Message.of("%s, %s could at last store %s.", opening, name, amount);
            case LAG_FELL -> Message.of("%s, the lag of %s fell to %s.", opening, name, amount);
        };
    }
}
