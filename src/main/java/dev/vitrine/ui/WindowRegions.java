package dev.vitrine.ui;

import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/// The window's frame, as `window.fxml` lays it out, with places for all parts.
@SuppressWarnings("NullAway.Init")
final class WindowRegions {
    @FXML private StackPane root;
    @FXML private StackPane layouts;
    @FXML private BorderPane frame;
    @FXML private StackPane stagePlace;

    WindowRegions() {
        Fxml.load("window.fxml", this);
    }

    /// The root. Pages and forms that cover the window are added to it.
    StackPane root() {
        return root;
    }

    /// Has the lesson view and the layout with all panels.
    StackPane layouts() {
        return layouts;
    }

    /// The stage and the panels around it.
    BorderPane frame() {
        return frame;
    }

    StackPane stagePlace() {
        return stagePlace;
    }

    /// Keeps the panels out of the scene until they are first shown: styling them takes longer than
    /// all else at the start. Call it when the first layout is chosen.
    void addFrameWhenShown() {
        if (!frame.isVisible()) {
            layouts.getChildren().remove(frame);
            frame.visibleProperty()
                    .subscribe(isShown -> {
                        if (isShown && frame.getParent() == null) {
                            layouts.getChildren().addFirst(frame);
                        }
                    });
        }
    }
}
