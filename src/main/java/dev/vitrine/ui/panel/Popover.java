package dev.vitrine.ui.panel;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.util.function.DoubleUnaryOperator;

/// Shows a small form above or below a button, until the user clicks outside the form. The form is
/// part of the window's own scene, so that it looks the same on every desktop.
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
        Veil veil = new Veil(content);
        veil.setOnMousePressed(event -> {
            if (veil.equals(event.getTarget())) {
                hide();
            }
        });
        over.getChildren().add(veil);
        veil.applyCss();
        veil.placeAt(at);
        shown = veil;
        cameFrom = back;
    }

    /// Covers the window, and keeps the form inside when the form grows or the window shrinks.
    private final class Veil extends Pane {
        private final Region form;
        private double left;

        /// Computes the y position of the form from its height.
        private DoubleUnaryOperator top = _ -> 0;

        Veil(Region form) {
            super(form);
            this.form = form;
            setMinSize(0, 0);
        }

        void placeAt(Bounds button) {
            double width = form.prefWidth(-1);
            left = button.getMaxX() - width;
            // Above a button in the lower half, so that the form can grow.
            boolean above = button.getCenterY() > over.getHeight() / 2;
            double room = above ? button.getMinY() : over.getHeight() - button.getMaxY();
            if (form.prefHeight(width) + GAP > room) {
                // A form that is too tall for that side covers its button.
                top = height -> (getHeight() - height) / 2;
            } else {
                top = height -> above ? button.getMinY() - GAP - height : button.getMaxY() + GAP;
            }
        }

        @Override
        protected void layoutChildren() {
            double width = snapSizeX(Math.min(form.prefWidth(-1), getWidth() - 2 * EDGE));
            double height = snapSizeY(form.prefHeight(width));
            double x = Math.max(EDGE, Math.min(left, getWidth() - width - EDGE));
            // If the form is taller than the window, its top is cut off, so that its buttons stay
            // visible.
            double y = Math.min(Math.max(0, top.applyAsDouble(height)), getHeight() - height);
            form.resizeRelocate(snapPositionX(x), snapPositionY(y), width, height);
        }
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

    /// Closes the form, and gives the focus back to its button.
    ///
    /// @return whether a form was open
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
