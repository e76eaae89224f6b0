package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.panel.OfferMenu;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;

import java.util.List;

/// The three most useful actions of a subject as buttons, and a menu with all of them.
final class ActionRow extends FlowPane {
    private static final int BUTTONS_MAX = 3;
    private static final double GAP = 6;

    /// The panel has these already, as a tab or as a part of the details.
    private static final List<Offer.Effect> IN_THE_PANEL =
            List.of(Offer.Page.WHY, Offer.Page.SEARCH, Offer.Page.SETTINGS);

    private final OfferSource source;
    private final Button more = PanelParts.button("");

    /// The subject and the texts of the buttons. The buttons are only replaced when these change,
    /// so that they keep the focus.
    private List<Object> shown = List.of();

    ActionRow(OfferSource source) {
        super(GAP, GAP);
        this.source = source;
        setId("details-actions");
        more.setId("inspector-more");
        more.setGraphic(PanelIcon.DOWN.node());
        more.setContentDisplay(ContentDisplay.RIGHT);
        getChildren().add(more);
    }

    void show(Subject thing) {
        List<Offer> all = source.offers().of(thing);
        List<Offer> first =
                all.stream().filter(ActionRow::suitsAButton).limit(BUTTONS_MAX).toList();
        boolean hasMore =
                all.stream()
                        .anyMatch(each ->
                                !first.contains(each) && !IN_THE_PANEL.contains(each.effect()));
        List<Object> wanted =
                List.of(thing, first.stream().map(Offer::text).toList(), hasMore, Texts.locale());
        if (!wanted.equals(shown)) {
            shown = wanted;
            // The button of the menu stays, or its open menu would close.
            getChildren().retainAll(more);
            getChildren().addAll(0, first.stream().map(each -> button(thing, each)).toList());
            more.setText(say("More"));
            more.setOnAction(_ -> new OfferMenu(source, thing, more).show(more, Side.BOTTOM, 0, 0));
            PanelParts.show(more, hasMore);
            PanelParts.show(this, hasMore || !first.isEmpty());
        }
    }

    /// An action that needs a choice or a confirmation stays in the menu.
    private static boolean suitsAButton(Offer offer) {
        return offer.isPossible()
                && !IN_THE_PANEL.contains(offer.effect())
                && !(offer.effect() instanceof Offer.Choice)
                && !(offer.effect() instanceof Offer.Question);
    }

    private Button button(Subject thing, Offer offer) {
        Button button = PanelParts.button(offer.text());
        button.setId("inspector-" + offer.id());
        button.setAccessibleText(offer.text() + " " + source.offers().nameOf(thing));
        button.setOnAction(_ -> source.run(thing, offer.id(), button));
        Tooltip tip = new Tooltip(source.explain(offer));
        tip.getStyleClass().add("v-side-tip");
        button.setTooltip(tip.getText().isEmpty() ? null : tip);
        return button;
    }
}
