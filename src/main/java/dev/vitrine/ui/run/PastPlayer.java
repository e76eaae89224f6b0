package dev.vitrine.ui.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.stream.Stream;

/// Plays the past: at its real speed, or slowly through the moments of one change. It only reads
/// the recording, so the cluster and outside programs go on as before. On the JavaFX thread.
public final class PastPlayer {
    /// How many times slower than the cluster a replay is.
    private static final long SLOWER = 4;

    /// The minimum and the maximum playing time from one moment to the next, however long the
    /// interval was in the cluster.
    private static final long LEG_MS_MIN = 1_200;

    private static final long LEG_MS_MAX = 3_000;

    /// How much of the cluster's time a replay shows before its first moment and after its last
    /// one.
    private static final long BEFORE_MS = 300;

    private static final long AFTER_MS = 700;

    /// The maximum time that one frame advances, so that the picture does not jump after a slow
    /// frame.
    private static final long FRAME_MS_MAX = 250;

    /// How far the past is played ahead of the picture of an episode.
    private static final long AHEAD_MS = 2_500;

    private record Leg(long fromMs, long toMs, long lastsMs) {}

    private final TimeTravel travel;
    private final Deque<Leg> legs = new ArrayDeque<>();
    private boolean isPlaying;
    private boolean returnsToLive;
    private long inLegMs;
    private long shownMs;
    private long lastFrameMs;

    PastPlayer(TimeTravel travel) {
        this.travel = travel;
    }

    /// False as soon as the user has chosen another moment.
    public boolean isPlaying() {
        return isPlaying && travel.pastMs().equals(OptionalLong.of(shownMs));
    }

    public boolean isReplaying() {
        return isPlaying() && !legs.isEmpty();
    }

    /// Plays from the shown moment, or stops. If an ended run is shown at its end, it plays from
    /// its beginning.
    public void toggle() {
        boolean starts = !isPlaying() && travel.isPast();
        legs.clear();
        isPlaying = starts;
        if (starts) {
            long fromMs = travel.pastMs().orElseThrow();
            show(
                    fromMs >= travel.recording().lastMs() && !isOfLiveRun()
                            ? travel.recording().firstMs()
                            : fromMs);
        }
    }

    /// Replays these moments slowly enough to see each one. Returns to the present afterwards, if
    /// the present was shown before.
    ///
    /// @param moments in the cluster's time; at least one
    public void replay(SortedSet<Long> moments) {
        returnsToLive = !travel.isPast() || (isReplaying() && returnsToLive);
        legs.clear();
        long fromMs = moments.first() - BEFORE_MS;
        for (long toMs :
                Stream.concat(moments.stream(), Stream.of(moments.last() + AFTER_MS)).toList()) {
            legs.add(
                    new Leg(
                            fromMs,
                            toMs,
                            Math.clamp((toMs - fromMs) * SLOWER, LEG_MS_MIN, LEG_MS_MAX)));
            fromMs = toMs;
        }
        inLegMs = 0;
        isPlaying = true;
        show(legs.getFirst().fromMs);
    }

    /// @param frameMs the pulse's time
    void frame(long frameMs) {
        long passedMs = Math.clamp(frameMs - lastFrameMs, 0, FRAME_MS_MAX);
        lastFrameMs = frameMs;
        isPlaying = isPlaying();
        if (isPlaying && !legs.isEmpty()) {
            replayFor(passedMs);
        } else if (isPlaying && travel.episodes().isBehind()) {
            stayAhead();
        } else if (isPlaying && shownMs >= travel.recording().lastMs()) {
            end(isOfLiveRun());
        } else if (isPlaying) {
            show(shownMs + passedMs);
        }
    }

    /// Keeps the played time ahead of an episode's picture, because the episode needs to know its
    /// next phases. It advances in long steps, so that the two reads of the recording do not
    /// disturb each other.
    private void stayAhead() {
        long pictureMs = travel.episodes().shown().nowMs();
        if (shownMs < pictureMs + AHEAD_MS / 2) {
            show(pictureMs + AHEAD_MS);
        }
    }

    private void replayFor(long passedMs) {
        inLegMs += passedMs;
        if (inLegMs >= legs.getFirst().lastsMs) {
            inLegMs = 0;
            legs.removeFirst();
        }
        Leg leg = legs.peekFirst();
        if (leg == null) {
            end(returnsToLive);
        } else {
            show(leg.fromMs + (leg.toMs - leg.fromMs) * inLegMs / leg.lastsMs);
        }
    }

    private boolean isOfLiveRun() {
        return !travel.isOver() && travel.branches().shown() == travel.branches().running();
    }

    private void end(boolean goesLive) {
        isPlaying = false;
        if (goesLive) {
            travel.goLive();
        }
    }

    private void show(long ms) {
        if (!travel.pastMs().equals(OptionalLong.of(ms))) {
            travel.goTo(ms);
        }
        shownMs = travel.pastMs().orElseThrow();
    }
}
