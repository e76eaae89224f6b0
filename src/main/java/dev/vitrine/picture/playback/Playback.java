package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.episode.RecordWay;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.playback.EpisodePlayer.Course;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordWays;
import dev.vitrine.run.RunSpan;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Plays a run: takes its states, the time on the screen and the viewer's commands, and gives a
/// [Frame]. Live play, the time slider, *Back* and *Show that again* are positions and speeds of
/// this playback. One thread calls all methods.
///
/// ```text
/// the present ──┐
///               ├─► position ─► phase ─► travelling records ─► sentence ─► frame
/// the recording ┘
/// ```
public final class Playback {
    /// The picture jumps to the present when it is further behind, unless the viewer holds it.
    private static final long LATE_MS_MAX = 60_000;

    /// The most time that one frame advances, so that the picture does not jump after a slow frame.
    private static final long FRAME_MS_MAX = 250;

    /// What happens within this time after the viewer's action counts as its result.
    private static final long ANSWER_MS = 2_000;

    /// A live episode is left out if the recording takes longer to deliver a phase's moment. The
    /// lower limit holds while records come too fast to follow.
    private static final long READ_MS_MAX = 3_000;

    private static final long LOADED_READ_MS_MAX = 300;

    /// How much of the cluster's time a slow replay shows before its first moment and after its
    /// last one.
    private static final long BEFORE_MS = 300;

    private static final long AFTER_MS = 700;

    private final EpisodePaces paces;
    private Supplier<Direction> director = () -> Direction.NONE;
    private Side left;
    private @Nullable Side right;
    private EpisodePlayer episodes;
    private Composer composer;

    /// At most one of these two is set. Without both, the playback follows the present.
    private @Nullable Past past;

    private @Nullable FilmPosition film;

    /// Goes back to where the viewer was before a replay; null if there is none.
    private @Nullable Runnable afterReplay;

    /// Whether a clip has begun the way of its step's record.
    private boolean hasFollowed;

    private Frame frame = Frame.EMPTY;

    private Direction.Screen screen = Direction.Screen.NONE;
    private long pulseMs = DrawingInput.NO_PULSE;
    private long screenMs = DrawingInput.NO_PULSE;
    private long actedAtMs = Long.MIN_VALUE / 2;
    private long lackingMs;
    private long presentAgeMs;
    private boolean isClip;
    private boolean isHeld;
    private boolean reducesMotion;

    public Playback(Source source) {
        this(source, new EpisodePaces());
    }

    private Playback(Source source, EpisodePaces paces) {
        this.paces = paces;
        left = new Side(source);
        episodes = new EpisodePlayer(left.position, paces);
        composer = new Composer(left, episodes);
    }

    static Playback of(Clip clip, Direction direction, EpisodePaces paces) {
        Playback playback = new Playback(Source.of(clip.left()), paces);
        playback.isClip = true;
        playback.setDirector(() -> direction);
        playback.past = Past.through(playback.left, clip.span(), Speeds.constant(clip.speed()));
        if (clip.right() != null) {
            Side second = new Side(Source.of(clip.right()));
            RunSpan.Mark end = clip.span().to();
            second.position.seek(end.ms(), end.rightEvents(), end.rightEvents());
            second.setPresent(second.position.shown());
            playback.right = second;
        }
        return playback;
    }

    // ---- the run and the screen ----------------------------------------------------------------

    /// Starts over with another run, at its present or its end.
    public void open(Source source) {
        paces.beginRun();
        left = new Side(source);
        episodes = new EpisodePlayer(left.position, paces);
        composer = new Composer(left, episodes);

        right = null;
        frame = Frame.EMPTY;
        leavePast();
        if (!source.isLive()) {
            goTo(source.recording().lastMs());
        }
    }

    /// @param source a second cluster with the same time; null for none
    public void openRight(@Nullable Source source) {
        right = source == null ? null : new Side(source);
    }

