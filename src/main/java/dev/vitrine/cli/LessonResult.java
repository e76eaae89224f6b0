package dev.vitrine.cli;

import dev.vitrine.cli.pictures.ComparedPicture;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.failure.UserFacingException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// What `play` has found in one lesson.
///
/// @param outcome null if an error has ended the run
/// @param error its message; otherwise empty
/// @param isUntested whether the error is not the lesson's, such as a full disk
/// @param checkedReferences whether `--check` has looked at the stage
/// @param references a sentence for each thing that a text refers to and the stage does not show
/// @param pictures empty without `--compare`
/// @param renumbering sentences on the steps whose pictures are kept under another number
/// @param accepted how many pictures `--accept` has changed
record LessonResult(
        String id,
        @Nullable LessonOutcome outcome,
        String error,
        boolean isUntested,
        boolean checkedReferences,
        List<String> references,
        List<ComparedPicture> pictures,
        List<String> renumbering,
        int accepted) {
    static LessonResult of(
            String id, LessonOutcome outcome, boolean checkedReferences, List<String> references) {
        return new LessonResult(
                id, outcome, "", false, checkedReferences, references, List.of(), List.of(), 0);
    }

    static LessonResult ofError(String id, UserFacingException error) {
        return new LessonResult(
                id,
                null,
                String.valueOf(error.getMessage()),
                error instanceof CommandException,
                false,
                List.of(),
                List.of(),
                List.of(),
                0);
    }

    LessonResult withPictures(List<ComparedPicture> compared, List<String> moves, int changed) {
        return new LessonResult(
                id,
                outcome,
                error,
                isUntested,
                checkedReferences,
                references,
                compared,
                moves,
                changed);
    }

    List<FactResult> facts() {
        return outcome == null ? List.of() : outcome.facts();
    }

    /// Why it was not played to its end; empty if it was.
    String stop() {
        return outcome == null
                ? error
                : outcome.broken().isEmpty() ? "" : "The lesson stopped: " + outcome.broken() + ".";
    }

    List<ComparedPicture> wrongPictures() {
        return pictures.stream().filter(each -> !each.passed()).toList();
    }

    List<FactResult> wrongFacts() {
        return facts().stream().filter(each -> !each.holds()).toList();
    }

    /// Whether it passes, apart from its pictures.
    boolean playedRight() {
        return outcome != null && outcome.passed() && references.isEmpty();
    }

    boolean passed() {
        return playedRight() && wrongPictures().isEmpty();
    }
}
