package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ParsedExpression;

/// A number that a lesson measures when it is played with different values of a setting.
///
/// @param label what it is, in a few words
/// @param unit such as `ms`; empty for a count
public record Measure(String label, ParsedExpression value, String unit) {
    /// `Latency (ms)`
    public String heading() {
        return unit.isEmpty() ? label : label + " (" + unit + ")";
    }
}
