package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.run.RunSpan;

import org.jspecify.annotations.Nullable;

/// Where a playback stands in the recording, and whether it plays from there. While it plays, it
/// keeps the position's head ahead of the picture, because an episode needs its next phases.
final class Past {
    /// How far the head is read ahead. It is read again after half of this time.
    private static final long AHEAD_MS = 30_000;

    private final Side side;
    private long wantedMs;

    /// Whether the picture is to jump to [#wantedMs].
    private boolean isSeeking;

    private boolean isPlaying;
    private Speeds speeds = Speeds.constant(1);

    /// The span that is played; null to play on to the end of the run.
    private @Nullable RunSpan span;

    private boolean hasHead;
    private boolean isHeadPresent;
    private boolean isReadingHead;

    Past(Side side, long ms) {
        this.side = side;
        Recording recording = side.source.recording();
        long firstMs = recording.firstMs();
        wantedMs = Math.clamp(ms, firstMs, Math.max(firstMs, recording.lastMs()));
        isSeeking = true;
    }

    /// Plays a span from its beginning.
    static Past through(Side side, RunSpan span, Speeds speeds) {
        Past past = new Past(side, span.from().ms());
        past.wantedMs = span.from().ms();
        past.span = span;
        past.speeds = speeds;
        past.isPlaying = true;
        return past;
    }

    /// The time that is shown, or that is shown as soon as it is read.
    long atMs() {
        return isSeeking ? wantedMs : (long) side.position.atMs();
    }

    @Nullable RunSpan span() {
        return span;
    }

    boolean isPlaying() {
        return isPlaying;
    }

    void setPlaying(boolean plays) {
        isPlaying = plays;
    }

    boolean isSeeking() {
        return isSeeking;
    }

    double speed() {
        return speeds.at(side.position.atMs());
    }

    /// Moves the picture to the wanted time.
    ///
    /// @return whether it has just arrived
    boolean seek() {
        if (!isSeeking) {
            return false;
        }
        long events = span == null ? 0 : span.from().events();
        side.position.seek(wantedMs, events, span == null ? Long.MAX_VALUE : events);
        isSeeking = side.position.isReading();
        if (!isSeeking) {
            side.position.setHead(side.position.shown());
        }
        return !isSeeking;
    }

    private long endMs() {
        return span == null ? side.source.recording().lastMs() : span.to().ms();
    }

    /// Moves the head ahead if that is due.
    ///
    /// @return whether the picture can advance
    boolean readAhead() {
        Position position = side.position;
        long headMs = Math.min(endMs(), (long) position.atMs() + AHEAD_MS);
        isHeadPresent =
                headMs == endMs()
                        && span == null
                        && side.source.isLive()
                        && !side.source.recording().isFull();
        if (isHeadPresent) {
            position.setHead(side.present());
            hasHead = true;
        } else if (!isReadingHead
                && (!hasHead
                        || (!hasLastHead()
                                && position.head().nowMs() - position.atMs() < AHEAD_MS / 2))) {
            readHead(headMs);
        }
        return hasHead;
    }

    private void readHead(long ms) {
        long eventsMax = span == null ? Long.MAX_VALUE : span.to().events();
        long eventsMin = span == null ? 0 : ms == endMs() ? eventsMax : span.from().events();
        isReadingHead = true;
        var _ =
                side.source
                        .read(ms, eventsMin, eventsMax)
                        .whenComplete((moment, _) -> {
                            isReadingHead = false;
                            if (moment == null) {
                                isPlaying = false;
                            } else if (isPlaying) {
                                side.position.setHead(moment);
                                hasHead = true;
                            }
                        });
    }

    /// Whether the head is the end of what is played.
    boolean hasLastHead() {
        return isHeadPresent || (hasHead && side.position.head().nowMs() >= endMs());
    }
}