    /// Takes the newest state of the running cluster.
    ///
    /// @param nowMs the cluster's time
    /// @param ageMs how far this state is behind the cluster
    public void take(Snapshot snapshot, long nowMs, long ageMs) {
        Moment before = left.present();
        Moment next = new Moment(snapshot, nowMs, null);
        left.setPresent(next);
        presentAgeMs = ageMs;
        if (left.source.isLive() && !isPast() && !continues(before, next)) {
            catchUp();
        }
    }

    /// Takes the newest state of the second cluster.
    public void takeRight(Snapshot snapshot) {
        if (right != null) {
            long nowMs = Math.max(left.present().nowMs(), snapshot.atMs());
            right.setPresent(new Moment(snapshot, nowMs, null));
        }
    }

    /// Whether a state follows the one before without a jump, so that its episodes can be played.
    private boolean continues(Moment before, Moment next) {
        // While the viewer steps through the time, each step is shown as it is.
        boolean isStepped =
                screen == Direction.Screen.FREE_PLAY
                        && next.snapshot().traffic().paused()
                        && !episodes.isPlaying()
                        && !left.position.isLate();
        return !isStepped
                && !before.snapshot().nodes().isEmpty()
                && next.events() >= before.events()
                && next.events() <= left.source.recording().size();
    }

    /// @param next is asked for each frame
    public void setDirector(Supplier<Direction> next) {
        director = next;
    }

    public void setSlowMotion(SlowMotion choice) {
        paces.choose(choice);
    }

    /// @param reduces whether no record travels. The phases remain
    public void setReducedMotion(boolean reduces) {
        reducesMotion = reduces;
    }

    /// @param holds whether the time on the screen stands still
    public void setHeld(boolean holds) {
        isHeld = holds;
    }

    /// Follows the next new record slowly from its producer to the acknowledgement.
    public void followNextRecord() {
        sides().forEach(side -> side.flow.followNextRecord());
    }

    /// Draws the next frame without the records that are still on their way.
    public void settle() {
        sides().forEach(Side::jump);
    }

    private List<Side> sides() {
        return right == null ? List.of(left) : List.of(left, right);
    }

    // ---- the viewer's commands: the time -------------------------------------------------------

    /// Shows the run at a time, limited to its first and last event. A running cluster without
    /// events has no past.
    public void goTo(long ms) {
        if (left.source.recording().size() > 0 || !left.source.isLive()) {
            enter(new Past(left, ms));
        }
    }

    /// Moves the shown time; a negative value goes back.
    public void goBy(long ms) {
        goTo(pastMs().orElse(left.source.recording().lastMs()) + ms);
    }

    private void enter(Past next) {
        leavePast();
        past = next;
        episodes.stopAt(0);
        episodes.forgetLast();
        episodes.forgetSkipped();
    }

    /// Shows the present. Does nothing if the run has ended.
    public void goLive() {
        if (left.source.isLive()) {
            if (isPast()) {
                settle();
            }
            leavePast();
            catchUp();
        }
    }

    private void leavePast() {
        past = null;
        film = null;
        afterReplay = null;
    }

    private void catchUp() {
        episodes.stopAt(left.present().events());
        sides().forEach(Side::showPresent);
        afterReplay = null;
    }

    /// Plays the past or a film from the shown moment, or stops there. An ended run that is shown
    /// at its end plays from its beginning.
    public void setPlaying(boolean plays) {
        Recording recording = left.source.recording();
        if (plays
                && past != null
                && past.span() == null
                && !left.source.isLive()
                && past.atMs() >= recording.lastMs()) {
            goTo(recording.firstMs());
        }
        if (film != null) {
            film.setPlaying(plays);
        } else if (past != null) {
            past.setPlaying(plays);
            episodes.setPaused(!plays);
        }
    }

