package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.support.text.Message;

/// The effect of a [ClusterChange], as structured data. Only changes that are explained to students
/// have an effect.
public sealed interface ChangeEffect {
    ChangeEffect NONE = new None();

    record None() implements ChangeEffect {}

    /// A partition's leader or in-sync set changed.
    record PartitionMoved(Event.PartitionChanged before, Event.PartitionChanged now, Reason why)
            implements ChangeEffect {}

    /// The controller fenced a broker, so the broker may no longer lead.
    record BrokerFenced(int broker, Reason why) implements ChangeEffect {}

    record MemberJoined(String client) implements ChangeEffect {}

    /// An existing member asks for a rebalance.
    record MemberRejoined(String client) implements ChangeEffect {}

    record GroupTopicChanged(String topic) implements ChangeEffect {}

    /// A broker answered a client with an error.
    ///
    /// @param error Kafka's name of the error
    /// @param injected whether a fault injected the error
    record ErrorAnswered(String client, String error, boolean injected) implements ChangeEffect {}

    record MemberLeft(String client, Reason why) implements ChangeEffect {}

    /// The partitions of a group are assigned.
    ///
    /// @param isFirst whether they were never assigned before
    record GroupAssigned(boolean isFirst) implements ChangeEffect {}

    /// A group has no members any more.
    record GroupEmptied() implements ChangeEffect {}

    /// A user or a program has performed an action.
    ///
    /// @param answer the confirmation, a whole sentence in the past tense
    record Done(Message answer) implements ChangeEffect {}

    /// A broker deleted records that the leader does not have.
    record LogTruncated(int broker) implements ChangeEffect {}

    /// All records before an offset were deleted.
    record RecordsDeleted(long before, Reason why) implements ChangeEffect {}

    /// Compaction deleted records that have a newer one with the same key.
    ///
    /// @param records 0 if that is not known
    record LogCompacted(long records) implements ChangeEffect {}

    /// Records were lost that the cluster had acknowledged.
    record RecordsLost() implements ChangeEffect {}

    /// Lost records are in the log of the leader again.
    record RecordsRestored() implements ChangeEffect {}

    /// Two polls of a watched cluster differ.
    ///
    /// @param key changes of one poll with the same key get one sentence
    record Observed(String key) implements ChangeEffect {}
}
