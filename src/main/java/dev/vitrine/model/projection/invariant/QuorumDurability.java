package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.support.text.Message;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks whether the guarantees of the metadata quorum hold: each voter votes once per epoch, and
/// records that a majority has stored are kept. A voter flushes before it answers, so a power loss
/// does no harm. But a voter with a wiped disk has lost its votes and its log. The guarantees are
/// then suspended until that voter has applied all records that any node had applied. If records
/// were lost meanwhile, the guarantees do not return.
final class QuorumDurability implements Copyable {
    private final TreeSet<Integer> voters = new TreeSet<>();

    /// The offset that each wiped voter must still reach.
    private final Map<Integer, Long> wiped = new TreeMap<>();

    private long furthest = -1;
    private int lastWipedVoter = -1;
    private boolean lost;

    void accept(Event event) {
        switch (event) {
            case Event.NodeStarted e -> {
                if (e.controller()) {
                    voters.add(e.node());
                }
            }
            case Event.FaultInjected e -> {
                int node = Durability.wiped(e);
                if (voters.contains(node)) {
                    wiped.put(node, furthest);
                    lastWipedVoter = node;
                }
            }
            default -> {}
        }
    }

    /// Notes a node's progress after the applied record was checked. A wiped voter that has caught
    /// up no longer suspends the guarantees.
    void applied(int node, long offset) {
        furthest = Math.max(furthest, offset);
        Long needed = wiped.get(node);
        if (needed != null && offset >= needed) {
            wiped.remove(node);
        }
    }

    boolean promises() {
        return wiped.isEmpty() && !lost;
    }

    /// Ends the guarantees permanently, because applied records were replaced by other records.
    void lost() {
        lost = true;
    }

    Message whyNot() {
        return Message.of(
                "the disk of broker %s was wiped, and with it its votes and" + " its metadata log",
                lastWipedVoter);
    }
}
