package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.PuzzleModel;
import dev.vitrine.run.player.replay.PuzzleAttempt;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The lines of text below the stage of a puzzle.
///
/// @param status the progress, such as the number of moves left
/// @param goal the heading while the student makes moves; otherwise empty
/// @param sentence what the moves have done so far, or the verdict
/// @param more details or a hint; may be empty
/// @param trouble the trouble that the sentence describes; null if it describes none
public record PuzzleTexts(
        String status, String goal, String sentence, String more, @Nullable Trouble trouble) {
    public PuzzleTexts(String status, String sentence, String more, @Nullable Trouble trouble) {
        this(status, "", sentence, more, trouble);
    }

    /// A copy with another sentence and second line, under the same heading.
    public PuzzleTexts saying(String first, String second) {
        return new PuzzleTexts(status, goal, first, second, null);
    }

    /// @param lesson the lesson of the half that is shown
    public static PuzzleTexts of(Lesson lesson, PuzzleModel model, ChallengeModel test) {
        return model.isPreventing()
                ? preventing(lesson, model, test)
                : model.isWon() ? won(lesson, model) : solving(lesson, model);
    }

    private static PuzzleTexts solving(Lesson lesson, PuzzleModel model) {
        PuzzleAttempt.State state = model.stateProperty().get();
        Puzzle puzzle = model.puzzle().orElseThrow();
        long seconds = TimeUnit.MILLISECONDS.toSeconds(puzzle.goal().forMs());
        int left = puzzle.movesMax() - state.moves().size();
        String status =
                switch (state.phase()) {
                    case STARTING -> say("The cluster is still starting.");
                    case STOPPED, WON -> "";
                    case SOLVING ->
                            state.seconds() > 0 && state.seconds() < seconds
                                    ? say("Does it last? %s of %s s", state.seconds(), seconds)
                                    : left > 0
                                            ? say("%s {move|moves} left", left)
                                            : say("No move left");
                };
        String more =
                Stream.of(state.trouble(), state.miss())
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .or(() -> model.trouble().map(it -> say(it.sentence())))

                        // This text describes the start, which a move changes.
                        .orElse(
                                model.hint().isEmpty() && state.moves().isEmpty()
                                        ? lesson.watchFor()
                                        : "");
        return new PuzzleTexts(
                status,
                say("Your goal: %s", lesson.summary()),
                more,
                model.hint().orElse(""),
                null);
    }

    private static String withHint(String line, PuzzleModel model) {
        return (line + "\n" + model.hint().orElse("")).strip();
    }

    private static PuzzleTexts won(Lesson lesson, PuzzleModel model) {
        PuzzleAttempt.State state = model.stateProperty().get();
        String status =
                model.searchingProperty().get()
                        ? say("Vitrine checks which settings help against your moves …")
                        : "✓ " + say("Goal reached. Time has stopped.");
        String success = new PuzzleLessons(lesson).puzzle().success(state.ending());
        PuzzleTexts texts = harm(status, success, "", model);
        // The puzzle's own ending explains this solution in terms that the student knows.
        return state.ending() == Puzzle.NO_ENDING || texts.trouble == null
                ? texts
                : new PuzzleTexts(status, texts.sentence, success, texts.trouble);
    }

    /// The texts for a verdict about a harm.
    ///
    /// @param otherwise the puzzle's own sentence, used if the verdict has no trouble with a cause
    private static PuzzleTexts harm(
            String status, String otherwise, String hint, PuzzleModel model) {
        Trouble trouble = model.verdictProperty().get().trouble();
        return trouble == null || trouble.cause() == null
                ? new PuzzleTexts(status, otherwise, hint, null)
                : new PuzzleTexts(
                        status,
                        say(trouble.sentence()),
                        hint.isEmpty() ? say(trouble.secondLine()) : hint,
                        trouble);
    }

    private static PuzzleTexts preventing(Lesson lesson, PuzzleModel model, ChallengeModel test) {
        String about = lesson.chapters().getFirst().title();
        String failed = "✗ " + say("Test failed.") + " " + model.comparison();
        String hint = model.hint().orElse("");
        return switch (test.stateProperty().get()) {
            case STARTING, CHANGING ->
                    new PuzzleTexts(
                            say("Now prevent it"), test.sentence(), withHint(about, model), null);
            case TESTING ->
                    new PuzzleTexts(
                            say("The test runs, and skips idle time."), test.sentence(), "", null);
            case BROKEN -> new PuzzleTexts("", test.sentence(), hint, null);
            case PASSED ->
                    new PuzzleTexts(
                            passed(model, test) + " " + model.comparison(),
                            test.sentence(),
                            test.cost().orElse(""),
                            null);
            case FAILED ->
                    harm(
                            failed,
                            test.results().stream()
                                    .map(ChallengeModel.Result::found)
                                    .filter(each -> !each.isEmpty())
                                    .findFirst()
                                    .orElse(test.sentence()),
                            hint,
                            model);
        };
    }

    private static String passed(PuzzleModel model, ChallengeModel test) {
        if (test.isLessSafe()) {
            return "! " + say("Test passed, but this is less safe.");
        }
        return model.failedRecords() > 0
                ? "! " + say("Test passed, but records failed.")
                : "✓ " + say("Test passed.");
    }
}
