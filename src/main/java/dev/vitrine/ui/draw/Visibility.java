package dev.vitrine.ui.draw;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;

/// Observes whether a node is visible on the screen, so that a hidden node can skip its work.
public final class Visibility {
    private Visibility() {}

    /// Whether the node and all its parents are visible, and its window is not minimised.
    public static ObservableValue<Boolean> of(Node node) {
        ObservableValue<Boolean> inScene = inScene(node);
        return node.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(window -> window instanceof Stage stage ? stage.iconifiedProperty() : null)
                .orElse(false)
                .flatMap(isMinimised -> isMinimised ? null : inScene)
                .orElse(false);
    }

    private static ObservableValue<Boolean> inScene(Node node) {
        return node.visibleProperty()
                .flatMap(isVisible ->
                        isVisible
                                ? node.parentProperty().flatMap(Visibility::inScene).orElse(true)
                                : node.visibleProperty());
    }
}
