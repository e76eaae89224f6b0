package dev.vitrine.cli;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

/// The steps that `--step` names.
///
/// @param first an index from 0 through all chapters, like `last`
record StepRange(int first, int last) {
    /// @param text such as `1.2` or `1.2-1.4`; null for all steps of a film, or for the last step
    /// @throws CommandException if the lesson has no such steps, or a picture would have several
    static StepRange of(@Nullable String text, Lesson lesson, boolean isFilm) {
        if (text == null) {
            return new StepRange(isFilm ? 0 : lesson.steps() - 1, lesson.steps() - 1);
        }
        String[] ends = text.split("-", 2);
        int first = indexOf(ends[0], text, lesson);
        int last = indexOf(ends[ends.length - 1], text, lesson);
        if (first > last) {
            throw new CommandException("step " + ends[0] + " comes after step " + ends[1]);
        }
        if (first < last && !isFilm) {
            throw new CommandException("a range of steps needs a file that ends with .gif");
        }
        return new StepRange(first, last);
    }

    private static int indexOf(String number, String text, Lesson lesson) {
        int index = lesson.stepNumbers().indexOf(number);
        if (index < 0) {
            throw new CommandException(
                    "there is no step "
                            + (number.isEmpty() ? text : number)
                            + "; the lesson has "
                            + String.join(", ", lesson.stepNumbers()));
        }
        return index;
    }
}
