package dev.vitrine.export.slide;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.run.LiveRun;

/// Records one cluster of a lesson, so that its steps can be replayed. Create it before the cluster
/// starts.
final class LessonRecording implements AutoCloseable {
    /// The maximum number of buffered events in one step. Beyond this, request events are dropped.
    private static final int EVENTS_MAX = 500_000;

    private final EventHub hub = new EventHub();
    private final Subscription events = hub.open(EVENTS_MAX);
    private final Recording recording = new Recording();
    private long dropped;

    /// The hub to which the cluster must send its events.
    EventHub hub() {
        return hub;
    }

    /// Also records the run's frames and ledger. Call it before a client starts.
    void follow(LiveRun run) {
        run.cluster().captureBytes(recording::add);
        run.workload().journal(recording::add);
    }

    /// Adds the events up to now.
    Recording upToNow() {
        recording.inOrder(events.dropped() == dropped);
        dropped = events.dropped();
        events.drain(recording::add);
        return recording;
    }

    Recording recording() {
        return recording;
    }

    @Override
    public void close() {
        events.close();
        recording.close();
    }
}
