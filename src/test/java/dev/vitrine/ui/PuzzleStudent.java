package dev.vitrine.ui;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.ShownEvidence;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.Picture;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Plays a puzzle in a window, and reads what it shows.
record PuzzleStudent(OpenWindow open) {
    static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    static PuzzleStudent in(String id) {
        PuzzleStudent student = new PuzzleStudent(OpenWindow.withLesson(id, SHIPPED));
        student.reads("#puzzle-status", "moves left");
        return student;
    }

    LessonModel model() {
        return open.window().lesson();
    }

    void reads(String id, String words) {
        Await.until(
                id + " with " + words,
                () -> open.has(id) && ((Labeled) open.node(id)).getText().contains(words));
    }

    String text(String id) {
        return Fx.on(() -> ((Labeled) open.node(id)).getText());
    }

    /// Makes moves without the mouse, and skips idle time.
    void make(List<Puzzle.Move> moves) {
        Session session = open.session();
        session.player().orElseThrow().setHurrying(true);
        await(5_000);
        for (Puzzle.Move each : moves) {
            session.run().executor().executeAll(each.step().actions());
            await(each.pauseMs());
        }
    }

    private void await(long ms) {
        DilatableClock clock = open.session().cluster().clock();
        long endMs = clock.nowMs() + ms;
        Await.until("the pause", () -> clock.nowMs() >= endMs || model().puzzle().isWon());
    }

    /// Waits until time has stopped, and the stage shows the evidence of a harm.
    void seesEvidence(String name) {
        Await.until(
                "the verdict",
                () -> model().puzzle().hasVerdict() && open.window().shown().traffic().paused());
        DrawingView stage = open.window().layout().stage();
        try {
            Await.until(
                    "the evidence of " + name,
                    () -> {
                        Box visible = new Box(0, 0, stage.getWidth(), stage.getHeight());
                        return !model().puzzle().hasHarm()
                                || ShownEvidence.isIn(
                                        stage.drawing(),
                                        visible,
                                        model().puzzle().verdictProperty().get());
                    },
                    10);
        } finally {
            keep(name);
        }
    }

    /// `-Dpictures=FOLDER` keeps the verdicts for a look.
    private void keep(String name) {
        String folder = System.getProperty("pictures");
        if (folder != null) {
            try {
                Picture.write(
                        Picture.pixels(Fx.on(() -> open.window().scene().snapshot(null))),
                        Path.of(folder, name + ".png"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// @return the second half
    Lesson prevent() {
        open.click("#puzzle #main-button");
        Await.until(
                "the settings",
                () ->
                        model().puzzle().isPreventing()
                                && model().challenge().stateProperty().get() == State.CHANGING);
        return Fx.on(() -> model().challenge().lessonProperty().get());
    }

    /// Chooses values, and runs the test of the second half.
    State test(Map<String, String> values) {
        ChallengeModel test = model().challenge();
        Await.until(
                "the settings",
                () -> test.stateProperty().get() == State.CHANGING || test.isToBeRepeated());
        values.forEach((key, value) -> {
            Fx.on(() -> {
                ComboBox<?> choice =
                        (ComboBox<?>) open.node("#change-" + key.replaceAll("[^A-Za-z0-9]+", "-"));
                choice.getSelectionModel().select(choice.getItems().indexOf(value));
                return true;
            });
            Await.until(key, () -> value.equals(test.valuesProperty().get().get(key)));
        });
        open.click("#puzzle #main-button");
        long beganNanos = System.nanoTime();
        Await.until("the test", () -> test.stateProperty().get() == State.TESTING);
        Await.until("its result", () -> test.stateProperty().get() != State.TESTING);
        System.out.printf("The test took %.1f s.%n", (System.nanoTime() - beganNanos) / 1e9);
        return Fx.on(() -> test.stateProperty().get());
    }
}
