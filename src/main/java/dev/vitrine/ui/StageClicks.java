package dev.vitrine.ui;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.action.StageMenu;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;

/// Handles a click on the stage: opens a form, a record, a list of clients, or the inspector.
record StageClicks(
        DrawingView stage,
        CommandSet commands,
        Panels panels,
        RecordBrowser records,
        StageMenu offers) {
    /// The maximum number of clients in the menu.
    private static final int LISTED_MAX = 30;

    /// @return whether the click is handled; otherwise the stage selects the element
    boolean press(DrawnElement element) {
        if (element.value() instanceof StageButton button) {
            switch (button) {
                case StageButton.AddProducer _ -> commands.run(Command.ADD_PRODUCER);
                case StageButton.AddConsumer _ -> commands.run(Command.ADD_CONSUMER);
                case StageButton.Offer(Subject thing, String id) -> offers.run(thing, id);
                case StageButton.More more -> list(element.id(), more);
            }
            return true;
        }
        panels.keepVisible(element.bounds().right());
        if (element.value() instanceof RecordLink link) {
            records.show(link.place());
            return true;
        }
        if (element.role() == DrawnElement.Role.RECORD
                && element.subject() instanceof Subject.OfReplica replica
                && element.value() instanceof SignMeaning meaning
                && meaning.offsets() != null) {
            records.show(replica, meaning.offsets().from());
            return true;
        }
        if (element.subject() != null) {
            panels.inspect();
        }
        return false;
    }

    /// Shows a menu of the hidden clients. The selected client gets a card on the stage.
    private void list(String id, StageButton.More more) {
        ContextMenu menu = new ContextMenu();
        for (StageButton.Hidden hidden : more.hidden().stream().limit(LISTED_MAX).toList()) {
            MenuItem item = new MenuItem(hidden.name());
            item.setMnemonicParsing(false);
            item.setOnAction(event -> {
                stage.selectionProperty().set(hidden.subject());
                panels.keepVisible(stage.getWidth());
                panels.inspect();
            });
            menu.getItems().add(item);
        }
        Point2D at = stage.centreOf(id);
        if (at != null) {
            // Only the overload of `show` with a `Side` gives the menu the style of its owner.
            menu.show(stage, Side.TOP, at.getX(), at.getY());
        }
    }
}
