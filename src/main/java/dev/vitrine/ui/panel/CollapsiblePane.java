package dev.vitrine.ui.panel;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.Locale;

/// A panel at a side of the window that can be hidden. Then only a narrow strip is left. The panel
/// at the bottom stays, and makes itself low.
public final class CollapsiblePane extends StackPane {
    /// Aligns the button with a panel's heading, and with the drawer's tabs.
    private static final Insets BESIDE_HEADING = new Insets(14, 8, 0, 0);

    private static final Insets BESIDE_TABS = new Insets(17, 8, 0, 0);

    private final BooleanProperty open = new SimpleBooleanProperty(this, "open", true);
    private final Region panel;

    /// @param side of the window
    /// @param hide the English text of the button that hides the panel
    /// @param show the English text of the button that shows it again
    public CollapsiblePane(Side side, String hide, String show, Region panel) {
        this.panel = panel;
        getStyleClass().add(PanelStyles.FOLD);
        PanelIcon away =
                switch (side) {
                    case LEFT -> PanelIcon.LEFT;
                    case RIGHT -> PanelIcon.RIGHT;
                    default -> PanelIcon.DOWN;
                };
        PanelIcon back =
                switch (side) {
                    case LEFT -> PanelIcon.RIGHT;
                    case RIGHT -> PanelIcon.LEFT;
                    default -> PanelIcon.UP;
                };
        Button fold = PanelParts.iconButton(away, hide, () -> open.set(false));
        fold.getStyleClass().add(PanelStyles.QUIET);
        fold.setId("fold-" + side.name().toLowerCase(Locale.ROOT));
        StackPane.setAlignment(fold, Pos.TOP_RIGHT);
        StackPane.setMargin(fold, side == Side.BOTTOM ? BESIDE_TABS : BESIDE_HEADING);
        StackPane content = new StackPane(panel, fold);
        Button unfold = PanelParts.iconButton(back, show, () -> open.set(true));
        unfold.getStyleClass().add(PanelStyles.QUIET);
        unfold.setId("unfold-" + side.name().toLowerCase(Locale.ROOT));
        if (side == Side.BOTTOM) {
            StackPane.setAlignment(unfold, Pos.CENTER_RIGHT);
            StackPane.setMargin(unfold, new Insets(0, BESIDE_TABS.getRight(), 0, 0));
            getChildren().setAll(content);
            open.subscribe((was, isOpen) -> content.getChildren().set(1, isOpen ? fold : unfold));
        } else {
            VBox strip = new VBox(unfold);
            strip.getStyleClass().add(PanelStyles.STRIP);
            open.subscribe(isOpen -> getChildren().setAll(isOpen ? content : strip));
        }
    }

    public BooleanProperty openProperty() {
        return open;
    }

    public Region panel() {
        return panel;
    }
}
