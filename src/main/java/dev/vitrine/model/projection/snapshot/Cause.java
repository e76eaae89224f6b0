package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// The root of a trouble: a state, such as "broker 3 is paused", or a setting.
///
/// @param words how a sentence names it, and the label of the button for its repairs
/// @param subjects the things that are in this state
/// @param repairs end it, in this order; empty if no repair of a fault does
/// @param setting that decides it; empty for none
/// @param sinceMs 0 if that is not known
public record Cause(
        Kind kind,
        FaultCause words,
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
        /// It has happened or has ended, and nothing undoes its harm.
        PAST;

        public boolean isOfNodes() {
            return state() == NODE_DOWN || this == NODE_PAUSED || this == CUT_OFF;
        }

        /// Among other nodes that are down, one with a full disk is just down.
        public Kind state() {
            return this == DISK_FULL ? NODE_DOWN : this;
        }
    }

    /// A cause without a repair.
    ///
    /// @param text follows "because"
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

    /// @param past its text after it has ended
    public Cause later(Message past) {
        return new Cause(
                kind,
                new FaultCause(text(), past, words.repair()),
                subjects,
                repairs,
                setting,
                sinceMs);
    }

    /// The same cause after it has ended.
    public Cause ended() {
        return of(Kind.PAST, words.past(), setting, sinceMs, subjects.toArray(Subject[]::new));
    }

    /// Follows "because".
    public Message text() {
        return words.text();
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
