package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Wait;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.SettingText;
import dev.vitrine.presenter.TitlePages;
import dev.vitrine.presenter.TitlePages.Page;
import dev.vitrine.run.player.Turn;
import dev.vitrine.run.player.replay.ActionSentence;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.model.PuzzleTexts;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Chooses the next input of *Auto* from the state of the lesson view, and estimates the time to
/// read that view. [AutoPlay] decides when the input is made. On the JavaFX thread.
final class AutoScript {
    /// About 170 words a minute.
    private static final long WORD_MS = 350;

    /// The time to look at the stage.
    private static final long LOOK_MS = 2_000;

    /// The time to think about a question.
    private static final long THINK_MS = 4_000;

    /// *Auto* gives up a lesson that needs more repairs than this.
    private static final int REPAIRS_MAX = 5;

    /// *Auto* gives up a solution that has not won this long after its last move. In the cluster's
    /// time.
    private static final long GOAL_MS_MAX = Wait.WITHIN_MS_MAX;

    private static final long NOT_YET = -1;

    enum Kind {
        QUESTION,
        /// The cluster's time is frozen before a move, so that the pauses of a solution stay exact.
        PUZZLE_MOVE,
        OTHER
    }

    /// One input of *Auto*.
    ///
    /// @param key identifies the input, and differs from the key of the previous one
    /// @param readMs the reading time before the input
    /// @param announcement the sentence that the view shows before the input; empty for none
    record Input(Kind kind, List<?> key, long readMs, String announcement, Runnable action) {
        Input(List<?> key, long readMs, Runnable action) {
            this(Kind.OTHER, key, readMs, "", action);
        }
    }

    private final LessonModel model;
    private final Lessons lessons;
    private final Sessions sessions;
    private final Challenges challenges;
    private final CurrentSession current;
    private final Runnable startNext;
    private int repairs;

    /// The number of puzzle moves that *Auto* has made.
    private int moves;

    /// When *Auto* made the last move, or began to wait for the first move. In the cluster's time.
    private long movedAtMs = NOT_YET;

    private boolean isGoalRead;

    /// @param startNext runs after the end of a lesson
    AutoScript(
            LessonModel model,
            Lessons lessons,
            Sessions sessions,
            Challenges challenges,
            CurrentSession current,
            Runnable startNext) {
        this.model = model;
        this.lessons = lessons;
        this.sessions = sessions;
        this.challenges = challenges;
        this.current = current;
        this.startNext = startNext;
        model.lessonProperty()
                .subscribe(() -> {
                    repairs = 0;
                    moves = 0;
                    movedAtMs = NOT_YET;
                    isGoalRead = false;
                });
    }

    /// Whether the student has made moves in the puzzle. The stored solution does not fit then.
    boolean hasStudentsMoves() {
        return model.puzzle().isSolving()
                && model.puzzle().stateProperty().get().history().size() > moves;
    }

    private static long readMs(String... texts) {
        String all = String.join(" ", texts).strip();
        return LOOK_MS + (all.isEmpty() ? 0 : WORD_MS * all.split("\\s+", -1).length);
    }

    /// Returns the next input; empty while the lesson runs actions or waits for its cluster.
    Optional<Input> next() {
        Lesson lesson = model.lessonProperty().get();
        Phase phase = model.phaseProperty().get();
        TitlePages titles = model.titles();
        Page page = titles.pageProperty().get();
        if (page == Page.LESSON) {
            // The second half of a puzzle has the title of the first.
            long titleMs = model.puzzle().isPreventing() ? 0 : LOOK_MS + THINK_MS;
            return Optional.of(new Input(List.of(page), titleMs, titles::goOn));
        } else if (page == Page.CHAPTER) {
            long titleMs = readMs(titles.titleOf(titles.chapter()));
            return Optional.of(new Input(List.of(page, titles.chapter()), titleMs, titles::goOn));
        } else if (phase == Phase.FAILED || repairs > REPAIRS_MAX) {
            return Optional.of(end(model.narrationProperty().get()));
        } else if (lesson == null) {
            return Optional.empty();
        } else if (lesson.isChallenge()) {
            return ofChallenge(lesson);
        } else if (lesson.isPuzzle()) {
            return ofPuzzle(lesson);
        } else if (phase == Phase.FINISHED) {
            model.trial().openProperty().set(false);
            model.code().openProperty().set(false);
            return Optional.of(end(String.join(" ", lesson.learnt())));
        }
        return ofStep();
    }

    private Input end(String text) {
        return new Input(List.of("end", text), readMs(text) + THINK_MS, startNext);
    }

    private Optional<Input> ofStep() {
        ShownQuestion asked = model.questionProperty().get();
        Prompt prompt = model.promptProperty().get();
        List<?> key =
                List.of(model.chapterProperty().get(), model.stepProperty().get(), prompt, repairs);
        String narration = model.narrationProperty().get();
        if (asked != null && asked.waits()) {
            String choices =
                    asked.choices().stream()
                            .map(ShownQuestion.Choice::text)
                            .collect(Collectors.joining(" "));
            long thinkMs = readMs(narration, asked.text(), choices) + THINK_MS;
            return Optional.of(
                    new Input(Kind.QUESTION, key, thinkMs, "", act(sessions::endQuestion)));
        }
        // The narration was read with the question.
        String unread = asked == null ? narration : "";
        long outputMs = model.references().outputsProperty().get().isEmpty() ? 0 : THINK_MS;
        Runnable press = lessons::continueLesson;
        return Optional.ofNullable(
                switch (prompt) {
                    case NONE -> null;
                    case SHOW -> new Input(key, readMs(unread) + outputMs, act(press));
                    case TURN -> {
                        String turn = sentenceOf(model.turnProperty().get());
                        yield new Input(
                                Kind.OTHER, key, readMs(unread, turn) + outputMs, turn, act(press));
                    }
                    case REPAIR ->
                            new Input(
                                    key,
                                    readMs(model.missingProperty().get()) + outputMs,
                                    act(() -> {
                                        repairs++;
                                        press.run();
                                    }));
                    case CONTINUE -> {
                        String explanation = model.explanationProperty().get();
                        long resultMs =
                                readMs(
                                        asked == null ? "" : asked.verdict(),
                                        explanation.isEmpty() ? narration : explanation);
                        yield new Input(key, resultMs + outputMs, confirm(press));
                    }
                });
    }

