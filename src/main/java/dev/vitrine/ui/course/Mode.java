package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;

import java.nio.file.Path;

/// The user's current activity in the window. [Modes] holds the current value. The course page and
/// a lecture are not modes: the mode continues behind the course page, and during a lecture.
public sealed interface Mode {

    /// Before the first mode.
    record None() implements Mode {}

    /// The first screen.
    record Welcome() implements Mode {}

    /// All panels, with a cluster of the user, a recorded run or a watched cluster.
    record FreePlay() implements Mode {}

    /// A mode in which the window's cluster plays a lesson file.
    sealed interface Played extends Mode {
        Path file();

        /// The lesson as it was read from the file.
        Lesson lesson();
    }

    record InLesson(Path file, Lesson lesson) implements Played {}

    record Puzzle(Path file, Lesson lesson) implements Played {}

    /// A challenge, including the one that follows a won puzzle. That one has the puzzle's file.
    record Challenge(Path file, Lesson lesson) implements Played {}

    /// The page of an exercise, or the panels that were opened from it.
    record Exercise(Path file, Lesson lesson) implements Mode {}

    /// The editor, or the panels in which it records more steps.
    record Editor(Path file) implements Mode {}

    /// The mode in which a file starts.
    static Mode of(Path file, Lesson lesson) {
        if (lesson.isExercise()) {
            return new Exercise(file, lesson);
        }
        if (lesson.isPuzzle()) {
            return new Puzzle(file, lesson);
        }
        return lesson.isChallenge() ? new Challenge(file, lesson) : new InLesson(file, lesson);
    }

    /// Whether it is a lesson that opens in the window of free play.
    default boolean isTaskInFreePlay() {
        return this instanceof InLesson played && played.lesson().wording().isFreePlay();
    }
}
