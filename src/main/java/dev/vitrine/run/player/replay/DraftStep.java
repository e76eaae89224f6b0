package dev.vitrine.run.player.replay;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.edit.StepOutcome;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.List;

/// A step of a saved lesson before its trial runs.
///
/// @param sentences the sentences that free play showed after the action, the latest first
/// @param outcomes the troubles that began or grew with the action in free play
/// @param recorded the state of free play before the next action
record DraftStep(
        String narration,
        List<Action> actions,
        List<Wait> waits,
        List<String> sentences,
        List<StepOutcome> outcomes,
        Snapshot recorded) {
    /// @param explanation in the syntax of a lesson file, so already escaped

    Step with(List<Expectation> facts, String explanation) {
        return new Step(
                TextWithValues.escaped(narration),
                ViewDirective.UNCHANGED,
                List.of(),
                null,
                actions,
                waits,
                facts,
                explanation,
                "",
                Guidance.NONE);
    }
}
