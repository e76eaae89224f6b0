package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;

import java.util.List;
import java.util.function.UnaryOperator;

/// What belongs to the text `tryThis` of a step.
///
/// @param controls with which the student tries it; only the last step of a lesson has any
/// @param references the phrases of that text that refer to the stage
public record Trial(List<Control> controls, List<Reference> references) {
    public static final Trial NONE = new Trial(List.of(), List.of());

    public boolean hasControls() {
        return !controls.isEmpty();
    }

    Trial withValues(UnaryOperator<String> filled, ExpressionValues facts) {
        return new Trial(
                controls.stream()
                        .map(each -> each.withButton(filled.apply(each.button())))
                        .toList(),
                references.stream().map(each -> each.withValues(filled, facts)).toList());
    }
}
