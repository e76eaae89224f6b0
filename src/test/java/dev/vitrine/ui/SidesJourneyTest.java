package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Prompt;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/// A student kills the leader of two clusters with one click, and looks back at both.
@Tag("slow")
final class SidesJourneyTest {
    private static final String WAITS =
            "Records that shop believes stored: 2 on the left, 4 on the right";
    private static final String LOST = "Lost records of shop: 0 on the left, 2 on the right";

    private final OpenWindow open =
            OpenWindow.withLesson(
                    "acks-side-by-side",
                    new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
    private final LessonModel lesson = open.window().lesson();
    private final DrawingView stage = open.window().layout().stage();
    private final LessonStudent student = new LessonStudent(open, false);

    @AfterEach
    void closes() {
        open.close();
    }

    @Test
    void oneClickReachesBothClustersAndTheStripSaysWhatDiffers() {
        playUntil(3, Prompt.TURN);
        Await.until(
                "the first difference",
                () -> text("differs-0").equals(WAITS) && !text("parting").isEmpty());

        open.clickOn(stage, "right-kill-3");
        Await.until("the result", () -> isAt(3, Prompt.CONTINUE));
        Await.until("the lost orders", () -> text("differs-0").equals(LOST));
        assertThat(Fx.on(() -> stage.drawing().elements()))
                .extracting(DrawnElement::id)
                .contains("restart-3", "right-restart-3");

        open.click("#one-step-back");
        Await.until(
                "both clusters in the step before",
                () -> text("differs-0").equals(WAITS) && !text("right-kill-3").isEmpty());
        open.click("#main-button");
        Await.until("the present", () -> text("differs-0").equals(LOST));
    }

    private String text(String id) {
        DrawnElement element = stage.drawing().element(id);
        return element == null ? "" : element.text();
    }

    private boolean isAt(int step, Prompt prompt) {
        return lesson.stepProperty().get() == step && lesson.promptProperty().get() == prompt;
    }

    private void playUntil(int step, Prompt prompt) {
        Await.until("the first step", student::waits);
        while (!Fx.on(() -> isAt(step, prompt))) {
            assertThat(Fx.on(() -> lesson.stepProperty().get())).isLessThanOrEqualTo(step);
            student.doOneThing();
            Await.until("the next thing to read", student::waits);
        }
    }
}
