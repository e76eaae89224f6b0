package dev.vitrine.run.player;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// A listener for the events of a lesson, such as a window or a page of text. The player calls it
/// on the player's thread, and waits until each call returns.
public interface Audience {
    /// Whether there is a user who can resume time when it is paused.
    default boolean isPerson() {
        return false;
    }

    /// The cluster is ready and the first clients of the lesson run.
    default void onReady() {}

    /// Waits while the student changes the cluster of a challenge, until the student starts the
    /// test.
    ///
    /// @param settings the settings that the student may change
    /// @return the values that the lesson should still set before the test, by
    ///   [dev.vitrine.lesson.ChangeableSetting#key]; without a student, the values of the solution
    /// @throws InterruptedException when the lesson must end
    default Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings)
            throws InterruptedException {
        return challenge.solution();
    }

    /// Whether a student still makes the moves of a puzzle. The player polls this method.
    default boolean isSolving(GoalWatch goal) {
        return false;
    }

    /// The test of a challenge begins.
    ///
    /// @param values of the settings that the student may change, by
    ///   [dev.vitrine.lesson.ChangeableSetting#key]
    default void onTest(Map<String, String> values) {}

    /// @param number from 1
    default void onChapter(int number, Chapter chapter) {}

    /// @param number the chapter and the step: `2.3`
    default void onStep(String number, Step step) {}

    /// Gets the view directive of a step; [ViewDirective.Resolved#UNCHANGED] if the step has none.
    default void onLook(ViewDirective.Resolved directive) {}

    /// Gets the references of the step's texts, with the present values. The player calls it before
    /// the narration, and again before the explanation, but not for a step without references.
    /// After the test of a challenge it gets the references of the texts that explain the result.
    default void onReferences(List<Reference> references) {}

    /// One or two sentences, before the step acts.
    default void onNarration(String words) {}

    /// An action is about to start.
    default void onAction(String words) {}

    /// A command of the step has ended, also if it has failed.
    default void onOutput(CommandOutput output) {}

    /// The lesson begins to wait. The text names the condition.
    default void onWait(String words) {}

    /// A wait of a measured lesson has timed out, and the lesson continues.
    default void onWaitMissed(String words) {}

    /// The next action needs time, but the user has paused it. The lesson continues when the user
    /// resumes time.
    default void onStandstill() {}

    /// Asks the student what will happen, and waits for the answer.
    ///
    /// @return the index of the choice, the number or the broker; empty for no answer
    /// @throws InterruptedException when the lesson must end
    default OptionalLong awaitAnswer(Question question) throws InterruptedException {
        return OptionalLong.empty();
    }

    /// Waits until the user has read the sentence and wants to see what happens. Steps with a
    /// question, or with the student's turn, wait for that instead.
    ///
    /// @throws InterruptedException when the lesson must end
    default void awaitShow() throws InterruptedException {}

    /// It is the student's turn. The lesson continues when all actions have taken effect, whoever
    /// did them.
    ///
    /// @return completes when the lesson should do the rest; without a user at once
    default CompletableFuture<Void> onTurn(Turn turn) {
        return CompletableFuture.completedFuture(null);
    }

    /// Some actions of the student's turn are done.
    ///
    /// @param open the remaining actions, in the order of the turn; empty when the turn is over
    default void onTurnProgress(List<Action> open) {}

    /// The state does not allow the lesson to continue. Waits until the user wants the lesson to
    /// change that.
    ///
    /// @param missing what is missing, as a sentence
    /// @param repairs what the lesson will do; empty if it will only try again
    /// @return false if nobody is there who could decide; then the lesson continues as it can, or
    ///   ends
    default boolean awaitRepair(String missing, List<Action> repairs) throws InterruptedException {
        return false;
    }

    /// The step is over, and the right answer is known.
    default void onVerdict(AnswerResult verdict) {}

    /// The right answer to a question that the student has skipped.
    ///
    /// @param number of its step, such as `2.1`
    default void onSkippedVerdict(String number, Step step, AnswerResult verdict) {}

    /// While a step waits, one of its facts has become true or false. Only [#onFact] is final.
    default void onPreview(Expectation fact, boolean holds) {}

    /// The result of a fact.
    default void onFact(FactResult result) {}

    /// One or two sentences, after the facts.
    default void onExplanation(String words) {}

    /// A step is over. The snapshot shows the cluster at its end.
    default void onStepDone(String number, Step step, Snapshot snapshot) {}

    /// Waits until the user continues to the next step.
    ///
    /// @throws InterruptedException when the lesson must end
    default void awaitContinue() throws InterruptedException {}

    /// The last step is over, and the lesson has programs to show.
    default void onCode(CodePage page) {}

    /// The player has pressed the controls of the last step, see [Player#setTriesControls].
    default void onTried(Step last) {}

    default void onEnd(LessonOutcome outcome) {}

    /// A wait has timed out. The lines are the findings about the subjects of its condition, in
    /// English.
    default void onFindings(List<String> lines) {}
}
