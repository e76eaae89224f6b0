package dev.vitrine.ui.draw;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// Tells a node whether it can be seen, so that a hidden one does no work.
public final class Visibility {
    private Visibility() {}

    /// Whether the node and all its parents are visible.
    public static ObservableValue<Boolean> of(Node node) {
        return node.visibleProperty()
                .flatMap(isVisible ->
                        isVisible
                                ? node.parentProperty().flatMap(Visibility::of).orElse(true)
                                : node.visibleProperty());
    }
}
