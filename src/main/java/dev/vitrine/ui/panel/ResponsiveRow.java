package dev.vitrine.ui.panel;

import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A row that shrinks to fit its width. It applies a list of steps, each of which shortens or hides
/// a child, until the content fits. It reverts the steps when there is space again.
///
/// Call [#fit] after changing its content.
public class ResponsiveRow extends HBox {
    private List<Consumer<Boolean>> steps = List.of();

    public ResponsiveRow() {
        widthProperty().subscribe(this::fit);
    }

    /// @param inOrder the steps, in the order in which they are applied; each receives true to
    ///   apply it, and false to revert it
    public final void setSteps(List<Consumer<Boolean>> inOrder) {
        steps = List.copyOf(inOrder);
        fit();
    }

    /// Steps that each hide one part. Its row is fitted again when the text of a part changes.
    public static List<Consumer<Boolean>> hiding(Labeled... parts) {
        List<Consumer<Boolean>> steps = new ArrayList<>();
        for (Labeled part : parts) {
            steps.add(taken -> PanelParts.show(part, !taken));
            part.textProperty().subscribe((_, _) -> fitAround(part));
        }
        return steps;
    }

    /// Fits the row that has this node, if it is in one now.
    public static void fitAround(Node child) {
        if (child.getParent() instanceof ResponsiveRow row) {
            row.fit();
        }
    }

    /// Applies as few steps as the width requires.
    public final void fit() {
        if (getWidth() <= 0) {
            return;
        }
        // In reverse order, because a later step may build on an earlier one.
        steps.reversed().forEach(step -> step.accept(false));
        applyCss();
        for (Consumer<Boolean> step : steps) {
            if (super.computeMinWidth(-1) <= getWidth()) {
                return;
            }
            step.accept(true);
            applyCss();
        }
    }

    /// The row can shrink to any width.
    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }
}
