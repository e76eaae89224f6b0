package dev.vitrine.model.projection.incident;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.RingBuffer;
import dev.vitrine.model.projection.fold.UsageFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Incident.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Detects incidents, with their start and end times.
///
/// Brokers and partitions cause no incidents while a cluster starts. They are checked from the
/// moment when all were first available.
public final class IncidentsFold implements Copyable {
    /// How often groups are checked.
    static final long LOOK_MS = 1_000;

    private record Key(Kind kind, Subject about) {}

    private final Map<Key, Incident> lasting = new LinkedHashMap<>();
    private final RingBuffer<Incident> over = new RingBuffer<>(Incident.INCIDENTS_MAX);
    private final RebalanceLoops loops = new RebalanceLoops();
    private final LagTrends lags = new LagTrends();
    private final TreeSet<Integer> brokers = new TreeSet<>();
    private final TreeSet<Integer> unfencedBrokers = new TreeSet<>();
    private final TreeSet<Integer> down = new TreeSet<>();
    private boolean wasWhole;
    private long nextLookMs = Long.MIN_VALUE;
    private List<Incident> view = List.of();
    private boolean changed;

    /// @param outdated whether the event comes from a group's former coordinator; such an event is
    ///   ignored
    public void apply(Event event, boolean outdated) {
        switch (event) {
            case Event.ClusterObserved e -> {
                wasWhole = true;
                down.clear();
                e.brokers().stream()
                        .filter(each -> !each.answers())
                        .forEach(each -> down.add(each.id()));
            }
            case Event.NodeStarted e -> {
                if (e.broker()) {
                    brokers.add(e.node());
                    down.remove(e.node());
                }
            }
            case Event.NodeEnded e -> {
                if (brokers.contains(e.node())) {
                    down.add(e.node());
                }
            }
            case Event.BrokerUnregistered e -> {
                brokers.remove(e.broker());
                down.remove(e.broker());
            }
            case Event.BrokerFencingChanged e -> {
                if (!e.fenced()) {
                    unfencedBrokers.add(e.broker());
                }
            }
            default -> {
                if (!outdated) {
                    loops.apply(event);
                }
            }
        }
    }

    /// Whether an event may have changed which brokers and partitions are healthy.
    public static boolean isAboutCluster(Event event) {
        return event instanceof Event.ClusterObserved
                || event instanceof Event.MetadataApplied
                || event instanceof Event.BrokerUnregistered
                || event instanceof Event.NodeStarted
                || event instanceof Event.NodeEnded;
    }

    public void look(long nowMs, int underReplicated, int leaderless) {
        wasWhole |=
                !brokers.isEmpty()
                        && unfencedBrokers.containsAll(brokers)
                        && down.isEmpty()
                        && underReplicated + leaderless == 0;
        if (wasWhole) {
            Subject cluster = new Subject.OfCluster();
            updateIncident(Kind.BROKERS_DOWN, cluster, nowMs, down.size(), 0, nowMs);
            updateIncident(Kind.LEADERLESS, cluster, nowMs, leaderless, 0, nowMs);
            updateIncident(Kind.UNDER_REPLICATED, cluster, nowMs, underReplicated, 0, nowMs);
        }
    }

    public void lookAtGroups(long nowMs, Supplier<List<GroupView>> groups, UsageFold usage) {
        if (nowMs < nextLookMs) {
            return;
        }
        nextLookMs = nowMs + LOOK_MS;
        Set<String> there = new HashSet<>();
        for (GroupView group : groups.get()) {
            there.add(group.name());
            Subject about = new Subject.OfGroup(group.name());
            if (usage.hasOnlySteadyPrograms(group.name())) {
                loops.wereStoppedOnPurpose(group.name());
            }
            RebalanceLoops.Loop loop = loops.of(group.name(), nowMs);
            updateIncident(
                    Kind.REBALANCE_LOOP,
                    about,
                    loop.fromMs(),
                    loop.rebalances(),
                    loop.withinMs(),
                    nowMs);
            LagTrends.Growth growth = lags.of(group, loops.isAtRest(group.name()), usage, nowMs);
            updateIncident(
                    new Incident(
                            Kind.GROWING_LAG,
                            about,
                            growth.fromMs(),
                            Incident.LASTS,
                            growth.records(),
                            growth.withinMs(),
                            growth.written(),
                            growth.committed()),
                    nowMs);
        }
        lags.keepOnly(there);
        for (Key key : List.copyOf(lasting.keySet())) {
            if (key.about instanceof Subject.OfGroup(String name) && !there.contains(name)) {
                updateIncident(key.kind, key.about, nowMs, 0, 0, nowMs);
            }
        }
    }

    /// Begins, updates or ends the incident of this kind and subject.
    ///
    /// @param count 0 if there is no such incident now
    private void updateIncident(
            Kind kind, Subject about, long fromMs, long count, long withinMs, long nowMs) {
        updateIncident(new Incident(kind, about, fromMs, Incident.LASTS, count, withinMs), nowMs);
    }

    private void updateIncident(Incident found, long nowMs) {
        Key key = new Key(found.kind(), found.about());
        Incident before = lasting.get(key);
        if (found.count() == 0) {
            if (before != null) {
                lasting.remove(key);
                over.add(before.until(nowMs));
                changed = true;
            }
            return;
        }
        long since = before == null ? found.fromMs() : before.fromMs();
        Incident now =
                new Incident(
                        key.kind,
                        key.about,
                        since,
                        Incident.LASTS,
                        found.count(),
                        found.withinMs(),
                        found.written(),
                        found.committed());
        if (!now.equals(before)) {
            lasting.put(key, now);
            changed = true;
        }
    }

    /// The ended and the current incidents, ordered by start time.
    public List<Incident> view() {
        if (changed) {
            List<Incident> all = new ArrayList<>(over.view());
            all.addAll(lasting.values());
            all.sort(Comparator.comparingLong(Incident::fromMs));
            view = List.copyOf(all);
            changed = false;
        }
        return view;
    }
}
