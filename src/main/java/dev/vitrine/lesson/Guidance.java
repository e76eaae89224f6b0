package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// How a step guides the student and the speaker.
///
/// @param turn what the student should do, as a sentence; then the step's actions are the
///   student's. Empty if the lesson acts
/// @param turnUntil the turn is also over when this is true, and its other actions are left out;
///   null for none
/// @param running whether the cluster continues while the step waits for the student
/// @param varies whether the stage after the step differs from run to run
/// @param pace of the failovers and rebalances in the step
/// @param followed the record whose way is shown after the step; null for none
/// @param explains the terms that the step explains
/// @param repeat the id of the lesson that teaches the answer to the step's question; empty for
///   none
/// @param notes what only the speaker of a lecture reads; may be empty
/// @param onPaper replaces the step in a hand-out without answers; may be empty
/// @param values the expressions in the step's texts, by their text between the braces
/// @param references the phrases of the step's texts that refer to the stage
/// @param trial the controls and references of what the student can try
public record Guidance(
        String turn,
        @Nullable ParsedExpression turnUntil,
        boolean running,
        boolean varies,
        Pace pace,
        @Nullable RecordOffset followed,
        List<GlossaryTerm> explains,
        String repeat,
        String notes,
        String onPaper,
        Map<String, ParsedExpression> values,
        List<Reference> references,
        Trial trial) {
    public static final Guidance NONE = new Guidance("", false, List.of());

    public Guidance {
        explains = List.copyOf(explains);
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /// For texts without values.
    public Guidance(String turn, boolean running, List<Term> introduces) {
        this(
                turn,
                null,
                running,
                false,
                Pace.USUAL,
                null,
                List.<GlossaryTerm>copyOf(introduces),
                "",
                "",
                "",
                Map.of(),
                List.of(),
                Trial.NONE);
    }

    /// This guidance with the present values.
    Guidance withValues(UnaryOperator<String> change, ExpressionValues facts) {
        return new Guidance(
                change.apply(turn),
                turnUntil,
                running,
                varies,
                pace,
                followed,
                explains,
                repeat,
                change.apply(notes),
                change.apply(onPaper),
                values,
                references.stream().map(each -> each.withValues(change, facts)).toList(),
                trial.withValues(change, facts));
    }

    /// The explained terms that the stage has labels for.
    public List<Term> introduces() {
        return explains.stream().filter(Term.class::isInstance).map(Term.class::cast).toList();
    }

    public boolean isStudentsTurn() {
        return !turn.isEmpty();
    }
}
