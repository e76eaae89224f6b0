package dev.vitrine.run.player;

import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Decides whether the goal of a puzzle has been reached. A reached goal stays reached. Only the
/// player's thread may use it.

public final class GoalWatch {
    /// The minimum time between two checks, in the cluster's time. A check may read the logs.
    private static final long LOOK_MS = 250;

    private final Puzzle.Goal goal;
    private final List<Puzzle.Ending> endings;
    private final Map<String, Value> names = new TreeMap<>();
    private boolean hasNames;
    private long sinceMs;
    private long lookedAtMs;
    private boolean isReached;
    private int ending = Puzzle.NO_ENDING;
    private String nearMiss = "";

    /// The part of the goal that was not true at the last check, and its values.
    private Expression missing;

    private String found = "";

    GoalWatch(Puzzle puzzle) {
        this.goal = puzzle.goal();
        this.endings = puzzle.endings();
        this.missing = goal.condition().expression();
    }

    /// Checks the goal, unless it is reached or the last check was too recent.
    ///
    /// @param withNames creates an evaluator for the present state with these named values
    void checkGoal(long nowMs, Function<Map<String, Value>, ExpressionEvaluator> withNames) {
        if (isReached || (hasNames && nowMs - lookedAtMs < LOOK_MS)) {
            return;
        }
        lookedAtMs = nowMs;
        ExpressionEvaluator now = withNames.apply(names);
        ParsedExpression lasting = goal.lasting();
        nearMiss = "";
        if (hasNames && (lasting == null || now.holds(lasting.expression()))) {
            isReached = lastedMs() >= goal.forMs() && now.holds(goal.condition().expression());
            if (isReached) {
                ending =
                        IntStream.range(0, endings.size())
                                .filter(i -> now.holds(endings.get(i).condition().expression()))
                                .findFirst()
                                .orElse(Puzzle.NO_ENDING);
            } else if (lastedMs() >= goal.forMs()) {
                noteMissing(goal.condition(), now);
                nearMiss =
                        goal.nearMisses().stream()
                                .filter(each -> now.holds(each.condition().expression()))
                                .map(Puzzle.NearMiss::why)
                                .findFirst()
                                .orElse("");
            }
        } else {
            if (lasting != null) {
                noteMissing(lasting, now);
            }
            goal.lets()
                    .forEach(each -> names.put(each.name(), now.value(each.value().expression())));
            hasNames = !names.containsValue(Value.UNKNOWN);
            sinceMs = nowMs;
        }
    }

    private void noteMissing(ParsedExpression part, ExpressionEvaluator now) {
        missing = now.falsePart(part.expression());
        found = now.found(missing);
    }

    FactResult explain(FactResult result) {
        return !result.holds()
                        && result.falsePart() instanceof Expression.Named(String name, var _)
                        && name.equals(Puzzle.REACHED)
                ? new FactResult(
                        result.fact(),
                        true,
                        false,
                        found,
                        result.afterMs(),
                        result.otherwise(),
                        result.references(),
                        result.because(),
                        missing,
                        result.findings())
                : result;
    }

    /// The puzzle's explanation of why the present state does not count; empty if the puzzle has
    /// none for this state.
    public String nearMiss() {
        return nearMiss;
    }

    /// The values of the part of the goal that is not true.
    public String found() {
        return found;
    }

    public boolean isReached() {
        return isReached;
    }

    /// The index of the ending that fitted when the goal was reached.
    public int ending() {
        return ending;
    }

    /// For how long the lasting part of the goal has been true.
    public long lastedMs() {
        return lookedAtMs - sinceMs;
    }
}