    /// Returns a sentence that names the turn's actions. The turn's own text does not fit *Auto*,
    /// because it asks the student to press a button.
    private String sentenceOf(@Nullable Turn turn) {
        return turn == null
                ? ""
                : model.names().in(ActionSentence.of(turn.actions(), sessions.shownState()));
    }

    private Runnable act(Runnable input) {
        return () -> {
            sessions.autoWork().onAction();
            input.run();
        };
    }

    private Runnable confirm(Runnable input) {
        return () -> {
            if (!model.review().earlierProperty().get()) {
                sessions.autoWork().onConfirmation();
            }
            input.run();
        };
    }

    /// Returns the next input in a challenge: read the goal, apply the solution's settings one by
    /// one, then run the test.
    private Optional<Input> ofChallenge(Lesson lesson) {
        ChallengeModel test = model.challenge();
        return switch (test.stateProperty().get()) {
            case STARTING, TESTING -> Optional.empty();
            case CHANGING ->
                    goal(lesson.summary())
                            .or(() -> nextSetting(lesson))
                            .or(() ->
                                    Optional.of(
                                            new Input(
                                                    List.of("test"),
                                                    LOOK_MS,
                                                    confirm(challenges::runTest))));
            case PASSED, FAILED, BROKEN ->
                    Optional.of(
                            end(
                                    String.join(
                                            " ",
                                            test.sentence(),
                                            test.cost().orElse(""),
                                            String.join(" ", lesson.learnt()))));
        };
    }

    /// Returns a pause for reading the goal, before the first announcement replaces it. Empty once
    /// the goal has been read.
    private Optional<Input> goal(String text) {
        return isGoalRead
                ? Optional.empty()
                : Optional.of(new Input(List.of("goal"), readMs(text), () -> isGoalRead = true));
    }

    private Optional<Input> nextSetting(Lesson lesson) {
        Challenge challenge = Objects.requireNonNull(lesson.challenge());
        Map<String, String> values = model.challenge().valuesProperty().get();
        for (ChangeableSetting each : challenge.mayChange()) {
            String value = challenge.solution().get(each.key());
            if (value != null && !value.equals(values.get(each.key()))) {
                String sentence =
                        say(
                                "%s: we set “%s” to “%s”.",
                                SettingText.owner(each, lesson.names()),
                                SettingText.name(each),
                                SettingText.value(each, value));
                return Optional.of(
                        new Input(
                                Kind.OTHER,
                                List.of(each),
                                readMs(sentence),
                                sentence,
                                act(() -> challenges.change(each, value))));
            }
        }
        return Optional.empty();
    }

    /// Returns the next input in a puzzle. Plays the moves of the first solution, with their
    /// pauses.
    private Optional<Input> ofPuzzle(Lesson lesson) {
        PuzzleAttempt.Phase phase = model.puzzle().stateProperty().get().phase();
        List<Puzzle.Move> all = new PuzzleLessons(lesson).puzzle().solutions().getFirst().moves();
        Session running = current.session();
        if (running == null || phase == PuzzleAttempt.Phase.STARTING) {
            return Optional.empty();
        }
        if (movedAtMs == NOT_YET) {
            movedAtMs = running.cluster().clock().nowMs();
        }
        long sinceMs = running.cluster().clock().nowMs() - movedAtMs;
        long pauseMs = moves == 0 ? PuzzleLessons.START_MS : all.get(moves - 1).pauseMs();
        if (phase == PuzzleAttempt.Phase.WON) {
            PuzzleTexts texts = PuzzleTexts.of(lesson, model.puzzle(), model.challenge());
            return Optional.of(
                    new Input(
                            List.of(phase, texts.sentence(), texts.more()),
                            readMs(texts.sentence(), texts.more()) + THINK_MS,
                            lessons::prevent));
        } else if (phase == PuzzleAttempt.Phase.STOPPED
                || (moves == all.size() && sinceMs > GOAL_MS_MAX)) {
            return Optional.of(end(""));
        }
        return goal(lesson.summary() + " " + lesson.watchFor())
                .or(() ->
                        moves == all.size() || sinceMs < pauseMs
                                ? Optional.empty()
                                : Optional.of(move(all.get(moves).step(), running)));
    }

    private Input move(Lesson.Step move, Session running) {
        return new Input(
                Kind.PUZZLE_MOVE,
                List.of(moves),
                readMs(move.narration()),
                move.narration(),
                act(() -> {
                    moves++;
                    movedAtMs = running.cluster().clock().nowMs();
                    current.command(now -> now.run().executor().executeAll(move.actions()));
                }));
    }
}
