package dev.vitrine.picture.playback;

import dev.vitrine.lesson.Pace;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.picture.scene.ShownPhase;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Moves a position forward, and gives each phase of an episode its time on the screen. A running
/// cluster never waits: the picture falls behind, and catches up after the episode.
///
/// ```text
/// a phase:  its messages travel, in turns ──► the result of its events ──► on to the next phase
///           (the moment before each)          (slower than the cluster)
/// ```
final class EpisodePlayer {
    /// Between two live episodes, the picture jumps over a longer gap instead of fast-forwarding.
    private static final long CATCH_UP_MS_MAX = 3_000;

    /// Replaces `CATCH_UP_MS_MAX` while the cluster's time stands still.
    private static final long STANDING_CATCH_UP_MS_MAX = 20_000;

    /// The longest time that an episode waits for the screen.
    private static final long WAIT_MS_MAX = 3_000;

    /// A live episode leaves slow motion when it is this far behind and has happened again.
    private static final long SLOW_LATE_MS_MAX = 20_000;

    /// A live episode that repeats the one before it is quick if it begins this late.
    private static final long REPEAT_LATE_MS_MAX = 4_000;

    /// Nobody notices a jump of this length.
    private static final long UNNOTICED_MS = 250;

    private static final double FAST = 3;
    private static final double SLOW = 0.25;

    /// The conditions of one advance.
    ///
    /// @param speed between two episodes, in the cluster's time for each unit of time on the
    ///   screen; [#LIVE] to follow the head
    /// @param isAtEnd whether the head stays where it is
    /// @param plays whether the screen wants an episode
    /// @param knowsCoordinators whether the viewer can understand what members ask about them
    /// @param pace of a script's step; null in free play
    /// @param isReady false while travelling records or a sentence need more time
    /// @param isAnswering whether the viewer has just acted, so that nothing should wait
    record Course(
            double speed,
            boolean isAtEnd,
            Predicate<Episode> plays,
            boolean knowsCoordinators,
            @Nullable Pace pace,
            boolean isReady,
            boolean isAnswering) {
        static final double LIVE = Double.POSITIVE_INFINITY;

        boolean isLive() {
            return speed == LIVE;
        }
    }

    private final Position position;
    private final EpisodePaces paces;
    private final Episodes episodes;

    /// The phase on the screen; null between two episodes.
    private @Nullable Cue cue;

    private PhaseTimes times = PhaseTimes.quick(0, false);
    private @Nullable PhaseText text;

    /// The cluster's time that the phase has reached.
    private double reachedMs;

    private long inPhaseMs;
    private long inEpisodeMs;
    private Pace pace = Pace.QUICK;
    private boolean isReplay;
    private boolean isPaused;

    /// Whether the viewer has paused, and now goes from phase to phase.
    private boolean isStepping;

    /// Whether the viewer has asked for the next phase.
    private boolean isReleased;

    /// The episode that was played last; -1 for none.
    private long lastId = -1;

    /// The episode that the viewer has skipped; -1 for none.
    private long skippedId = -1;

    /// The number of events that the picture has passed. Phases that begin within them are not
    /// played any more.
    private long passed;

    /// How long the next episode has waited for the screen.
    private long waitedMs;

    EpisodePlayer(Position position, EpisodePaces paces) {
        this.position = position;
        this.paces = paces;
        episodes = new Episodes(position);
    }

    /// Ends the episode on the screen. Later phases can still be played.
    ///
    /// @param events where the picture goes on
    void stopAt(long events) {
        cue = null;
        isReplay = false;
        setPaused(false);
        pace = position.isLate() ? Pace.QUICK : pace;
        passed = events;
    }

    /// Plays no more phases of the episode on the screen.
    void skip() {
        skippedId = cue == null ? skippedId : cue.episode().id();
    }

    /// Forgets the episode that was played last, unless it is still playing.
    void forgetLast() {
        lastId = cue == null ? -1 : lastId;
    }

    /// Lets a skipped episode play again, because the viewer has gone to another time.
    void forgetSkipped() {
        skippedId = -1;
    }

    /// Does nothing between two episodes.
    void setPaused(boolean pauses) {
        isPaused = pauses && cue != null;
        isStepping = false;
    }

    /// Shows an episode again in slow motion, from one of its phases on.
    ///
    /// @return false if the head does not have that phase
    boolean replay(long id, int index) {
        Optional<Cue> found = episodes.find(id, index);
        found.ifPresent(again -> {
            isReplay = true;
            inEpisodeMs = 0;
            setPaused(false);
            goBackTo(again);
        });
        return found.isPresent();
    }

