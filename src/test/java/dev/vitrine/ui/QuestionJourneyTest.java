package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.course.StartOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/// A teacher opens a plan, and a student goes from a question to its step.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class QuestionJourneyTest {
    @Test
    void planOpensFromTheMenuAndItsQuestionOpensTheLessonAtTheStep() {
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        try (OpenWindow open = OpenWindow.with(StartOptions.ofWelcome(), shipped)) {
            var catalogue = open.window().lessonList().catalogueProperty();
            open.click("#all-lessons");
            Await.until("the cards", () -> open.has("#all-questions"));

            open.choose("plan-90-minutes");
            Await.until(
                    "the plan",
                    () ->
                            catalogue.get() != null
                                    && catalogue.get().title().equals("Kafka in 90 minutes"));
            List<CourseQuestion> questions = Fx.on(() -> catalogue.get().questions());
            int place =
                    questions.stream().map(CourseQuestion::term).toList().indexOf("partitioner");
            open.click("#all-questions");
            open.click("#question-" + (place + 1));

            LessonModel model = open.window().lesson();
            Await.until(
                    "the second step of the lesson",
                    () ->
                            model.titleProperty().get().equals("Same key, same partition")
                                    && model.stepProperty().get() == 2);
            assertThat(Fx.on(() -> model.chapterProperty().get())).isOne();
            assertThat(Fx.on(() -> open.window().course().isShown())).isFalse();
        }
    }
}
