package dev.vitrine.run.player;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.model.projection.snapshot.FaultText;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Finds elections and lost sessions that nothing in the lesson can have caused:
///
/// 1. A broker loses its session, although it and all links worked, and no controller was paused or
///    had a fault of its machine.
/// 2. The controllers elect another leader, although all of them and all links worked.
/// 3. A member loses its session, although no client stopped, and all nodes and links worked.
final class UncausedFailures implements Consumer<Event> {
    /// How long after a fault an election may follow. Kafka's defaults need about three seconds.
    private static final long ELECTION_MS_MAX = 6_000;

    /// How many failures are kept.
    private static final int FOUND_MAX = 100;

    private final Set<Integer> controllers = new HashSet<>();
    private final Map<Integer, FaultState> down = new HashMap<>();
    private final Map<Integer, FaultState> paused = new HashMap<>();
    private final Map<Integer, FaultState> machines = new HashMap<>();
    private final Map<Integer, NodeFaults> machineFaults = new HashMap<>();
    private final FaultState links = new FaultState();
    private final FaultState clients = new FaultState();
    private Links linkFaults = Links.CLEAR;

    /// The broker that each node has fenced last. The reason follows in the next event.
    private final Map<Integer, Integer> fenced = new HashMap<>();

    private long appliedOffset = -1;
    private boolean hasHadLeader;
    private final List<String> found = new ArrayList<>();

    /// Tracks whether a fault is in effect, and when that last changed.
    private static final class FaultState {
        private boolean lasts;
        private long changedMs = Long.MIN_VALUE;

        void set(boolean now, long atMs) {
            lasts = now;
            changedMs = atMs;
        }

        boolean wasSince(long sinceMs) {
            return lasts || changedMs >= sinceMs;
        }
    }

    /// One sentence for each uncaused failure, without a full stop.
    List<String> found() {
        return List.copyOf(found);
    }

    @Override
    public void accept(Event event) {
        switch (event) {
            case Event.NodeStarted e -> onStarted(e);
            case Event.NodeStopping _, Event.NodeEnded _ -> set(down, event.node(), true, event);
            case Event.NodePaused e -> set(paused, e.node(), e.paused(), e);
            case Event.FaultInjected e -> onFault(e);
            case Event.ClientStopped e -> clients.set(false, e.atMs());
            case Event.BrokerFencingChanged e -> fenced.put(e.node(), e.broker());
            case Event.MetadataApplied e -> onApplied(e);
            case Event.QuorumRoleTaken e when e.role() == Event.QuorumRole.LEADER -> onElected(e);
            case Event.GroupMemberLeft e -> onLeft(e);
            default -> {}
        }
    }

    private static void set(Map<Integer, FaultState> of, int node, boolean lasts, Event event) {
        of.computeIfAbsent(node, _ -> new FaultState()).set(lasts, event.atMs());
    }

    private void onStarted(Event.NodeStarted event) {
        if (event.controller()) {
            controllers.add(event.node());
        }
        down.computeIfPresent(event.node(), (_, was) -> ended(was, event));
        paused.computeIfPresent(event.node(), (_, was) -> ended(was, event));
    }

    private static FaultState ended(FaultState state, Event event) {
        state.set(false, event.atMs());
        return state;
    }

    private void onFault(Event.FaultInjected event) {
        switch (FaultText.read(event.words())) {
            case Fault.OfLinks fault -> {
                linkFaults = linkFaults.with(fault);
                links.set(!linkFaults.faults().isEmpty(), event.atMs());
            }
            case Fault.OfFrame _ -> links.set(!linkFaults.faults().isEmpty(), event.atMs());
            case Fault.OfMachine fault -> {
                NodeFaults now =
                        machineFaults.getOrDefault(fault.node(), NodeFaults.NONE).after(fault);
                machineFaults.put(fault.node(), now);
                set(machines, fault.node(), !now.lasting().isEmpty(), event);
            }
            case Fault.OfProcess _ -> {}
            case null -> links.set(!linkFaults.faults().isEmpty(), event.atMs());
        }
    }

    /// Every node applies a record, and again after its restart. Only the first time counts.
    private void onApplied(Event.MetadataApplied event) {
        if (event.offset() <= appliedOffset) {
            return;
        }
        appliedOffset = event.offset();
        Integer broker = fenced.remove(event.node());
        if (broker != null && event.why() instanceof Reason.BrokerSessionTimedOut(long timeoutMs)) {
            long sinceMs = event.atMs() - 2 * timeoutMs;
            boolean isCaused =
                    links.wasSince(sinceMs)
                            || hadFault(broker, sinceMs)
                            || controllers.stream().anyMatch(node -> wasSlow(node, sinceMs));
            addUnless(isCaused, "broker " + broker + " lost its session");
        }
    }

    private void onElected(Event.QuorumRoleTaken event) {
        long sinceMs = event.atMs() - ELECTION_MS_MAX;
        boolean isCaused =
                !hasHadLeader
                        || links.wasSince(sinceMs)
                        || controllers.stream().anyMatch(node -> hadFault(node, sinceMs));
        hasHadLeader = true;
        addUnless(isCaused, "the controllers elected a leader");
    }

    private void onLeft(Event.GroupMemberLeft event) {
        if (event.why() instanceof Reason.MemberSessionTimedOut(String _, long timeoutMs)) {
            long sinceMs = event.atMs() - 2 * timeoutMs;
            boolean isCaused =
                    links.wasSince(sinceMs)
                            || clients.wasSince(sinceMs)
                            || List.of(down, paused, machines).stream()
                                    .flatMap(each -> each.values().stream())
                                    .anyMatch(state -> state.wasSince(sinceMs));
            addUnless(isCaused, "a member of the group " + event.group() + " lost its session");
        }
    }

    private boolean hadFault(int node, long sinceMs) {
        return was(down, node, sinceMs) || wasSlow(node, sinceMs);
    }

    private boolean wasSlow(int node, long sinceMs) {
        return was(paused, node, sinceMs) || was(machines, node, sinceMs);
    }

    private static boolean was(Map<Integer, FaultState> of, int node, long sinceMs) {
        FaultState state = of.get(node);
        return state != null && state.wasSince(sinceMs);
    }

    private void addUnless(boolean isCaused, String sentence) {
        if (!isCaused && found.size() < FOUND_MAX) {
            found.add(sentence);
        }
    }
}
