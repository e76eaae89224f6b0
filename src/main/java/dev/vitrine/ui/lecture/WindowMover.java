package dev.vitrine.ui.lecture;

import javafx.animation.PauseTransition;
import javafx.geometry.Rectangle2D;
import javafx.stage.Stage;
import javafx.util.Duration;

import java.util.function.Predicate;

/// Moves a window that may fill a screen.
///
/// A window manager may ignore the move of a full-screen or maximized window, and it answers each
/// request a little later. So this class requests one change at a time, and waits before it checks
/// the result.
final class WindowMover {
    private static final Duration WAIT = Duration.millis(250);

    /// Some window managers never move a window.
    private static final int REQUESTS_MAX = 8;

    private final Stage window;
    private final PauseTransition pause = new PauseTransition(WAIT);

    WindowMover(Stage window) {
        this.window = window;
    }

    static Rectangle2D boundsOf(Stage window) {
        return new Rectangle2D(
                window.getX(),
                window.getY(),
                Math.max(0, window.getWidth()),
                Math.max(0, window.getHeight()));
    }

    static void place(Stage window, Rectangle2D place) {
        window.setX(place.getMinX());
        window.setY(place.getMinY());
        window.setWidth(place.getWidth());
        window.setHeight(place.getHeight());
    }

    /// Starts a move, and cancels any earlier move.
    ///
    /// @param isThere whether the window's bounds are close enough to the target
    /// @param then runs when the window has arrived, or after the last attempt
    void move(Rectangle2D to, Predicate<Rectangle2D> isThere, Runnable then) {
        stop();
        request(to, isThere, then, REQUESTS_MAX);
    }

    private void request(Rectangle2D to, Predicate<Rectangle2D> isThere, Runnable then, int left) {
        if (left == 0 || isThere.test(boundsOf(window))) {
            then.run();
            return;
        }
        if (window.isFullScreen()) {
            window.setFullScreen(false);
        } else if (window.isMaximized()) {
            window.setMaximized(false);
        } else {
            place(window, to);
        }
        pause.setOnFinished(_ -> request(to, isThere, then, left - 1));
        pause.playFromStart();
    }

    void stop() {
        pause.stop();
    }
}
