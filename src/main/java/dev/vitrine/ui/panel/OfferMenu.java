package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.theme.Styles;

import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.stage.PopupWindow.AnchorLocation;

import java.util.List;

/// A context menu with the offers of a subject. A note below it explains the focused item, so the
/// menu is only as large as its entries. An impossible item is grey but can still get the focus, so
/// that the note can give the reason.
public final class OfferMenu extends ContextMenu {
    private static final double NOTE_GAP = 4;

    private final OfferSource source;
    private final Subject subject;
    private final Node owner;
    private final Tooltip note = new Tooltip();

    /// @param owner the node beside which an offer's form opens
    public OfferMenu(OfferSource source, Subject subject, Node owner) {
        this.source = source;
        this.subject = subject;
        this.owner = owner;
        setId("offer");
        note.setId("offer-note");
        note.getStyleClass().add("v-offer-note");
        note.setConsumeAutoHidingEvents(false);
        note.setHideOnEscape(false);
        getItems().add(line(PanelParts.label(source.offers().nameOf(subject), Styles.STRONG)));
        source.offers().of(subject).forEach(each -> getItems().add(item(each)));
        setOnShown(_ -> explain(getItems()));
        setOnHiding(_ -> note.hide());
    }

    /// Shows the note below the menu, or above it at the lower edge of the screen.
    private void showNote(String text) {
        note.hide();
        if (text.isEmpty() || !isShowing()) {
            return;
        }
        note.setText(text);
        note.setAnchorLocation(AnchorLocation.CONTENT_TOP_LEFT);
        Node items = getSkin().getNode();
        Bounds menu = items.localToScreen(items.getLayoutBounds());
        note.show(getOwnerWindow(), menu.getMinX(), menu.getMaxY() + NOTE_GAP);
        if (note.getAnchorY() < menu.getMaxY()) {
            note.setAnchorLocation(AnchorLocation.CONTENT_BOTTOM_LEFT);
            note.setAnchorY(menu.getMinY() - NOTE_GAP);
        }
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
            CheckMenuItem value = new CheckMenuItem();
            value.setSelected(true);
            item = offer.isPresent() ? value : new MenuItem();
            item.setOnAction(_ -> source.run(subject, offer.id(), owner));
        }
        item.setMnemonicParsing(false);
        item.setText(offer.text());
        item.setId("offered-" + offer.id());
        item.setUserData(offer);
        if (!offer.isPossible() && !offer.isPresent()) {
            item.getStyleClass().add("v-offer-refused");
        }
        return item;
    }

    private void explain(List<MenuItem> items) {
        for (MenuItem item : items) {
            Node node = item.getStyleableNode();
            if (node != null && item.getUserData() instanceof Offer offer) {
                node.setAccessibleHelp(offer.isPossible() ? offer.note() : offer.refusal());
                node.focusedProperty()
                        .subscribe(isFocused -> {
                            if (isFocused) {
                                showNote(source.explain(offer));
                            }
                        });
            }
        }
    }
}
