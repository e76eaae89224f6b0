package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.Votes;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Check;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Turn;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.course.ProgressEvent.Achievement;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A lesson in the window. Passes the player's events to the model and the student's input to the
/// player.
public final class LessonPlay implements Audience {
    private static final Logger LOG = LoggerFactory.getLogger(LessonPlay.class);

    private final Lesson lesson;
    private final LessonModel lessonModel;
    private final Supplier<Snapshot> cluster;
    private final Executor window;
    private final Consumer<ViewDirective.Resolved> pointer;
    private final Pacing pacing;
    private final List<AnswerSheet.Entry> earlierAnswers;
    private final BlockingQueue<Boolean> steps = new ArrayBlockingQueue<>(1);
    private final BlockingQueue<OptionalLong> answers = new ArrayBlockingQueue<>(1);

    /// The facts of this step. Only used on the player's thread.
    private List<String> facts = List.of();

    /// Whether the cluster continues while this step waits. Only used on the player's thread.
    private boolean runsOn;

    /// The record whose way the step has still to show; null for none.
    private @Nullable RecordOffset recordToFollow;

    /// Whether this step's explanation has values of the cluster, and time stops after the step.
    /// Only used on the player's thread.
    private boolean explainsWithValues;

    /// The explanation with cluster values, deferred until time stops; otherwise empty. Only used
    /// on the player's thread.
    private String explanationToCome = "";

    /// Whether this step has an explanation. Only used on the player's thread.
    private boolean explains;

    /// The step's references with its pins, which appear with the explanation. Only used on the
    /// player's thread.
    private List<Reference> referencesToCome = List.of();

    /// The verdict that appears with the explanation. Only used on the player's thread.
    private @Nullable AnswerResult verdictToCome;

    /// Whether the student's answer in this step has no verdict. Only used on the player's thread.
    private boolean isAnswerUnjudged;

    /// The lesson that teaches the answer to this step's question. Only used on the player's
    /// thread.
    private String repeat = "";

    /// The number of this step, such as `2.1`. Only used on the player's thread.
    private String stepNumber = "";

    /// The question that was asked last. Only used on the JavaFX thread.
    private @Nullable Question question;

    /// Whether the cluster has its topics and clients. Only used on the player's thread.
    private boolean isReady;

