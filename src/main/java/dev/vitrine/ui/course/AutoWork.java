package dev.vitrine.ui.course;

import dev.vitrine.presenter.AutoModel;
import dev.vitrine.ui.course.ProgressEvent.Achievement;
import dev.vitrine.ui.course.ProgressEvent.Answered;
import dev.vitrine.ui.course.ProgressEvent.Finished;
import dev.vitrine.ui.course.ProgressEvent.GoalReached;
import dev.vitrine.ui.course.ProgressEvent.Judged;
import dev.vitrine.ui.course.ProgressEvent.Solved;
import dev.vitrine.ui.course.ProgressEvent.StepReached;
import dev.vitrine.ui.course.ProgressEvent.Tested;

/// Tracks which steps *Auto* has played, so that only the student's own achievements count. A
/// challenge and each half of a puzzle count as one step. Use it only on the JavaFX thread.
final class AutoWork {
    private final AutoModel auto;
    private boolean isStepPlayed;
    private boolean wasPlayingAtStepStart;

    AutoWork(AutoModel auto) {
        this.auto = auto;
    }

    /// Call it when a lesson, a challenge or a half of a puzzle starts.
    void reset() {
        auto.playedStepsProperty().set(0);
        beginStep();
    }

    private void beginStep() {
        isStepPlayed = false;
        wasPlayingAtStepStart = auto.isPlaying();
    }

    /// *Auto* has acted in place of the student.
    void onAction() {
        if (!isStepPlayed) {
            isStepPlayed = true;
            auto.playedStepsProperty().set(auto.playedStepsProperty().get() + 1);
        }
    }

    /// *Auto* has only confirmed, for example with *Continue*. A step that the student has begun
    /// stays the student's.
    void onConfirmation() {
        if (wasPlayingAtStepStart) {
            onAction();
        }
    }

    /// Call it once for each achievement, in order.
    ///
    /// @return whether the achievement counts for the student
    boolean attribute(Achievement achievement) {
        return switch (achievement) {
            // Auto gives no answers, and runs no program.
            case Answered _, Judged _, Tested _ -> true;
            case StepReached _ -> {
                beginStep();
                yield !auto.isPlaying();
            }
            case Finished _, GoalReached _, Solved _ -> !isStepPlayed;
        };
    }
}
