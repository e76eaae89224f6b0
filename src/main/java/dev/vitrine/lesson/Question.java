package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.UnaryOperator;

/// A question for the student: what will happen? The right answer is computed from the state after
/// the step.
public sealed interface Question {
    String text();

    /// The same answers to another text.
    default Question withText(String text) {
        return switch (this) {
            case OfChoice(String _, var choices) -> new OfChoice(text, choices);
            case OfNumber(String _, var number) -> new OfNumber(text, number);
            case OfBroker(String _, var broker) -> new OfBroker(text, broker);
        };
    }

    /// This question with changed texts.
    default Question withTexts(UnaryOperator<String> change) {
        return switch (this) {
            case OfChoice(String text, var choices) ->
                    new OfChoice(
                            change.apply(text),
                            choices.stream()
                                    .map(choice ->
                                            new Choice(
                                                    change.apply(choice.text),
                                                    choice.thing,
                                                    choice.rightIf))
                                    .toList());
            case OfNumber(String text, var number) -> new OfNumber(change.apply(text), number);
            case OfBroker(String text, var broker) -> new OfBroker(change.apply(text), broker);
        };
    }

    /// Exactly one of the choices must be right.
    record OfChoice(String text, List<Choice> choices) implements Question {}

    /// @param thing clicking this on the stage chooses the answer; null for none
    record Choice(String text, @Nullable Subject thing, ParsedExpression rightIf) {}

    record OfNumber(String text, ParsedExpression number) implements Question {}

    /// The student clicks a broker or types its id.
    record OfBroker(String text, ParsedExpression broker) implements Question {}
}
