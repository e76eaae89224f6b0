package dev.vitrine.ui.course;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;

import java.nio.file.Path;
import java.util.Map;

/// An achievement of a student. The event names its lesson, so it counts for that lesson even if
/// the window shows another by then.
public record ProgressEvent(Path file, Lesson lesson, Achievement achievement) {

    public sealed interface Achievement {}

    /// A step has begun.
    ///
    /// @param chapter from 1, like `step`
    public record StepReached(int chapter, int step) implements Achievement {}

    /// The student has confirmed an answer, which has no verdict yet.
    public record Answered(AnswerSheet.Entry answer) implements Achievement {}

    /// The right answer to a question is known, also if the student has skipped its step.
    ///
    /// @param step such as `2.1`
    public record Judged(String step, AnswerResult result) implements Achievement {}

    /// The first half of a puzzle is won.
    public record GoalReached() implements Achievement {}

    /// The last step of a lesson has ended.
    public record Finished() implements Achievement {}

    /// These settings have passed the test of a challenge.
    public record Solved(Map<String, String> settings) implements Achievement {}

    /// All tests of an exercise have a result.
    public record Tested(int passed) implements Achievement {}
}
