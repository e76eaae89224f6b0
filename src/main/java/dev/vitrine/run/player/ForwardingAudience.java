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

/// An audience that forwards all calls to another one. Subclasses override some of them.
public abstract class ForwardingAudience implements Audience {
    /// The audience that gets the calls now.
    public abstract Audience next();

    @Override
    public boolean isPerson() {
        return next().isPerson();
    }

    @Override
    public void onReady() {
        next().onReady();
    }

    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings)
            throws InterruptedException {
        return next().awaitChanges(challenge, settings);
    }

    @Override
    public void onTest(Map<String, String> values) {
        next().onTest(values);
    }

    @Override
    public void onChapter(int number, Chapter chapter) {
        next().onChapter(number, chapter);
    }

    @Override
    public void onStep(String number, Step step) {
        next().onStep(number, step);
    }

    @Override
    public void onLook(ViewDirective.Resolved directive) {
        next().onLook(directive);
    }

    @Override
    public void onReferences(List<Reference> references) {
        next().onReferences(references);
    }

    @Override
    public void onNarration(String words) {
        next().onNarration(words);
    }

    @Override
    public void onAction(String words) {
        next().onAction(words);
    }

    @Override
    public void onOutput(CommandOutput output) {
        next().onOutput(output);
    }

    @Override
    public void onWait(String words) {
        next().onWait(words);
    }

    @Override
    public void onWaitMissed(String words) {
        next().onWaitMissed(words);
    }

    @Override
    public void onStandstill() {
        next().onStandstill();
    }

    @Override
    public OptionalLong awaitAnswer(Question question) throws InterruptedException {
        return next().awaitAnswer(question);
    }

    @Override
    public void awaitShow() throws InterruptedException {
        next().awaitShow();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        return next().onTurn(turn);
    }

    @Override
    public void onTurnProgress(List<Action> open) {
        next().onTurnProgress(open);
    }

    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) throws InterruptedException {
        return next().awaitRepair(missing, repairs);
    }

    @Override
    public void onSkippedVerdict(String number, Step step, AnswerResult verdict) {
        next().onSkippedVerdict(number, step, verdict);
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        next().onVerdict(verdict);
    }

    @Override
    public void onPreview(Expectation fact, boolean holds) {
        next().onPreview(fact, holds);
    }

    @Override
    public void onFact(FactResult result) {
        next().onFact(result);
    }

    @Override
    public void onExplanation(String words) {
        next().onExplanation(words);
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        next().onStepDone(number, step, snapshot);
    }

    @Override
    public void awaitContinue() throws InterruptedException {
        next().awaitContinue();
    }

    @Override
    public void onCode(CodePage page) {
        next().onCode(page);
    }

    @Override
    public void onTried(Step last) {
        next().onTried(last);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        next().onEnd(outcome);
    }

    @Override
    public void onFindings(List<String> lines) {
        next().onFindings(lines);
    }

    @Override
    public boolean isSolving(GoalWatch goal) {
        return next().isSolving(goal);
    }
}
