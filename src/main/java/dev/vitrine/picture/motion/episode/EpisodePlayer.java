package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.scene.ShownPhase;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Gives each phase of an episode its time on the screen. The cluster never waits: the picture
/// falls behind, shows moments from the recording, and catches up after the episode.
///
/// ```text
/// a phase:  its message travels ──► the result of its events ──► on to the next phase
///           (the moment before)     (slower than the cluster)
/// ```
///
/// One thread calls [#frame] for each frame, and [#take] for each new snapshot.
public final class EpisodePlayer {

    /// The picture jumps to the newest state when it lags by more than this.
    private static final long LATE_MS_MAX = 60_000;

    /// The minimum time for which a sentence is shown.
    public static final long SENTENCE_MS_MIN = 2_000;

    /// The events of a phase are shown together if they happened within this time.
    private static final long TOGETHER_MS = 600;

    /// Between two episodes, the picture jumps over a longer gap instead of fast-forwarding.
    private static final long CATCH_UP_MS_MAX = 3_000;

    /// Replaces `CATCH_UP_MS_MAX` while the cluster's time stands still.
    private static final long STANDING_CATCH_UP_MS_MAX = 20_000;

    /// Nobody notices a jump of this length.
    private static final long UNNOTICED_MS = 250;

    private static final double FAST = 3;
    private static final double SLOW = 0.25;

    /// An episode that begins within this time after a user's action counts as its result.
    private static final long ANSWER_MS = 2_000;

    /// Which episodes are played in slow motion.
    public enum SlowMotion {
        /// The first episode of each kind.
        FIRST,
        ALWAYS,
        NEVER
    }

    /// The window's callbacks, which decide whether and when an episode is played.
    public interface Screen {

        /// Plays no episode.
        Screen NONE = _ -> false;

        /// Whether the phases of an episode are shown at all.
        boolean plays(Episode episode);

        /// Whether an episode may begin. False while travelling records or a sentence need more
        /// time.
        default boolean isReady() {
            return true;
        }
    }

    private final LatePicture picture;
    private Screen screen = Screen.NONE;
    private final Set<Episode.Kind> seenSlowly = EnumSet.noneOf(Episode.Kind.class);
    private SlowMotion slowMotion = SlowMotion.FIRST;

    /// The phase on the screen; null between two episodes.
    private @Nullable Cue cue;

    private PhaseTimes times = PhaseTimes.quick(false);
    private @Nullable PhaseText text;
    private long inPhaseMs;
    private long inEpisodeMs;
    private boolean isSlow;
    private boolean isReplay;
    private boolean isPaused;

    /// The episode that was played last; -1 for none.
    private long lastId = -1;

    /// The episode that the user has skipped; -1 for none.
    private long skippedId = -1;

    /// The number of events that the picture has passed. Phases that begin within them are not
    /// played any more.
    private long passed;

    /// How long the next episode has waited for the screen.
    private long waitedMs;

    private long frameMs;
    private long actedAtMs = Long.MIN_VALUE / 2;

    public EpisodePlayer(LatePicture.Reader reader) {
        this.picture = new LatePicture(reader);
    }

    public void setScreen(Screen other) {
        screen = other;
    }

    public void setReader(LatePicture.Reader reader) {
        picture.setReader(reader);
    }

    public void setSlowMotion(SlowMotion choice) {
        slowMotion = choice;
    }

    /// Takes the newest state of the run.
    ///
    /// @param nowMs the engine's time
    public void take(Snapshot snapshot, long nowMs) {
        picture.setNewest(snapshot, nowMs);
        advance(0);
    }

    /// Takes a state that does not continue the last one, and shows it at once.
    public void jumpTo(Snapshot snapshot, long nowMs) {
        picture.setNewest(snapshot, nowMs);
        catchUp();
    }

    /// Resets the player for a new run, whose episodes reuse the ids.
    public void reset() {
        jumpTo(Snapshot.EMPTY, 0);
        lastId = -1;
        skippedId = -1;
    }

    /// Forgets the episode that was played last, unless it is still playing.
    public void forgetLast() {
        if (cue == null) {
            lastId = -1;
        }
    }

    /// Advances the playback by one frame.
    ///
    /// @param atMs the pulse's time
    /// @param isHeld whether the picture stands still
    public void frame(long atMs, boolean isHeld) {
        long passedMs = Math.clamp(atMs - frameMs, 0, UNNOTICED_MS);
        frameMs = atMs;
        if (!isHeld && !isPaused && !picture.lacksEvents()) {
            advance(passedMs);
        }
        if (picture.hasFailed() || (picture.lateMs() > LATE_MS_MAX && !isReplay && !isPaused)) {
            catchUp();
        }
    }

    /// Ends the episode on the screen, and shows the newest state.
    public void skip() {
        if (cue != null) {
            skippedId = cue.episode().id();
        }
        catchUp();
    }

