package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.AutoModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.course.AutoScript.Input;
import dev.vitrine.ui.course.AutoScript.Kind;
import dev.vitrine.ui.run.CurrentSession;

import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.beans.property.BooleanProperty;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Plays lessons unattended. Waits for as long as a student would read, and then makes the next
/// input of its [AutoScript]. Use it only on the JavaFX thread.
public final class AutoPlay {
    /// A paused loop resumes after this time without user input.
    private static final long IDLE_MS = 30_000;

    /// The playlist of *Auto*.
    ///
    /// @param lessons in playing order; empty to play the open teacher's course, or else only the
    ///   current lesson
    /// @param loops whether the first lesson follows the last
    public record Programme(List<Path> lessons, boolean loops) {
        static final Programme NONE = new Programme(List.of(), false);
    }

    /// The parts of the window around the lesson.
    public interface Room {
        /// Whether the cluster and its picture stand still.
        BooleanProperty frozenProperty();

        /// Shows the lesson view, and closes everything that covers it.
        void showLesson();

        /// Shows the lesson on the full screen.
        void beginLecture();

        /// @param then runs if the student agrees to lose the moves of a puzzle
        void askToDiscardMoves(Runnable then);

        /// The lessons of the open teacher's course; empty for Vitrine's own course.
        List<Path> lessonsOfCourse();
    }

    private final LessonModel model;
    private final AutoModel auto;
    private final Lessons lessons;
    private final CurrentSession current;
    private final Room windowParts;
    private final AutoScript script;
    private final AnimationTimer timer =
            new AnimationTimer() {
                @Override
                public void handle(long nanos) {
                    long nowMs = TimeUnit.NANOSECONDS.toMillis(nanos);
                    if (auto.isPlaying()) {
                        play(nowMs);
                    } else {
                        waitWhilePaused(nowMs);
                    }
                }
            };
    private Programme programme = Programme.NONE;
    private double pace = 1;

    /// Identifies the wait that ends at [#dueMs].
    private List<?> awaited = List.of();

    private long dueMs;

    /// The lesson, chapter and step at which user input paused the playback.
    private List<?> pausedAt = List.of();

    private boolean holdsTime;

    /// Whether the window has shown a lecture. A paused loop then resumes as a lecture.
    private boolean hasShownLecture;

    public AutoPlay(
            LessonModel model,
            Lessons lessons,
            Sessions sessions,
            Challenges challenges,
            CurrentSession current,
            Room room) {
        this.model = model;
        this.auto = model.auto();
        this.lessons = lessons;
        this.current = current;
        this.windowParts = room;
        script = new AutoScript(model, lessons, sessions, challenges, current, this::startNext);
        auto.stateProperty().subscribe(this::onState);
        model.lectureProperty().subscribe(isLecture -> hasShownLecture |= isLecture);
        model.lessonProperty().subscribe((_, _) -> auto.announcementProperty().set(""));
    }

    /// Starts the playback with the current lesson.
    public void start(Programme wanted) {
        programme = wanted;
        auto.stateProperty().set(State.PLAYING);
    }

    /// @param share the factor for all waiting times; for tests
    public void setPace(double share) {
        pace = share;
    }

    private void onState(State before, State now) {
        enter(now);
        if (before == State.PAUSED && now == State.PLAYING && programme.loops && hasShownLecture) {
            // Later, because the loop may still have to start a lesson.
            Platform.runLater(this::returnToLecture);
        }
    }

    private void returnToLecture() {
        if (auto.isPlaying() && hasLesson() && !model.lectureProperty().get()) {
            windowParts.beginLecture();
        }
    }

    private void enter(State state) {
        awaited = List.of();
        pausedAt = step();
        auto.announcementProperty().set("");
        holdTime(false);
        if (state == State.OFF) {
            timer.stop();
            return;
        }
        timer.start();
        if (state == State.PLAYING) {
            windowParts.frozenProperty().set(false);
        }
    }

    private List<?> step() {
        return List.of(
                Optional.ofNullable(model.lessonProperty().get()).map(Lesson::id),
                model.chapterProperty().get(),
                model.stepProperty().get());
    }

    private void holdTime(boolean holds) {
        if (holds != holdsTime) {
            holdsTime = holds;
            windowParts.frozenProperty().set(holds);
        }
    }

