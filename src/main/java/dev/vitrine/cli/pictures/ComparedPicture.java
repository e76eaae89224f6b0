package dev.vitrine.cli.pictures;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The result of comparing one picture and its text.
///
/// @param name such as `2.3-ask`
/// @param kept null for the picture of a new step
/// @param taken has the new files of the comparison; null for a picture that is left over
/// @param problems a message for each file that differs, is missing or is left over, by the name of
///   that file
/// @param mayBeChance whether another run could have another result
public record ComparedPicture(
        String name,
        @Nullable PictureFiles kept,
        @Nullable PictureFiles taken,
        Map<String, String> problems,
        List<LineDifference.Change> changes,
        boolean mayBeChance) {
    public boolean passed() {
        return problems.isEmpty();
    }

    ComparedPicture withoutProblems() {
        return new ComparedPicture(name, kept, taken, Map.of(), List.of(), false);
    }
}