    /// Replays these moments slowly enough to see each one, and then returns.
    ///
    /// @param moments in the cluster's time; at least one
    public void replay(SortedSet<Long> moments) {
        SortedSet<Long> stops = new TreeSet<>(moments);
        stops.addAll(List.of(moments.first() - BEFORE_MS, moments.last() + AFTER_MS));
        Runnable back = wayBack();
        RunSpan span = RunSpan.of(left.source.recording(), stops.first(), stops.last());
        enter(Past.through(left, span, Speeds.through(stops)));
        afterReplay = back;
    }

    private Runnable wayBack() {
        OptionalLong ms = pastMs();
        return afterReplay != null
                ? afterReplay
                : () -> ms.ifPresentOrElse(this::goTo, this::goLive);
    }

    /// Computes the film of a step of this run, with the present direction.
    ///
    /// @return completes on the playback's thread
    public CompletableFuture<Film> filmOf(RunSpan span) {
        Clip clip =
                Clip.ofStep(
                        left.source.recording(),
                        right == null ? null : right.source.recording(),
                        span);
        Direction direction = direction();
        EpisodePaces own = paces.copy();
        return left.source.reader().ask(() -> Film.of(clip, direction, own));
    }

    /// Shows a film, until the viewer goes to another time.
    ///
    /// @param share 0 for its beginning, 1 for its result
    public void show(Film next, double share, boolean plays) {
        leavePast();
        catchUp();
        film = new FilmPosition(next, share, plays);
    }

    // ---- the viewer's commands: the phases -----------------------------------------------------

    /// Shows the present at once, because the viewer acts on the cluster and must see its state.
    public void act() {
        actedAtMs = pulseMs;
        if (!isPast()) {
            catchUp();
            episodes.forgetLast();
        }
    }

    /// Ends the episode on the screen. A live playback then shows the present.
    public void skip() {
        episodes.skip();
        if (film != null) {
            film.skip();
        } else if (afterReplay != null) {
            afterReplay.run();
        } else if (past != null) {
            episodes.stopAt(left.position.shown().events());
        } else {
            catchUp();
        }
    }

    /// Pauses or resumes the episode on the screen.
    public void setPaused(boolean pauses) {
        if (isPast()) {
            setPlaying(!pauses);
        } else {
            episodes.setPaused(pauses);
        }
    }

    /// Shows a whole episode again in slow motion, and then returns.
    public void showAgain(long episode) {
        replay(episode, 0);
    }

    /// Shows an episode again in slow motion, from one of its phases on, and then returns.
    public void replay(long episode, int index) {
        if (film != null) {
            film.playFrom(episode, index);
            return;
        }
        Runnable back = wayBack();
        if (episodes.replay(episode, index)) {
            // A playing past goes on from the episode.
            afterReplay =
                    past != null && past.isPlaying() && episode != RecordWay.ID
                            ? afterReplay
                            : back;
            if (past != null) {
                past.setPlaying(true);
            }
        }
    }

    /// Shows the messages of one turn of a phase, and pauses there.
    ///
    /// @param turn -1 for the result of the phase
    public void holdAt(long episode, int index, int turn) {
        replay(episode, index);
        if (film != null) {
            film.setPlaying(false);
        } else if (episodes.isReplay()) {
            episodes.holdAt(turn);
        }
    }

    /// Shows the way of a record in slow motion, and then returns.
    ///
    /// @return completes on the playback's thread; with false if the recording lacks the record's
    ///   append
    public CompletableFuture<Boolean> follow(RecordPlace place) {
        Source source = left.source;
        return source.reader()
                .ask(() -> new RecordWays(source.recording()).of(place))
                .thenApply(way -> {
                    if (way.isPresent() && source.equals(left.source)) {
                        showWay(way.get());
                    }
                    return way.isPresent();
                });
    }

    private void showWay(Episode way) {
        Runnable back = isClip ? this::catchUpWithClip : wayBack();
        if (film != null) {
            leavePast();
        }
        episodes.follow(way);
        var _ = episodes.replay(way.id(), 0);
        afterReplay = back;
        if (past != null) {
            past.setPlaying(true);
        }
    }

