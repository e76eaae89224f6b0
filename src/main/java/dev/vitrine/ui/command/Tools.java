package dev.vitrine.ui.command;

import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.List;
import java.util.function.Consumer;

/// The part of the toolbar that belongs to one mode.
///
/// @param nodes from left to right
/// @param steps shorten or hide the nodes in a narrow window, the least important one first. Each
///   receives true to apply it, and false to revert it
public record Tools(List<Node> nodes, List<Consumer<Boolean>> steps) {
    public static final Tools NONE = new Tools(List.of(), List.of());

    /// The free room between the left and the right nodes.
    public static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }
}