    /// Pauses the phase that [#replay] has begun, at the moment when the messages of a turn arrive.
    ///
    /// @param turn -1 for the result of the phase
    void holdAt(int turn) {
        inPhaseMs = turn < 0 ? times.leadMs() : (turn + 1) * times.turnMs() - 1;
        setPaused(true);
    }

    /// Makes the way of a record known, so that [#replay] can show it.
    void follow(Episode way) {
        episodes.follow(way);
    }

    /// Goes on to the next phase as soon as that has happened, or ends the episode after its last.
    void next() {
        isReleased = true;
        stepIfPaused();
    }

    /// Shows the phase before again, or the first phase.
    void previous() {
        if (cue != null) {
            stepIfPaused();
            goBackTo(new Cue(cue.episode(), Math.max(0, cue.index() - 1)));
        }
    }

    private void stepIfPaused() {
        isStepping |= isPaused;
        isPaused = false;
    }

    private void goBackTo(Cue earlier) {
        pace = pace == Pace.WAIT ? pace : Pace.SLOW;
        enter(earlier, true);
    }

    /// @param screenMs the time on the screen since the last call
    void advance(long screenMs, Course course) {
        long passedMs = isPaused || position.lacksEvents() ? 0 : screenMs;
        episodes.setKnowsCoordinators(course.knowsCoordinators);
        Cue before = cue;
        if (before != null) {
            cue = episodes.find(before.episode().id(), before.index()).orElse(null);
            isReplay &= cue != null;
            if (cue != null && (!cue.phase().equals(before.phase()) || showsProgress(cue))) {
                renew(cue);
            }
        }
        if (cue == null) {
            approach(passedMs, course);
        } else {
            play(cue, passedMs, course);
        }
    }

    private @Nullable Cue after(@Nullable Cue current, long events, Course course) {
        return Cue.next(
                        current,
                        episodes.ofHead(),
                        events,
                        course.isLive()
                                ? OptionalLong.of(position.head().nowMs())
                                : OptionalLong.empty(),
                        each -> each.id() != skippedId && !isReplay && course.plays.test(each))
                .orElse(null);
    }

    /// Advances towards the next episode, or else towards the head.
    private void approach(long passedMs, Course course) {
        Moment head = position.head();
        Cue next = after(null, passed, course);
        double goalMs = (double) (next == null ? head.nowMs() : next.atMs());
        double ms = Math.min(goalMs, reach(goalMs, passedMs, course));
        long shownEvents = position.shown().events();
        if (next == null) {
            position.show(ms, shownEvents, Long.MAX_VALUE);
            // An episode that is not played now must not be played later.
            passed =
                    episodes.ofHead().stream()
                            .mapToLong(each -> each.phases().getLast().first().events())
                            .reduce(passed, Math::max);
        } else if (ms >= goalMs && mayBegin(next, course)) {
            begin(next, course);
        } else {
            waitedMs += ms >= goalMs ? passedMs : 0;
            position.show(ms, shownEvents, Math.max(next.events() - 1, shownEvents));
        }
    }

    /// The cluster's time that the picture can reach between two episodes.
    private double reach(double goalMs, long passedMs, Course course) {
        if (!course.isLive()) {
            return position.atMs() + passedMs * course.speed;
        }
        double gapMs = goalMs - position.atMs();
        boolean jumps =
                !position.isLate()
                        || gapMs < UNNOTICED_MS
                        || gapMs > (course.isAtEnd ? STANDING_CATCH_UP_MS_MAX : CATCH_UP_MS_MAX);
        return jumps ? goalMs : position.atMs() + passedMs * (course.isAtEnd ? 1 : FAST);
    }

    private boolean mayBegin(Cue next, Course course) {
        return course.isAnswering
                || course.isReady
                || waitedMs >= WAIT_MS_MAX
                || (next.episode().id() == lastId && pace == Pace.QUICK);
    }

    private void begin(Cue first, Course course) {
        Episode episode = first.episode();
        boolean resumes = episode.id() == lastId;
        if (!resumes) {
            pace = paces.of(episode, first.index() == 0 && isTypical(episode), course.pace);
            pace = pace == Pace.SLOW && isLateRepeat(first, course) ? Pace.QUICK : pace;
        }
        waitedMs = 0;
        inEpisodeMs = resumes ? SentenceTimer.SENTENCE_MS_MIN : 0;
        text = first.index() == 0 ? PhaseText.of(episode, position.head().snapshot()) : null;
        enter(first, false);
        play(first, 0, course);
    }

