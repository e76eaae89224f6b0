package dev.vitrine.export.handout;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The texts and pictures of one step, with the values of one run.
///
/// @param chapter from 1
/// @param narration may be empty, like all texts
/// @param before the stage when the question is asked; null for no picture
/// @param turn the instruction for the student's turn
/// @param commands the lines of the step's commands and their output
/// @param after the stage at the end of the step; null for no picture
/// @param variation a suggestion that the student can try
/// @param onPaper the text that replaces the step in a hand-out without answers
/// @param notes for the speaker
/// @param keepsOutput whether its question may be about the output of the previous step
record PlayedStep(
        int chapter,
        String narration,
        @Nullable Figure before,
        Asked question,
        String turn,
        String commands,
        String explanation,
        @Nullable Figure after,
        String variation,
        String onPaper,
        String notes,
        boolean keepsOutput) {
    /// @param text empty if the step asks nothing
    /// @param choices empty if the answer is a number or a broker
    /// @param right the answer; a choice with its letter
    /// @param replies to the wrong choices, each with its letter
    record Asked(String text, List<String> choices, String right, List<String> replies) {
        static final Asked NOTHING = new Asked("", List.of(), "");

        Asked(String text, List<String> choices, String right) {
            this(text, choices, right, List.of());
        }

        boolean isQuestion() {
            return !text.isEmpty();
        }
    }
}
