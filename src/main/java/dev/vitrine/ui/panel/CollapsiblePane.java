package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.PanelIcon;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.Locale;

/// A panel at a side of the window that can be hidden. The lesson at the left leaves a narrow
/// strip.
public final class CollapsiblePane extends StackPane {
    /// Aligns the button with a panel's heading, and with the drawer's tabs.
    private static final Insets BESIDE_HEADING = new Insets(14, 8, 0, 0);

    private static final Insets BESIDE_TABS = new Insets(16, 8, 0, 0);

    private final BooleanProperty open = new SimpleBooleanProperty(this, "open", true);
    private final Region panel;

    /// @param side of the window
    /// @param hide the English text of the button that hides the panel
    public CollapsiblePane(Side side, String hide, Region panel) {
        this.panel = panel;
        getStyleClass().add(PanelStyles.FOLD);
        PanelIcon away =
                switch (side) {
                    case LEFT -> PanelIcon.LEFT;
                    case RIGHT -> PanelIcon.RIGHT;
                    default -> PanelIcon.DOWN;
                };
        Button fold = PanelParts.iconButton(away, hide, () -> open.set(false));
        fold.getStyleClass().add(PanelStyles.QUIET);
        fold.setId("fold-" + side.name().toLowerCase(Locale.ROOT));
        StackPane.setAlignment(fold, Pos.TOP_RIGHT);
        StackPane.setMargin(fold, side == Side.BOTTOM ? BESIDE_TABS : BESIDE_HEADING);
        StackPane content = new StackPane(panel, fold);
        if (side == Side.LEFT) {
            Button unfold =
                    PanelParts.iconButton(
                            PanelIcon.RIGHT, english("Show the lesson"), () -> open.set(true));
            unfold.getStyleClass().add(PanelStyles.QUIET);
            unfold.setId("unfold-left");
            VBox strip = new VBox(unfold);
            strip.getStyleClass().add(PanelStyles.STRIP);
            open.subscribe(isOpen -> getChildren().setAll(isOpen ? content : strip));
        } else {
            open.subscribe(isOpen -> getChildren().setAll(isOpen ? List.of(content) : List.of()));
        }
    }

    public BooleanProperty openProperty() {
        return open;
    }

    public Region panel() {
        return panel;
    }
}
