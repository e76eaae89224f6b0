package dev.vitrine.ui.frame;

import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Moves the focus between the parts of the window.
final class FocusOrder {

    private static final PseudoClass MOVED_HERE = PseudoClass.getPseudoClass("focus-visible");

    private FocusOrder() {}

    /// Moves the focus to the next part that can have it, or with -1 to the previous one.
    ///
    /// @param all the parts in keyboard order; some may be hidden
    static void go(Scene scene, List<Node> all, int step) {
        int at = indexOf(scene.getFocusOwner(), all);
        for (int i = 1; i <= all.size(); i++) {
            int next = Math.floorMod(at < 0 && step < 0 ? -i : at + i * step, all.size());
            Node first = firstStop(scene, all.get(next));
            if (first != null) {
                first.requestFocus();
                // JavaFX sets `:focus-visible` only after its own keyboard traversal.
                first.pseudoClassStateChanged(MOVED_HERE, true);
                first.focusedProperty()
                        .addListener(
                                new InvalidationListener() {
                                    @Override
                                    public void invalidated(Observable focused) {
                                        first.pseudoClassStateChanged(MOVED_HERE, false);
                                        focused.removeListener(this);
                                    }
                                });
                return;
            }
        }
    }

    private static int indexOf(@Nullable Node owner, List<Node> parts) {
        for (Node node = owner; node != null; node = node.getParent()) {
            int at = parts.indexOf(node);
            if (at >= 0) {
                return at;
            }
        }
        return -1;
    }

    private static @Nullable Node firstStop(Scene scene, Node node) {
        if (!scene.equals(node.getScene()) || !node.isVisible() || node.isDisabled()) {
            return null;
        }
        if (node.isFocusTraversable()) {
            return node;
        }
        if (node instanceof Parent parent) {
            for (Node child : parent.getChildrenUnmodifiable()) {
                Node found = firstStop(scene, child);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }
}
