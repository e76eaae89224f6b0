package dev.vitrine.run;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.LedgerPage;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.support.failure.UserFacingException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;

/// A moment of a recorded run. For a log, the snapshot has the offsets and epochs, and the
/// recording has the records.
///
/// @param ms the requested time
public record RecordedMoment(RecordedRun run, long ms, Snapshot snapshot, LedgerPage ledger)
        implements RunData {
    /// The maximum number of offsets that are scanned for later records with the same key.
    private static final int COMPACTED_MAX = 10_000;

    @Override
    public Ledger.Report report() {
        return ledger.report();
    }

    @Override
    public long stored() {
        return ledger.stored();
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return ledger.fates().get(id);
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return ledger.fates().values().stream().filter(condition).toList();
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return ledger.readsSince(consumer, count);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return ledger.position(group, partition);
    }

    @Override
    public RequestResponse frames(int node, long connection, int correlationId) {
        return run.recording().exchange(node, connection, correlationId, ms);
    }

    @Override
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return List.of();
    }

    @Override
    public List<Fault> faults() {
        return List.of();
    }

    @Override
    public LogRange records(TopicPartition id, int node, long fromOffset, int recordsMax) {
        TopicView topic = topic(id);
        ReplicaView log = log(id, node);
        long from = Math.max(fromOffset, log.logStartOffset());
        long to = Math.max(from, Math.min(log.logEndOffset(), from + recordsMax));
        List<RecordRow> cutOff = new ArrayList<>();
        for (Ghost ghost : log.ghosts()) {
            long first = Math.max(ghost.range().from(), fromOffset);
            long end = Math.min(ghost.range().to(), fromOffset + recordsMax);
            cutOff.addAll(rows(topic.topicId(), id.partition(), first, end, ghost::epochAt));
        }
        List<RecordRow> rows = rows(topic.topicId(), id.partition(), from, to, log::epochAt);
        if (from < log.compactedTo()) {
            compact(rows, topic.topicId(), log, from);
        }
        return new LogRange(from, to, rows, cutOff);
    }

    @Override
    public LoggedRecords wholeRecords(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        String topicId = topic(id).topicId();
        ReplicaView log = log(id, node);
        long from = Math.max(fromOffset, log.logStartOffset());
        long to = Math.max(from, Math.min(log.logEndOffset(), from + recordsMax));
        Map<Long, LoggedRecord> known =
                run.recording().wholeRecords(topicId, id.partition(), from, to, log::epochAt);
        List<LoggedRecord> records = new ArrayList<>(known.values());
        if (from < log.compactedTo()) {
            Set<Long> left = new HashSet<>();
            records(id, node, from, recordsMax).rows().stream()
                    .filter(RecordRow::isKnown)
                    .forEach(row -> left.add(row.offset()));
            records.removeIf(record -> !left.contains(record.offset()));
        }
        return new LoggedRecords(log.logEndOffset(), from, to, records);
    }

    @Override
    public RecordRow row(LoggedRecord record) {
        return LogReadText.row(record, ledger::idOf);
    }

    private TopicView topic(TopicPartition id) {
        TopicView topic = snapshot.topic(id.topic());
        if (topic == null) {
            throw new UserFacingException("There was no topic " + id.topic() + ".");
        }
        return topic;
    }

    private ReplicaView log(TopicPartition id, int node) {
        PartitionView partition = snapshot.partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(node);
        if (log == null) {
            throw new UserFacingException("Broker " + node + " had no copy of " + id + ".");
        }
        return log;
    }

    /// Removes the records that compaction has removed. A recording does not store which those are.
    /// But compaction leaves only the last record of each key, or no record if that was a
    /// tombstone.
    private void compact(List<RecordRow> rows, String topicId, ReplicaView log, long from) {
        long to = Math.min(log.compactedTo(), from + COMPACTED_MAX);
        Map<Long, LoggedRecord> known =
                run.recording().records(topicId, log.id().partition(), from, to, log::epochAt);
        boolean isLast = to == log.compactedTo();
        Set<Payload> later = new HashSet<>();
        Set<Long> left = new HashSet<>();
        Set<Long> removed = new HashSet<>();
        for (long offset = to - 1; offset >= from; offset--) {
            LoggedRecord record = known.get(offset);
            Payload key = record == null ? null : record.key();
            isLast &= key != null;
            if (key != null && !later.add(key)) {
                removed.add(offset);
            } else if (isLast && record != null && record.value() != null) {
                left.add(offset);
            }
        }
        rows.removeIf(row -> removed.contains(row.offset()));
        rows.replaceAll(row ->
                row.offset() >= log.compactedTo() || left.contains(row.offset())
                        ? row
                        : RecordRow.unknown(row.offset(), row.leaderEpoch()));
    }

    private List<RecordRow> rows(
            String topicId, int partition, long from, long to, LongToIntFunction epochAt) {
        List<RecordRow> rows = new ArrayList<>();
        if (from >= to) {
            return rows;
        }
        Map<Long, LoggedRecord> known =
                run.recording().records(topicId, partition, from, to, epochAt);
        for (long offset = from; offset < to; offset++) {
            LoggedRecord record = known.get(offset);
            rows.add(
                    record == null
                            ? RecordRow.unknown(offset, epochAt.applyAsInt(offset))
                            : row(record));
        }
        return rows;
    }
}
