package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.AnswerSheet.Entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The questions that a lesson no longer asks. Their answers count under a step of their own, such
/// as `1.3 old`, so that nothing mixes them with the answers to today's question.
public final class FormerQuestions {
    private static final String OLD = " old";

    private record Replaced(String step, Question.Former question) {}

    private final List<Replaced> all = new ArrayList<>();

    /// @param languages the lesson in each language
    public FormerQuestions(List<Lesson> languages) {
        for (Lesson lesson : languages) {
            AnswerKey.questionsOf(lesson)
                    .forEach((step, asked) ->
                            asked.replaces()
                                    .forEach(each -> all.add(new Replaced(step + OLD, each))));
        }
    }

    private Stream<Replaced> askedBy(Entry answer) {
        return all.stream()
                .filter(each -> AnswerKey.reads(each.question.text(), answer.question()));
    }

    /// Empty unless the answer is to a former question.
    public Optional<String> stepOf(Entry answer) {
        return askedBy(answer).map(Replaced::step).findFirst();
    }

    boolean asksAt(String step) {
        return all.stream().anyMatch(each -> each.step.equals(step));
    }

    boolean dependsOnRun(String step) {
        return all.stream()
                .anyMatch(each -> each.step.equals(step) && each.question.right().isEmpty());
    }

    Optional<Entry> judge(Entry answer) {
        boolean isRight =
                askedBy(answer)
                        .anyMatch(each -> AnswerKey.reads(each.question.right(), answer.answer()));
        return stepOf(answer)
                .map(step ->
                        new Entry(
                                answer.lesson(),
                                step,
                                answer.question(),
                                answer.answer(),
                                answer.choice(),
                                isRight,
                                answer.caseNumber()));
    }
}
