package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.AnswerSheet.Entry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the number of a chosen answer by its text. Files of older versions have only the text, in
/// the student's language.
public final class ChoiceNumbers {
    private record Text(String lesson, String step, String answer) {}

    private final Map<Text, Integer> numbers = new HashMap<>();

    /// Learns from an answer that has both.
    public void add(Entry answer) {
        if (answer.hasChoice()) {
            numbers.putIfAbsent(textOf(answer), answer.choice());
        }
    }

    /// Learns the answers of a lesson in one language.
    public void add(Lesson lesson) {
        AnswerKey.questionsOf(lesson)
                .forEach((step, question) -> {
                    if (question instanceof Question.OfChoice asked) {
                        add(lesson.id(), step, asked.choices());
                    }
                });
    }

    private void add(String lesson, String step, List<Question.Choice> choices) {
        for (int i = 0; i < choices.size(); i++) {
            numbers.putIfAbsent(new Text(lesson, step, choices.get(i).text()), i + 1);
        }
    }

    /// The answer with the number of its choice, if that is known.
    public Entry complete(Entry answer) {
        Integer choice = answer.hasChoice() ? null : numbers.get(textOf(answer));
        return choice == null ? answer : answer.withChoice(choice);
    }

    private static Text textOf(Entry answer) {
        return new Text(answer.lesson(), answer.step(), answer.answer());
    }
}
