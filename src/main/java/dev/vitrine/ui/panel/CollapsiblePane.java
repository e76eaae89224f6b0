package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.PanelIcon;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The lesson's panel at the left of the window. When it is hidden, it leaves a narrow strip.
public final class CollapsiblePane extends StackPane {
    /// Aligns the button with the panel's heading.
    private static final Insets BESIDE_HEADING = new Insets(14, 8, 0, 0);

    private final BooleanProperty open = new SimpleBooleanProperty(this, "open", true);
    private final Region panel;

    public CollapsiblePane(Region panel) {
        this.panel = panel;
        getStyleClass().add(PanelStyles.FOLD);
        Button fold =
                PanelParts.iconButton(
                        PanelIcon.LEFT, english("Hide the lesson"), () -> open.set(false));
        fold.getStyleClass().add(PanelStyles.QUIET);
        fold.setId("fold-left");
        StackPane.setAlignment(fold, Pos.TOP_RIGHT);
        StackPane.setMargin(fold, BESIDE_HEADING);
        StackPane content = new StackPane(panel, fold);
        Button unfold =
                PanelParts.iconButton(
                        PanelIcon.RIGHT, english("Show the lesson"), () -> open.set(true));
        unfold.getStyleClass().add(PanelStyles.QUIET);
        unfold.setId("unfold-left");
        VBox strip = new VBox(unfold);
        strip.getStyleClass().add(PanelStyles.STRIP);
        open.subscribe(isOpen -> getChildren().setAll(isOpen ? content : strip));
    }

    public BooleanProperty openProperty() {
        return open;
    }

    public Region panel() {
        return panel;
    }
}
