package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// The speed of the cluster's time, and the frames that wait in transit.
///
/// @param paused whether the cluster's time is paused
/// @param slowdown wall clock seconds per second of the cluster's time while it runs
/// @param waiting the waiting frames, oldest first, at most [SnapshotLimits#PARKED_MAX]
/// @param more the number of further waiting frames
/// @param swallowed the most recently dropped frames, oldest first, at most
///   `FrameTrafficFold.SWALLOWED_MAX`
/// @param dates the mapping to wall clock time
/// @param faults the link faults that are in effect
public record FrameTraffic(
        boolean paused,
        int slowdown,
        List<Held> waiting,
        int more,
        List<Swallowed> swallowed,
        Dates dates,
        Links faults) {
    public static final FrameTraffic CLEAR =
            new FrameTraffic(false, 1, List.of(), 0, List.of(), Dates.NONE, Links.CLEAR);

    /// A frame that was dropped, together with its connection. Both ends see only a broken
    /// connection.
    ///
    /// @param frame its last state while it waited
    /// @param byHand whether the user dropped it, and not a fault of its link
    public record Swallowed(Held frame, long atMs, boolean byHand) {}

    /// A frame that waits in transit. `from` and `to` are each a node id or [Event#OUTSIDE].
    ///
    /// @param frame the frame's number
    /// @param node the node where it waits
    /// @param connection the connection's number at that node
    /// @param apiKey Kafka's API key; -1 when it is not known
    /// @param isAnswer whether it is a response
    /// @param sinceMs when it arrived there
    /// @param untilMs when it continues by itself; -1 if it waits until it is released
    /// @param client the client that sends or receives it; empty between two nodes, and for a
    ///   client that has not sent its id yet
    public record Held(
            long frame,
            int node,
            long connection,
            int from,
            int to,
            boolean toController,
            int apiKey,
            int correlationId,
            boolean isAnswer,
            int bytes,
            long sinceMs,
            long untilMs,
            String client) {
        /// Whether it waits until it is released.
        public boolean isHeld() {
            return untilMs < 0;
        }

        /// The end that sent the request.
        public LinkEnd asker() {
            return isAnswer ? receiver() : sender();
        }

        public LinkEnd asked() {
            return isAnswer ? sender() : receiver();
        }

        public LinkEnd sender() {
            return end(from);
        }

        public LinkEnd receiver() {
            return end(to);
        }

        private LinkEnd end(int node) {
            return node == Event.OUTSIDE ? NumberedName.endOf(client) : LinkEnd.of(node);
        }

        /// Whether it waits in the same queue: on the same connection, in the same direction.
        private boolean isInSameQueue(Held other) {
            return node == other.node
                    && connection == other.connection
                    && from == other.from
                    && to == other.to;
        }
    }

    /// How many of [#waiting] are held.
    public long held() {
        return waiting.stream().filter(Held::isHeld).count();
    }

    /// The frames that a fault holds, excluding frames that are held only because time is paused.
    /// They are sorted by client, sender, receiver and API, because they arrive in any order.
    public List<Held> heldByFaults() {
        return waiting.stream()
                .filter(each ->
                        each.isHeld()
                                && faults.isHeld(
                                        each.apiKey(),
                                        each.asker(),
                                        each.asked(),
                                        each.toController(),
                                        each.isAnswer()))
                .sorted(
                        Comparator.comparing(Held::client)
                                .thenComparingInt(Held::from)
                                .thenComparingInt(Held::to)
                                .thenComparingInt(Held::apiKey))
                .toList();
    }

    /// The waiting frame with that number; null if it does not wait, or is only counted in `more`.
    public @Nullable Held frame(long number) {
        for (Held each : waiting) {
            if (each.frame() == number) {
                return each;
            }
        }
        return null;
    }

    /// The head of the queue in which the frame `of` waits; null if `of` is the head. The frames of
    /// a connection keep their order.
    public @Nullable Held first(Held of) {
        for (Held each : waiting) {
            if (each.frame() < of.frame() && each.isInSameQueue(of)) {
                return each;
            }
        }
        return null;
    }

    /// The frame that has been held longest and can be delivered; null when none is held.
    public @Nullable Held oldestHeld() {
        for (Held each : waiting) {
            if (each.isHeld() && first(each) == null) {
                return each;
            }
        }
        return null;
    }
}
