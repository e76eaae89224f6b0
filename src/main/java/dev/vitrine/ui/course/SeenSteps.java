package dev.vitrine.ui.course;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.Votes;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.StepPage;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.RunSpan.Mark;
import dev.vitrine.ui.run.RunView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The steps that the student has finished on the running cluster, each with its span of the
/// recording. The list is contiguous up to the current step. Use it only on the JavaFX thread.
final class SeenSteps {
    /// If the cluster runs longer than this after a step's result, the later events do not belong
    /// to the step. In the cluster's time.
    private static final long AFTER_RESULT_MS_MAX = 250;

    /// @param span empty for a step that does nothing
    record Seen(StepPage page, LessonLayout.Look look, RunSpan span) {}

    private final LessonModel model;
    private final RunView view;
    private final List<Seen> steps = new ArrayList<>();

    /// The marks at which the current step begins its actions and reaches its result; null until
    /// then.
    private @Nullable Mark begun;

    private @Nullable Mark result;

    /// The current step's question, after a lecture has moved past it. It is listed after the
    /// finished steps.
    private @Nullable Seen vote;

    SeenSteps(LessonModel model, RunView view) {
        this.model = model;
        this.view = view;
    }

    int size() {
        return steps.size() + (vote != null && model.lectureProperty().get() ? 1 : 0);
    }

    Seen get(int index) {
        return vote != null && isVote(index) ? vote : steps.get(index);
    }

    boolean isVote(int index) {
        return index == steps.size();
    }

    /// Keeps the question that is shown, with its votes.
    void keepVote(LessonLayout.Look look) {
        model.changeVotes(Votes::endTyping);
        Mark at = begun;
        vote = at == null ? null : new Seen(new StepPage(model), look, new RunSpan(at, at));
    }

    void clear() {
        steps.clear();
        vote = null;
        begun = null;
        result = null;
    }

    /// Call it when the prompt, the question or the phase changes. Marks the beginning or the
    /// result of the current step.
    void observe() {
        if (model.phaseProperty().get() == Phase.IDLE) {
            // The lesson has ended, but the view may still show its cluster.
            return;
        }
        Prompt prompt = model.promptProperty().get();
        if (prompt == Prompt.CONTINUE && result == null) {
            result = view.mark().orElse(null);
        } else if (begun == null && (isBeforeActions() || prompt == Prompt.TURN)) {
            begun = view.mark().orElse(null);
        }
    }

    private boolean isBeforeActions() {
        ShownQuestion asked = model.questionProperty().get();
        return model.promptProperty().get() == Prompt.SHOW || (asked != null && asked.waits());
    }

    /// Call it when the student presses the main button in the current step. After *Continue*,
    /// stores the step as finished.
    void goOn(LessonLayout.Look look) {
        if (isBeforeActions()) {
            begun = view.mark().orElse(null);
            ShownQuestion asked = model.questionProperty().get();
            if (asked != null && asked.waits() && asked.votes() != null) {
                keepVote(look);
            }
        } else if (model.promptProperty().get() == Prompt.CONTINUE) {
            RunSpan span = present();
            if (span == null) {
                steps.clear();
            } else {
                steps.add(new Seen(new StepPage(model), look, span));
            }
            vote = null;
            begun = null;
            result = null;
        }
    }

    /// Returns the span of the current step, or on the last page the span of the last step. Null
    /// before the step's result, and when the recording is full.
    @Nullable RunSpan present() {
        if (model.puzzle().isShown()) {
            return model.puzzle().hasVerdict()
                    ? view.mark().map(this::decidingSpan).orElse(null)
                    : null;
        }
        if (model.phaseProperty().get() == Phase.FINISHED) {
            return steps.isEmpty() ? null : steps.getLast().span();
        }
        Mark end = result;
        if (end == null) {
            return null;
        }
        // Events that were under way when time stopped belong to the picture that the student saw.
        Mark now = view.mark().orElse(end);
        Mark to = now.ms() - end.ms() <= AFTER_RESULT_MS_MAX ? now : end;
        return new RunSpan(begun != null && acts() ? begun : to, to);
    }

    /// Returns the span of the recording that decided the verdict of a puzzle.
    private RunSpan decidingSpan(Mark now) {
        Recording recording = view.travel().recording();
        long endMs = model.puzzle().stoppedAtMs();
        long fromMs = Math.max(recording.firstMs(), model.puzzle().replayStartMs());
        return new RunSpan(
                new Mark(fromMs, recording.momentAt(fromMs), now.faults()),
                now.ms() - endMs <= AFTER_RESULT_MS_MAX
                        ? now
                        : new Mark(endMs, recording.momentAt(endMs), now.faults()));
    }

    private boolean acts() {
        return StepPosition.shownIn(model)
                .filter(step -> !step.actions().isEmpty() || !step.waits().isEmpty())
                .isPresent();
    }
}
