package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A speaker shows a lesson file that belongs to no course.
@Tag("slow")
final class TalkJourneyTest {
    private static final String TALK =
            """
            { "title": "Our outage", "summary": "What happened on Friday.",
              "topology": { "brokers": 1 },
              "chapters": [
                { "title": "Before", "steps": [{ "narrate": "All is well." }] },
                { "title": "After", "steps": [{ "narrate": "All is well again." }] }] }
            """;

    @TempDir private Path folder;
    private OpenWindow open;
    private LessonModel model;

    @BeforeEach
    void beginLecture() throws IOException {
        LessonLibrary course = QuickCourse.in(folder.resolve("course"));
        Path file = Files.writeString(folder.resolve("talk.json"), TALK);
        WindowPreferences preferences = WindowPreferences.none();
        preferences.motion(Motion.REDUCED);
        open =
                OpenWindow.with(
                        StartOptions.ofLesson(file, null, 1, "en").onPort(0), preferences, course);
        model = open.window().lesson();
        awaitChapter(1);
        open.robot.type(KeyCode.F5);
        awaitTitle("Our outage");
    }

    @AfterEach
    void close() {
        open.close();
    }

    private void awaitChapter(int chapter) {
        Await.until(
                "the step of chapter " + chapter,
                () ->
                        model.chapterProperty().get() == chapter
                                && model.promptProperty().get() == Prompt.CONTINUE
                                && !open.has("#title-page"));
    }

    private void awaitTitle(String title) {
        Await.until(title, () -> open.has("#title-page") && text("#title-page-name").equals(title));
    }

    private String text(String id) {
        return ((Label) open.node(id)).getText();
    }

    private void press(KeyCode key, String title) {
        open.robot.type(key);
        awaitTitle(title);
    }

    private void press(KeyCode key, int chapter) {
        open.robot.type(key);
        awaitChapter(chapter);
    }

    @Test
    void clickerGoesThroughTheTitlesToTheEndAndBack() {
        assertThat(Fx.on(() -> text("#title-page-subtitle"))).isEqualTo("What happened on Friday.");
        press(KeyCode.PAGE_DOWN, "Before");
        press(KeyCode.PAGE_DOWN, 1);
        press(KeyCode.PAGE_UP, "Before");
        press(KeyCode.PAGE_UP, "Our outage");
        press(KeyCode.PAGE_DOWN, "Before");
        press(KeyCode.PAGE_DOWN, 1);
        press(KeyCode.PAGE_DOWN, "After");
        press(KeyCode.PAGE_DOWN, 2);
        press(KeyCode.PAGE_UP, "After");
        press(KeyCode.PAGE_UP, 1);
        press(KeyCode.PAGE_DOWN, "After");
        press(KeyCode.PAGE_DOWN, 2);

        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("the last page", () -> model.phaseProperty().get() == Phase.FINISHED);
        assertThat(Fx.on(() -> model.nextProperty().get())).isEmpty();
        press(KeyCode.PAGE_DOWN, "Thank you");
        press(KeyCode.PAGE_DOWN, "Thank you");
        open.robot.type(KeyCode.PAGE_UP);
        Await.until("the last page again", () -> !open.has("#title-page"));

        open.robot.type(KeyCode.ESCAPE);
        Await.until("the window", () -> !model.lectureProperty().get());
        assertThat(Fx.on(() -> open.has("#lesson-view #start-next"))).isFalse();
    }

    @Test
    void autoGoesThroughTheTitles() {
        Fx.on(() -> {
            open.window().autoPlay().setPace(0);
            return true;
        });
        open.robot.type(KeyCode.A);

        Await.until("the last page", () -> model.phaseProperty().get() == Phase.FINISHED);
        assertThat(Fx.on(() -> open.has("#title-page"))).isFalse();
    }
}
