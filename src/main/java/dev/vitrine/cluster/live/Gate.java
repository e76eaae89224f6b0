package dev.vitrine.cluster.live;

import dev.vitrine.engine.event.Event.Way;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Lets the frames of one connection pass in one direction, or holds them back while a fault or a
/// pause requires it. Frames keep their order: one that waits also holds back those behind it.
///
/// Frames that pass at once are not recorded here. Belongs to the node's thread.
final class Gate {
    /// The most frames that are handled one by one. Further frames wait until these have passed.
    static final int WAITING_MAX = 256;

    /// The shortest delay of a frame while the time is slowed down. Without it the cluster would
    /// seem to stand still between messages that nobody sees.
    static final int SLOW_MOTION_MS = 1;

    private static final long HELD = -1;

    /// Describes the frames of the gate, and reports what happens to them.
    interface Owner {
        /// Describes a frame by its first bytes.
        FrameInfo infoOf(ByteBuffer frame);

        /// A new number for a frame that waits.
        long nextFrame();

        /// Keeps the bytes of a frame that waits, so that the user can look at them.
        void keep(FrameInfo info, ByteBuffer frame);

        /// The length of a delay for one frame.
        int chosen(Fault.Delay delay);

        void emit(Held frame, FrameInfo info, long untilMs);

        void emit(Held frame, Way way, String why);
    }

    /// What faults need to know of a frame.
    ///
    /// @param from the sender
    /// @param isAnswer whether it is the response to a request in the other direction
    record FrameInfo(
            LinkEnd from,
            LinkEnd to,
            boolean toController,
            int apiKey,
            int correlationId,
            boolean isAnswer,
            int bytes) {
        /// The end that sent the request.
        LinkEnd asker() {
            return isAnswer ? to : from;
        }

        LinkEnd asked() {
            return isAnswer ? from : to;
        }
    }

    /// What holds frames back: the faults of links, and the cluster's time.
    ///
    /// @param paused whether the time is paused, so that no frame is received
    /// @param slow whether each frame takes at least [#SLOW_MOTION_MS]
    record Conditions(Links links, boolean paused, boolean slow, long nowMs) {
        boolean areClear() {
            return links.letAllPass() && !paused && !slow;
        }

        /// For a connection where the other end applies the faults and the delays.
        Conditions withoutLinkFaults() {
            return new Conditions(Links.CLEAR, paused, false, nowMs);
        }

        /// For outgoing frames: a pause holds frames back where they are received.
        Conditions withoutPause() {
            return paused ? new Conditions(links, false, slow, nowMs) : this;
        }
    }

    /// A frame that arrived while something held frames back.
    static final class Held {
        private final FrameInfo info;
        private final @Nullable String droppedBy;
        private long dueMs;

        /// Whether the user has delivered it: then neither faults nor a pause hold it back.
        private boolean isFree;

        /// 0 until it has been reported.
        private long number;

        private long reportedUntilMs;

        private Held(FrameInfo info, long dueMs, @Nullable String droppedBy) {
            this.info = info;
            this.dueMs = dueMs;
            this.droppedBy = droppedBy;
        }

        long number() {
            return number;
        }
    }

    private final Owner owner;
    private final List<Held> waiting = new ArrayList<>();

