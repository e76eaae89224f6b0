package dev.vitrine.run.player;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Finds the right answer to a question in the state after the step.
public final class AnswerChecker {
    private AnswerChecker() {}

    /// @param given the student's answer; empty for no answer
    /// @throws LessonFailedException if there is not exactly one right answer
    static AnswerResult of(Question question, OptionalLong given, ExpressionEvaluator evaluator) {
        return switch (question) {
            case Question.OfChoice(String words, List<Question.Choice> choices, var _) -> {
                List<Integer> right = new ArrayList<>();
                for (int place = 0; place < choices.size(); place++) {
                    if (evaluator.holds(choices.get(place).rightIf().expression())) {
                        right.add(place);
                    }
                }
                if (right.size() != 1) {
                    throw new LessonFailedException(
                            "\""
                                    + words
                                    + "\" must have exactly one right answer, but has "
                                    + right.size());
                }
                yield new AnswerResult(
                        question, given, right.getFirst(), text(question, right.getFirst()));
            }
            case Question.OfNumber(String _, ParsedExpression number, var _) ->
                    verdict(question, given, evaluator, number);
            case Question.OfBroker(String _, ParsedExpression broker) ->
                    verdict(question, given, evaluator, broker);
        };
    }

    /// The right answer as text.
    ///
    /// @param right the index of the choice, the number or the broker
    public static String text(Question question, long right) {
        return switch (question) {
            case Question.OfChoice(String _, var choices, var _) -> choices.get((int) right).text();
            case Question.OfNumber _ -> Long.toString(right);
            case Question.OfBroker _ -> "broker " + right;
        };
    }

    private static AnswerResult verdict(
            Question question,
            OptionalLong given,
            ExpressionEvaluator evaluator,
            ParsedExpression answer) {
        if (evaluator.value(answer.expression()) instanceof Value.Number(long right)) {
            return new AnswerResult(question, given, right, text(question, right));
        }
        throw new LessonFailedException(
                "the answer to \"" + question.text() + "\" is not known: " + answer);
    }
}
