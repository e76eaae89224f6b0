package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.snapshot.ClientRun;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Computes the [ClientRun] of each client. A client's ordinal is kept even after the client is
/// forgotten.
public final class ClientRunsFold implements Copyable {
    private static final String TRANSACTIONAL_ID = "transactional.id";

    /// The ordinals by name. `writers` and `readers` each hold at most [SnapshotLimits#CLIENTS_MAX]
    /// names; later names get no ordinal.
    private final Map<String, Integer> writers = new TreeMap<>();

    private final Map<String, Integer> readers = new TreeMap<>();
    private final Map<String, Run> runs = new TreeMap<>();

    /// The number of records that each client has sent or read, for at most `CLIENTS_MAX` clients.
    private final Map<String, Long> totals = new TreeMap<>();

    private static final class Run implements Copyable {
        long startedAtMs;
        long recordsBefore;
        boolean wasToldToStop;
        boolean hasCrashed;
        List<Event.Count> counts = List.of();

        /// Empty if the client has no transactional id, or if a newer producer has taken the id
        /// over.
        String transactionalId = "";

        int producerEpoch = ClientRun.UNKNOWN;

        /// Whether the coordinator raised the epoch without telling the producer.
        boolean hasTimedOut;
    }

    void started(Event.ClientStarted event) {
        if (event.kind() == Event.ClientKind.PRODUCER) {
            number(writers, event.client());
        } else {
            number(readers, event.group().isEmpty() ? event.client() : event.group());
        }
        Run run = new Run();
        run.startedAtMs = event.atMs();
        run.recordsBefore = totals.getOrDefault(event.client(), 0L);
        run.transactionalId = event.settings().getOrDefault(TRANSACTIONAL_ID, "");
        for (Run older : runs.values()) {
            if (older.transactionalId.equals(run.transactionalId)) {
                older.transactionalId = "";
            }
        }
        runs.put(event.client(), run);
    }

    void produced(String client) {
        number(writers, client);
    }

    /// @param records the total that the client has sent or read, including its earlier runs
    public void progressed(String client, long records) {
        if (totals.size() < SnapshotLimits.CLIENTS_MAX || totals.containsKey(client)) {
            totals.put(client, records);
        }
    }

    void groupSeen(String group) {
        number(readers, group);
    }

    /// Sets the ordinals of the given groups. Other known readers get new ordinals after them.
    public void restoreOrdinals(Map<String, Integer> groups) {
        List<String> seen = List.copyOf(readers.keySet());
        readers.clear();
        readers.putAll(groups);
        seen.forEach(name -> number(readers, name));
    }

    private static void number(Map<String, Integer> numbers, String name) {
        if (numbers.size() < SnapshotLimits.CLIENTS_MAX && !numbers.containsKey(name)) {
            numbers.put(name, numbers.values().stream().reduce(-1, Math::max) + 1);
        }
    }

    public void stopping(Event.ConsumerStopping event) {
        Run run = runs.get(event.client());
        if (run != null) {
            run.wasToldToStop = true;
        }
    }

    public void counted(Event.CountsChanged event) {
        Run run = runs.get(event.client());
        if (run != null) {
            run.counts = event.counts();
        }
    }

    void stopped(Event.ClientStopped event) {
        Run run = runs.get(event.client());
        if (run != null) {
            run.hasCrashed = event.crashed();
        }
    }

    public void transactionChanged(Event.TransactionChanged event) {
        for (Run run : runs.values()) {
            if (run.transactionalId.equals(event.transactionalId())) {
                run.hasTimedOut =
                        event.why() instanceof Reason.TransactionTimedOut
                                || (run.hasTimedOut && event.state() != TransactionState.ONGOING);
                run.producerEpoch = run.hasTimedOut ? run.producerEpoch : event.producerEpoch();
            }
        }
    }

    /// Forgets the runs of all clients except the given ones.
    void retain(Set<String> clients) {
        runs.keySet().retainAll(clients);
    }

    int ofGroup(String group) {
        return readers.getOrDefault(group, ClientRun.UNKNOWN);
    }

    /// @param group empty if the client has no group
    ClientRun view(String client, boolean produces, String group) {
        int ordinal =
                produces
                        ? writers.getOrDefault(client, ClientRun.UNKNOWN)
                        : ofGroup(group.isEmpty() ? client : group);
        Run run = runs.get(client);
        return run == null
                ? new ClientRun(
                        ordinal, ClientRun.UNKNOWN, false, false, ClientRun.UNKNOWN, 0, List.of())
                : new ClientRun(
                        ordinal,
                        run.startedAtMs,
                        run.wasToldToStop,
                        run.hasCrashed,
                        run.producerEpoch,
                        run.recordsBefore,
                        run.counts);
    }
}