    /// False for a group's first member, which takes no partition from another, and for the failure
    /// of a mere follower, which needs no new leader.
    private boolean isTypical(Episode episode) {
        return switch (episode.kind()) {
            case FAILOVER -> !episode.phases().getFirst().moves().isEmpty();
            case RETURN, MOVE, RECORD -> true;
            case ELECTION -> false;
            case REBALANCE -> position.shown().snapshot().hasMembers(episode.group());
        };
    }

    /// Makes a phase the current one, and sets its times and its sentence.
    ///
    /// @param goesBack whether the picture must first show the moment before the phase
    private void enter(Cue next, boolean goesBack) {
        cue = next;
        lastId = next.episode().id();
        inPhaseMs = 0;
        isReleased = false;
        reachedMs = (double) next.atMs();
        passed = next.events() - 1;
        times = tell(next, Math.max(next.turns(), goesBack ? 1 : 0));
    }

    /// Sets the sentence of a phase, and returns the times that it needs.
    private PhaseTimes tell(Cue current, int turns) {
        Moment seen = showsProgress(current) ? position.shown() : position.head();
        if (isSlow() || showsProgress(current)) {
            PhaseText said = PhaseText.of(current.episode(), current.phase(), seen.snapshot());
            text = said;
            if (isSlow()) {
                return PhaseTimes.slow(turns, said);
            }
        } else if (text != null && current.episode().kind() == Episode.Kind.MOVE) {
            text = PhaseText.of(current.episode(), current.phase(), seen.snapshot());
        } else if (text != null) {
            text = text.withResultOf(current.phase());
        }
        return PhaseTimes.quick(
                turns, text != null && current.phase().detail() instanceof PhaseDetail.Standstill);
    }

    private static boolean showsProgress(Cue current) {
        return current.episode().kind() == Episode.Kind.MOVE
                && current.phase().step() == Step.COPYING;
    }

    /// Takes a phase that has got more messages while it is shown. They travel after the others.
    private void renew(Cue current) {
        PhaseTimes next = tell(current, Math.max(current.turns(), times.turns())).atSpeedOf(times);
        if (next.turns() > times.turns() && inPhaseMs > times.leadMs()) {
            inPhaseMs = times.leadMs();
            reachedMs = position.atMs();
            passed = Math.max(passed, position.shown().events());
        }
        times = next;
    }

    /// Shows a moment of the phase, unless the picture has passed it.
    private void showExactly(Cue current, Episode.Mark moment) {
        passed = Math.max(passed, moment.events());
        reachedMs = Math.max(reachedMs, (double) moment.atMs());
        if (current.isOfRecord()) {
            // The way may go on after the head.
            position.seek((long) reachedMs, passed, passed);
        } else {
            position.show(reachedMs, passed, passed);
        }
    }

    /// The way of a record jumps from phase to phase, however much time lies between them.
    private void restOnRecord(Cue current, long passedMs, Course course) {
        showExactly(current, current.result());
        if (inPhaseMs < times.stayMs() || waits() || (passedMs == 0 && !isReleased)) {
            return;
        }
        if (current.index() + 1 < current.episode().phases().size()) {
            Cue next = new Cue(current.episode(), current.index() + 1);
            enter(next, false);
            play(next, 0, course);
        } else {
            end();
        }
    }

    private void end() {
        cue = null;
        isReplay = false;
        isStepping = false;
        passed = Math.max(passed, position.shown().events());
    }

