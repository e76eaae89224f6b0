package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.theme.Styles;

import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.util.List;

/// A context menu with the offers of a subject. Its last lines explain the focused item. An
/// impossible item is grey but can still get the focus, so that the menu can give the reason.
public final class OfferMenu extends ContextMenu {
    private final OfferSource source;
    private final Subject subject;
    private final Node owner;
    private final Label explanation = PanelParts.label("", "v-offer-note");

    /// @param owner the node beside which an offer's form opens
    public OfferMenu(OfferSource source, Subject subject, Node owner) {
        this.source = source;
        this.subject = subject;
        this.owner = owner;
        setId("offer");
        explanation.setId("offer-note");
        getItems().add(line(PanelParts.label(source.offers().nameOf(subject), Styles.STRONG)));
        source.offers().of(subject).forEach(each -> getItems().add(item(each)));
        getItems().addAll(new SeparatorMenuItem(), line(explanation));
        setOnShown(_ -> explain(getItems()));
    }

    private static MenuItem line(Label text) {
        MenuItem item = new CustomMenuItem(text, false);
        item.setDisable(true);
        item.getStyleClass().add("v-offer-line");
        return item;
    }

    private MenuItem item(Offer offer) {
        MenuItem item;
        if (offer.isPossible() && offer.effect() instanceof Offer.Choice(List<Offer> choices)) {
            Menu menu = new Menu();
            choices.forEach(each -> menu.getItems().add(item(each)));
            // The items of a submenu get their nodes after this event.
            menu.setOnShown(_ -> Platform.runLater(() -> explain(menu.getItems())));
            item = menu;
        } else {
            item = new MenuItem();
            item.setOnAction(_ -> source.run(subject, offer.id(), owner));
        }
        item.setMnemonicParsing(false);
        item.setText(offer.text());
        item.setId("offered-" + offer.id());
        item.setUserData(offer);
        if (!offer.isPossible()) {
            item.getStyleClass().add("v-offer-refused");
        }
        return item;
    }

    private void explain(List<MenuItem> items) {
        for (MenuItem item : items) {
            Node node = item.getStyleableNode();
            if (node != null && item.getUserData() instanceof Offer offer) {
                node.setAccessibleHelp(offer.refusal());
                node.focusedProperty()
                        .subscribe(isFocused -> {
                            if (isFocused) {
                                explanation.setText(source.explain(offer));
                            }
                        });
            }
        }
    }
}
