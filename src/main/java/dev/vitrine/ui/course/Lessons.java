package dev.vitrine.ui.course;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.CodeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Welcome;
import dev.vitrine.presenter.PuzzleModel;
import dev.vitrine.presenter.TrialModel;
import dev.vitrine.ui.common.Notifications;

import javafx.beans.Observable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts lessons, puzzles, challenges, exercises and the first screen, and moves between the steps
/// of the current one. All methods are for the JavaFX thread.
public final class Lessons {

    private final LessonList list;
    private final StudentProgress progress;
    private final Modes modes;
    private final LessonModel model;
    private final Sessions sessions;
    private final Notifications notifications;
    private final boolean isFirstVisit;

    /// The first step of the current lesson that the user sees.
    private StepPosition begun = StepPosition.FIRST;

    /// The case in which a diagnosis starts.
    private int caseNumber = 1;

    public Lessons(
            LessonList list,
            StudentProgress progress,
            Modes modes,
            LessonModel model,
            Sessions sessions,
            Notifications notifications,
            boolean isFirstVisit) {
        this.list = list;
        this.progress = progress;
        this.modes = modes;
        this.model = model;
        this.sessions = sessions;
        this.notifications = notifications;
        this.isFirstVisit = isFirstVisit;
        for (Observable each :
                List.of(
                        list.catalogueProperty(),
                        modes.currentProperty(),
                        model.phaseProperty(),
                        model.lectureProperty())) {
            each.addListener(_ -> offerNext());
        }
        modes.currentProperty().subscribe(this::findTalk);
    }

    private void findTalk(Mode mode) {
        if (mode instanceof Mode.InLesson(Path file, Lesson lesson) && list.canEdit(file)) {
            model.talkProperty().set(lesson);
        } else {
            model.talkProperty().set(null);
        }
    }

    /// Updates the name of the next lesson on the first screen and on the last page.
    private void offerNext() {
        Catalogue all = list.catalogueProperty().get();
        boolean isFinished = model.phaseProperty().get() == Phase.FINISHED;
        if (modes.current() instanceof Mode.Welcome) {
            Entry next = all == null ? null : all.next().orElse(null);
            model.welcomeProperty()
                    .set(
                            new Welcome(
                                    isFirstVisit,
                                    next == null ? "" : next.title(),
                                    next == null ? 0 : next.minutes()));
        } else if (modes.played().isPresent()) {
            model.nextProperty().set(isFinished ? next().map(Entry::title).orElse("") : "");
        }
    }

    /// Nothing follows the user's own file, because it belongs to no course.
    private Optional<Entry> next() {
        Catalogue all = list.catalogueProperty().get();
        Path file = playing().orElse(null);
        if (all == null || file == null || list.canEdit(file)) {
            return Optional.empty();
        }
        return model.lectureProperty().get() ? all.afterInLecture(file) : all.after(file);
    }

    /// The file of the current lesson, puzzle or challenge.
    public Optional<Path> playing() {
        return modes.played().map(Mode.Played::file);
    }

    /// Reads the file again, so that authors see their changes.
    ///
    /// @return false when the file is invalid; then the error is shown
    public boolean start(Path id, int chapter) {
        return start(id, chapter, 1);
    }

    /// Starts a lesson at a step of a chapter. Otherwise behaves like [#start(Path, int)].
    public boolean start(Path id, int chapter, int step) {
        return withLesson(id, lesson -> begin(id, lesson, new StepPosition(chapter, step)));
    }

    /// Resumes a lesson at the step where the user left it. If the lesson is running and its texts
    /// are unchanged, it keeps its cluster. A puzzle whose goal was reached goes on with its
    /// prevention.
    public void goOn(Path id) {
        withLesson(
                id,
                lesson -> {
                    Progress stored = list.work().progress(list.name(id));
                    if (isRunning(id, lesson)) {
                        modes.showAgain();
                    } else if (lesson.isPuzzle()
                            && stored.isUnderWay()
                            && !model.lectureProperty().get()) {
                        model.puzzle().forgetCounts();
                        beginPrevention(id, lesson, new PuzzleLessons(lesson).laterPrevention());
                    } else {
                        begin(id, lesson, StepPosition.of(stored, lesson));
                    }
                });
    }

    private boolean isRunning(Path id, Lesson lesson) {
        return modes.current() instanceof Mode.Played now
                && now.file().equals(id)
                && model.phaseProperty().get() == Phase.RUNNING
                && model.lessonProperty().get() != null
                && LessonWriter.write(now.lesson()).equals(LessonWriter.write(lesson));
    }

    /// @return false when the file is invalid; then the error is shown
    private boolean withLesson(Path id, Consumer<Lesson> then) {
        try {
            then.accept(list.library().read(id).inCase(caseNumber));
            return true;
        } catch (LessonFileException e) {
            notifications.error(String.valueOf(e.getMessage()));
            list.list();
            return false;
        }
    }

    private void begin(Path id, Lesson lesson, StepPosition first) {
        modes.enter(
                Mode.of(id, lesson),
                () -> {
                    // An exercise starts its clusters when the student runs the tests.
                    if (!lesson.isExercise()) {
                        play(lesson, first);
                    }
                });
    }

