package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Timeline.Flow;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts requests by node, in intervals of [SnapshotLimits#FLOW_MS].
final class RequestRateFold implements Copyable {
    private final RingBuffer<Flow> done = new RingBuffer<>(SnapshotLimits.FLOWS_MAX);
    private final Map<Integer, Counts> current = new TreeMap<>();
    private long fromMs;

    private static final class Counts implements Copyable {
        int ofClients;
        int ofNodes;
        int errors;
    }

    void requested(int node, boolean ofNode, long atMs) {
        Counts counts = at(node, atMs);
        if (ofNode) {
            counts.ofNodes++;
        } else {
            counts.ofClients++;
        }
    }

    void failed(int node, long atMs) {
        at(node, atMs).errors++;
    }

    /// The node's counters for the current interval. Events of several nodes arrive slightly out of
    /// order, so a late event counts in the current interval.
    private Counts at(int node, long atMs) {
        long start = atMs - Math.floorMod(atMs, SnapshotLimits.FLOW_MS);
        if (start > fromMs) {
            current.forEach((of, counts) ->
                    done.add(
                            new Flow(fromMs, of, counts.ofClients, counts.ofNodes, counts.errors)));
            current.clear();
            fromMs = start;
        }
        return current.computeIfAbsent(node, absent -> new Counts());
    }

    /// The counts of the completed intervals, without the current interval.
    List<Flow> view() {
        return done.view();
    }
}
