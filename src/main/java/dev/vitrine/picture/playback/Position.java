package dev.vitrine.picture.playback;

import org.jspecify.annotations.Nullable;

/// The moment of one cluster that the picture shows: the head, or an earlier one from the
/// recording. The head is the latest moment that the playback knows.
final class Position {
    /// A smaller step of the cluster's time is not worth a read.
    private static final long STEP_MS_MIN = 12;

    private record Request(long ms, long eventsMin, long eventsMax) {
        boolean covers(Moment moment) {
            return moment.events() >= eventsMin && moment.events() <= eventsMax;
        }
    }

    private final Source source;
    private Moment head = Moment.EMPTY;
    private Moment shown = head;
    private boolean isLate;

    /// The time that the picture is to show. A read takes a while, so [#shown] follows this time.
    private double atMs;

    private @Nullable Request requested;

    /// The read that is under way; null for none.
    private @Nullable Request running;

    /// The newest wish, which is read next.
    private @Nullable Request wanted;

    private boolean hasFailed;

    Position(Source source) {
        this.source = source;
    }

    void setHead(Moment next) {
        head = next;
    }

    Moment head() {
        return head;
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

    /// Whether the shown moment has too few or too many events, and a read will correct that.
    boolean lacksEvents() {
        return running != null && wanted != null && !wanted.covers(shown);
    }

    boolean isReading() {
        return running != null;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    void showHead() {
        shown = head;
        atMs = head.nowMs();
        isLate = false;
        requested = null;
        running = null;
        wanted = null;
        hasFailed = false;
    }

    /// Shows the moment at the time `ms`, with its number of events clamped to the two limits.
    void show(double ms, long eventsMin, long eventsMax) {
        if (ms >= head.nowMs() && eventsMax >= head.events()) {
            showHead();
            return;
        }
        Request next = new Request((long) ms, eventsMin, Math.min(eventsMax, head.events()));
        boolean isNear =
                requested != null
                        && Math.abs(next.ms - requested.ms) < STEP_MS_MIN
                        && next.covers(shown);
        isLate = true;
        atMs = ms;
        wanted = next;
        if (running == null && !isNear) {
            read(next);
        }
    }

    /// Shows exactly the recorded moment at a time, wherever the head is.
    void seek(long ms, long eventsMin, long eventsMax) {
        Request next = new Request(ms, eventsMin, eventsMax);
        isLate = true;
        atMs = ms;
        wanted = next;
        if (running == null && !next.equals(requested)) {
            read(next);
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal request may have replaced this one.
    private void read(Request request) {
        requested = request;
        running = request;
        var _ =
                source.read(request.ms, request.eventsMin, request.eventsMax)
                        .whenComplete((moment, _) -> {
                            if (running == request) {
                                running = null;
                                hasFailed = moment == null;
                                shown = moment == null ? shown : moment;
                            }
                        });
    }
}