    /// Completes when the lesson should do the rest of the student's turn.
    private volatile CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);

    /// Only used on the JavaFX thread.
    private final Predictions predictions = new Predictions();

    /// The variations that the finished steps suggest trying.
    private final List<String> variations = new ArrayList<>();

    /// The step that ended last. Only used on the player's thread, until the lesson has ended.
    private @Nullable Step last;

    /// Only used on the player's thread, until the lesson has ended.
    private CodePage code = CodePage.NONE;

    private final Set<GlossaryTerm> introduced = new LinkedHashSet<>();

    /// Whether the window has left this lesson: later events are ignored. Only used on the JavaFX
    /// thread.
    private boolean left;

    /// Only used on the JavaFX thread.
    private Consumer<Achievement> onAchievement = _ -> {};

    /// @param cluster supplies the shown snapshot
    /// @param window runs tasks on the JavaFX thread
    /// @param pointer applies a step's view directive, on the JavaFX thread
    public LessonPlay(
            Lesson lesson,
            LessonModel lessonModel,
            Supplier<Snapshot> cluster,
            Executor window,
            Consumer<ViewDirective.Resolved> pointer,
            Pacing pacing) {
        this.pacing = pacing;
        this.earlierAnswers = lessonModel.earlierAnswers();
        this.lesson = lesson;
        this.lessonModel = lessonModel;
        this.cluster = cluster;
        this.window = window;
        this.pointer = pointer;
        lessonModel.begin(lesson);
    }

    void setOnAchievement(Consumer<Achievement> listener) {
        onAchievement = listener;
    }

    /// Notifies the listener. Call it only on the JavaFX thread.
    void report(Achievement achieved) {
        onAchievement.accept(achieved);
    }

    /// Shows that the player has failed with an internal error.
    void fail(Throwable fault) {
        show(() ->
                lessonModel.fail(
                        say("The lesson stopped with an internal error: %s", fault.getMessage())));
    }

    /// Runs a change of the models on the JavaFX thread, unless the window has left this lesson.
    /// Any thread may call.
    public void show(Runnable change) {
        window.execute(() -> {
            if (!left) {
                change.run();
            }
        });
    }

    // ---- the student, on the JavaFX thread ------------------------------------------------------

    /// Handles the main button: submits the answer, performs the rest of the turn, or continues.
    public void continueLesson() {
        Long selected = lessonModel.selectedProperty().get();
        switch (lessonModel.promptProperty().get()) {
            case NONE -> {
                if (selected != null) {
                    answer(selected);
                } else {
                    endVote();
                }
            }
            case TURN -> {
                lessonModel.promptProperty().set(Prompt.NONE);
                turn.complete(null);
            }
            case SHOW, REPAIR, CONTINUE -> {
                lessonModel.promptProperty().set(Prompt.NONE);
                steps.offer(true);
            }
        }
    }

    private void answer(long answer) {
        ShownQuestion asked = lessonModel.questionProperty().get();
        if (asked != null && asked.waits()) {
            lessonModel.selectedProperty().set(null);
            lessonModel.questionProperty().set(asked.answer(answer));
            reportAnswer(asked, answer);
            answers.offer(OptionalLong.of(answer));
        }
    }

    /// Reports the student's prediction, so that it is stored for the teacher. Ignores the votes of
    /// a class.
    private void reportAnswer(ShownQuestion asked, long answer) {
        if (question != null && asked.votes() == null) {
            String step =
                    lessonModel.chapterProperty().get() + "." + lessonModel.stepProperty().get();
            report(new ProgressEvent.Answered(Predictions.entry(lesson, step, question, answer)));
        }
    }

    /// Ends the vote in a lecture, even if nobody has voted.
    private void endVote() {
        ShownQuestion asked = lessonModel.questionProperty().get();
        if (asked != null && asked.waits() && asked.votes() != null) {
            ShownQuestion ended = asked.endVote();
            lessonModel.questionProperty().set(ended);
            Long given = ended.given();
            answers.offer(given == null ? OptionalLong.empty() : OptionalLong.of(given));
        }
    }

    /// Ends the open question with the selected answer or the votes so far, or else without an
    /// answer.
    void endQuestion() {
        ShownQuestion asked = lessonModel.questionProperty().get();
        if (asked != null && asked.waits()) {
            if (lessonModel.selectedProperty().get() == null && asked.votes() == null) {
                lessonModel.questionProperty().set(asked.with(Votes.NONE));
            }
            continueLesson();
        }
    }

    /// Answers the open question, if the subject that the student has picked is one of its answers.
    void picked(Subject thing) {
        ShownQuestion asked = lessonModel.questionProperty().get();
        if (asked != null && asked.waits()) {
            asked.answerBy(thing).ifPresent(this::answer);
        }
    }

    /// Shows that the steps before this one are being replayed. The student knows their terms.
    ///
    /// @param first the first step that the student sees
    void catchUp(StepPosition first) {
        lessonModel.enterStep(
                say(
                        "Replaying the earlier chapters without questions. Then chapter %d begins.",
                        first.chapter()),
                List.of());
        first.before(lesson).forEach(step -> introduced.addAll(step.guidance().explains()));
        learn(
                first.before(lesson).stream()
                        .flatMap(step -> step.guidance().introduces().stream())
                        .toList());
    }

    /// Adds the terms to the known terms, so that the stage shows their labels.
    private void learn(Collection<Term> terms) {
        Set<Term> known = lessonModel.termsProperty().get();
        if (known != null) {
            Set<Term> more = new LinkedHashSet<>(known);
            more.addAll(terms);
            lessonModel.termsProperty().set(more);
        }
    }

    /// The window leaves this lesson: later events are ignored.
    void leave() {
        left = true;
    }

    // ---- the player, on its thread --------------------------------------------------------------

    @Override
    public boolean isPerson() {
        return true;
    }

    @Override
    public void onChapter(int number, Chapter chapter) {
        show(() -> lessonModel.enterChapter(number - 1));
    }

    @Override
    public void onStep(String number, Step step) {
        stepNumber = number;
        facts = step.expectations().stream().map(Expectation::text).toList();
        boolean asks = step.question() != null;
        List<String> shown = asks ? List.of() : facts;
        runsOn = step.guidance().running();
        recordToFollow = step.guidance().followed();
        repeat = step.guidance().repeat();
        introduced.addAll(step.guidance().explains());
        int place = Integer.parseInt(number.substring(number.indexOf('.') + 1));
        int chapter = Integer.parseInt(number.substring(0, number.indexOf('.')));
        Step written = lesson.chapters().get(chapter - 1).steps().get(place - 1);
        explainsWithValues = !runsOn && written.explanation().contains("{");
        explanationToCome = "";
        explains = !step.explanation().isEmpty();
        verdictToCome = null;
        isAnswerUnjudged = false;
        referencesToCome = List.of();
        pacing.followNextRecord();
        show(() -> {
            predictions.endStep(lessonModel.questionProperty().get());
            List<CommandOutput> before = lessonModel.references().outputsProperty().get();
            lessonModel.enterStep("", shown);
            if (step.keepsOutput()) {
                before.forEach(lessonModel.references()::add);
            }
            Diagnosis diagnosis = lesson.diagnosis();
            lessonModel
                    .diagnosis()
                    .hiddenProperty()
                    .set(diagnosis != null && diagnosis.hides(place));
            report(new ProgressEvent.StepReached(chapter, place));
            lessonModel.stepProperty().set(place);
            lessonModel.notesProperty().set(step.guidance().notes());
            learn(step.guidance().introduces());
        });
    }

    @Override
    public void onReferences(List<Reference> references) {
        referencesToCome = references;
        List<Reference> shown =
                references.stream().filter(each -> !explains || each.sign() != Sign.PIN).toList();
        show(() -> lessonModel.references().allProperty().set(shown));
    }

    @Override
    public void onNarration(String words) {
        show(() -> lessonModel.narrationProperty().set(words));
    }

    @Override
    public void onLook(ViewDirective.Resolved directive) {
        show(() -> pointer.accept(directive));
    }

    /// An action ends the previous wait.
    @Override
    public void onAction(String text) {
        show(() -> lessonModel.waitsForProperty().set(""));
    }

    @Override
    public void onOutput(CommandOutput output) {
        show(() -> lessonModel.references().add(output));
    }

    @Override
    public void onWait(String text) {
        show(() ->
                lessonModel
                        .waitsForProperty()
                        .set(unlessHidden(text, say("the first complaints"))));
    }

    /// Returns `instead` while a diagnosis hides the cluster. The real text about a wait or a
    /// missing state would reveal the fault.
    private String unlessHidden(String text, String instead) {
        return lessonModel.diagnosis().isHidden() ? instead : text;
    }

    @Override
    public void onStandstill() {
        show(() -> lessonModel.waitsForProperty().set(say("you to resume time")));
    }

    @Override
    public OptionalLong awaitAnswer(Question question) throws InterruptedException {
        show(() -> ask(question));
        pacing.beginWait(runsOn);
        OptionalLong answer = answers.take();

        isAnswerUnjudged = answer.isPresent();
        pacing.endWait();
        // The facts are shown after the answer, because they would reveal it.
        List<String> shown = facts;
        show(() -> lessonModel.setFacts(shown));
        return answer;
    }

    /// Shows a question with its answers. On the JavaFX thread.
    public void ask(Question question) {
        this.question = question;
        lessonModel.ask(ShownQuestion.of(question, cluster.get()));
    }

    // ---- the student's turn, on the player's thread ---------------------------------------------

    @Override
    public void awaitShow() throws InterruptedException {
        awaitButton(Prompt.SHOW);
    }

    private void awaitButton(Prompt prompt) throws InterruptedException {
        steps.clear();
        show(() -> {
            lessonModel.waitsForProperty().set("");
            lessonModel.promptProperty().set(prompt);
        });
        pacing.beginWait(runsOn);
        steps.take();
        pacing.endWait();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn its) {
        CompletableFuture<Void> rest = new CompletableFuture<>();
        Futures.onSuccess(rest, _ -> pacing.endWait());
        turn = rest;
        show(() -> {
            lessonModel.waitsForProperty().set("");
            lessonModel.turnProperty().set(its);
            lessonModel.promptProperty().set(Prompt.TURN);
        });
        pacing.beginWait(runsOn);
        return rest;
    }

    @Override
    public void onTurnProgress(List<Action> open) {
        if (open.isEmpty()) {
            pacing.endWait();
        }
        show(() -> {
            Turn now = lessonModel.turnProperty().get();
            if (open.isEmpty()) {
                lessonModel.turnProperty().set(null);
                lessonModel.promptProperty().set(Prompt.NONE);
            } else if (now != null) {
                lessonModel.turnProperty().set(new Turn(now.text(), open));
            }
        });
    }

    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) throws InterruptedException {
        String vague = say("The cluster is not yet in the state that this step needs.");
        show(() -> lessonModel.missingProperty().set(unlessHidden(missing, vague)));
        awaitButton(Prompt.REPAIR);
        show(() -> lessonModel.missingProperty().set(""));
        return true;
    }

    /// Stops the cluster's time, for as long as the lesson view is shown.
    void stopTime() {
        pacing.beginWait(false);
    }

    /// Waits for the picture, so that it shows the result before the text explains it.
    void awaitPicture() {
        try {
            showResult();
        } catch (InterruptedException e) {
            // The next wait of the player ends the lesson.
            Thread.currentThread().interrupt();
        }
    }

    private void showResult() throws InterruptedException {
        pacing.awaitPicture();
        RecordOffset record = recordToFollow;
        recordToFollow = null;
        if (record != null) {
            pacing.follow(record);
        }
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        isAnswerUnjudged = false;
        reportVerdict(stepNumber, verdict);
        show(() -> lessonModel.diagnosis().hiddenProperty().set(false));
        awaitPicture();
        String teaches = repeat;
        show(() -> predictions.judge(verdict, teaches));

        if (explains) {
            verdictToCome = verdict;
        } else {
            show(() -> reveal(verdict));
        }
    }

    @Override
    public void onSkippedVerdict(String number, Step step, AnswerResult verdict) {
        reportVerdict(number, verdict);
        earlierAnswers.stream()
                .filter(answer -> answer.step().equals(number))
                .map(answer -> Predictions.withVerdict(answer, lesson, number, verdict))
                .filter(AnswerSheet.Entry::isJudged)
                .findFirst()
                .ifPresent(answer ->
                        show(() ->
                                predictions.addEarlier(answer, verdict, step.guidance().repeat())));
    }

    /// Reports a verdict at once. It does not wait for the picture, and counts even if the window
    /// has just left the lesson.
    private void reportVerdict(String step, AnswerResult verdict) {
        window.execute(() -> report(new ProgressEvent.Judged(step, verdict)));
    }

    private void reveal(@Nullable AnswerResult verdict) {
        ShownQuestion asked = lessonModel.questionProperty().get();
        if (verdict != null && asked != null) {
            lessonModel.questionProperty().set(asked.reveal(verdict));
        }
    }

    @Override
    public void onPreview(Expectation fact, boolean holds) {
        show(() -> lessonModel.preview(fact.text(), holds));
    }

    @Override
    public void onFact(FactResult result) {
        LessonModel.Verdict verdict =
                result.holds() ? LessonModel.Verdict.HOLDS : LessonModel.Verdict.FAILS;
        show(() ->
                lessonModel.showResult(new Check(result.fact().text(), verdict, result.found())));
    }

    @Override
    public void onExplanation(String text) {
        if (explainsWithValues) {
            explanationToCome = text;
        } else {
            explain(text);
        }
    }

    /// Shows an explanation, its verdict and its pins as soon as the picture has caught up.
    public void explain(String text) {
        awaitPicture();
        AnswerResult verdict = verdictToCome;
        List<Reference> references = referencesToCome;
        show(() -> {
            reveal(verdict);
            lessonModel.references().allProperty().set(references);
            lessonModel.explanationProperty().set(text);
        });
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        last = step;
        if (isAnswerUnjudged) {
            String notice =
                    say(
                            "This step did not go as planned. So the question has no right answer"
                                + " this time. Your answer is stored, and gets its verdict when you"
                                + " play the step again.");
            show(() -> lessonModel.missingProperty().set(notice));
        }
        if (!step.variation().isEmpty()) {
            variations.add(step.variation());
        }
    }

    @Override
    public void awaitContinue() throws InterruptedException {
        if (explanationToCome.isEmpty()) {
            showResult();
        } else {
            // Otherwise the cluster would go on, and the picture would show other values.
            pacing.beginWait(runsOn);
            explain(explanationToCome);
        }
        awaitButton(Prompt.CONTINUE);
    }

    @Override
    public void onCode(CodePage page) {
        code = page;
    }

    @Override
    public void onReady() {
        isReady = true;
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        if (!isReady && !outcome.broken().isEmpty()) {
            LOG.warn("\"{}\" did not start: {}", lesson.title(), outcome.broken());
            show(() ->
                    lessonModel.fail(say("The cluster did not start: %s", outcome.broken() + ".")));
            return;
        }
        show(() -> {
            if (outcome.broken().isEmpty()) {
                predictions.endStep(lessonModel.questionProperty().get());
                report(new ProgressEvent.Finished());
                lessonModel.finish();
                List<String> terms =
                        introduced.stream()
                                .map(lessonModel.glossaryProperty().get()::name)
                                .toList();
                lessonModel.endingProperty().set(predictions.ending(terms, variations));
                lessonModel.enterEnd(Predictions.factsSummary(outcome), last, code);
            } else {
                lessonModel.fail(say("The lesson stopped: %s.", outcome.broken()));
            }
        });
    }
}
