package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RecordedMoment;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/// The moment of the run that the picture shows: the newest one, or an earlier one from the
/// recording.
public final class LatePicture {

    /// A smaller step of the cluster's time is not worth a read.
    private static final long STEP_MS_MIN = 12;

    /// Reads a moment of the recording.
    public interface Reader {

        /// Reads the moment at the time `ms`, with its number of events clamped to the two limits.
        CompletableFuture<RecordedMoment> read(long ms, long eventsMin, long eventsMax);
    }

    /// @param nowMs the engine's time
    /// @param recorded null for the newest moment
    public record Moment(Snapshot snapshot, long nowMs, @Nullable RecordedMoment recorded) {

        long events() {
            return snapshot.counters().events();
        }
    }

    private record Request(long ms, long eventsMin, long eventsMax) {}

    private Reader reader;
    private Moment newest = new Moment(Snapshot.EMPTY, 0, null);
    private Moment shown = newest;
    private boolean isLate;

    /// The time that the picture is to show. A read takes a while, so [#shown] lags behind this
    /// time.
    private double atMs;

    private @Nullable Request requested;

    /// The read that is under way; null for none.
    private @Nullable Request running;

    private boolean hasFailed;

    LatePicture(Reader reader) {
        this.reader = reader;
    }

    void setReader(Reader other) {
        reader = other;
    }

    void setNewest(Snapshot snapshot, long nowMs) {
        newest = new Moment(snapshot, nowMs, null);
    }

    Moment newest() {
        return newest;
    }

    Moment shown() {
        return shown;
    }

    boolean isLate() {
        return isLate;
    }

    double atMs() {
        return atMs;
    }

    double lateMs() {
        return newest.nowMs - atMs;
    }

    /// Whether a read is under way, and the shown moment is outside that read's range of events.
    boolean lacksEvents() {
        return running != null
                && (shown.events() < running.eventsMin || shown.events() > running.eventsMax);
    }

    boolean hasFailed() {
        return hasFailed;
    }

    void showNewest() {
        shown = newest;
        atMs = newest.nowMs;
        isLate = false;
        requested = null;
        running = null;
        hasFailed = false;
    }

    /// Requests the moment at the time `ms`, with its number of events clamped to the two limits.
    void show(double ms, long eventsMin, long eventsMax) {
        if (ms >= newest.nowMs && eventsMax >= newest.events()) {
            showNewest();
            return;
        }
        isLate = true;
        atMs = ms;
        Request next = new Request((long) ms, eventsMin, Math.min(eventsMax, newest.events()));
        boolean isNear =
                requested != null
                        && Math.abs(next.ms - requested.ms) < STEP_MS_MIN
                        && shown.events() >= eventsMin
                        && shown.events() <= eventsMax;
        if (running == null && !isNear) {
            read(next);
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal request may have replaced this one.
    private void read(Request request) {
        requested = request;
        running = request;
        var _ =
                reader.read(request.ms, request.eventsMin, request.eventsMax)
                        .whenComplete((moment, _) -> {
                            if (running == request) {
                                running = null;
                                hasFailed = moment == null;
                                if (moment != null) {
                                    shown =
                                            new Moment(
                                                    moment.snapshot(),
                                                    Math.max(moment.ms(), moment.snapshot().atMs()),
                                                    moment);
                                }
                            }
                        });
    }
}
