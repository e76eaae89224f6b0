package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Students who share a computer take a teacher's lesson, and save their answers.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class SavedAnswersJourneyTest {
    private static final String LESSON =
            """
            { "title": "Own", "summary": "A question.", "watchFor": "Nothing.",
              "topology": { "brokers": 1 },
              "chapters": [{ "title": "One", "steps": [{
                "look": { "tab": "logs" },
                "ask": { "question": "Which one?", "choices": [
                  { "answer": "read_committed", "rightIf": "up(1)" },
                  { "answer": "None of them.", "rightIf": "not up(1)" } ] },
                "expect": [{ "fact": "It runs.", "now": "up(1)" }] }] }] }
            """;

    @TempDir private Path folder;

    @Test
    void pageSaysWhichAnswersItSavesAndMakesRoomForTheNextStudent() throws IOException {
        Files.writeString(folder.resolve("own.json"), LESSON);
        try (OpenWindow open =
                OpenWindow.ofThreeBrokers(0, new LessonLibrary(folder, LessonLibrary.ENGLISH))) {
            open.click("#all-lessons");
            open.startFromCourse("own");
            answer(open, 2);
            open.click("#start-again");
            answer(open, 1);
            assertThat(text(open)).contains("first answer", "earlier attempt", "in it: 1");
            assertThat(saved(open)).containsExactly(entry("None of them.", 2, false));

            open.click("#other-student");
            open.click("#keep-answers");
            assertThat(text(open)).contains("earlier attempt");

            open.click("#other-student");
            open.click("#keep-run");
            assertThat(text(open)).contains("in it: 1").doesNotContain("earlier attempt");
            assertThat(saved(open)).containsExactly(entry("read_committed", 1, true));

            open.click("#other-student");
            open.click("#delete-answers");
            assertThat(Fx.on(() -> open.window().progress().firstAnswers())).isEmpty();
            answer(open, 1);
            assertThat(saved(open)).containsExactly(entry("read_committed", 1, true));
        }
    }

    private static AnswerSheet.Entry entry(String answer, int choice, boolean isRight) {
        return new AnswerSheet.Entry("own", "1.1", "Which one?", answer, choice, isRight);
    }

    /// Clicks an answer, and goes on to the last page with Space.
    private static void answer(OpenWindow open, int choice) {
        LessonModel lesson = open.window().lesson();
        Await.until(
                "the question",
                () -> {
                    ShownQuestion asked = lesson.questionProperty().get();
                    return asked != null && asked.waits();
                });
        open.click("#answer-" + choice);
        open.robot.type(KeyCode.SPACE);
        Await.until(
                "the result", () -> lesson.promptProperty().get() == LessonModel.Prompt.CONTINUE);
        open.robot.type(KeyCode.SPACE);
        Await.until("the last page", () -> lesson.phaseProperty().get() == Phase.FINISHED);
        open.click("#hand-in-at-end");
    }

    private static String text(OpenWindow open) {
        return Fx.on(() -> ((Labeled) open.node("#lesson-view #saved-answers")).getText());
    }

    private List<AnswerSheet.Entry> saved(OpenWindow open) {
        Path file = folder.resolve("answers.txt");
        open.means(file);
        Fx.on(() -> {
            ((TextField) open.node("#student-name")).setText("Zoë");
            return true;
        });
        open.click("#save-answers");
        return AnswerSheet.read(file).answers();
    }
}
