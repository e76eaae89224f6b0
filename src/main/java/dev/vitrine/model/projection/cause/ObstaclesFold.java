package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Obstacles.LinkFault;
import dev.vitrine.model.projection.snapshot.Obstacles.MachineFault;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.model.projection.snapshot.Timeouts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the link faults and machine faults that are in effect, and the members that wait in a
/// rebalance.
final class ObstaclesFold implements Copyable {
    /// How long the card of a client shows an injected error.
    private static final long INJECTED_KEPT_MS = 10_000;

    private final SettingsFold settings;
    private final List<LinkFault> faults = new ArrayList<>();
    private final List<MachineFault> ofMachines = new ArrayList<>();
    private final Map<String, Integer> joining = new TreeMap<>();
    private final Map<String, Event.ResponseSent> injected = new TreeMap<>();
    private Obstacles view = Obstacles.NONE;

    ObstaclesFold(SettingsFold settings) {
        this.settings = settings;
    }

    /// @param change the number of the fault's change
    void fault(Event.FaultInjected e, long change) {
        if (FaultText.read(e.words()) instanceof Fault.OfMachine fault) {
            ofMachine(fault, change, e.atMs());
        }
        if (!(FaultText.read(e.words()) instanceof Fault.OfLinks fault)
                || (faults.size() >= Links.FAULTS_MAX && fault.end() != null)) {
            return;
        }
        Links links = Links.CLEAR;
        for (LinkFault each : faults) {
            links = links.with(each.fault());
        }
        List<Fault> after = links.with(fault).faults();
        faults.removeIf(each -> !after.contains(each.fault()));
        if (after.contains(fault) && !links.faults().contains(fault)) {
            faults.add(new LinkFault(fault, change, e.atMs()));
        }
    }

    private void ofMachine(Fault.OfMachine fault, long change, long atMs) {
        long jumpMs = fault instanceof Fault.Skew skew ? skew.ms() : 0;
        for (MachineFault each : List.copyOf(ofMachines)) {
            if (each.fault().node() == fault.node()
                    && (fault.ends(each.fault())
                            || (fault instanceof Fault.Wipe
                                    && each.fault() instanceof Fault.Corrupt))) {
                ofMachines.remove(each);
                if (each.fault() instanceof Fault.Skew before) {
                    jumpMs += Math.min(0, each.jumpMs() + atMs - each.sinceMs()) - before.ms();
                }
            }
        }
        if (fault.end() != null || fault instanceof Fault.Corrupt || jumpMs < 0) {
            ofMachines.add(new MachineFault(fault, change, atMs, jumpMs));
        }
    }

    void received(Event.RequestReceived e) {
        if (RequestApi.of(e.api()) == RequestApi.JOIN_GROUP
                && joining.size() < SnapshotLimits.CLIENTS_MAX) {
            joining.put(e.clientId(), e.node());
        }
    }

    void answered(Event.ResponseSent e) {
        if (!injected.isEmpty()) {
            injected.values().removeIf(each -> e.atMs() - each.atMs() > INJECTED_KEPT_MS);
        }
        if (e.injected() && injected.size() < SnapshotLimits.CLIENTS_MAX) {
            injected.put(e.clientId(), e);
        }

        if (!joining.isEmpty() && RequestApi.of(e.api()) == RequestApi.JOIN_GROUP) {
            joining.remove(e.clientId());
        }
    }

    /// Removes the members from the joining clients once the join phase is over. That includes
    /// clients that are gone, and get no response.
    void groupChanged(Event.GroupChanged e) {
        if (GroupStep.of(e).state() != GroupState.PREPARING_REBALANCE) {
            e.members().forEach(member -> joining.remove(member.clientId()));
        }
    }

    void nodeEnded(int node) {
        joining.values().removeIf(each -> each == node);
        ofMachines.removeIf(each -> each.fault().node() == node && each.fault().end() == null);
        ofMachines.replaceAll(each ->
                each.fault().node() == node
                        ? new MachineFault(each.fault(), each.change(), each.sinceMs(), 0)
                        : each);
    }

    Obstacles view(Timeouts timeouts, Throttling throttling) {
        String minInSync = settings.ofBrokers(SettingsFold.MIN_INSYNC_REPLICAS, "1");
        if (!view.linkFaults().equals(faults)
                || !view.machineFaults().equals(ofMachines)
                || !view.joining().equals(joining)
                || !view.injected().equals(injected)
                || !view.throttling().equals(throttling)
                || !view.minInSync().equals(minInSync)
                || !view.timeouts().equals(timeouts)) {
            view =
                    new Obstacles(
                            List.copyOf(faults),
                            List.copyOf(ofMachines),
                            Collections.unmodifiableMap(new TreeMap<>(joining)),
                            minInSync,
                            timeouts,
                            Collections.unmodifiableMap(new TreeMap<>(injected)),
                            throttling);
        }
        return view;
    }
}
