package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;

import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/// Space does what the main button says, whatever the student has clicked before.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class SpaceJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// More presses of Tab go round in circles.
    private static final int TABS_MAX = 200;

    @Test
    void spaceGoesOnAfterClicksAndPressesAButtonAfterTab() {
        try (OpenWindow open = OpenWindow.withLesson("first-record", LESSONS)) {
            goesOnWithSpace(open);
            for (String button : List.of("#show-checks", "#step-1-1")) {
                open.click(button);
                goesOnWithSpace(open);
            }

            open.click("#all-lessons");
            open.click("#leave-course");
            goesOnWithSpace(open);

            ToggleButton words = Fx.on(() -> (ToggleButton) open.node("#show-words"));
            for (int i = 0; i < TABS_MAX && !Fx.on(words::isFocused); i++) {
                open.robot.type(KeyCode.TAB);
            }
            open.robot.type(KeyCode.SPACE);
            Await.until("Space presses the button", words::isSelected);
        }
    }

    private static void goesOnWithSpace(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        Await.until("the button", () -> lesson.promptProperty().get() != LessonModel.Prompt.NONE);
        String before = Fx.on(() -> place(lesson));

        open.robot.type(KeyCode.SPACE);

        Await.until("the lesson goes on", () -> !place(lesson).equals(before));
        assertThat(Fx.on(() -> open.window().course().isShown())).isFalse();
    }

    private static String place(LessonModel lesson) {
        return lesson.stepProperty().get() + " " + lesson.promptProperty().get();
    }
}
