package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.LedgerPage;
import dev.vitrine.cluster.workload.ledger.LedgerState;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.LogReadText;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Turns events and [Look]s into what the window shows and what the witness knows. It needs no
/// cluster, so a stored run gives the same moments as the live one.
final class SeenRun implements LogPort, ReceivedRecords {
    final RawHistory history = new RawHistory();
    private final Projector projector = new Projector();
    private final LedgerState ledger = new LedgerState();
    private final SentRecords sent = new SentRecords();
    private final Map<String, LoggedRecords> logs = new HashMap<>();
    private LedgerPage page = ledger.page();
    private Map<String, Look.Client> clients = Map.of();
    private int taken;

    /// The witness is valid until the next look.
    ///
    /// @param events those since the look before
    record Moment(Look look, List<Event> events, Snapshot shown, Witness truth) {}

    /// @param events all of the run, from its start
    Moment take(Look look, List<Event> events) {
        Look.Reports reports = look.reports();
        history.justRead.clear();
        reports.actions().forEach(each -> history.acted(each.atMs(), each.what()));
        List<Event> fresh = List.copyOf(events.subList(taken, look.events()));
        for (Event event : fresh) {
            history.take(event);
            projector.apply(event);
        }
        taken = look.events();
        // What a program from outside does is no action in the window.
        reports.outsideEvents().stream()
                .filter(each -> !(each instanceof Event.ActionBegan))
                .forEach(history::take);
        reports.inside().forEach(ledger::apply);
        reports.inside().forEach(history.score::take);
        Stream.concat(reports.inside().stream(), reports.outside().stream())
                .forEach(entry -> {
                    history.take(entry);
                    sent.take(entry);
                });
        look.faults().stream().map(Fault::parse).forEach(history.earlierFaults::add);
        page = ledger.page();
        clients = look.clients();
        logs.putAll(look.logs());
        logs.values().removeIf(Objects::isNull);
        Witness truth = new Witness(look, logs, history, sent);
        sent.searchIn(truth);
        history.tallies.take(fresh, truth);
        if (!look.faults().isEmpty() || !truth.nodes().stream().allMatch(truth::works)) {
            history.troubledAtMs = look.nowMs();
        }
        return new Moment(look, fresh, projector.snapshot(), truth);
    }

    long stored() {
        return page.stored();
    }

    /// Of these logs, those that have changed. One that is gone has the value null.
    Map<String, LoggedRecords> changesTo(Map<String, LoggedRecords> now) {
        Map<String, LoggedRecords> changed = new TreeMap<>(now);
        logs.forEach((name, before) -> {
            changed.putIfAbsent(name, null);
            changed.remove(name, before);
        });
        return changed;
    }

    @Override
    public boolean isPast() {
        return false;
    }

    @Override
    public CompletableFuture<LogRange> read(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        LoggedRecords log = logs.get(Look.logName(id.toString(), node));
        if (log == null) {
            return CompletableFuture.failedFuture(new ClusterException("the node does not answer"));
        }
        long from = Math.max(fromOffset, log.from());
        List<LoggedRecord> part =
                log.records().stream()
                        .filter(each -> each.offset() >= from)
                        .limit(recordsMax)
                        .toList();
        long to =
                part.size() < recordsMax
                        ? Math.max(from, log.to())
                        : part.isEmpty() ? from : part.getLast().offset() + 1;
        return CompletableFuture.completedFuture(
                LogReadText.of(new LoggedRecords(log.logEndOffset(), from, to, part), page::idOf));
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return page.fates().get(id);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return page.position(group, partition);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return page.readsSince(consumer, count);
    }

    @Override
    public List<ReceivedRecord> newest(String consumer, long received, int recordsMax) {
        List<ReceivedRecord> found =
                Stream.ofNullable(clients.get(consumer))
                        .flatMap(each -> each.received().stream())
                        .filter(each -> each.number() <= received)
                        .toList();
        return found.subList(Math.max(0, found.size() - recordsMax), found.size());
    }
}
