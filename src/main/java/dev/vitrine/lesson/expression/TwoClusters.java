package dev.vitrine.lesson.expression;

/// The states of two clusters side by side at one moment.
record TwoClusters(KnownValues left, KnownValues right) {
    /// Computes in one cluster what names no side.
    ExpressionEvaluator on(boolean isRight) {
        return new ExpressionEvaluator(isRight ? right : left, this, false);
    }

    /// A condition is true if it is true in both clusters, and false if it is false in one.
    Value inBoth(Expression condition) {
        Value onLeft = on(false).value(condition);
        Value onRight = on(true).value(condition);
        if (onLeft.equals(onRight)) {
            return onLeft;
        }
        Value no = Value.of(false);
        return onLeft.equals(no) || onRight.equals(no) ? no : Value.UNKNOWN;
    }

    /// As [ExpressionEvaluator#found].
    String found(Expression condition) {
        String onLeft = on(false).found(condition);
        String onRight = on(true).found(condition);
        return onLeft.equals(onRight) ? onLeft : "left: " + onLeft + "; right: " + onRight;
    }
}
