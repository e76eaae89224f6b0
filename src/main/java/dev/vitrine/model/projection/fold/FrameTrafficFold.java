package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Dates;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Swallowed;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Tracks the frames that are held in transit, the network faults, and the speed of the cluster's
/// time.
public final class FrameTrafficFold implements Copyable {
    /// How many dropped frames are kept; the oldest are removed.
    static final int SWALLOWED_MAX = 16;

    private final TreeMap<Long, Held> parked = new TreeMap<>();
    private final RingBuffer<Swallowed> swallowed = new RingBuffer<>(SWALLOWED_MAX);
    private final RingBuffer<Dates.Point> dates = new RingBuffer<>(Dates.POINTS_MAX);
    private Links faults = Links.CLEAR;
    private boolean paused;
    private int slowdown = 1;
    private FrameTraffic view = FrameTraffic.CLEAR;
    private boolean changed;

    /// Records the date with the current speed. A `DateChanged` event follows its `TimeChanged`
    /// event, so that speed is up to date.
    public void dateChanged(Event.DateChanged e) {
        dates.add(new Dates.Point(e.atMs(), e.dateMs(), paused ? 0 : slowdown));
        changed = true;
    }

    public void timeChanged(Event.TimeChanged e) {
        paused = e.paused();
        slowdown = e.slowdown();
        changed = true;
    }

    /// @param fault null for a fault that this release does not know
    public void faultInjected(@Nullable Fault fault) {
        if (fault instanceof Fault.OfLinks ofLinks) {
            try {
                faults = faults.with(ofLinks);
            } catch (IllegalStateException tooMany) {
                // Only a damaged recording has more faults than a cluster accepts.
                return;
            }
            changed = true;
        }
    }

    /// Whether the cluster's time is paused.
    public boolean isStill() {
        return paused;
    }

    /// @param client the name of the connection's client; empty for a node or an unknown client
    public void parked(Event.FrameParked e, String client) {
        Held before = parked.get(e.frame());
        parked.put(
                e.frame(),
                new Held(
                        e.frame(),
                        e.node(),
                        e.connection(),
                        e.from(),
                        e.to(),
                        e.toController(),
                        e.apiKey(),
                        e.correlationId(),
                        e.isAnswer(),
                        e.bytes(),
                        before == null ? e.atMs() : before.sinceMs(),
                        e.untilMs(),
                        client));
        changed = true;
    }

    /// Describes a frame with its sender and receiver: `PRODUCE #17 of checkout to broker 2`.
    public Message text(long frame) {
        Held waits = parked.get(frame);
        if (waits == null) {
            return Message.of("frame #%s", frame);
        }
        return Message.of(
                waits.isAnswer() ? "the answer to %s #%s of %s to %s" : "%s #%s of %s to %s",
                Fault.apiName(waits.apiKey()),
                frame,
                end(waits.from(), waits),
                end(waits.to(), waits));
    }

    private static Message end(int end, Held frame) {
        if (end != Event.OUTSIDE) {
            return Message.of("broker %s", end);
        }
        return frame.client().isEmpty() ? Message.of("a client") : Message.plain(frame.client());
    }

    /// @return the frame if it was lost; empty if it was delivered or is unknown
    public Optional<Held> movedOn(Event.FrameMovedOn e) {
        Held frame = parked.remove(e.frame());
        if (e.way() == Event.Way.SWALLOWED && frame != null) {
            swallowed.add(new Swallowed(frame, e.atMs(), FaultText.isByHand(e.why())));
        }
        changed = true;
        return e.way() == Event.Way.DELIVERED ? Optional.empty() : Optional.ofNullable(frame);
    }

    /// Removes the frames that waited at a node that has ended, and returns them.
    public List<Held> nodeEnded(int node) {
        List<Held> lost = parked.values().stream().filter(each -> each.node() == node).toList();
        changed |= parked.values().removeIf(each -> each.node() == node);
        return lost;
    }

    public FrameTraffic view() {
        if (changed) {
            List<Held> first = parked.values().stream().limit(SnapshotLimits.PARKED_MAX).toList();
            int more = parked.size() - first.size();
            view =
                    new FrameTraffic(
                            paused,
                            slowdown,
                            first,
                            more,
                            swallowed.view(),
                            new Dates(dates.view()),
                            faults);
            changed = false;
        }
        return view;
    }
}
