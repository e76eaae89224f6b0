package dev.vitrine.run.player;

import dev.vitrine.lesson.Action;

import java.util.List;

/// The student's turn: actions that the student should do on the stage.
///
/// @param text the instruction, as a sentence
/// @param actions resolved actions, which name brokers by id
public record Turn(String text, List<Action> actions) {
    /// The first actions, which the student can do now. The others must wait for them.
    public List<Action> due() {
        return TurnOrder.due(actions);
    }
}