    /// Starts a new countdown if the key has changed.
    ///
    /// @return the milliseconds that are left of the countdown
    private long countDown(List<?> key, long waitMs, long nowMs) {
        if (!key.equals(awaited)) {
            awaited = key;
            // The view gets at least one frame.
            dueMs = nowMs + Math.max(1, Math.round(pace * waitMs));
        }
        return dueMs - nowMs;
    }

    private static long seconds(long ms) {
        return Math.ceilDiv(ms, TimeUnit.SECONDS.toMillis(1));
    }

    private void play(long nowMs) {
        if (!hasLesson()) {
            auto.stateProperty().set(programme.loops ? State.PAUSED : State.OFF);
            return;
        }
        if (script.hasStudentsMoves()) {
            auto.stateProperty().set(programme.loops ? State.PAUSED : State.OFF);
            windowParts.askToDiscardMoves(() -> {
                lessons.goTo(1, 1);
                auto.stateProperty().set(State.PLAYING);
            });
            return;
        }
        Input next = script.next().orElse(null);
        if (next == null) {
            awaited = List.of();
            holdTime(false);
            auto.statusProperty().set(say("Auto is playing"));
            return;
        }
        List<?> key = List.of(next.key(), next.readMs(), Optional.ofNullable(current.session()));
        if (!key.equals(awaited)) {
            holdTime(next.kind() == Kind.PUZZLE_MOVE);
        }
        if (!next.announcement().isEmpty()) {
            auto.announcementProperty().set(next.announcement());
        }
        long leftMs = countDown(key, next.readMs(), nowMs);
        if (leftMs <= 0) {
            dueMs = Long.MAX_VALUE;
            holdTime(false);
            auto.statusProperty().set(say("Auto is playing"));
            next.action().run();
        } else if (dueMs != Long.MAX_VALUE) {
            auto.statusProperty()
                    .set(
                            next.kind() == Kind.QUESTION
                                    ? say("Think for %s s", seconds(leftMs))
                                    : say("Goes on in %s s", seconds(leftMs)));
        }
    }

    private boolean hasLesson() {
        return lessons.playing().isPresent() && model.phaseProperty().get() != Phase.IDLE;
    }

    private void waitWhilePaused(long nowMs) {
        if (!programme.loops) {
            auto.statusProperty().set(say("Auto is paused. Resume it"));
            if (!step().equals(pausedAt) || script.hasStudentsMoves()) {
                auto.stateProperty().set(State.OFF);
            }
            return;
        }
        long leftMs = countDown(List.of(auto.inputs()), IDLE_MS, nowMs);
        if (leftMs <= 0) {
            resumeLoop();
        } else if (script.hasStudentsMoves()) {
            auto.statusProperty()
                    .set(say("Auto is paused. It discards your moves in %s s", seconds(leftMs)));
        } else {
            auto.statusProperty().set(say("Auto is paused. It resumes in %s s", seconds(leftMs)));
        }
    }

    /// Resumes without asking, because nobody is there to confirm. Restarts the programme if the
    /// visitor has opened a lesson outside it.
    private void resumeLoop() {
        auto.stateProperty().set(State.PLAYING);
        if (lessons.playing().filter(programme.lessons::contains).isEmpty()) {
            startAfter(programme.lessons, -1);
            return;
        }
        windowParts.showLesson();
        if (script.hasStudentsMoves()) {
            lessons.goTo(1, 1);
        }
    }

    private void startNext() {
        Path playing = lessons.playing().orElse(null);
        List<Path> all =
                playing != null && programme.lessons.contains(playing)
                        ? programme.lessons
                        : windowParts.lessonsOfCourse();
        if (playing != null && all.contains(playing)) {
            startAfter(all, all.indexOf(playing));
        } else if (programme.loops) {
            startAfter(programme.lessons, -1);
        } else {
            auto.stateProperty().set(State.OFF);
        }
    }

    /// Starts the first valid lesson after `index`. Switches *Auto* off if there is none.
    private void startAfter(List<Path> all, int index) {
        for (int i = index + 1;
                i <= index + all.size() && (i < all.size() || programme.loops);
                i++) {
            if (lessons.start(all.get(i % all.size()), 1)) {
                return;
            }
        }
        auto.stateProperty().set(State.OFF);
    }
}
