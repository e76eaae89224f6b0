package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class DiagnosisJourneyTest {
    @Test
    void studentChoosesACaseAndGetsTheStageOnlyAfterTheAnswer() {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Path file = lessons.find("what-is-wrong").orElseThrow();
        StartOptions start = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(1_366, 768);
        try (OpenWindow open = OpenWindow.with(start, preferences, lessons)) {
            LessonModel model = open.window().lesson();
            Await.until("the first case", () -> model.promptProperty().get() == Prompt.TURN);
            open.click("#case-number");
            Fx.on(() -> {
                TextField number = (TextField) open.node("#case-number");
                number.setText("1.5");
                assertThat(number.getText()).isEqualTo("1.5");
                assertThat(open.node("#case-refusal").isVisible()).isTrue();
                assertThat(open.node("#start-case").isVisible()).isFalse();
                number.setText("8");
                return true;
            });
            open.robot.type(KeyCode.ENTER);
            Await.until(
                    "case 8",
                    () -> {
                        Diagnosis played = model.diagnosis().played();
                        return played != null && played.number() == 8;
                    });
            goOn(open, Prompt.TURN);
            goOn(open, Prompt.CONTINUE);
            goOn(open, Prompt.SHOW);
            goOn(open, Prompt.CONTINUE);
            Await.until("the question", () -> model.questionProperty().get() != null);
            open.click("#command-1");
            Await.until("the output", () -> shown(open).contains("Isr:"));

            assertThat(
                            Fx.on(() ->
                                    open.window()
                                            .layout()
                                            .stage()
                                            .getParent()
                                            .getParent()
                                            .isVisible()))
                    .isFalse();
            assertThat(Fx.on(() -> model.spokenProperty().get().text())).isEmpty();
            assertThat(
                            Fx.on(() -> {
                                open.window().layout().explore();
                                return open.window().layout().isShown();
                            }))
                    .isTrue();

            open.click("#lesson-view #answer-1");
            open.robot.type(KeyCode.SPACE);
            Await.until("the result", () -> model.promptProperty().get() == Prompt.CONTINUE);
            assertThat(Fx.on(() -> open.has("#diagnosis"))).isFalse();
            assertThat(Fx.on(() -> open.window().progress().firstAnswers().getLast()))
                    .returns(8, AnswerSheet.Entry::caseNumber)
                    .returns(true, AnswerSheet.Entry::isRight);
            open.click("#why-cause");
            Await.until("the panels", () -> !open.window().layout().isShown());

            Fx.on(() -> {
                open.window().lessons().changeStudent(false);
                open.window().lessons().goTo(1, 1);
                return true;
            });
            Await.until(
                    "the first case, for the next student",
                    () -> {
                        Diagnosis played = model.diagnosis().played();
                        return played != null && played.number() == 1;
                    });
        }
    }

    private static String shown(OpenWindow open) {
        return String.join(
                " ",
                open.node("#diagnosis").lookupAll("Text").stream()
                        .map(each -> ((Text) each).getText())
                        .toList());
    }

    private static void goOn(OpenWindow open, Prompt prompt) {
        Await.until(prompt.name(), () -> open.window().lesson().promptProperty().get() == prompt);
        Fx.on(() -> {
            open.window().layout().view().press();
            return true;
        });
    }
}
