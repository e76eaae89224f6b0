package dev.vitrine.ui.panel;

import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A row that always fits. In a narrow window it takes one step after the other, each of which
/// shortens a part, and reverts them when there is room.
///
/// Call [#fit] after changing its content.
public class ResponsiveRow extends HBox {
    private List<Consumer<Boolean>> steps = List.of();

    public ResponsiveRow() {
        widthProperty().subscribe(this::fit);
    }

    /// @param inOrder what is shortened first comes first; each receives whether it is taken
    public final void setSteps(List<Consumer<Boolean>> inOrder) {
        steps = List.copyOf(inOrder);
        fit();
    }

    /// Sets steps that each hide a part. The row fits again when the text of one changes.
    public final void hideInOrder(Labeled... parts) {
        List<Consumer<Boolean>> hiding = new ArrayList<>();
        for (Labeled part : parts) {
            hiding.add(taken -> PanelParts.show(part, !taken));
            part.textProperty().subscribe((_, _) -> fit());
        }
        setSteps(hiding);
    }

    /// Takes as few steps as needed.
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

    /// It fits into any width.
    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }
}
