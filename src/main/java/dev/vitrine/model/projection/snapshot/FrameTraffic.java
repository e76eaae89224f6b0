package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// The pace of time, and the frames that wait in transit.
///
/// @param paused whether the time stands still
/// @param slowdown how many wall clock seconds a second takes while it runs
/// @param waiting the frames that wait, the one that has waited longest first, at most
///   [SnapshotLimits#PARKED_MAX]
/// @param more how many more frames wait
/// @param swallowed the frames that were dropped last, oldest first, at most
///   `FrameTrafficFold.SWALLOWED_MAX`
/// @param dates the wall clock dates
/// @param faults the faults of links that are in effect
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

    /// A frame that waits in transit. An end is a node's number or [Event#OUTSIDE].
    ///
    /// @param frame its number
    /// @param node where it waits
    /// @param connection of that node
    /// @param apiKey Kafka's number of the API; -1 when it is not known
    /// @param isAnswer whether it is a response
    /// @param sinceMs when it arrived there
    /// @param untilMs when it continues by itself; -1 when it does not
    /// @param client the client at its one end; empty when both are nodes, and for a client that
    ///   has not sent its id yet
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
        private boolean isWith(Held other) {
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

    /// The frames that a fault holds. While the time stands still, all others are held, too. They
    /// are sorted by their ends and their API, because they arrive in any order.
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

    /// The frame of that number; null when it does not wait, or is only counted.
    public @Nullable Held frame(long number) {
        for (Held each : waiting) {
            if (each.frame() == number) {
                return each;
            }
        }
        return null;
    }

    /// The first frame of the queue in which another one waits; null when that one is the first.
    /// Those of a connection keep their order.
    public @Nullable Held first(Held of) {
        for (Held each : waiting) {
            if (each.frame() < of.frame() && each.isWith(of)) {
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
