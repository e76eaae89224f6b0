package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.TextWithValues;

import java.util.List;
import java.util.Map;

/// A fact of a lesson, with the condition that checks it.
///
/// @param id unique within the lesson: chapter, step and place, `2.3.1`
/// @param text the fact as a sentence
/// @param withinMs the time limit for [When#EVENTUALLY], in the cluster's time
/// @param otherwise what the student reads when the fact does not hold; may be empty
/// @param because how that came about, for a test of an exercise; may be empty
/// @param values the expressions in these texts, by their text between the braces
/// @param references the phrases of that text that refer to the stage
public record Expectation(
        String id,
        String text,
        When when,
        ParsedExpression condition,
        long withinMs,
        String otherwise,
        String because,
        Map<String, ParsedExpression> values,
        List<Reference> references) {
    public Expectation(
            String id, String text, When when, ParsedExpression condition, long withinMs) {
        this(id, text, when, condition, withinMs, "", "", Map.of(), List.of());
    }

    public enum When {
        /// The condition becomes true within the limit.
        EVENTUALLY("eventually"),
        /// The condition is true at the end of the step.
        NOW("now"),
        /// The condition is true at every moment, from the first action of the step or chapter to
        /// its end.
        ALWAYS("always"),
        /// The condition is false at every such moment.
        NEVER("never");

        private final String word;

        When(String word) {
            this.word = word;
        }

        /// The name of the field in a lesson file.
        public String word() {
            return word;
        }

        /// @throws IllegalArgumentException if no value has this word
        public static When called(String word) {
            for (When each : values()) {
                if (each.word.equals(word)) {
                    return each;
                }
            }
            throw new IllegalArgumentException(word);
        }
    }

    /// What the student reads when the fact does not hold.
    public String otherwise(ExpressionValues facts) {
        return TextWithValues.of(otherwise, values, facts);
    }

    /// How it came about that the fact does not hold.
    public String because(ExpressionValues facts) {
        return TextWithValues.of(because, values, facts);
    }

    /// The references of that text, with the same values.
    public List<Reference> references(ExpressionValues facts) {
        return references.stream()
                .map(each -> each.withValues(text -> TextWithValues.of(text, values, facts), facts))
                .toList();
    }

    /// Whether the condition must be checked at every moment.
    public boolean isWatched() {
        return when == When.ALWAYS || when == When.NEVER;
    }

    Expectation withId(String other) {
        return new Expectation(
                other, text, when, condition, withinMs, otherwise, because, values, references);
    }
}
