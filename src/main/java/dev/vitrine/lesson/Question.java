package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.UnaryOperator;

/// A question for the student: what will happen, or why? The right answer is computed from the
/// state after the step.
public sealed interface Question {
    String text();

    /// What its step asked in earlier versions of the lesson.
    default List<Former> replaces() {
        return List.of();
    }

    /// The same answers to another text.
    default Question withText(String text) {
        return switch (this) {
            case OfChoice(String _, var choices, var former) -> new OfChoice(text, choices, former);
            case OfNumber(String _, var number, var offsets) -> new OfNumber(text, number, offsets);
            case OfBroker(String _, var broker) -> new OfBroker(text, broker);
        };
    }

    /// This question with the present values in its texts and places.
    default Question withValues(UnaryOperator<String> change, ExpressionValues facts) {
        return switch (this) {
            case OfChoice(String text, var choices, var former) ->
                    new OfChoice(
                            change.apply(text),
                            choices.stream().map(each -> each.withValues(change, facts)).toList(),
                            former);
            case OfNumber _, OfBroker _ -> withText(change.apply(text()));
        };
    }

    /// Exactly one of the choices must be right.
    record OfChoice(String text, List<Choice> choices, List<Former> replaces) implements Question {
        public OfChoice(String text, List<Choice> choices) {
            this(text, choices, List.of());
        }
    }

    /// A question that is no longer asked. Students may still hand in answers to it.
    ///
    /// @param right the text of its right answer; empty if that depended on the run
    record Former(String text, String right) {}

    /// @param place clicking this on the stage chooses the answer; null for none
    /// @param output the same for a value in the output of a command
    /// @param reply what is wrong with this idea, for a student who chose it; empty for none
    record Choice(
            String text,
            @Nullable Place place,
            @Nullable OutputSpot output,
            ParsedExpression rightIf,
            String reply) {
        public Choice(
                String text,
                @Nullable Place place,
                @Nullable OutputSpot output,
                ParsedExpression rightIf) {
            this(text, place, output, rightIf, "");
        }

        private Choice withValues(UnaryOperator<String> change, ExpressionValues facts) {
            return new Choice(
                    change.apply(text),
                    place == null ? null : place.known(facts),
                    output,
                    rightIf,
                    change.apply(reply));
        }
    }

    /// @param offsets if the number is an offset, those that the student can click, in order and of
    ///   one partition; otherwise empty
    record OfNumber(String text, ParsedExpression number, List<Spot> offsets) implements Question {
        public OfNumber(String text, ParsedExpression number) {
            this(text, number, List.of());
        }
    }

    /// The student clicks a broker or types its id.
    record OfBroker(String text, ParsedExpression broker) implements Question {}
}
