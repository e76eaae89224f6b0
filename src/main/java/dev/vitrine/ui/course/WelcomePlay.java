package dev.vitrine.ui.course;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.ForwardingAudience;

import java.util.List;

/// Plays the first screen. Its lesson starts the cluster and asks the student to kill a broker.
/// After that the student may do anything, so nothing is repaired and the lesson cannot fail: the
/// narrator says what happens. Called on the player's thread.
final class WelcomePlay extends ForwardingAudience {
    private final Audience window;
    private boolean hasStarted;

    WelcomePlay(Audience window) {
        this.window = window;
    }

    @Override
    public Audience next() {
        return window;
    }

    @Override
    public void onReady() {
        hasStarted = true;
        window.onReady();
    }

    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) {
        return false;
    }

    @Override
    public void onWait(String text) {}

    /// Drops failed facts. Without a majority the logs cannot be read, so a fact fails although
    /// nothing is lost.
    @Override
    public void onFact(FactResult result) {
        if (result.holds()) {
            window.onFact(result);
        }
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        if (!hasStarted) {
            window.onEnd(outcome);
        }
    }
}