    /// Jumps to the newest state, because the user acts on the cluster and must see its present
    /// state.
    public void act() {
        actedAtMs = frameMs;
        catchUp();
        forgetLast();
    }

    /// Whether the user has just acted.
    public boolean isAnswering() {
        return frameMs - actedAtMs < ANSWER_MS;
    }

    private void catchUp() {
        cue = null;
        isReplay = false;
        isPaused = false;
        isSlow &= !picture.isLate();
        picture.showNewest();
        passed = picture.shown().events();
    }

    /// Pauses or resumes the phase on the screen. Does nothing between two episodes.
    public void setPaused(boolean pauses) {
        isPaused = pauses && cue != null;
    }

    /// Shows an episode again in slow motion, from one of its phases on.
    public void replay(long id, int index) {
        find(id).filter(each -> index < each.phases().size())
                .ifPresent(episode -> {
                    isReplay = true;
                    isPaused = false;
                    isSlow = true;
                    inEpisodeMs = 0;
                    enter(new Cue(episode, index), true);
                    advance(0);
                });
    }

    private Optional<Episode> find(long id) {
        return picture.newest().snapshot().diagnostics().episodes().reversed().stream()
                .filter(each -> each.id() == id)
                .findFirst();
    }

    private void advance(long passedMs) {
        if (cue != null) {
            int index = cue.index();
            cue =
                    find(cue.episode().id())
                            .filter(each -> index < each.phases().size())
                            .map(each -> new Cue(each, index))
                            .orElse(null);
        }
        if (cue == null) {
            approach(passedMs);
        } else {
            play(cue, passedMs);
        }
    }

    private boolean isPlayed(Episode episode) {
        GroupView group = picture.newest().snapshot().group(episode.group());
        boolean isHidden =
                episode.kind() == Episode.Kind.ELECTION
                        && episode.phases().getFirst().moves().isEmpty();
        return !isHidden
                && episode.id() != skippedId
                && !isReplay
                && (group == null || group.hasConsumers())
                && screen.plays(episode);
    }

    /// Advances towards the next episode, or else towards the newest state.
    private void approach(long passedMs) {
        Snapshot newest = picture.newest().snapshot();
        Cue next = Cue.next(null, picture.newest(), passed, this::isPlayed).orElse(null);
        double goalMs = (double) (next == null ? picture.newest().nowMs() : next.atMs());
        boolean stands = newest.traffic().paused();
        double gapMs = goalMs - picture.atMs();
        boolean jumps =
                !picture.isLate()
                        || gapMs < UNNOTICED_MS
                        || gapMs > (stands ? STANDING_CATCH_UP_MS_MAX : CATCH_UP_MS_MAX);
        double ms =
                jumps ? goalMs : Math.min(goalMs, picture.atMs() + passedMs * (stands ? 1 : FAST));
        if (next == null) {
            picture.show(ms, picture.shown().events(), Long.MAX_VALUE);
            // An episode that is not played now must not be played later.
            passed =
                    newest.diagnostics().episodes().stream()
                            .mapToLong(each -> each.phases().getLast().first().events())
                            .reduce(passed, Math::max);
        } else if (ms >= goalMs && mayBegin(next)) {
            begin(next);
        } else {
            waitedMs += passedMs;
            picture.show(
                    ms,
                    picture.shown().events(),
                    Math.max(next.events() - 1, picture.shown().events()));
        }
    }

    private boolean mayBegin(Cue next) {
        return isAnswering()
                || (next.episode().id() == lastId && !isSlow)
                || waitedMs >= CATCH_UP_MS_MAX
                || screen.isReady();
    }

    private void begin(Cue first) {
        waitedMs = 0;
        Episode episode = first.episode();
        boolean resumes = episode.id() == lastId;
        if (!resumes) {
            isSlow =
                    slowMotion == SlowMotion.ALWAYS
                            || (slowMotion == SlowMotion.FIRST
                                    && first.index() == 0
                                    && isWorthSlowMotion(episode)
                                    && seenSlowly.add(episode.kind()));
        }
        inEpisodeMs = resumes ? SENTENCE_MS_MIN : 0;
        text = first.index() == 0 ? PhaseText.of(episode, picture.newest().snapshot()) : null;
        enter(first, false);
        play(first, 0);
    }

    /// False for a group's first member, which takes no partition from another, and for the failure
    /// of a mere follower, which needs no new leader.
    private boolean isWorthSlowMotion(Episode episode) {
        return switch (episode.kind()) {
            case FAILOVER -> !episode.phases().getFirst().moves().isEmpty();
            case RETURN -> true;
            case ELECTION -> false;
            case REBALANCE -> picture.shown().snapshot().hasMembers(episode.group());
        };
    }

