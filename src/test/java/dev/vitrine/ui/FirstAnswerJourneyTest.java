package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;

import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// An impatient student answers, leaves the step before its verdict, and hands in.
@Tag("slow")
final class FirstAnswerJourneyTest {
    private static final AnswerSheet.Entry WRONG =
            new AnswerSheet.Entry(
                    "failover", "1.1", "Does the partition get a new leader?", "No.", 1, false);

    @TempDir Path folder;

    @Test
    void firstAnswerIsJudgedWhenItsStepIsPlayedAgain() throws IOException {
        try (OpenWindow open =
                OpenWindow.withLesson("failover", QuickCourse.in(folder, "failover"))) {
            answer(open, 1);
            goTo(open, 1);

            answer(open, 2);
            LessonModel lesson = open.window().lesson();
            Await.until("the verdict", () -> lesson.promptProperty().get() == Prompt.CONTINUE);

            assertThat(stored(open)).containsExactly(WRONG);
        }
    }

    @Test
    void firstAnswerIsJudgedWhenItsStepIsSkippedAndTheNameFieldTakesSpaces() throws IOException {
        try (OpenWindow open =
                OpenWindow.withLesson("failover", QuickCourse.in(folder, "failover"))) {
            answer(open, 1);
            goTo(open, 2);
            LessonModel lesson = open.window().lesson();
            Await.until("the next step", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
            open.click("#main-button");
            Await.until("the last page", () -> lesson.phaseProperty().get() == Phase.FINISHED);

            assertThat(stored(open)).containsExactly(WRONG);
            assertThat(Fx.on(() -> lesson.endingProperty().get().missed())).hasSize(1);

            open.click("#hand-in-at-end").write("Ann Lee");
            assertThat(name(open)).isEqualTo("Ann Lee");
        }
    }

    @Test
    void nameFieldOfTheCourseHasTheFocus() throws IOException {
        try (OpenWindow open = OpenWindow.ofThreeBrokers(0, QuickCourse.in(folder))) {
            open.click("#all-lessons");

            open.click("#hand-in").write("Ann Lee");

            assertThat(name(open)).isEqualTo("Ann Lee");
        }
    }

    private static String name(OpenWindow open) {
        return Fx.on(() -> ((TextField) open.enabled("#student-name").orElseThrow()).getText());
    }

    private static void answer(OpenWindow open, int choice) {
        open.click("#answer-" + choice).type(KeyCode.SPACE);
        Await.until(
                "the dead broker",
                () -> open.window().shown().nodes().stream().anyMatch(each -> !each.isUp()));
    }

    private static void goTo(OpenWindow open, int step) {
        Fx.on(() -> {
            open.window().lessons().goTo(1, step);
            return true;
        });
    }

    private static List<AnswerSheet.Entry> stored(OpenWindow open) {
        return Fx.on(() -> open.window().progress().firstAnswers());
    }
}
