package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/// A student follows a record, in free play and in a lesson.
@Tag("slow")
final class FollowJourneyTest {
    private static void awaitStep(OpenWindow open, Step step) {
        Playback playback = open.window().playback();
        Await.until(
                step.name(),
                () -> playback.frame().phase() != null && playback.frame().phase().step() == step);
    }

    @Test
    void aRecordsPanelOffersItsWay() {
        try (OpenWindow open = OpenWindow.withOrders()) {
            open.click("#addRecord");
            Fx.on(() -> {
                ((TextInputControl) open.node("#add-record-key")).setText("Ann");
                return true;
            });
            open.submit("#add-record");
            open.click("#side-records");
            open.side().clickText("Ann");
            open.click("#record-follow");

            awaitStep(open, Step.RECORD_IS_APPENDED);
            open.side().awaitText("#messages-title", "Record at offset 0 of orders-0");
            open.click("#phases-skip");
            Await.until(
                    "the present",
                    () ->
                            open.window().playback().frame().phase() == null
                                    && !open.window().playback().isReplay());
        }
    }

    @Test
    void aStepFollowsItsRecordAndThenExplains() {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        StartOptions options =
                StartOptions.ofLesson(lessons.find("three-by-three").orElseThrow(), null, 1, null)
                        .onPort(0);
        try (OpenWindow open = OpenWindow.with(options, lessons)) {
            LessonModel lesson = open.window().lesson();
            Await.until("the step", () -> lesson.promptProperty().get() == LessonModel.Prompt.SHOW);
            open.robot.type(KeyCode.SPACE);

            awaitStep(open, Step.RECORD_GETS_PARTITION);
            open.robot.type(KeyCode.SPACE);
            awaitStep(open, Step.RECORD_IS_APPENDED);
            open.awaitLabel("store “Ben”");
            assertThat(Fx.on(lesson.stepProperty()::get)).isEqualTo(1);

            Fx.on(() -> {
                open.window().playback().skip();
                return true;
            });
            Await.until(
                    "the explanation",
                    () ->
                            open.window().scene().getRoot().lookupAll(".label").stream()
                                            .anyMatch(each ->
                                                    each instanceof Labeled text
                                                            && text.getText() != null
                                                            && text.getText()
                                                                    .startsWith(
                                                                            "Each broker is the"
                                                                                    + " leader"))
                                    && open.window().playback().frame().phase() == null);
        }
    }
}
