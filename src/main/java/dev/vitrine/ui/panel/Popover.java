package dev.vitrine.ui.panel;

import javafx.geometry.Bounds;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

/// A small form above or below a button until the user clicks beside it. It is part of the window's
/// own scene, so that it looks the same on every desktop.
final class Popover {
    private static final double GAP = 6;
    private static final double EDGE = 8;

    private final StackPane over;
    private @Nullable Pane shown;
    private @Nullable Node cameFrom;

    Popover(StackPane over) {
        this.over = over;
    }

    void show(Node from, Region content) {
        Bounds at = over.sceneToLocal(from.localToScene(from.getLayoutBounds()));
        // A button inside the open popover disappears with it.
        Node back = isIn(from, shown) ? cameFrom : from;
        hide();
        StackPane veil = new StackPane(content);
        veil.setPickOnBounds(true);
        // A small window must not shrink the content.
        veil.setMinSize(0, 0);
        content.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        veil.setOnMousePressed(event -> {
            if (veil.equals(event.getTarget())) {
                hide();
            }
        });
        over.getChildren().add(veil);
        veil.applyCss();
        double left = at.getMaxX() - content.prefWidth(-1);
        double farthest = over.getWidth() - content.prefWidth(-1) - EDGE;
        double x = Math.clamp(left, EDGE, Math.max(EDGE, farthest));
        // Above a button in the lower half, so that the content can grow.
        boolean above = at.getCenterY() > over.getHeight() / 2;
        veil.setAlignment(above ? Pos.BOTTOM_LEFT : Pos.TOP_LEFT);
        StackPane.setMargin(
                content,
                above
                        ? new Insets(0, 0, over.getHeight() - at.getMinY() + GAP, x)
                        : new Insets(at.getMaxY() + GAP, 0, 0, x));
        // A form that is too tall for that side covers its button.
        if (content.prefHeight(content.prefWidth(-1)) + GAP
                > (above ? at.getMinY() : over.getHeight() - at.getMaxY())) {
            veil.setAlignment(Pos.CENTER_LEFT);
            StackPane.setMargin(content, new Insets(0, 0, 0, x));
        }
        shown = veil;
        cameFrom = back;
    }

    private static boolean isIn(Node node, @Nullable Node parent) {
        for (Node each = node; each != null; each = each.getParent()) {
            if (each.equals(parent)) {
                return true;
            }
        }
        return false;
    }

    boolean shows(Region content) {
        return shown != null && shown.getChildren().contains(content);
    }

    boolean isOpen() {
        return shown != null;
    }

    /// @return whether something was open
    boolean hide() {
        Pane open = shown;
        shown = null;
        if (open == null) {
            return false;
        }
        over.getChildren().remove(open);
        if (cameFrom != null) {
            cameFrom.requestFocus();
        }
        return true;
    }
}
