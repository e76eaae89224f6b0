package dev.vitrine.run.player;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.expression.EvaluationInput;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Checks a fact with `always` or `never` at every state and remembers the first violation. A
/// condition that was never known does not count as always true.
public final class ContinuousCheck implements Consumer<Snapshot> {
    private final Expectation fact;
    private final Ledger ledger;
    private final Map<String, Value> named;
    private @Nullable String violation;
    private @Nullable EvaluationInput left;

    /// Both null for one cluster.
    private @Nullable EvaluationInput right;

    private @Nullable Consumer<Snapshot> rightListener;
    private boolean wasTrue;
    private String lastFound = "";
    private String otherwise = "";
    private List<Reference> references = List.of();
    private @Nullable Expression falsePart;
    private List<String> findings = List.of();

    public ContinuousCheck(Expectation fact, Ledger ledger, Map<String, Value> named) {
        this.fact = fact;
        this.ledger = ledger;
        this.named = new TreeMap<>(named);
    }

    @Override
    public synchronized void accept(Snapshot snapshot) {
        left = input(snapshot, ledger);
        check();
    }

    /// The listener for the snapshots of a second cluster; always the same object. It must get its
    /// first snapshot before this check does.
    synchronized Consumer<Snapshot> onRight(Ledger its) {
        if (rightListener == null) {
            rightListener = snapshot -> acceptRight(input(snapshot, its));
        }
        return rightListener;
    }

    private synchronized void acceptRight(EvaluationInput state) {
        right = state;
        check();
    }

    private EvaluationInput input(Snapshot snapshot, Ledger its) {
        return new EvaluationInput(
                snapshot, its, named, _ -> false, (_, _) -> OptionalLong.empty());
    }

    private void check() {
        if (violation != null || left == null) {
            return;
        }
        ExpressionEvaluator evaluator =
                right == null
                        ? new ExpressionEvaluator(left)
                        : new ExpressionEvaluator(left, right);
        Expression condition = fact.condition().expression();
        wasTrue |= isNever() ? evaluator.holdsSomewhere(condition) : evaluator.holds(condition);
        boolean wrong = isNever() ? wasTrue : evaluator.isFalse(condition);
        lastFound = evaluator.found(condition);
        if (wrong) {
            falsePart = isNever() ? condition : evaluator.falsePart(condition);
            violation = evaluator.found(falsePart);
            findings = evaluator.findings(falsePart);
            otherwise = fact.otherwise(evaluator);
            references = fact.references(evaluator);
        }
    }

    private boolean isNever() {
        return fact.when() == Expectation.When.NEVER;
    }

    public synchronized FactResult result(long afterMs) {
        return violation == null || falsePart == null
                ? new FactResult(fact, true, wasTrue || isNever(), lastFound, afterMs, "")
                : new FactResult(
                        fact,
                        true,
                        false,
                        violation,
                        afterMs,
                        otherwise,
                        references,
                        "",
                        falsePart,
                        findings);
    }
}
