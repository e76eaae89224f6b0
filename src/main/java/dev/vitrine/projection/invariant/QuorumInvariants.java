package dev.vitrine.projection.invariant;

import dev.vitrine.event.Event;
import dev.vitrine.projection.snapshot.Subject;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Invariants of the metadata quorum.
final class QuorumInvariants {
    /// Epochs, and offsets of the metadata log, that are remembered for comparison.
    static final int REMEMBERED_MAX = 2_000;

    private QuorumInvariants() {}

    static List<InvariantCheck> all(QuorumDurability disks) {
        return List.of(new OneController(disks), new OneOrder(disks));
    }

    private static <V> void limit(NavigableMap<?, V> remembered) {
        if (remembered.size() > REMEMBERED_MAX) {
            remembered.pollFirstEntry();
        }
    }

    private static final class OneController extends InvariantCheck {
        private final QuorumDurability disks;
        private final NavigableMap<Integer, Integer> byEpoch = new TreeMap<>();

        OneController(QuorumDurability disks) {
            super(
                    "one-controller",
                    "an epoch has one active controller",
                    "The quorum never has two active controllers in the same epoch.");
            this.disks = disks;
        }

        @Override
        void accept(Event event) {
            if (event instanceof Event.ControllerActivated e) {
                if (!disks.promises()) {
                    byEpoch.clear();
                }
                Integer other = byEpoch.putIfAbsent(e.term(), e.node());
                require(
                        other == null || other == e.node(),
                        e.atMs(),
                        new Subject.OfNode(e.node()),
                        () ->
                                "epoch "
                                        + e.term()
                                        + " has two: node "
                                        + other
                                        + " and node "
                                        + e.node());
                limit(byEpoch);
            }
        }
    }

    private static final class OneOrder extends InvariantCheck {
        private final QuorumDurability disks;
        private final NavigableMap<Long, Applied> byOffset = new TreeMap<>();
        private final Map<Integer, Long> last = new TreeMap<>();

        private record Applied(int node, int epoch, String text) {}

        OneOrder(QuorumDurability disks) {
            super(
                    "one-order",
                    "metadata is applied in one order",
                    "All nodes apply the same records of the metadata log in the same order.");
            this.disks = disks;
        }

        @Override
        void accept(Event event) {
            switch (event) {
                case Event.NodeStarted e -> last.remove(e.node());
                case Event.FaultInjected e -> {
                    if (Durability.wiped(e) >= 0 && !disks.promises()) {
                        exempt(
                                e.atMs(),
                                new Subject.OfNode(Durability.wiped(e)),
                                "metadata is not compared for now, because " + disks.whyNot());
                    }
                }
                case Event.MetadataApplied e -> applied(e);
                default -> {}
            }
        }

        private void applied(Event.MetadataApplied e) {
            Long before = last.put(e.node(), e.offset());
            Applied first = byOffset.get(e.offset());
            if (first == null && (byOffset.isEmpty() || e.offset() > byOffset.firstKey())) {
                byOffset.put(e.offset(), new Applied(e.node(), e.term(), e.words()));
                limit(byOffset);
            }
            boolean inOrder = before == null || e.offset() > before;
            boolean same =
                    first == null || (first.epoch == e.term() && first.text.equals(e.words()));
            if (!same && !disks.promises()) {
                disks.lost();
                byOffset.put(e.offset(), new Applied(e.node(), e.term(), e.words()));
                return;
            }
            disks.applied(e.node(), e.offset());
            require(
                    inOrder && same,
                    e.atMs(),
                    new Subject.OfNode(e.node()),
                    () ->
                            "node "
                                    + e.node()
                                    + " applied offset "
                                    + e.offset()
                                    + (inOrder ? "" : " after offset " + before)
                                    + (same || first == null
                                            ? ""
                                            : ", '"
                                                    + e.words()
                                                    + "', where node "
                                                    + first.node
                                                    + " has '"
                                                    + first.text
                                                    + "'"));
        }
    }
}
