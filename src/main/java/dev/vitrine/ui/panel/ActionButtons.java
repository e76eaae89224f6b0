package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;

import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Shows the offers of the selected subject as buttons. Each choice has a row of smaller buttons.
/// The button of an impossible offer is disabled, and its tooltip gives the reason.
final class ActionButtons extends VBox {
    private static final double GAP = 6;
    private static final double NAME_WIDTH = 62;
    private static final double SMALL_WIDTH = 190;
    private static final double TIP_WIDTH = 420;

    private final OfferSource source;

    /// The subject, texts and refusals of the current buttons. The buttons are only replaced when
    /// these change, so that they keep the focus.
    private List<Object> shown = List.of();

    ActionButtons(OfferSource source) {
        super(GAP);
        this.source = source;
    }

    void show(@Nullable Subject thing) {
        if (thing == null) {
            shown = List.of();
            getChildren().clear();
            return;
        }
        List<Offer> offers = source.offers().of(thing);
        List<Object> wanted =
                List.of(
                        thing,
                        offers.stream()
                                .flatMap(Offer::flat)
                                .map(each -> each.text() + each.refusal())
                                .toList());
        if (wanted.equals(shown)) {
            return;
        }
        shown = wanted;
        FlowPane first = new FlowPane(GAP, GAP);
        getChildren().setAll(first);
        for (Offer offer : offers) {
            if (offer.isPossible() && offer.effect() instanceof Offer.Choice(List<Offer> choices)) {
                getChildren().add(row(thing, offer.text(), choices));
            } else {
                first.getChildren().add(button(thing, offer));
            }
        }
    }

    private Node row(Subject thing, String name, List<Offer> choices) {
        FlowPane row = new FlowPane(GAP, GAP);
        row.setPrefWrapLength(SMALL_WIDTH);
        choices.forEach(each -> row.getChildren().add(button(thing, each, PanelStyles.SMALL)));
        Label label = PanelParts.label(name, PanelStyles.DETAIL_NAME);
        label.setMinWidth(USE_PREF_SIZE);
        label.setPadding(new Insets(3, GAP, 0, 0));
        Region least = new Region();
        least.setMinWidth(NAME_WIDTH);
        return new HBox(new VBox(label, least), row);
    }

    private Node button(Subject thing, Offer offer, String... styles) {
        Button button = PanelParts.button(offer.text());
        button.setId("inspector-" + offer.id());
        button.getStyleClass().addAll(styles);
        button.setAccessibleText(offer.text() + " " + source.offers().nameOf(thing));
        button.setAccessibleHelp(offer.refusal());
        button.setDisable(!offer.isPossible());
        button.setOnAction(_ -> source.run(thing, offer.id(), button));
        // A disabled button gets no mouse events, so the pane around it has the tooltip.
        StackPane place = new StackPane(button);
        Tooltip tip = new Tooltip(source.explain(offer));
        tip.setWrapText(true);
        tip.setMaxWidth(TIP_WIDTH);
        if (!tip.getText().isEmpty()) {
            Tooltip.install(place, tip);
        }
        return place;
    }
}
