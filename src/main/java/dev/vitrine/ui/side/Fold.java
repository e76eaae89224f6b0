package dev.vitrine.ui.side;

import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.Node;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.VBox;

import java.util.Locale;

/// A part of *Details* that the user can fold. Only an unfolded part is updated.
final class Fold extends TitledPane {
    final Place place;
    private final Runnable fill;

    /// @param fill updates the parts
    Fold(Place place, String english, Runnable fill, Node... parts) {
        this.place = place;
        this.fill = fill;
        setId("fold-" + place.name().toLowerCase(Locale.ROOT));
        getStyleClass().add("v-side-fold");
        LiveText.setText(this, english);
        setContent(new VBox(8, parts));
        setAnimated(false);
        setExpanded(false);
        setMinWidth(0);
        expandedProperty().subscribe((_, _) -> update(isVisible()));
    }

    /// @param isThere whether the selection has this part
    void update(boolean isThere) {
        PanelParts.show(this, isThere);
        if (isThere && isExpanded()) {
            fill.run();
        }
    }
}
