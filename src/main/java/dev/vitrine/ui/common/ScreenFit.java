package dev.vitrine.ui.common;

import javafx.geometry.Dimension2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;

/// Fits a window into its screen when it opens. JavaFX would centre a window that is too large,
/// with its title bar above the screen.
public final class ScreenFit {
    /// The space for the border and the title bar. Their real size is unknown until the window is
    /// open.
    private static final double FRAME_WIDTH = 16;

    private static final double FRAME_HEIGHT = 40;

    private ScreenFit() {}

    /// @param screen the part of the screen without task bar, dock and menu bar
    public static void onOpening(Stage window, Rectangle2D screen) {
        window.addEventHandler(WindowEvent.WINDOW_SHOWING, _ -> fit(window, screen));
    }

    /// The content size to store. A side that the screen limits keeps its longer stored length, for
    /// the next start on a larger screen.
    public static Dimension2D toStore(Dimension2D stored, Dimension2D shown, Rectangle2D screen) {
        return new Dimension2D(
                side(stored.getWidth(), shown.getWidth(), screen.getWidth(), FRAME_WIDTH),
                side(stored.getHeight(), shown.getHeight(), screen.getHeight(), FRAME_HEIGHT));
    }

    private static double side(double stored, double shown, double screen, double frame) {
        boolean fillsScreen = shown <= screen && shown >= screen - 2 * frame;
        return fillsScreen ? Math.max(stored, shown) : shown;
    }

    private static void fit(Stage window, Rectangle2D screen) {
        window.setMinWidth(Math.min(window.getMinWidth(), screen.getWidth()));
        window.setMinHeight(Math.min(window.getMinHeight(), screen.getHeight()));
        Scene scene = window.getScene();
        double wantedWidth = Math.max(window.getMinWidth(), scene.getWidth() + FRAME_WIDTH);
        double wantedHeight = Math.max(window.getMinHeight(), scene.getHeight() + FRAME_HEIGHT);
        if (wantedWidth <= screen.getWidth() && wantedHeight <= screen.getHeight()) {
            return;
        }
        double width = Math.min(wantedWidth, screen.getWidth());
        double height = Math.min(wantedHeight, screen.getHeight());
        if (width < wantedWidth) {
            window.setWidth(width);
        }
        if (height < wantedHeight) {
            window.setHeight(height);
        }
        window.setX(screen.getMinX() + (screen.getWidth() - width) / 2);
        window.setY(screen.getMinY() + (screen.getHeight() - height) / 2);
    }
}
