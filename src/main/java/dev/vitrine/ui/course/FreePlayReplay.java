package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.replay.SessionReplay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Listens to the replay of free play up to a fork, and collects the differences from the original
/// run. Called on the player's thread.
final class FreePlayReplay implements Audience {
    private final SessionReplay replay;
    private final Consumer<List<String>> arrived;
    private final List<String> differences = new ArrayList<>();

    /// @param arrived called when the user can continue, with a sentence for each difference from
    ///   the original run
    FreePlayReplay(SessionReplay replay, Consumer<List<String>> arrived) {
        this.replay = replay;
        this.arrived = arrived;
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        if (replay.isLast(number)) {
            differences.addAll(replay.differences(snapshot));
        }
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        if (!outcome.broken().isEmpty()) {
            differences.addFirst(say("The run stopped early: %s.", outcome.broken()));
        }
        arrived.accept(List.copyOf(differences));
    }
}
