package dev.vitrine.ui;

import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.panel.ResponsiveRow;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuBar;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The texts of a window's controls, as far as they are the same on every system.
final class WindowText {
    private WindowText() {}

    /// The text of one control, and its text for screen readers.
    static String of(Node node) {
        return (ownText(node) + " " + Objects.toString(node.getAccessibleText(), "")).strip();
    }

    private static String ownText(Node node) {
        return node instanceof Labeled label ? Objects.toString(label.getText(), "") : "";
    }

    /// One line for each shown control that has a text.
    static List<String> lines(Node root, Set<Node> masked) {
        List<String> lines = new ArrayList<>();
        collect(root, masked, lines);
        return lines;
    }

    private static void collect(Node node, Set<Node> masked, List<String> lines) {
        if (!node.isVisible() || masked.contains(node) || node instanceof DrawingView) {
            return;
        }
        switch (node) {
            case LinkedText text -> lines.add(text.getText());
            case Labeled _ -> lines.add(ownText(node));
            // It shortens its labels to fit the system's letters, but not those for screen readers.
            case ResponsiveRow row ->
                    row.getChildren().stream()
                            .filter(each -> each.isVisible() && !masked.contains(each))
                            .forEach(each -> {
                                if (each.getAccessibleText() == null) {
                                    collect(each, masked, lines);
                                } else {
                                    lines.add(each.getAccessibleText());
                                }
                            });
            // On macOS it is the system's.
            case MenuBar _ -> {}
            case Parent parent ->
                    parent.getChildrenUnmodifiable().forEach(each -> collect(each, masked, lines));
            default -> {}
        }
    }
}