    private void play(Lesson lesson, StepPosition first) {
        // Start no later than the fault step, so that the student cannot skip the question of a
        // diagnosis.
        Diagnosis diagnosis = lesson.diagnosis();
        begun =
                new StepPosition(
                        Math.min(first.chapter(), lesson.chapters().size()),
                        diagnosis == null
                                ? first.step()
                                : Math.min(first.step(), diagnosis.faultStep()));
        // The last page also counts the questions before the first step that the student sees.
        List<AnswerSheet.Entry> earlier = progress.beginRun(lesson, begun);
        model.setEarlierAnswers(model.lectureProperty().get() ? List.of() : earlier);
        // A student who goes back to a step must find the same leaders there.
        sessions.play(lesson.repeatable(), begun.chapter(), begun.step());
    }

    /// Replays the lesson up to a step. Both numbers start at 1. On the first screen, restarts that
    /// screen.
    public void goTo(int chapter, int step) {
        if (modes.current() instanceof Mode.Played now) {
            start(now.file(), chapter, step);
        } else if (modes.current() instanceof Mode.Welcome) {
            welcome();
        }
    }

    /// Sets the case for the diagnoses that start from now on.
    public void setCase(int number) {
        caseNumber = number;
    }

    /// Resets the progress for another student on this computer. See [StudentProgress#forget].
    public void changeStudent(boolean keepsRun) {
        progress.forget(keepsRun);
        if (!keepsRun) {
            caseNumber = 1;
        }
    }

    /// The review, which shows finished steps again.
    public StepReview review() {
        return sessions.review();
    }

    /// Goes one step back: from the last page to *In your program*, then to *Try this*, and then to
    /// the last step. If the recording lacks that step, replays the lesson up to it. A call during
    /// that replay goes one step further back.
    public void goBack() {
        Lesson lesson = modes.played().map(Mode.Played::lesson).orElse(null);
        TrialModel trial = model.trial();
        CodeModel code = model.code();
        boolean isFinished = model.phaseProperty().get() == Phase.FINISHED;
        if (isFinished && code.hasExamples() && !code.openProperty().get()) {
            review().showPresent();
            code.openProperty().set(true);
        } else if (isFinished && trial.hasControls() && !trial.isShown()) {
            review().showPresent();
            trial.openProperty().set(true);
        } else if (lesson != null
                && !lesson.isPuzzle()
                && !lesson.isChallenge()
                && !model.diagnosis().isHidden()
                && !review().goBack()) {
            StepPosition previous = position(lesson).previous(lesson);
            goTo(previous.chapter(), previous.step());
        }
    }

    public boolean canGoBack() {
        return modes.current() instanceof Mode.InLesson
                && model.stepProperty().get() > 0
                && (model.hasStepBefore() || model.phaseProperty().get() == Phase.FINISHED);
    }

    public boolean hasNext() {
        return next().isPresent();
    }

    private StepPosition position(Lesson lesson) {
        if (model.phaseProperty().get() == Phase.FINISHED) {
            return StepPosition.endOf(lesson);
        }
        int step = model.stepProperty().get();
        return step == 0 ? begun : new StepPosition(model.chapterProperty().get(), step);
    }

    /// Shows the first screen: a running cluster, one button to press, and a link to the lessons.
    ///
    /// @return false if the library has no valid first screen
    public boolean welcome() {
        return list.library()
                .welcome()
                .filter(file -> withLesson(file, this::playWelcome))
                .isPresent();
    }

    private void playWelcome(Lesson lesson) {
        modes.enter(
                new Mode.Welcome(),
                () -> {
                    offerNext();
                    sessions.playWelcome(lesson);
                });
    }

    /// Handles the main button: continues the lesson, or opens the next lesson from the first
    /// screen.
    public void continueLesson() {
        if (modes.current() instanceof Mode.Welcome) {
            Optional.ofNullable(list.catalogueProperty().get())
                    .flatMap(Catalogue::next)
                    .ifPresent(next -> goOn(next.file()));
        } else {
            sessions.continueLesson();
        }
    }

    /// Starts the challenge that follows a puzzle which the student has won.
    public void prevent() {
        if (modes.current() instanceof Mode.Puzzle now) {
            sessions.puzzle()
                    .ifPresent(won ->
                            won.prevent(challenge ->
                                    beginPrevention(now.file(), now.lesson(), challenge)));
        }
    }

    private void beginPrevention(Path file, Lesson puzzle, Lesson challenge) {
        modes.enter(
                new Mode.Challenge(file, puzzle),
                () -> sessions.playChallenge(challenge, Map.of()));
    }

    public PuzzleModel puzzle() {
        return model.puzzle();
    }

    /// Starts the next lesson where the user left it. A lecture always starts it at the first step.
    public void startNext() {
        if (model.lectureProperty().get()) {
            next().ifPresent(id -> start(id.file(), 1));
        } else {
            next().ifPresent(id -> goOn(id.file()));
        }
    }
}
