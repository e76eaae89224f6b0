package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ParsedExpression;

/// The lesson continues when a condition is true.
///
/// @param text what the lesson waits for; the condition itself if the lesson has no text for it
/// @param withinMs the time limit, in the cluster's time; after it the lesson fails
/// @param isOptional whether the lesson continues after the time limit instead
/// @param delivers whether the held requests of clients and their responses pass one at a time,
///   until the condition is true
public record Wait(
        String text, ParsedExpression until, long withinMs, boolean isOptional, boolean delivers) {
    public static final long WITHIN_MS = 60_000;
    public static final long WITHIN_MS_MAX = 600_000;

    public Wait(String text, ParsedExpression until, long withinMs) {
        this(text, until, withinMs, false, false);
    }

    /// Whether the lesson says in words what it waits for.
    public boolean hasOwnText() {
        return !text.equals(until.toString());
    }
}
