package dev.vitrine.ui.glossary;

import javafx.scene.Node;
import javafx.scene.layout.Pane;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// Replaces the children of a pane, and moves the keyboard focus to the new node with the same id
/// as the old focus owner.
public final class KeptFocus {
    private KeptFocus() {}

    /// Replaces the children. A linked term keeps the focus if its surrounding text is unchanged.
    ///
    /// @return whether the focus was restored
    public static boolean onTerm(Pane pane, List<Node> children) {
        return replace(pane, children, KeptFocus::areInTheSameText);
    }

    /// Replaces the children. Any node with an id keeps the focus.
    static void onAny(Pane pane, List<Node> children) {
        replace(pane, children, (_, _) -> true);
    }

    private static boolean areInTheSameText(Node owner, Node successor) {
        return owner.getParent() instanceof LinkedText before
                && successor.getParent() instanceof LinkedText now
                && before.getText().equals(now.getText());
    }

    private static boolean replace(Pane pane, List<Node> children, BiPredicate<Node, Node> fits) {
        Node owner = pane.getScene() == null ? null : pane.getScene().getFocusOwner();
        pane.getChildren().setAll(children);
        if (owner == null || owner.getId() == null || owner.getScene() != null) {
            return false;
        }
        Optional<Node> successor =
                pane.lookupAll("*").stream()
                        .filter(each ->
                                owner.getId().equals(each.getId()) && fits.test(owner, each))
                        .findFirst();
        successor.ifPresent(Node::requestFocus);
        return successor.isPresent();
    }
}
