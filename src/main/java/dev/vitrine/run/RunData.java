package dev.vitrine.run;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;

/// The data that a snapshot does not contain, at one moment of a run: the records in the logs, the
/// ledger and the bytes of frames. Any thread may call.
public interface RunData {
    Run run();

    /// A part of a node's own log, committed or not. It blocks, and fails if the node had no such
    /// log or does not answer.
    LogRange records(TopicPartition id, int node, long fromOffset, int recordsMax);

    /// As [#records], with all bytes and headers. A recording leaves out the records that it does
    /// not have.
    LoggedRecords wholeRecords(TopicPartition id, int node, long fromOffset, int recordsMax);

    /// A record of this run as text.
    RecordRow row(LoggedRecord record);

    /// The totals of the ledger.
    Ledger.Report report();

    /// See [Ledger#stored]. Cheap enough to ask in each frame.
    long stored();

    /// Null if the record is unknown.
    @Nullable RecordFate fate(RecordId id);

    /// The records that meet a condition, oldest first. Slow.
    List<RecordFate> fates(Predicate<RecordFate> condition);

    /// How far a group of this process has read a partition; null when nothing is known.
    @Nullable GroupPosition position(String group, TopicPartition partition);

    /// The records that a consumer of this process read after its first `count` records, as far as
    /// they are known.
    List<ReadRun> readsSince(String consumer, long count);

    /// The bytes of a request and its response, as far as they are stored.
    RequestResponse frames(int node, long connection, int correlationId);

    /// The newest of the first `count` records that a consumer received. A recording has none.
    List<ReceivedRecord> received(String consumer, long count, int recordsMax);

    /// The lasting faults that are active. A recording has none.
    List<Fault> faults();
}
