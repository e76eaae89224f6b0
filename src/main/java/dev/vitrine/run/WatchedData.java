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

/// The current data of a watched cluster. It has records, but no ledger, frames or faults.
record WatchedData(WatchedRun run) implements RunData {
    @Override
    public LogRange records(TopicPartition id, int node, long fromOffset, int recordsMax) {
        return LogReadText.of(
                run.read(id, node, fromOffset, recordsMax, LoggedRecord.Extent.BEGINNING),
                (_, _) -> null);
    }

    @Override
    public LoggedRecords wholeRecords(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        return run.read(id, node, fromOffset, recordsMax, LoggedRecord.Extent.WHOLE);
    }

    @Override
    public RecordRow row(LoggedRecord record) {
        return LogReadText.row(record, (_, _) -> null);
    }

    @Override
    public Ledger.Report report() {
        return Ledger.Report.EMPTY;
    }

    @Override
    public long stored() {
        return 0;
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return null;
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return List.of();
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return List.of();
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return null;
    }

    @Override
    public RequestResponse frames(int node, long connection, int correlationId) {
        return RequestResponse.FORGOTTEN;
    }

    @Override
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return List.of();
    }

    @Override
    public List<Fault> faults() {
        return List.of();
    }
}
