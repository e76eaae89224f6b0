package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Invariants of the metadata quorum.
final class QuorumInvariants {
    /// The maximum number of epochs, and of metadata log offsets, that are kept for comparison.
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
                    Message.of("an epoch has one active controller"),
                    Message.of("The quorum never has two active controllers in the same epoch."));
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
                                Message.of(
                                        "epoch %s has two: node %s and node %s",
                                        e.term(), other, e.node()));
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
                    Message.of("metadata is applied in one order"),
                    Message.of(
                            "All nodes apply the same records of the metadata log in the"
                                    + " same order."));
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
                                Message.of(
                                        "metadata is not compared for now, because %s",
                                        disks.whyNot()));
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
                    () -> {
                        List<Object> values = new ArrayList<>(List.of(e.node(), e.offset()));
                        if (!inOrder) {
                            values.add(String.valueOf(before));
                        }
                        if (!same && first != null) {
                            values.addAll(List.of(e.words(), first.node, first.text));
                        }
                        return Message.of(
                                "node %s applied offset %s"
                                        + (inOrder ? "" : " after offset %s")
                                        + (same ? "" : ", '%s', where node %s has '%s'"),
                                values.toArray());
                    });
        }
    }
}