    private void play(Cue current, long passedMs, Course course) {
        inPhaseMs = Math.max(inPhaseMs + passedMs, isReleased ? times.stayMs() : 0);
        inEpisodeMs += passedMs;
        if (inPhaseMs < times.leadMs()) {
            Episode.Mark before = current.before((int) (inPhaseMs / times.turnMs()));
            // A late message must not take the picture past the beginning of another episode.
            Cue other = after(null, Math.max(passed, current.events()), course);
            showExactly(
                    current,
                    other == null || before.events() < other.events()
                            ? before
                            : new Episode.Mark(other.events() - 1, other.atMs()));
            return;
        } else if (current.isOfRecord()) {
            restOnRecord(current, passedMs, course);
            return;
        }
        Episode.Mark result = current.result();
        passed = Math.max(passed, result.events());
        Cue next = after(current, Math.max(passed, position.shown().events()), course);
        boolean isOwn = next != null && next.episode().id() == current.episode().id();
        double goalMs =
                (double)
                        Math.max(
                                result.atMs(),
                                next == null ? position.head().nowMs() : next.atMs());
        double ms = Math.max(position.atMs(), (double) result.atMs());
        long leftMs = times.stayMs() - inPhaseMs;
        // The head needs no read, so a click is answered at once.
        boolean showsHead = inPhaseMs == 0 && next == null && course.isLive() && !position.isLate();
        ms =
                showsHead || (isReleased && isOwn)
                        ? goalMs
                        : Math.min(
                                goalMs, ms + passedMs * speed(current, isOwn, goalMs - ms, leftMs));
        position.show(
                ms, passed, next == null ? Long.MAX_VALUE : Math.max(passed, next.events() - 1));
        if (leftMs > 0 || waits() || (passedMs == 0 && !isReleased)) {
            return;
        }
        if (next != null && isOwn) {
            if (ms >= goalMs) {
                hurryIfLate(next, course);
                enter(next, false);
                play(next, 0, course);
            }
        } else if ((isReleased || inEpisodeMs >= SentenceTimer.SENTENCE_MS_MIN)
                && (next != null || !expectsNextPhase(current.episode(), ms, course))) {
            end();
        }
    }

    private void hurryIfLate(Cue next, Course course) {
        Moment head = position.head();
        if (pace == Pace.SLOW
                && course.isLive()
                && !isReplay
                && !isStepping
                && head.nowMs() - next.atMs() > SLOW_LATE_MS_MAX
                && episodes.ofHead().stream().anyMatch(each -> repeats(each, next.episode()))) {
            pace = Pace.QUICK;
            text = PhaseText.of(next.episode(), head.snapshot());
        }
    }

    private boolean isLateRepeat(Cue first, Course course) {
        return course.isLive()
                && course.pace == null
                && position.head().nowMs() - first.atMs() > REPEAT_LATE_MS_MAX
                && episodes.find(lastId, 0)
                        .filter(last -> repeats(first.episode(), last.episode()))
                        .isPresent();
    }

    private static boolean repeats(Episode later, Episode episode) {
        return later.id() > episode.id()
                && later.kind() == episode.kind()
                && later.subjects().equals(episode.subjects());
    }

    private boolean expectsNextPhase(Episode episode, double ms, Course course) {
        return !isReplay
                && !(course.isAtEnd && !position.isLate())
                && episode.awaited() != null
                && !episode.isStuck((long) ms);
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
        boolean isWait =
                step == Step.NO_HEARTBEAT
                        || step == Step.MEMBER_IS_MISSED
                        || showsProgress(current);
        return isSlow() && !isWait && current.episode().awaited() != null ? SLOW : 1;
    }

    /// Null between two episodes.
    @Nullable ShownPhase phase() {
        double sent = times.turns() == 0 ? 1 : Math.min(1, (double) inPhaseMs / times.leadMs());
        return cue == null ? null : new ShownPhase(cue.episode(), cue.index(), sent, isSlow());
    }

    /// The sentence of the phase; in a quick episode, one sentence for all its phases. Null if the
    /// usual sentence stays.
    @Nullable PhaseText text() {
        return cue == null ? null : text;
    }

    /// Null before the first episode.
    @Nullable PhaseList phases() {
        if (cue != null) {
            return new PhaseList(
                    cue.episode(),
                    cue.index(),
                    isSlow(),
                    isPaused || isStepping,
                    false,
                    Math.min(1, (double) inPhaseMs / times.stayMs()));
        }
        return episodes.find(lastId, 0)
                .map(Cue::episode)
                .map(last ->
                        new PhaseList(
                                last, -1, false, false, last.isStuck(position.shown().nowMs()), 0))
                .orElse(null);
    }

    boolean isPlaying() {
        return cue != null;
    }

    /// Whether the phase on the screen stays, also if the cluster stands still.
    boolean hasMoreToShow() {
        return cue != null && (inPhaseMs < times.stayMs() || waits());
    }

    /// Whether the phase on the screen stays until the viewer goes on.
    boolean waits() {
        return cue != null && !isReleased && (pace == Pace.WAIT || isStepping || isPaused);
    }

    private boolean isSlow() {
        return pace != Pace.QUICK;
    }

    boolean isReplay() {
        return isReplay;
    }
}
