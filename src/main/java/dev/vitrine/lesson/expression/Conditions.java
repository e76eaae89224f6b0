package dev.vitrine.lesson.expression;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.expression.Expression.Argument;
import dev.vitrine.lesson.expression.Expression.Operator;

import java.util.Collection;
import java.util.List;

/// Makes the expressions of conditions that Vitrine writes itself.
public final class Conditions {
    private Conditions() {}

    /// Whether an expression can contain the name of a client or group.
    public static boolean canName(String name) {
        return !name.isEmpty() && name.chars().noneMatch(c -> ",() ".indexOf(c) >= 0);
    }

    public static Expression call(Function function, Argument... arguments) {
        return new Expression.Call(function, List.of(arguments));
    }

    public static Expression ofPartition(Function function, TopicPartition id) {
        return call(function, new Argument.OfPartition(id));
    }

    /// @param name of a topic, client or group
    public static Expression ofName(Function function, String name) {
        return call(function, new Argument.OfName(name));
    }

    public static Argument computed(long number) {
        return new Argument.Computed(number(number));
    }

    public static Expression equal(Expression left, long right) {
        return compare(left, Operator.EQUAL, number(right));
    }

    public static Expression equal(Expression left, Collection<Integer> right) {
        return compare(
                left,
                Operator.EQUAL,
                new Expression.Constant(Value.Numbers.of(right), Value.Type.NUMBERS));
    }

    public static Expression atLeast(Expression left, long right) {
        return compare(left, Operator.AT_LEAST, number(right));
    }

    public static Expression atMost(Expression left, long right) {
        return compare(left, Operator.AT_MOST, number(right));
    }

    /// Whether a partition's leader runs, and its high watermark is at the end of its log.
    public static Expression isReplicated(TopicPartition id) {
        return new Expression.And(
                List.of(
                        call(Function.UP, new Argument.Computed(ofPartition(Function.LEADER, id))),
                        compare(
                                ofPartition(Function.HIGH_WATERMARK, id),
                                Operator.EQUAL,
                                ofPartition(Function.LOG_END, id))));
    }

    private static Expression number(long number) {
        return new Expression.Constant(Value.of(number), Value.Type.NUMBER);
    }

    private static Expression compare(Expression left, Operator operator, Expression right) {
        return new Expression.Comparison(left, operator, right);
    }
}
