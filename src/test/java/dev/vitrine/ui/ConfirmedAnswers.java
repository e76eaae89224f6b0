package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;

import javafx.event.ActionEvent;
import javafx.scene.Node;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Notes the first answer that a student confirms to each question, and compares the stored answers
/// with these. Use it only on the JavaFX thread.
final class ConfirmedAnswers {
    /// The buttons with which the student deletes answers.
    private static final Set<String> DELETING = Set.of("delete-answers", "keep-run");

    private final WindowParts window;
    private final Map<Key, String> first = new HashMap<>();

    private record Key(String course, String lesson, String step) {}

    ConfirmedAnswers(WindowParts window) {
        this.window = window;
        window.lesson()
                .questionProperty()
                .subscribe((before, now) -> {
                    if (before != null && now != null && isConfirmed(before, now)) {
                        note(window.lesson(), now);
                    }
                });
        window.scene()
                .addEventHandler(
                        ActionEvent.ACTION,
                        event -> {
                            if (event.getTarget() instanceof Node button
                                    && DELETING.contains(String.valueOf(button.getId()))) {
                                first.keySet().removeIf(each -> each.course.equals(course()));
                                first.putAll(stored());
                            }
                        });
    }

    /// A class's votes are not one student's answer.
    private static boolean isConfirmed(ShownQuestion before, ShownQuestion now) {
        return before.waits()
                && before.text().equals(now.text())
                && now.given() != null
                && now.right() == null
                && now.votes() == null;
    }

    private void note(LessonModel model, ShownQuestion asked) {
        long given = asked.given();
        String step = model.chapterProperty().get() + "." + model.stepProperty().get();
        first.putIfAbsent(
                new Key(course(), model.lessonProperty().get().id(), step),
                asked.choices().stream()
                        .filter(each -> each.value() == given)
                        .map(ShownQuestion.Choice::text)
                        .findFirst()
                        .orElse(Long.toString(given)));
    }

    private String course() {
        return window.lessonList().library().courseId();
    }

    private Map<Key, String> stored() {
        Map<Key, String> stored = new HashMap<>();
        window.progress()
                .firstAnswers()
                .forEach(each ->
                        stored.put(new Key(course(), each.lesson(), each.step()), each.answer()));
        return stored;
    }

    /// Fails if a confirmed answer is missing or replaced.
    void check() {
        Map<Key, String> expected = new HashMap<>(first);
        expected.keySet().removeIf(each -> !each.course.equals(course()));
        assertThat(stored()).as("the first answers").isEqualTo(expected);
    }
}
