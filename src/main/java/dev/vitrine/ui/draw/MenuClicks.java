package dev.vitrine.ui.draw;

import dev.vitrine.cluster.live.OperatingSystem;

import javafx.scene.Scene;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/// Ensures that a click for a context menu has no other effect. On macOS, JavaFX reports Ctrl-click
/// as a request for a menu, and also as a click of the primary button.
public final class MenuClicks {
    /// Whether the last press began a Ctrl-click. The user may let go of Ctrl before the button.
    private boolean isCtrlClick;

    private MenuClicks() {}

    /// Installs filters that consume clicks for a context menu. The menu request itself still
    /// reaches the nodes of the scene.
    public static void install(Scene scene) {
        MenuClicks clicks = new MenuClicks();
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, clicks::pressed);
        scene.addEventFilter(MouseEvent.MOUSE_DRAGGED, clicks::dropIfCtrlClick);
        scene.addEventFilter(MouseEvent.MOUSE_RELEASED, clicks::dropIfCtrlClick);
        scene.addEventFilter(MouseEvent.MOUSE_CLICKED, clicks::clicked);
    }

    public static boolean asksForMenu(MouseEvent event) {
        return event.getButton() == MouseButton.SECONDARY
                || (event.isControlDown() && OperatingSystem.isMac());
    }

    private void pressed(MouseEvent event) {
        isCtrlClick = event.getButton() == MouseButton.PRIMARY && asksForMenu(event);
        dropIfCtrlClick(event);
    }

    private void dropIfCtrlClick(MouseEvent event) {
        if (isCtrlClick) {
            event.consume();
        }
    }

    /// Checks the click itself too, because it can arrive without a press: an open menu consumes
    /// the press that closes it.
    private void clicked(MouseEvent event) {
        if (isCtrlClick || asksForMenu(event)) {
            event.consume();
        }
        isCtrlClick = false;
    }
}
