package dev.vitrine.ui;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;

import java.util.ArrayList;
import java.util.List;

/// Finds what does not fit where it stands.
final class Fitting {
    private static final double PIXEL = 0.5;

    private Fitting() {}

    /// What of a row lies outside it or over its neighbour, and whose text is cut without an
    /// ellipsis, or without a tip that has all of it.
    static List<String> faults(Parent row) {
        List<String> faults = new ArrayList<>();
        double reached = 0;
        double bottom = Double.MAX_VALUE;
        for (Node child : row.getChildrenUnmodifiable()) {
            Bounds bounds = child.getBoundsInParent();
            if (!child.isVisible() || !child.isManaged() || bounds.getWidth() <= 0) {
                continue;
            }
            // A row may go on in a second line.
            if ((bounds.getMinX() < reached - PIXEL && bounds.getMinY() < bottom - PIXEL)
                    || bounds.getMaxX() > row.getLayoutBounds().getWidth() + PIXEL
                    || bounds.getMinY() < -PIXEL
                    || bounds.getMaxY() > row.getLayoutBounds().getHeight() + PIXEL) {
                faults.add(nameOf(child) + " lies at " + bounds);
            }
            reached = bounds.getMaxX();
            bottom = bounds.getMaxY();
        }
        cutTexts(row, faults);
        return faults;
    }

    static void cutTexts(Node node, List<String> faults) {
        if (!node.isVisible()) {
            return;
        }
        if (node instanceof Labeled labeled && labeled.getText() != null) {
            String all = withoutMnemonic(labeled.getText());
            String seen = withoutMnemonic(seen(labeled));
            boolean tipHasAll =
                    labeled.getTooltip() != null && labeled.getTooltip().getText().contains(all);
            if (!seen.equals(all) && !(seen.endsWith("…") && seen.length() > 3 && tipHasAll)) {
                faults.add(nameOf(node) + " shows " + seen + " of " + all);
            }
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> cutTexts(child, faults));
        }
    }

    /// The names in the menu bar begin with the mark of their mnemonic.
    private static String withoutMnemonic(String text) {
        return text.replaceFirst("^_", "");
    }

    private static String seen(Labeled labeled) {
        for (Node part : labeled.getChildrenUnmodifiable()) {
            if (part instanceof Text text) {
                return text.getText();
            }
        }
        // The text of a menu's button is in a label inside it, which is looked at by itself.
        return labeled.getText();
    }

    static String nameOf(Node node) {
        return node.getId() == null ? node.getClass().getSimpleName() : node.getId();
    }
}
