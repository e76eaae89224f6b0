package dev.vitrine.run.player;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.expression.ProgramFacts;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.Optional;

/// The interface through which the [Player] of a test controls the student's program. Only the
/// player's thread calls it.
public interface TestedProgram {
    /// Returns when the action has taken effect.
    ///
    /// @throws dev.vitrine.cluster.live.ClusterException with one sentence if it is not possible
    void run(Action.OfProgram action);

    /// The program's values that conditions can use, for this snapshot of the cluster.
    ProgramFacts facts(Snapshot now);

    /// The reason to stop waiting, such as a crash of the program; empty if there is none.
    Optional<String> trouble();
}
