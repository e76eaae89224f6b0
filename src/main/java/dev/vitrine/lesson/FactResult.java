package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;

import java.util.List;

/// The result of a fact.
///
/// @param reached false if the lesson stopped before this fact; then it does not hold
/// @param found the values of the parts of its condition
/// @param afterMs when the result was known, counted from the first action of the step in the
///   cluster's time
/// @param otherwise what the student reads when it does not hold; empty if the fact has no such
///   text
/// @param references the phrases of that text that refer to the stage
/// @param because how it came about that it does not hold; may be empty
/// @param falsePart the part of its condition that did not hold; all of it if that is not known
/// @param findings about the things that this part names, if it does not hold
public record FactResult(
        Expectation fact,
        boolean reached,
        boolean holds,
        String found,
        long afterMs,
        String otherwise,
        List<Reference> references,
        String because,
        Expression falsePart,
        List<String> findings) {

    /// For a text without a reason.
    public FactResult(
            Expectation fact,
            boolean reached,
            boolean holds,
            String found,
            long afterMs,
            String otherwise,
            List<Reference> references) {
        this(
                fact,
                reached,
                holds,
                found,
                afterMs,
                otherwise,
                references,
                "",
                fact.condition().expression(),
                List.of());
    }

    /// For a text without references.
    public FactResult(
            Expectation fact,
            boolean reached,
            boolean holds,
            String found,
            long afterMs,
            String otherwise) {
        this(fact, reached, holds, found, afterMs, otherwise, List.of());
    }

    /// @param state the one that decides the fact
    public static FactResult of(Expectation fact, ExpressionEvaluator state, long afterMs) {
        boolean holds = state.holds(fact.condition().expression());
        Expression part =
                holds
                        ? fact.condition().expression()
                        : state.falsePart(fact.condition().expression());
        return new FactResult(
                fact,
                true,
                holds,
                state.found(part),
                afterMs,
                holds ? "" : fact.otherwise(state),
                holds ? List.of() : fact.references(state),
                holds ? "" : fact.because(state),
                part,
                holds ? List.of() : state.findings(part));
    }

    public static FactResult notReached(Expectation fact) {
        return new FactResult(fact, false, false, "the lesson did not get this far", 0, "");
    }

    FactResult withId(String id) {
        return new FactResult(
                fact.withId(id),
                reached,
                holds,
                found,
                afterMs,
                otherwise,
                references,
                because,
                falsePart,
                findings);
    }
}
