package dev.vitrine.lesson.expression;

import dev.vitrine.lesson.expression.Expression.Argument;

import java.util.List;
import java.util.stream.Collectors;

/// Prints expressions as they are written in lesson files.
public final class ExpressionPrinter {
    private ExpressionPrinter() {}

    public static String of(Expression expression) {
        return switch (expression) {
            case Expression.Constant(Value value, Value.Type _) -> value.toString();
            case Expression.Named(String name, Value.Type _) -> name;
            case Expression.Call(Function function, List<Argument> arguments) ->
                    arguments.stream()
                            .map(ExpressionPrinter::of)
                            .collect(Collectors.joining(", ", function.word + "(", ")"));
            case Expression.Sum(Expression left, boolean minus, Expression right) ->
                    of(left) + (minus ? " - " : " + ") + of(right);
            case Expression.Comparison(
                            Expression left,
                            Expression.Operator operator,
                            Expression right) ->
                    of(left) + " " + operator.sign + " " + of(right);
            case Expression.OnSide(boolean isRight, Expression what) ->
                    (isRight ? "right(" : "left(") + of(what) + ")";
            case Expression.Not(Expression what) -> "not " + part(what);
            case Expression.And(List<Expression> all) ->
                    all.stream().map(ExpressionPrinter::part).collect(Collectors.joining(" and "));
            case Expression.Or(List<Expression> any) ->
                    any.stream().map(ExpressionPrinter::of).collect(Collectors.joining(" or "));
        };
    }

    /// In parentheses if it would otherwise be read in another way.
    private static String part(Expression expression) {
        return expression instanceof Expression.And || expression instanceof Expression.Or
                ? "(" + of(expression) + ")"
                : of(expression);
    }

    private static String of(Argument argument) {
        return switch (argument) {
            case Argument.OfPartition(var id) -> id.toString();
            case Argument.OfName(String name) -> name;
            case Argument.Computed(Expression expression) -> of(expression);
        };
    }
}
