package dev.vitrine.ui;

import dev.vitrine.ui.panel.CollapsiblePane;

import javafx.beans.value.ObservableBooleanValue;
import javafx.beans.value.ObservableDoubleValue;

import java.util.List;

/// Hides side panels while the window is too narrow for them, and shows them again when there is
/// room. A panel that the user opens stays open. While a lesson is played, its panel on the left is
/// not hidden.
final class PanelAutoHide {
    /// From this content width on, both side panels fit beside the stage.
    static final double FOR_BOTH = 1_100;

    /// From this content width on, one side panel fits.
    static final double FOR_ONE = 820;

    /// A panel, and whether it was hidden only for lack of space.
    private static final class Panel {
        private final CollapsiblePane fold;
        private boolean hiddenForRoom;

        Panel(CollapsiblePane fold) {
            this.fold = fold;
        }

        boolean isOpen() {
            return fold.openProperty().get();
        }
    }

    private final ObservableDoubleValue width;
    private final ObservableBooleanValue hasLesson;
    private final Panel left;
    private final Panel right;

    /// How many panels fit.
    private int fittingPanels = 2;

    private boolean folding;

    /// @param hasLesson whether the left panel shows a lesson that is played
    PanelAutoHide(
            ObservableDoubleValue width,
            ObservableBooleanValue hasLesson,
            CollapsiblePane left,
            CollapsiblePane right) {
        this.width = width;
        this.hasLesson = hasLesson;
        this.left = new Panel(left);
        this.right = new Panel(right);
    }

    void install() {
        width.subscribe(now -> resized());
        hasLesson.subscribe(this::makeRoomForLesson);
        left.fold.openProperty().subscribe((was, open) -> onPanelToggled(open, left, right));
        right.fold.openProperty().subscribe((was, open) -> onPanelToggled(open, right, left));
    }

    /// Whether a panel is changing because of the window's width, not by the user.
    boolean isFolding() {
        return folding;
    }

    private void resized() {
        if (width.get() <= 0) {
            return;
        }
        int before = fittingPanels;
        fittingPanels = width.get() < FOR_ONE ? 0 : width.get() < FOR_BOTH ? 1 : 2;
        if (fittingPanels < before) {
            hidePanels();
        } else if (fittingPanels > before) {
            showPanels();
        }
    }

    private void makeRoomForLesson(boolean begins) {
        if (begins && left.hiddenForRoom) {
            fold(left, true);
            hidePanels();
        }
    }

    private void hidePanels() {
        boolean keepLeft = hasLesson.get();
        for (Panel each : keepLeft ? List.of(right) : List.of(left, right)) {
            if (each.isOpen() && open() > fittingPanels) {
                fold(each, false);
            }
        }
    }

    private void showPanels() {
        for (Panel each : hasLesson.get() ? List.of(left, right) : List.of(right, left)) {
            if (each.hiddenForRoom && open() < fittingPanels) {
                fold(each, true);
            }
        }
    }

    private int open() {
        return (left.isOpen() ? 1 : 0) + (right.isOpen() ? 1 : 0);
    }

    /// Called when a panel opens or closes. If the user opened it and both panels do not fit,
    /// closes the other panel.
    private void onPanelToggled(boolean open, Panel one, Panel other) {
        if (folding) {
            return;
        }
        one.hiddenForRoom = false;
        if (open && fittingPanels < 2 && other.isOpen()) {
            fold(other, false);
        }
    }

    private void fold(Panel panel, boolean open) {
        folding = true;
        panel.fold.openProperty().set(open);
        folding = false;
        panel.hiddenForRoom = !open;
    }
}
