package dev.vitrine.ui.view;

import dev.vitrine.picture.shapes.DrawingSource;

import javafx.scene.Node;

import java.util.List;

/// A view of the cluster, on a tab below the stage.
public interface View extends DrawingSource {
    /// The title of its tab.
    String title();

    /// One sentence that says what the view shows.
    String purpose();

    /// Whether the drawing has a height of its own, so that extra space would stay empty.
    default boolean hasOwnHeight() {
        return false;
    }

    /// The view's controls, which stand beside the tabs while the view is shown.
    default List<Node> tools() {
        return List.of();
    }

    /// @param redraw to be called when the drawing changed without a new snapshot, for example
    ///   because records were read; on the JavaFX thread
    default void onChange(Runnable redraw) {}
}
