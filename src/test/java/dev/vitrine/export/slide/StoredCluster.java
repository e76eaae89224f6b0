package dev.vitrine.export.slide;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.Run;
import dev.vitrine.run.RunData;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// One cluster of a [StoredLesson]. It goes from picture to picture.
final class StoredCluster implements RunData {
    final Recording recording;
    private final Deque<Event> coming = new ArrayDeque<>();
    private final Projector projector = new Projector();

    /// The lesson's clients, also those that closed long ago.
    private final Map<String, Snapshot.ClientView> clients = new LinkedHashMap<>();

    private StoredCall.Side side = new StoredCall.Side(0, Map.of(), List.of());
    private RecordedMoment moment;

    StoredCluster(Path file) {
        recording = RecordingFile.open(file);
        recording.events(0, recording.size(), coming::add);
        moment = new RecordedRun(recording).at(0, 0);
    }

    /// Applies the events up to a time, but none after a picture.
    Snapshot advance(long ms, StoredCall.Side until) {
        while (recording.size() - coming.size() < until.events()
                && coming.getFirst().atMs() <= ms) {
            projector.apply(coming.removeFirst());
        }
        Snapshot now = projector.snapshot();
        now.clients().stream()
                .filter(Snapshot.ClientView::inApp)
                .forEach(each -> clients.put(each.name(), each));
        return now;
    }

    /// The time of the next event before a picture; the largest time if there is none.
    long nextMs(StoredCall.Side until) {
        return recording.size() - coming.size() < until.events()
                ? coming.getFirst().atMs()
                : Long.MAX_VALUE;
    }

    Snapshot show(long ms, StoredCall.Side next) {
        side = next;
        moment =
                new RecordedMoment(
                        new RecordedRun(recording),
                        ms,
                        advance(Long.MAX_VALUE, next),
                        recording.ledgerAt(ms));
        return StillSnapshots.withClients(moment.snapshot(), clients.values());
    }

    @Override
    public LogRange records(TopicPartition id, int node, long from, int recordsMax) {
        LogRange range = moment.records(id, node, from, recordsMax);
        return side.logs().stream()
                .filter(log -> log.id().equals(id) && log.node() == node)
                .findFirst()
                .map(log ->
                        new LogRange(
                                range.from(),
                                range.to(),
                                log.range().rows().stream()
                                        .filter(row ->
                                                range.from() <= row.offset()
                                                        && row.offset() < range.to())
                                        .toList(),
                                range.cutOff()))
                .orElse(range);
    }

    @Override
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        List<ReceivedRecord> found =
                side.received().getOrDefault(consumer, List.of()).stream()
                        .filter(each -> each.number() <= count)
                        .toList();
        return found.subList(Math.max(0, found.size() - recordsMax), found.size());
    }

    @Override
    public Run run() {
        return moment.run();
    }

    @Override
    public LoggedRecords wholeRecords(TopicPartition id, int node, long from, int recordsMax) {
        return moment.wholeRecords(id, node, from, recordsMax);
    }

    @Override
    public RecordRow row(LoggedRecord record) {
        return moment.row(record);
    }

    @Override
    public Ledger.Report report() {
        return moment.report();
    }

    @Override
    public RecordFate fate(RecordId id) {
        return moment.fate(id);
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return moment.fates(condition);
    }

    @Override
    public GroupPosition position(String group, TopicPartition partition) {
        return moment.position(group, partition);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return moment.readsSince(consumer, count);
    }

    @Override
    public RequestResponse frames(int node, long connection, int correlationId) {
        return moment.frames(node, connection, correlationId);
    }

    @Override
    public List<Fault> faults() {
        return moment.faults();
    }

    @Override
    public long stored() {
        return moment.stored();
    }
}
