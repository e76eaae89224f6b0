package dev.vitrine.run.player;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;

import java.util.List;
import java.util.function.Consumer;

/// Skips to a later step. Until then the lesson plays without answers and without waiting for the
/// user, as fast as the cluster allows.
///
/// ```text
/// nobody ── the step begins, or the lesson ends ──► the user
/// ```
public final class StepSkip extends ForwardingAudience {
    private final Audience user;
    private final int chapter;
    private final int step;
    private final Runnable arrived;
    private Audience listener = new Nobody();

    /// The number of the chapter that is being played, from 1.
    private int current;

    /// The number of the step that is being played, from 1 in each chapter.
    private int currentStep;

    /// @param chapter the chapter of the first step for the user, from 1
    /// @param step its number in the chapter, from 1
    /// @param arrived is called once when that step begins, on the player's thread
    public StepSkip(Audience user, int chapter, int step, Runnable arrived) {
        this.user = user;
        this.chapter = chapter;
        this.step = step;
        this.arrived = arrived;
    }

    @Override
    public Audience next() {
        return listener;
    }

    @SuppressWarnings("ReferenceEquality") // An audience has no value to compare.
    private void arrive() {
        if (listener != user) {
            listener = user;
            arrived.run();
        }
    }

    @Override
    public void onReady() {
        user.onReady();
    }

    /// Forwards every chapter to the user, also a skipped one, to show progress.
    @Override
    public void onChapter(int number, Chapter content) {
        current = number;
        currentStep = 0;
        if (number > chapter || (number == chapter && step == 1)) {
            arrive();
        }
        user.onChapter(number, content);
    }

    @Override
    public void onStep(String number, Step content) {
        currentStep++;
        if (current == chapter && currentStep >= step) {
            arrive();
        }
        listener.onStep(number, content);
    }

    /// The user also sees what the skipped steps wait for.
    @Override
    public void onWait(String words) {
        user.onWait(words);
    }

    @Override
    public void onStandstill() {
        user.onStandstill();
    }

    /// Asks the user even during the skip, because the user may have changed the cluster.
    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) throws InterruptedException {
        return user.awaitRepair(missing, repairs);
    }

    @Override
    public void onCode(CodePage page) {
        user.onCode(page);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        arrive();
        user.onEnd(outcome);
    }

    /// The audience of the skipped steps. It forwards only their right answers to the user.
    private final class Nobody implements Audience {
        private Consumer<AnswerResult> verdicts = _ -> {};

        @Override
        public void onStep(String number, Step skipped) {
            verdicts = verdict -> user.onSkippedVerdict(number, skipped, verdict);
        }

        @Override
        public void onVerdict(AnswerResult verdict) {
            verdicts.accept(verdict);
        }
    }
}
