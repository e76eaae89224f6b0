package dev.vitrine.picture.shapes;

import java.util.Locale;

/// The action of a button on the stage.
///
/// @param node the node's id; for [Verb#TURN] the action's index in the student's turn, and for
///   [Verb#ANSWER] the index among the answers on the stage
public record DrawingAction(Verb verb, int node) {
    public enum Verb {
        /// Stops the process abruptly, like a crash.
        KILL,
        PAUSE,
        RESUME,
        RESTART,
        /// Shows more actions.
        MORE,
        /// Runs an action of the student's turn in a lesson.
        TURN,
        /// Chooses an answer to the question of a lesson.
        ANSWER
    }

    /// `kill 2`
    public String text() {
        return verb.name().toLowerCase(Locale.ROOT) + " " + node;
    }

    /// The id of the button's element: `kill-2`.
    public String id() {
        return text().replace(' ', '-');
    }
}
