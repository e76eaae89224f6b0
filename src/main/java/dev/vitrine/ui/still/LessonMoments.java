package dev.vitrine.ui.still;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.ForwardingAudience;
import dev.vitrine.run.player.Turn;
import dev.vitrine.ui.course.LessonPlay;
import dev.vitrine.ui.course.Pacing;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Keeps a [LessonModel] in step with a lesson, and lets a subclass inspect it wherever the lesson
/// would wait for its student. Questions are not answered.
///
/// | name | what the student sees in step 2.3 |
/// |---|---|
/// | `2.3-ask` | the question with its answers |
/// | `2.3-before` | the sentence, or the turn, before the step acts |
/// | `2.3` | the result |
/// | `try` | the result of the lesson's controls, if the player has pressed them |
/// | `code` | the page *In your program*, if a subclass asks for it |
/// | `end` | a challenge after its test |
public abstract class LessonMoments extends ForwardingAudience {
    static final String TRIED = "try";
    static final String CODE = "code";
    private static final String END = "end";

    private final Audience next;
    private final boolean isChallenge;
    private final PlayedLesson played;
    private final LessonModel model;

    /// Updates the lesson model as in the real window. Calls that wait for the student are not
    /// forwarded to it.
    private final LessonPlay play;

    private String step = "";

    /// The step that ended last; null before the first.
    private @Nullable Step last;

    /// The state after the last step, which the next one shows until it acts.
    private PlayedLesson.State shown = PlayedLesson.State.EMPTY;

    /// @param next the audience to which all calls are forwarded
    LessonMoments(Audience next, PlayedLesson played, LessonModel model) {
        Lesson lesson = played.lesson();
        this.next = next;
        this.isChallenge = lesson.isChallenge();
        this.played = played;
        this.model = model;
        this.play =
                HeadlessDrawing.of(() -> {
                    model.challenge().begin(lesson, false);
                    return new LessonPlay(
                            lesson,
                            model,
                            played::now,
                            this::changeWindow,
                            this::follow,
                            Pacing.NONE);
                });
    }

    @Override
    public Audience next() {
        return next;
    }

    /// Runs a query on the JavaFX thread. The cluster is paused meanwhile, because that thread can
    /// be busy for seconds.
    final <T> T askWindow(Supplier<T> question) {
        return played.whilePaused(() -> HeadlessDrawing.of(question));
    }

    /// Changes the model on the JavaFX thread, before the next moment is shown.
    void changeWindow(Runnable change) {
        var _ =
                askWindow(() -> {
                    change.run();
                    return true;
                });
    }

    /// Applies the view directive of a step. On the JavaFX thread.
    abstract void follow(ViewDirective.Resolved directive);

    /// Puts a state on the stage, before [#lookAt]. On the player's thread.
    abstract void show(PlayedLesson.State state);

    /// Called on the player's thread when the stage shows the moment with this name.
    abstract void lookAt(String name);

    /// Hides the label of ports, which differ from run to run. On the JavaFX thread.
    static void hidePorts(LessonModel model) {
        Set<Term> known = model.termsProperty().get();
        if (known != null && known.contains(Term.PORT)) {
            Set<Term> others = new LinkedHashSet<>(known);
            others.remove(Term.PORT);
            model.termsProperty().set(others);
        }
    }

    /// The snapshot on the stage; the left one if there are two clusters.
    final Snapshot shown() {
        return shown.left();
    }

    final void look(Guidance after) {
        shown = played.awaitState(after);
    }

    final void take(String name) {
        var _ =
                played.whilePaused(() -> {
                    show(shown);
                    lookAt(name);
                    return name;
                });
    }

    private void take(String name, Prompt prompt) {
        play.show(() -> model.promptProperty().set(prompt));
        take(name);
    }

    @Override
    public void onReady() {
        super.onReady();
        look(Guidance.NONE);
    }

    @Override
    public void onTest(Map<String, String> values) {
        super.onTest(values);
        play.show(() -> {
            model.challenge().valuesProperty().set(values);
            model.challenge().beginTest();
        });
    }

    @Override
    public void onChapter(int number, Chapter chapter) {
        super.onChapter(number, chapter);
        play.onChapter(number, chapter);
    }

    @Override
    public void onStep(String number, Step begun) {
        super.onStep(number, begun);
        step = number;
        if (!isChallenge) {
            play.onStep(number, begun);
        }
    }

    @Override
    public void onReferences(List<Reference> references) {
        super.onReferences(references);
        play.onReferences(references);
    }

    @Override
    public void onNarration(String words) {
        super.onNarration(words);
        play.onNarration(words);
        play.show(() -> model.challenge().eventProperty().set(words));
    }

    @Override
    public void onLook(ViewDirective.Resolved directive) {
        super.onLook(directive);
        play.onLook(directive);
    }

    @Override
    public OptionalLong awaitAnswer(Question question) throws InterruptedException {
        play.show(() -> play.ask(question));
        take(step + "-ask");
        return super.awaitAnswer(question);
    }

    @Override
    public void awaitShow() throws InterruptedException {
        if (!isChallenge) {
            take(step + "-before", Prompt.SHOW);
        }
        super.awaitShow();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        play.show(() -> model.turnProperty().set(turn));
        take(step + "-before", Prompt.TURN);
        return super.onTurn(turn);
    }

    @Override
    public void onTurnProgress(List<Action> open) {
        super.onTurnProgress(open);
        play.onTurnProgress(open);
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        super.onVerdict(verdict);
        play.onVerdict(verdict);
    }

    @Override
    public void onFact(FactResult result) {
        super.onFact(result);
        play.onFact(result);
        play.show(() -> model.challenge().show(result));
    }

    @Override
    public void onOutput(CommandOutput output) {
        super.onOutput(output);
        play.onOutput(output.repeatable());
    }

    @Override
    public void onExplanation(String words) {
        super.onExplanation(words);
        play.explain(words);
    }

    @Override
    public void onStepDone(String number, Step done, Snapshot snapshot) {
        super.onStepDone(number, done, snapshot);
        last = done;
        look(done.guidance());
        boolean acts = !done.actions().isEmpty() || !done.waits().isEmpty();
        play.show(() -> {
            model.promptProperty().set(Prompt.CONTINUE);
            model.review().replayableProperty().set(acts);
        });
        take(number);
        play.show(() -> model.review().replayableProperty().set(false));
    }

    /// Shows and inspects the page *In your program*, after the last step or after its controls.
    final void takeCode(CodePage page) {
        play.show(() -> {
            model.finish();
            model.enterEnd("", last, page);
            model.trial().openProperty().set(false);
        });
        take(CODE, Prompt.CONTINUE);
    }

    @Override
    public void onTried(Step tried) {
        super.onTried(tried);
        play.show(() -> {
            model.finish();
            model.enterStep("", List.of());
            model.trial().offer(tried);
        });
        look(tried.guidance());
        take(TRIED);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        super.onEnd(outcome);
        if (isChallenge && outcome.broken().isEmpty()) {
            play.show(() -> model.challenge().end(outcome));
            take(END);
        }
    }
}
