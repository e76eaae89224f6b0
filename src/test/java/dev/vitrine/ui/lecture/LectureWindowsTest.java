package dev.vitrine.ui.lecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.ui.Await;
import dev.vitrine.ui.Fx;

import javafx.collections.FXCollections;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The two windows of a lecture get to their screens.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LectureWindowsTest {
    private static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1_000, 1_000);
    private static final Rectangle2D PROJECTOR = new Rectangle2D(1_000, 0, 640, 480);
    private static final Rectangle2D BEFORE = new Rectangle2D(50, 60, 800, 700);

    private final Scene notes = Fx.on(() -> new Scene(new Group()));
    private final Stage audience =
            Fx.on(() -> {
                Stage stage = new Stage();
                stage.setScene(new Scene(new Group(), BEFORE.getWidth(), BEFORE.getHeight()));
                stage.setX(BEFORE.getMinX());
                stage.setY(BEFORE.getMinY());
                stage.show();
                return stage;
            });
    private final LectureWindows windows =
            Fx.on(() ->
                    new LectureWindows(
                            audience,
                            FXCollections.observableArrayList(LAPTOP, PROJECTOR),
                            () -> notes));

    @AfterEach
    void closeTheWindows() {
        run(windows::close);
        run(audience::close);
    }

    @Test
    void windowIsOnTheOtherScreenBeforeItFillsIt() {
        swap();
        // The platform returns to the place from which the window filled the screen.
        run(() -> audience.setFullScreen(false));
        assertThat(Fx.on(() -> placeOf(audience))).isEqualTo(PROJECTOR);
    }

    @Test
    void notesAreHiddenWhileTheLessonMoves() {
        assertThat(Fx.on(() -> placeOf(notes.getWindow()))).isEqualTo(PROJECTOR);
        Fx.on(() -> {
            windows.swap();
            return assertThat(notes.getWindow().isShowing()).isFalse();
        });
        Await.until("the notes", () -> notes.getWindow().isShowing());
        assertThat(Fx.on(() -> placeOf(notes.getWindow()))).isEqualTo(LAPTOP);
    }

    @Test
    void notesAvoidALessonThatCannotBeMoved() {
        // Like a window manager that decides alone where windows are.
        run(() -> audience.xProperty().subscribe(x -> audience.setX(BEFORE.getMinX())));
        swap();
        assertThat(Fx.on(() -> placeOf(notes.getWindow()))).isEqualTo(PROJECTOR);
    }

    @Test
    void windowGetsItsPlaceBack() {
        swap();
        run(windows::close);
        Await.until("the old place", () -> placeOf(audience).equals(BEFORE));
        assertThat(Fx.on(audience::isFullScreen)).isFalse();
    }

    private void swap() {
        run(windows::swap);
        Await.until("both", () -> audience.isFullScreen() && notes.getWindow().isShowing());
    }

    private static Rectangle2D placeOf(Window window) {
        return new Rectangle2D(window.getX(), window.getY(), window.getWidth(), window.getHeight());
    }

    private static void run(Runnable task) {
        Fx.on(() -> {
            task.run();
            return true;
        });
    }
}
