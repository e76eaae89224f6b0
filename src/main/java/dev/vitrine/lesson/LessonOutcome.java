package dev.vitrine.lesson;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// How a lesson ended.
///
/// @param facts in the order in which they were computed; those that were not reached do not hold
/// @param answers the right answer of each question as text, by the number of its step
/// @param broken why the lesson stopped early, as a clause; empty if it was played to the end
/// @param uncaused elections and lost sessions that the lesson did not cause, as clauses
/// @param tookMs how long it took, in the cluster's time
public record LessonOutcome(
        String lesson,
        TimingPreset timings,
        List<FactResult> facts,
        Map<String, String> answers,
        String broken,
        List<String> uncaused,
        long tookMs) {
    /// Whether the lesson was played to the end and every fact holds.
    public boolean passed() {
        return broken.isEmpty() && facts.stream().allMatch(FactResult::holds);
    }

    public List<FactResult> wrong() {
        return facts.stream().filter(fact -> !fact.holds()).toList();
    }

    /// With the results of a further run of the same file, which asks nothing.
    ///
    /// @param name of that run; it keeps the ids of the facts apart
    public LessonOutcome and(String name, LessonOutcome other) {
        return new LessonOutcome(
                lesson,
                timings,
                Stream.concat(
                                facts.stream(),
                                other.facts.stream()
                                        .map(each -> each.withId(each.fact().id() + " of " + name)))
                        .toList(),
                answers,
                broken.isEmpty() && !other.broken.isEmpty()
                        ? "in " + name + ", " + other.broken
                        : broken,
                Stream.concat(uncaused.stream(), other.uncaused.stream()).toList(),
                tookMs + other.tookMs);
    }
}
