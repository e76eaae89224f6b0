package dev.vitrine.ui.view;

import dev.vitrine.picture.shapes.DrawingSource;

import javafx.scene.Node;

import java.util.List;

/// A view of the cluster, on a tab below the stage.
public interface View extends DrawingSource {
    /// The title of its tab.
    String title();

    /// What it shows, in a sentence.
    String purpose();

    /// Whether its drawing has a height of its own, so that more room would stay empty.
    default boolean hasOwnHeight() {
        return false;
    }

    /// Its controls. They are beside the tabs while the view is shown.
    default List<Node> tools() {
        return List.of();
    }

    /// @param redraw to be called when the drawing changed without a new snapshot, for example
    ///   because records were read; on the JavaFX thread
    default void onChange(Runnable redraw) {}
}
