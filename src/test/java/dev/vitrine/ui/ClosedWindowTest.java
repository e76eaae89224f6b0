package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.Scene;
import javafx.stage.Stage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/// A closed window does no more work, and leaves the memory. Otherwise the tests of the window need
/// more and more.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ClosedWindowTest {
    /// JavaFX forgets the styles of a closed window, and warns for each node that is styled later.
    @Test
    void closedWindowDoesNotFillItsListOfLessons() {
        List<String> warnings = new ArrayList<>();
        Logger css = Logger.getLogger("javafx.css");
        Handler listener =
                new StreamHandler() {
                    @Override
                    public void publish(LogRecord warning) {
                        warnings.add(warning.getMessage());
                    }
                };
        css.addHandler(listener);
        try {
            WindowParts closed =
                    Fx.on(() -> {
                        WindowParts window = newWindow();
                        Stage stage = new Stage();
                        window.watch(stage, new EventHub());
                        window.lessonList().list();
                        window.close();
                        stage.close();
                        return window;
                    });
            // Another window starts to read the same lessons later.
            WindowParts later = Fx.on(ClosedWindowTest::newWindow);
            Fx.on(() -> {
                later.lessonList().list();
                return true;
            });
            Await.until(
                    "the list", () -> later.lessonList().catalogueProperty().getValue() != null);
            Fx.on(() -> {
                later.close();
                return true;
            });

            assertThat(Fx.on(warnings::size)).as("warnings of JavaFX").isZero();
            assertThat(Fx.on(() -> closed.lessonList().catalogueProperty().getValue() == null))
                    .isTrue();
        } finally {
            css.removeHandler(listener);
        }
    }

    private static WindowParts newWindow() {
        return new WindowParts(
                StartOptions.ofFreePlay(0),
                WindowPreferences.none(),
                new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
    }

    @Test
    void closedWindowIsCollected() {
        // The window and most of its parts hold the scene.
        WeakReference<Scene> closed =
                Fx.on(() -> {
                    WindowParts window =
                            CannedWindow.of(1_280, 720, 100, false, WindowPreferences.Look.DARK);
                    window.scene().snapshot(null);
                    window.close();
                    return new WeakReference<>(window.scene());
                });
        Await.until(
                "the window to be collected",
                () -> {
                    System.gc();
                    return closed.refersTo(null);
                });
    }
}
