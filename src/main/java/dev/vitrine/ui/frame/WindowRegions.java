package dev.vitrine.ui.frame;

import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The window's containers for all other parts, as `window.fxml` lays them out.
@SuppressWarnings("NullAway.Init")
public final class WindowRegions {
    @FXML private StackPane root;
    @FXML private VBox bars;
    @FXML private StackPane pages;
    @FXML private StackPane layouts;
    @FXML private BorderPane frame;
    @FXML private StackPane stagePlace;

    public WindowRegions() {
        Fxml.load("window.fxml", this);
    }

    /// The root. Sheets and forms that cover the window are added to it.
    public StackPane root() {
        return root;
    }

    /// The place of the menu bar and the toolbar.
    public VBox bars() {
        return bars;
    }

    /// The room below the bars. It has the layouts, and the list of lessons in front of them.
    public StackPane pages() {
        return pages;
    }

    /// The container of the lesson view and the layout with all panels.
    public StackPane layouts() {
        return layouts;
    }

    /// The stage and the panels around it.
    public BorderPane frame() {
        return frame;
    }

    public StackPane stagePlace() {
        return stagePlace;
    }

    /// Keeps the panels out of the scene until they are first shown, because styling them is the
    /// slowest part of the start. Call this after the first layout is chosen.
    public void addFrameWhenShown() {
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
