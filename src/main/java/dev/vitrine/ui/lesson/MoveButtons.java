package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.MoveButton;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.panel.OfferMenu;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.panel.PanelParts;

import javafx.css.PseudoClass;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The buttons for the moves of a puzzle, and *Other…* with a menu of all other actions. The button
/// of an impossible move is grey, and its tooltip gives the reason.
final class MoveButtons extends FlowPane {
    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");
    private static final double GAP = 8;

    private final OfferSource source;
    private final Map<MoveButton, Button> buttons = new LinkedHashMap<>();
    private final Button other = PanelParts.button("");

    MoveButtons(OfferSource source) {
        super(GAP, GAP);
        this.source = source;
        other.setId("move-other");
        other.setOnAction(_ -> show(others(), other));
    }

    void setPuzzle(Lesson puzzle) {
        buttons.clear();
        for (MoveButton each : MoveButton.of(puzzle)) {
            Button button = PanelParts.button("");
            button.setId("move-" + each.id());
            button.setOnAction(_ -> press(each, button));
            buttons.put(each, button);
        }
        getChildren().setAll(buttons.values());
        getChildren().add(other);
    }

    /// Updates the text and the refusal of each button from the state of the cluster.
    void update() {
        Offers offers = source.offers();
        other.setText(say("Other…"));
        buttons.forEach((move, button) -> {
            List<MoveButton.Move> all = move.moves(offers);
            String refusal = refusal(all);
            button.setText(move.text(offers) + (all.size() > 1 ? " ▾" : ""));
            // While the cluster starts, a button has no more than the name of its client or topic.
            button.setVisible(!all.isEmpty() || !move.text(offers).equals(move.name()));
            button.pseudoClassStateChanged(REFUSED, !refusal.isEmpty());
            if (!refusal.equals(Objects.requireNonNullElse(button.getAccessibleHelp(), ""))) {
                button.setAccessibleHelp(refusal);
                button.setTooltip(refusal.isEmpty() ? null : new Tooltip(refusal));
            }
        });
    }

    private static String refusal(List<MoveButton.Move> all) {
        return all.isEmpty()
                ? say("That is not possible now.")
                : all.stream().anyMatch(each -> each.offer().isPossible())
                        ? ""
                        : all.getFirst().offer().refusal();
    }

    /// Opens a menu if the button has several moves and one of them is possible. Otherwise runs the
    /// first offer, which reports the reason if it is refused.
    private void press(MoveButton move, Button button) {
        List<MoveButton.Move> all = move.moves(source.offers());
        if (all.size() > 1 && refusal(all).isEmpty()) {
            show(
                    new ContextMenu(
                            all.stream().map(each -> item(each, button)).toArray(MenuItem[]::new)),
                    button);
        } else if (!all.isEmpty()) {
            source.run(all.getFirst().subject(), all.getFirst().offer().id(), button);
        }
    }

    private MenuItem item(MoveButton.Move move, Button button) {
        Offer offer = move.offer();
        MenuItem item =
                new MenuItem(move.text() + (offer.isPossible() ? "" : " – " + offer.refusal()));
        item.setId("choose-" + move.text().replaceAll("[^A-Za-z0-9]+", "-"));
        item.setMnemonicParsing(false);
        item.setDisable(!offer.isPossible());
        item.setOnAction(_ -> source.run(move.subject(), offer.id(), button));
        return item;
    }

    /// Builds the menu of *Other…*. Each subject has an item that opens the subject's own menu.
    private ContextMenu others() {
        Offers offers = source.offers();
        ContextMenu menu = new ContextMenu();
        subjects(offers.now())
                .forEach(thing -> {
                    MenuItem item = new MenuItem(offers.nameOf(thing) + "…");
                    item.setId("other-" + offers.nameOf(thing).replaceAll("[^A-Za-z0-9]+", "-"));
                    item.setMnemonicParsing(false);
                    item.setOnAction(_ -> show(new OfferMenu(source, thing, other), other));
                    menu.getItems().add(item);
                });
        Menu add = new Menu(say("Add"));
        add.setId("other-add");
        offers.additions()
                .forEach(each ->
                        add.getItems()
                                .add(
                                        item(
                                                new MoveButton.Move(
                                                        each.text(), new Subject.OfCluster(), each),
                                                other)));
        menu.getItems().addAll(new SeparatorMenuItem(), add);
        return menu;
    }

    private static Stream<Subject> subjects(Snapshot now) {
        return Stream.<Stream<Subject>>of(
                        now.nodes().stream().map(each -> new Subject.OfNode(each.id())),
                        now.topics().stream()
                                .filter(each -> !each.internal())
                                .map(each -> new Subject.OfTopic(each.name())),
                        now.partitionsOfUsers().stream()
                                .map(each ->
                                        new Subject.OfPartition(
                                                each.id().topic(), each.id().partition())),
                        now.clients().stream()
                                .filter(Snapshot.ClientView::inApp)
                                .map(each -> new Subject.OfClient(each.name())),
                        now.groups().stream().map(each -> new Subject.OfGroup(each.name())))
                .flatMap(each -> each);
    }

    private static void show(ContextMenu menu, Button button) {
        menu.show(button, Side.TOP, 0, 0);
    }
}