    /// Makes a phase the current one, and sets its times and its sentence.
    ///
    /// @param goesBack whether the picture must first show the moment before the phase
    private void enter(Cue next, boolean goesBack) {
        Snapshot newest = picture.newest().snapshot();
        boolean hasLead =
                goesBack || (PhaseTimes.hasMessage(next.phase().step()) && !newest.isWatched());
        cue = next;
        lastId = next.episode().id();
        inPhaseMs = 0;
        if (isSlow) {
            text = PhaseText.of(next.episode(), next.phase(), newest);
            times = PhaseTimes.slow(hasLead, text);
        } else {
            times = PhaseTimes.quick(hasLead);
        }
        passed = next.events() - 1;
    }

    private void play(Cue current, long passedMs) {
        Phase phase = current.phase();
        inPhaseMs += passedMs;
        inEpisodeMs += passedMs;
        if (inPhaseMs < times.leadMs()) {
            picture.show((double) current.atMs(), passed, passed);
            return;
        }
        Episode.Mark result =
                phase.last().atMs() - current.atMs() <= TOGETHER_MS ? phase.last() : phase.first();
        passed = Math.max(passed, result.events());
        Cue next =
                Cue.next(
                                current,
                                picture.newest(),
                                Math.max(passed, picture.shown().events()),
                                this::isPlayed)
                        .orElse(null);
        boolean isOwn = next != null && next.episode().id() == current.episode().id();
        double goalMs = (double) (next == null ? picture.newest().nowMs() : next.atMs());
        long eventsMax = next == null ? Long.MAX_VALUE : Math.max(passed, next.events() - 1);
        double ms = Math.max(picture.atMs(), (double) result.atMs());
        long leftMs = times.stayMs() - inPhaseMs;
        if (inPhaseMs == 0 && next == null && goalMs - ms < UNNOTICED_MS) {
            // The newest state needs no read, so a click is answered at once.
            ms = goalMs;
        }
        ms =
                Math.min(
                        Math.max(goalMs, (double) result.atMs()),
                        ms + passedMs * speed(current, isOwn, goalMs - ms, leftMs));
        picture.show(ms, passed, eventsMax);
        if (leftMs > 0 || passedMs == 0) {
            return;
        }
        if (next != null && isOwn) {
            if (ms >= goalMs) {
                enter(next, false);
                play(next, 0);
            }
        } else if (inEpisodeMs >= SENTENCE_MS_MIN
                && (next != null || !expectsNextPhase(current.episode(), ms))) {
            end();
        }
    }

    /// Whether the episode's next phase is expected soon. False while the cluster's time stands
    /// still.
    private boolean expectsNextPhase(Episode episode, double ms) {
        boolean stands = !picture.isLate() && picture.newest().snapshot().traffic().paused();
        return !isReplay && !stands && episode.awaited() != null && !episode.isStuck((long) ms);
    }

    /// The milliseconds of the cluster that one millisecond on the screen shows.
    ///
    /// @param isEndKnown whether the next phase of the episode has happened already
    /// @param gapMs the cluster's time up to the end of the phase
    /// @param leftMs the time for which the phase must stay
    private double speed(Cue current, boolean isEndKnown, double gapMs, long leftMs) {
        if (leftMs <= 0) {
            return FAST;
        } else if (isEndKnown) {
            return Math.min(FAST, gapMs / leftMs);
        }
        Step step = current.phase().step();
        boolean isWait = step == Step.NO_HEARTBEAT || step == Step.MEMBER_IS_MISSED;
        return isSlow && !isWait && current.episode().awaited() != null ? SLOW : 1;
    }

    private void end() {
        if (isReplay) {
            catchUp();
        } else {
            cue = null;
            passed = Math.max(passed, picture.shown().events());
        }
    }

    /// The moment that the picture shows.
    public LatePicture.Moment shown() {
        return picture.shown();
    }

    /// Empty between two episodes.
    public Optional<ShownPhase> phase() {
        double sent = times.leadMs() == 0 ? 1 : Math.min(1, (double) inPhaseMs / times.leadMs());
        return Optional.ofNullable(cue)
                .map(it -> new ShownPhase(it.episode(), it.index(), sent, isSlow));
    }

    /// The sentence of the phase; in a quick episode, one sentence for all its phases. Empty if the
    /// usual sentence stays.
    public Optional<PhaseText> text() {
        return Optional.ofNullable(cue == null ? null : text);
    }

    /// The episode that is on the screen, or was last.
    public Optional<Episode> episode() {
        return lastId < 0 ? Optional.empty() : find(lastId);
    }

    /// Whether the picture has more to show, also if the cluster stands still.
    public boolean isBehind() {
        return picture.isLate() || (cue != null && inPhaseMs < times.stayMs());
    }

    public boolean isSlow() {
        return cue != null && isSlow;
    }

    public boolean isReplay() {
        return isReplay;
    }

    public boolean isPaused() {
        return isPaused;
    }
}
