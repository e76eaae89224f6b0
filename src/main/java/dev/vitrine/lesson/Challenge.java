package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What makes a lesson a challenge: the student changes the cluster until it passes a test. The
/// only chapter of the lesson is that test.
///
/// @param mayChange the settings that the student may change
/// @param hints each says a little more than the one before
/// @param solution values that pass the test, by [ChangeableSetting#key]; empty if the file has
///   none
/// @param success why the cluster passes, for a student who has solved the challenge; may be empty
/// @param references the phrases of that text that refer to the stage
public record Challenge(
        List<ChangeableSetting> mayChange,
        List<String> hints,
        Map<String, String> solution,
        String success,
        List<Reference> references) {
    /// The name by which conditions of the test know how many settings the student has changed.
    public static final String CHANGES = "changes";

    public Challenge {
        mayChange = List.copyOf(mayChange);
        hints = List.copyOf(hints);
        solution = Collections.unmodifiableMap(new LinkedHashMap<>(solution));
    }

    /// The references of [#success], with their present brokers.
    public List<Reference> references(ExpressionValues facts) {
        return references.stream().map(each -> each.withValues(text -> text, facts)).toList();
    }
}
