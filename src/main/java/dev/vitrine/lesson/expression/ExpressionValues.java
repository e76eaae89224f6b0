package dev.vitrine.lesson.expression;

/// The values that expressions have at one moment. They fill a lesson's texts and references.
@FunctionalInterface
public interface ExpressionValues {
    Value value(Expression expression);
}