    Gate(Owner owner) {
        this.owner = owner;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Records the frames that wait, and reports those that cannot pass at once.
    void look(Iterable<ByteBuffer> frames, Conditions conditions) {
        if (conditions.areClear() && waiting.isEmpty()) {
            return;
        }
        int index = 0;
        long untilMs = 0;
        for (ByteBuffer frame : frames) {
            if (index == WAITING_MAX) {
                return;
            }
            if (index == waiting.size()) {
                waiting.add(arrived(frame, conditions));
            }
            Held each = waiting.get(index++);
            untilMs = later(untilMs, untilMs(each, conditions));
            if (untilMs != 0 && (each.number == 0 || each.reportedUntilMs != untilMs)) {
                if (each.number == 0) {
                    each.number = owner.nextFrame();
                    owner.keep(each.info, frame);
                }
                each.reportedUntilMs = untilMs;
                owner.emit(each, each.info, untilMs);
            }
        }
    }

    private Held arrived(ByteBuffer frame, Conditions conditions) {
        FrameInfo info = owner.infoOf(frame);
        Links links = conditions.links;
        Fault.Drop drop = links.drop(info.apiKey, info.from, info.to, info.toController);
        Fault.Delay delay = links.delay(info.apiKey, info.from, info.to, info.toController);
        long ms = delay == null ? 0 : owner.chosen(delay);
        if (conditions.slow) {
            ms = Math.max(ms, SLOW_MOTION_MS);
        }
        return new Held(info, conditions.nowMs + ms, drop == null ? null : drop.text());
    }

    /// When a frame may pass if it is the first: 0 for at once, [#HELD] for when a user or a repair
    /// releases it.
    private static long untilMs(Held frame, Conditions conditions) {
        if (!frame.isFree) {
            FrameInfo info = frame.info;
            if (conditions.paused
                    || conditions.links.isHeld(
                            info.apiKey,
                            info.asker(),
                            info.asked(),
                            info.toController,
                            info.isAnswer)) {
                return HELD;
            }
        }
        return conditions.nowMs >= frame.dueMs ? 0 : frame.dueMs;
    }

    private static long later(long one, long other) {
        return one == HELD || other == HELD ? HELD : Math.max(one, other);
    }

    /// Whether a frame may pass when those before it have passed.
    boolean mayPass(int index, Conditions conditions) {
        if (index >= waiting.size()) {
            return waiting.isEmpty();
        }
        Held frame = waiting.get(index);
        return frame.droppedBy == null && untilMs(frame, conditions) == 0;
    }

    /// Whether the user has delivered the first frame.
    boolean isHeadFree() {
        return !waiting.isEmpty() && waiting.getFirst().isFree;
    }

    /// The fault that drops the first frame now; null when there is none.
    @Nullable String faultDroppingHead(Conditions conditions) {
        if (waiting.isEmpty()) {
            return null;
        }
        Held head = waiting.getFirst();
        return head.droppedBy != null && untilMs(head, conditions) == 0 ? head.droppedBy : null;
    }

    /// When the first frame continues by itself; `Long.MAX_VALUE` when it does not, or may pass
    /// now.
    long dueMs(Conditions conditions) {
        if (waiting.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long untilMs = untilMs(waiting.getFirst(), conditions);
        return untilMs == HELD || untilMs == 0 ? Long.MAX_VALUE : untilMs;
    }

    /// The first frames of the queue have passed.
    void passed(int count) {
        for (int i = 0; i < count && !waiting.isEmpty(); i++) {
            Held gone = waiting.removeFirst();
            if (gone.number != 0) {
                owner.emit(gone, Way.DELIVERED, "");
            }
        }
    }

    /// The connection is closed, and all frames that waited are lost.
    ///
    /// @param droppedBy the fault that dropped the first frame, if that is the reason; else null
    void broke(@Nullable String droppedBy) {
        for (Held each : waiting) {
            if (droppedBy != null && each == waiting.getFirst()) {
                if (each.number == 0) {
                    each.number = owner.nextFrame();
                    owner.emit(each, each.info, HELD);
                }
                owner.emit(each, Way.SWALLOWED, droppedBy);
            } else if (each.number != 0) {
                owner.emit(each, Way.LOST, "");
            }
        }
        waiting.clear();
    }

    // ---- commands of the user ------------------------------------------------------------------

    /// The number of the first frame here if it is held on a route; else 0.
    long heldOn(Route route, Conditions conditions) {
        if (waiting.isEmpty()) {
            return 0;
        }
        Held head = waiting.getFirst();
        FrameInfo info = head.info;
        boolean isOnIt =
                route.equals(Route.ALL)
                        || route.holds(
                                info.apiKey,
                                info.asker(),
                                info.asked(),
                                info.toController,
                                info.isAnswer);
        return isOnIt && untilMs(head, conditions) != 0 ? head.number : 0;
    }

    /// The number of the first frame here; 0 when there is none, or when it was not reported.
    long headNumber() {
        return waiting.isEmpty() ? 0 : waiting.getFirst().number;
    }

    /// Whether a frame waits here.
    boolean has(long number) {
        return waiting.stream().anyMatch(each -> each.number == number);
    }

    /// Delivers a frame at a time, whatever holds it.
    ///
    /// @throws ClusterException when other frames wait before it, since a connection keeps its
    ///   order
    void free(long number, long dueMs) {
        Held head = head(number);
        head.isFree = true;
        head.dueMs = dueMs;
    }

    private Held head(long number) {
        Held head = waiting.getFirst();
        if (head.number != number) {
            throw new ClusterException(
                    "frame #"
                            + number
                            + " waits behind frame #"
                            + head.number
                            + " on its connection");
        }
        return head;
    }

    /// Checks that a frame is the first here.
    ///
    /// @throws ClusterException when other frames wait before it, since a connection keeps its
    ///   order
    void checkFirst(long number) {
        head(number);
    }
}