    private void catchUpWithClip() {
        left.position.showHead();
        episodes.stopAt(left.position.shown().events());
        settle();
        afterReplay = null;
    }

    /// At the end of a clip, follows the record that its step names.
    private void followDirected(Direction direction) {
        RecordOffset wanted = direction.followed();
        if (wanted != null && !hasFollowed && restsOnResult()) {
            hasFollowed = true;
            var _ = follow(RecordPlace.of(wanted.partition(), wanted.offset()));
        }
    }

    /// Goes to the next phase of the episode on the screen.
    ///
    /// @return false between two episodes
    public boolean next() {
        return stepPhase(FilmPosition::next, episodes::next);
    }

    /// Goes to the previous phase of the episode on the screen.
    ///
    /// @return false between two episodes
    public boolean previous() {
        return stepPhase(FilmPosition::previous, episodes::previous);
    }

    /// Whether an episode is on the screen, so that [#next] and [#previous] have a phase to go to.
    public boolean hasPhases() {
        return film != null ? frame.phase() != null : episodes.isPlaying();
    }

    private boolean stepPhase(Consumer<FilmPosition> inFilm, Runnable inEpisode) {
        if (film != null) {
            if (frame.phase() != null) {
                inFilm.accept(film);
            }
            return frame.phase() != null;
        } else if (!episodes.isPlaying()) {
            return false;
        }
        if (past != null) {
            past.setPlaying(true);
        }
        inEpisode.run();
        return true;
    }

    /// Removes the row of the episode that was played last, unless it is still playing.
    public void forgetEpisode() {
        episodes.forgetLast();
    }

    // ---- frames --------------------------------------------------------------------------------

    /// Advances the playback to a time on the screen, and returns the frame for it.
    ///
    /// @param atMs the time of a clock that never stops
    public Frame step(long atMs) {
        boolean isFirst = pulseMs == DrawingInput.NO_PULSE;
        long passedMs = isFirst || isHeld ? 0 : Math.max(0, atMs - pulseMs);
        screenMs = isFirst ? atMs : screenMs + passedMs;
        pulseMs = atMs;
        return advance(Math.min(passedMs, FRAME_MS_MAX));
    }

    /// The frame after the newest states and commands, at the time of the last step.
    public Frame renew() {
        return advance(0);
    }

    private Direction direction() {
        Direction asked = director.get();
        return reducesMotion ? asked.withoutTravel() : asked;
    }

    private Frame advance(long passedMs) {
        Direction direction = direction();
        Direction.Screen before = screen;
        screen = direction.screen();
        if (direction.isOfLesson() != before.isOfLesson()) {
            // The other stage has not shown the records that are on their way.
            settle();
        }
        if (film != null) {
            film.advance((double) passedMs / Math.max(1, direction.slowdown()));
            frame = film.frame(screenMs);
            return frame;
        }
        followDirected(direction);
        boolean wasReplay = episodes.isReplay();
        if (past == null) {
            advanceLive(passedMs, direction);
        } else {
            advancePast(past, passedMs, direction);
        }
        if (wasReplay && !episodes.isReplay() && afterReplay != null) {
            afterReplay.run();
        }
        frame = compose(direction);
        return frame;
    }

    private void advanceLive(long passedMs, Direction direction) {
        Position position = left.position;
        Snapshot present = left.present().snapshot();
        position.setHead(left.present());
        episodes.advance(passedMs, course(Course.LIVE, present.traffic().paused(), direction));
        lackingMs = position.lacksEvents() && !episodes.isReplay() ? lackingMs + passedMs : 0;
        boolean isTooLate =
                left.present().nowMs() - position.atMs() > LATE_MS_MAX
                        && !episodes.isReplay()
                        && !episodes.waits();
        if (position.hasFailed()
                || isTooLate
                || lackingMs
                        > (FreePlayPace.isTooFast(present) ? LOADED_READ_MS_MAX : READ_MS_MAX)) {
            skip();
        }
    }

