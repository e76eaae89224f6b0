package dev.vitrine.export.slide;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/// Plays a lesson without a window, and keeps the data for drawing each step later, even with
/// changed texts. Any thread may read the steps that have ended.
public final class PlayedSteps implements AutoCloseable {
    /// The state before or after a step.
    ///
    /// @param right the snapshot of a second cluster; empty for none
    /// @param names computes the brokers that references name
    /// @param values the values of the placeholders in braces in the step's texts
    public record State(
            Snapshot left,
            Snapshot right,
            RunSpan.Mark mark,
            ExpressionEvaluator names,
            Map<String, ParsedExpression> values) {
        /// A text of the step with its placeholders filled in.
        public String filled(String text) {
            return TextWithValues.of(text, values, names);
        }
    }

    /// @param answer the right number, broker or index of a choice; empty without a question
    /// @param isNeedless whether an action was left out because its effect was there already
    public record Result(
            State before,
            State after,
            ViewDirective.Resolved look,
            OptionalLong answer,
            boolean isNeedless) {}

    private final Lesson lesson;

    private final List<Result> results = new CopyOnWriteArrayList<>();

    /// Null until the cluster has started.
    private volatile @Nullable LiveLesson run;

    public PlayedSteps(Lesson lesson) {
        this.lesson = lesson;
    }

    /// Can be called only once.
    ///
    /// @param onStep runs on the caller's thread after each step
    public LessonOutcome play(Runnable onStep) throws InterruptedException {
        LiveLesson started = LiveLesson.record(lesson);
        run = started;
        started.player().findLossesInEachStep();
        try {
            return started.play(new Keeper(started, onStep));
        } finally {
            started.endCluster();
        }
    }

    private final class Keeper implements Audience {
        private final LiveLesson played;
        private final Runnable onStep;
        private PlayedLesson.State shown = PlayedLesson.State.EMPTY;
        private @Nullable State before;
        private int begun;
        private ViewDirective.Resolved look = ViewDirective.Resolved.UNCHANGED;
        private OptionalLong answer = OptionalLong.empty();

        Keeper(LiveLesson played, Runnable onStep) {
            this.played = played;
            this.onStep = onStep;
        }

        @Override
        public void onReady() {
            shown = played.awaitState(Guidance.NONE);
        }

        @Override
        public void onLook(ViewDirective.Resolved directive) {
            look = directive;
            begun = 0;
            answer = OptionalLong.empty();
            ExpressionEvaluator now = played.player().values();
            before = state(now, values(now));
        }

        @Override
        public void onAction(String words) {
            begun++;
        }

        @Override
        public void onVerdict(AnswerResult verdict) {
            answer = OptionalLong.of(verdict.right());
        }

        @Override
        public void onStepDone(String number, Step step, Snapshot snapshot) {
            ExpressionEvaluator now = played.player().values();
            Map<String, ParsedExpression> values = values(now);
            shown = played.awaitState(step.guidance());
            results.add(
                    new Result(
                            Objects.requireNonNull(before),
                            state(now, values),
                            look,
                            answer,
                            begun
                                    < step.actions().stream()
                                            .filter(each -> !(each instanceof Action.Settle))
                                            .count()));
            onStep.run();
        }

        private Map<String, ParsedExpression> values(ExpressionEvaluator now) {
            Map<String, ParsedExpression> values =
                    new HashMap<>(lesson.allSteps().get(results.size()).guidance().values());
            values.replaceAll((_, each) ->
                    new ParsedExpression(
                            new Expression.Constant(
                                    now.value(each.expression()), each.expression().type())));
            return values;
        }

        private State state(ExpressionEvaluator names, Map<String, ParsedExpression> values) {
            return new State(shown.left(), shown.right(), played.exactMarkOf(shown), names, values);
        }
    }

    public Lesson lesson() {
        return lesson;
    }

    /// The results of the steps that have ended, through all chapters.
    public List<Result> results() {
        return Collections.unmodifiableList(results);
    }

    /// The step from one state to another.
    Clip clip(RunSpan span) {
        return Objects.requireNonNull(run).clip(span);
    }

    /// Gives a layout the records that the consumers have received.
    ///
    /// @return the layout for both clusters; null for a lesson with one
    @Nullable SidesLayout connect(StageLayout layout, RecordContents onRight) {
        PlayedLesson played = Objects.requireNonNull(run);
        layout.setReceived(played.received());
        SideHistory both = played.sides();
        return both == null
                ? null
                : new SidesLayout(layout, both, onRight, played.receivedOnRight());
    }

    @Override
    public void close() {
        LiveLesson played = run;
        if (played != null) {
            played.closeRecordings();
        }
    }
}
