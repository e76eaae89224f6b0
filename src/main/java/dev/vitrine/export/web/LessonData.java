package dev.vitrine.export.web;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The data that the script of a lesson's page reads. `types.d.ts` has the same types.
///
/// @param caseNumber as in the file with a student's answers
/// @param counts whether the lesson is finished at its last moment. A challenge or a puzzle is not:
///   the student has only watched a solution
record LessonData(
        String id,
        int caseNumber,
        boolean counts,
        List<Moment> moments,
        Map<String, Asked> questions) {
    /// A point at which the lesson waits for the student.
    ///
    /// @param name like the name of a screenshot: `2.3-ask`
    /// @param step such as `2.3`
    /// @param button the text of the main button
    /// @param shots the animation that leads to this moment; `narrowShots` is that of the narrow
    ///   format
    /// @param isResult whether the animation shows what the step did. Otherwise only the layout
    ///   changes
    /// @param waits whether the animation stops at the end of each phase
    /// @param views by the student's answer; the empty key stands for all other answers
    record Moment(
            String name,
            String step,
            String chapter,
            String button,
            boolean asks,
            List<Shot> shots,
            List<Shot> narrowShots,
            boolean isResult,
            boolean waits,
            Map<String, View> views) {}

    /// @param caption its number in [PageCaptions]
    /// @param bands of the part of the movement that begins with this shot; null if none begins
    /// @param focus what changes in that part; null like `bands`
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Shot(
            int frame,
            int caption,
            @Nullable List<Bands.Band> bands,
            @Nullable List<Bands.Band> focus) {}

    /// @param wide null while a diagnosis hides the stage, like `narrow`
    /// @param text HTML
    record View(
            @Nullable Picture wide, @Nullable Picture narrow, String text, List<String> inWords) {}

    /// @param spots HTML
    record Picture(int frame, String spots, List<Bands.Band> bands, List<Bands.Band> focus) {}

    /// @param choices empty if the answer is a number
    /// @param because the right answer as text
    /// @param advice what to do after a wrong answer; may be empty
    record Asked(String text, List<Choice> choices, String right, String because, String advice) {}

    /// @param number as in the file with a student's answers
    record Choice(String value, String text, long number) {}
}
