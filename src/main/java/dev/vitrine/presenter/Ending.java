package dev.vitrine.presenter;

import java.util.List;

/// The student's results at the end of a lesson.
///
/// @param right how many predictions were right, of `asked`
/// @param missed the wrongly answered questions, with the right answers
/// @param terms the terms that the lesson introduced
/// @param variations suggestions for what the student can try now
public record Ending(
        int right, int asked, List<Missed> missed, List<String> terms, List<String> variations) {
    /// A question with a wrong answer.
    ///
    /// @param right the right answer; empty if it is no longer known
    /// @param lesson the id of the lesson that teaches the answer; empty for none
    public record Missed(String question, String given, String right, String lesson) {}
}
