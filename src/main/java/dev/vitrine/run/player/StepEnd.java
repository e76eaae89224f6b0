package dev.vitrine.run.player;

import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Chooses the snapshot that pictures of a finished step show. The cluster keeps running between
/// the end of a step and the lesson's next action. Only the player's thread uses this class.
///
/// 1. Pictures show the present state, as long as the step's facts, its right answer and the values
///    in its explanation are unchanged.
/// 2. After that they show the state at the end of the step.
public final class StepEnd {
    /// @param right the snapshot of the second cluster; empty if there is none
    /// @param isPast whether these are kept snapshots, because the cluster has changed since
    public record Moment(Snapshot left, Snapshot right, boolean isPast) {}

    /// The statements of a step about the cluster: the facts that hold, the right answer and the
    /// explanation.
    private record Claims(List<Expectation> facts, OptionalLong answer, String explanation) {}

    private final ClusterObserver observer;
    private final long atMs;

    /// Null before the first step, and after the lesson's controls.
    private final @Nullable Step step;

    private final List<Expectation> held;
    private final Consumer<Expectation> unshown;

    /// Null until the first picture is requested.
    private @Nullable Claims claims;

    /// The state at the end of the step.
    private Moment kept;

    /// Whether the kept snapshots include the clients' latest totals. Clients report their totals
    /// with a delay.
    private boolean isReported;

    /// @param held the facts of the step that held
    /// @param unshown callback for each fact with `now` that is already false when the first
    ///   picture is requested
    StepEnd(
            ClusterObserver observer,
            long atMs,
            @Nullable Step step,
            List<Expectation> held,
            Consumer<Expectation> unshown) {
        this.observer = observer;
        this.atMs = atMs;
        this.step = step;
        this.held = held;
        this.unshown = unshown;
        this.kept = present();
    }

    /// When the step ended, in the cluster's time.
    public long atMs() {
        return atMs;
    }

    /// Whether a [#moment] has included the clients' latest totals, which arrive with a delay.
    public boolean isReported() {
        return step == null || isReported;
    }

    /// Returns the snapshots for a picture: the present ones, or the kept ones once the step's
    /// statements have changed.
    public Moment moment() {
        if (step == null) {
            return present();
        }
        if (kept.isPast()) {
            return kept;
        }
        Moment now = present();
        ExpressionEvaluator state = observer.factsWithoutLogs();
        if (claims == null) {
            claims = claimsOf(step, held, state);
            held.stream()
                    .filter(fact -> fact.when() == Expectation.When.NOW)
                    .filter(fact -> state.isFalse(fact.condition().expression()))
                    .forEach(unshown);
        } else if (!claims.equals(claimsOf(step, claims.facts(), state))) {
            kept = new Moment(kept.left(), kept.right(), true);
            return kept;
        }
        if (!isReported) {
            kept = now;
            isReported = observer.isReported(now.left(), now.right());
        }
        return now;
    }

    private Moment present() {
        return new Moment(observer.now(), observer.nowOnRight(), false);
    }

    private static Claims claimsOf(Step step, List<Expectation> facts, ExpressionEvaluator state) {
        return new Claims(
                facts.stream().filter(fact -> state.holds(fact.condition().expression())).toList(),
                answer(step.question(), state),
                step.withValues(state).explanation());
    }

    /// The right answer in this state; empty if there is no question, or no right answer.
    private static OptionalLong answer(@Nullable Question question, ExpressionEvaluator state) {
        try {
            return question == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(
                            AnswerChecker.of(question, OptionalLong.empty(), state).right());
        } catch (LessonFailedException e) {
            return OptionalLong.empty();
        }
    }
}