    private void advancePast(Past at, long passedMs, Direction direction) {
        if (at.seek()) {
            episodes.stopAt(left.position.shown().events());
            settle();
        }
        if (at.isSeeking() || !at.isPlaying() || passedMs == 0 || !at.readAhead()) {
            return;
        }
        boolean isSlowReplay = afterReplay != null && at.span() != null;
        episodes.advance(
                passedMs,
                course(at.speed(), at.hasLastHead(), isSlowReplay ? Direction.NONE : direction));
        if (left.position.hasFailed()) {
            at.setPlaying(false);
        } else if (isAtEnd(at)) {
            if (afterReplay != null) {
                afterReplay.run();
            } else if (left.source.isLive()) {
                goLive();
            } else if (at.span() == null) {
                at.setPlaying(false);
            }
        }
    }

    private boolean isAtEnd(Past at) {
        return at.hasLastHead() && !left.position.isLate() && !episodes.isPlaying();
    }

    private Course course(double speed, boolean isAtEnd, Direction direction) {
        return new Course(
                speed,
                isAtEnd,
                new PlayedEpisodes(direction, left.position, isAnswering() || isPast(), isClip),
                direction.knows(Term.CONSUMER_GROUP),
                direction.pace(),
                composer.isReady(direction),
                isAnswering());
    }

    private boolean isAnswering() {
        return pulseMs - actedAtMs < ANSWER_MS;
    }

    private Frame compose(Direction direction) {
        long lateMs = left.present().nowMs() - left.position.shown().nowMs();
        return composer.compose(
                right,
                new Composer.Input(
                        direction,
                        new Side.Times(screenMs, pulseMs),
                        past,
                        isAnswering(),
                        isPast() ? 0 : lateMs + presentAgeMs));
    }

    // ---- questions -----------------------------------------------------------------------------

    /// The newest frame.
    public Frame frame() {
        return frame;
    }

    /// The state that actions refer to: the present, or the shown moment of the past.
    public Moment newest() {
        return isPast() ? frame.moment() : left.present();
    }

    /// Whether the viewer has left the present, or the run has ended.
    public boolean isPast() {
        return past != null || film != null;
    }

    /// The time in the past that is shown, or is about to be; empty for the present.
    public OptionalLong pastMs() {
        return past != null
                ? OptionalLong.of(past.atMs())
                : film != null ? OptionalLong.of(frame.nowMs()) : OptionalLong.empty();
    }

    /// The lasting faults of a film's moment. A recording does not have them.
    public List<Fault> pastFaults() {
        return film == null ? List.of() : film.faults();
    }

    /// Whether the past or a film is being played.
    public boolean isPlaying() {
        return film != null ? film.isPlaying() : past != null && past.isPlaying();
    }

    /// Whether something is shown again, and the playback then returns.
    public boolean isReplay() {
        return afterReplay != null;
    }

    /// The position in the shown film, 0 to 1; 1 without a film.
    public double share() {
        return film == null ? 1 : film.share();
    }

    /// Whether a live picture has more to show, also if the cluster stands still.
    public boolean isBehind() {
        return !isPast() && (left.position.isLate() || episodes.hasMoreToShow());
    }

    /// The time on the screen at which all changes so far will have been drawn.
    public long settledAtMs() {
        return sides().stream().mapToLong(Side::settledAtMs).max().orElseThrow();
    }

    /// Whether the playback of a clip rests on its result.
    boolean hasEnded() {
        return restsOnResult() && (hasFollowed || director.get().followed() == null);
    }

    private boolean restsOnResult() {
        return past != null
                && isAtEnd(past)
                && settledAtMs() <= screenMs
                && frame.transfers().isEmpty()
                && (frame.right() == null || frame.right().transfers().isEmpty());
    }
}
