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

/// The current data of a live run, read from its nodes and clients.
record LiveData(LiveRun run) implements RunData {
    @Override
    public LogRange records(TopicPartition id, int node, long fromOffset, int recordsMax) {
        return LogReadText.of(
                run.cluster()
                        .records(node, id.topic(), id.partition(), fromOffset, recordsMax)
                        .join(),
                run.workload()::idOf);
    }

    @Override
    public LoggedRecords wholeRecords(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        return run.cluster()
                .wholeRecords(node, id.topic(), id.partition(), fromOffset, recordsMax)
                .join();
    }

    @Override
    public RecordRow row(LoggedRecord record) {
        return LogReadText.row(record, run.workload()::idOf);
    }

    @Override
    public Ledger.Report report() {
        return run.workload().ledger().report();
    }

    @Override
    public long stored() {
        return run.workload().ledger().stored();
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return run.workload().ledger().fate(id);
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return run.workload().ledger().fates(condition);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return run.workload().ledger().readsSince(consumer, count);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return run.workload().ledger().position(group, partition);
    }

    @Override
    public RequestResponse frames(int node, long connection, int correlationId) {
        return run.cluster().frames(node, connection, correlationId);
    }

    @Override
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return run.workload().history().newest(consumer, count, recordsMax);
    }

    @Override
    public List<Fault> faults() {
        return run.cluster().faults();
    }
}
