package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// The root cause of a trouble: a state, such as "broker 3 is paused", or a setting.
///
/// @param phrases name the cause in a sentence, and the label of its repair button
/// @param subjects the subjects that are in this state
/// @param repairs the repairs that end the cause, in order; empty if no fault repair ends it
/// @param setting the responsible setting; empty for none
/// @param sinceMs when the cause began; 0 if that is not known
public record Cause(
        Kind kind,
        FaultCause phrases,
        List<Subject> subjects,
        List<Fault> repairs,
        String setting,
        long sinceMs) {
    public enum Kind {
        NODE_DOWN,
        NODE_PAUSED,
        DISK_FULL,
        /// A disk is slow or damaged, or a clock is wrong.
        MACHINE_FAULT,
        CUT_OFF,
        LINK_FAULT,
        CLIENT_GONE,
        CLIENT_PAUSED,
        CLIENT_SLOW,
        /// The requests of a consumer show that it makes no progress.
        CLIENT_STANDS,
        /// Most records of a topic have one key.
        HOT_KEY,
        /// A member sends heartbeats, and does not take part in a rebalance.
        MEMBER_LATE,
        /// The members of a group have not heard of a partition.
        NEW_PARTITION,
        QUOTA,
        OPEN_TRANSACTION,
        /// A setting, a right or a missing topic.
        SETTING,
        /// The cause lies in the past, and nothing undoes its harm.
        PAST;

        public boolean isOfNodes() {
            return state() == NODE_DOWN || this == NODE_PAUSED || this == CUT_OFF;
        }

        /// The kind for comparing causes. A node with a full disk counts as a node that is down.
        public Kind state() {
            return this == DISK_FULL ? NODE_DOWN : this;
        }
    }

    /// A cause without a repair.
    ///
    /// @param text the clause that follows "because"
    public static Cause of(
            Kind kind, Message text, String setting, long sinceMs, Subject... subjects) {
        return new Cause(
                kind,
                new FaultCause(text, text, Message.EMPTY),
                List.of(subjects),
                List.of(),
                setting,
                sinceMs);
    }

    /// A copy with another text for the time after the cause has ended.
    public Cause withPastText(Message past) {
        return new Cause(
                kind,
                new FaultCause(text(), past, phrases.repair()),
                subjects,
                repairs,
                setting,
                sinceMs);
    }

    /// A copy of kind `PAST`, with the past text and without repairs.
    public Cause ended() {
        return of(Kind.PAST, phrases.past(), setting, sinceMs, subjects.toArray(Subject[]::new));
    }

    /// The clause that follows "because".
    public Message text() {
        return phrases.text();
    }

    public List<Integer> nodes() {
        return subjects.stream()
                .flatMap(each ->
                        each instanceof Subject.OfNode(int id) ? Stream.of(id) : Stream.empty())
                .toList();
    }

    /// Whether another cause is this one, or a part of it.
    public boolean includes(Cause other) {
        return kind.state() == other.kind.state()
                && (kind.isOfNodes()
                        ? subjects.containsAll(other.subjects)
                        : text().equals(other.text()));
    }
}
