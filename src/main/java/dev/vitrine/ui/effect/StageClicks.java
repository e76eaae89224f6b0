package dev.vitrine.ui.effect;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.words.Link;
import dev.vitrine.ui.action.StageMenu;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.model.WindowModel;

import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;

/// Handles a click on the stage: opens a form, a list of clients, or the side panel.
public record StageClicks(
        DrawingView stage,
        CommandSet commands,
        ViewTabs tabs,
        WindowModel model,
        StageMenu offers) {
    /// The maximum number of clients in the menu.
    private static final int LISTED_MAX = 30;

    /// @return whether the click is handled; otherwise the stage selects the element
    public boolean press(DrawnElement element) {
        if (element.value() instanceof StageButton button) {
            switch (button) {
                case StageButton.AddProducer _ -> commands.run(Command.ADD_PRODUCER);
                case StageButton.AddConsumer _ -> commands.run(Command.ADD_CONSUMER);
                case StageButton.Offer(Subject thing, String id) -> offers.run(thing, id);
                case StageButton.More more -> list(element.id(), more);
            }
            return true;
        }

        if (element.value() instanceof RecordLink link) {
            show(link);
            return true;
        }
        if (element.role() == DrawnElement.Role.RECORD
                && element.subject() instanceof Subject.OfReplica replica
                && element.value() instanceof SignMeaning meaning
                && meaning.offsets() != null) {
            PartitionView partition =
                    model.snapshot().partition(replica.topic(), replica.partition());
            ReplicaView log = partition == null ? null : partition.log(replica.node());
            if (log != null) {
                show(RecordLink.of(log, meaning.offsets().from()));
            }
            return true;
        }
        if (element.subject() != null) {
            tabs.inspect();
        }
        return false;
    }

    private void show(RecordLink link) {
        tabs.side().open(new Link.ToRecord(link.place()));
    }

    /// Shows a menu of the hidden clients. The selected client gets a card on the stage.
    private void list(String id, StageButton.More more) {
        ContextMenu menu = new ContextMenu();
        for (StageButton.Hidden hidden : more.hidden().stream().limit(LISTED_MAX).toList()) {
            MenuItem item = new MenuItem(hidden.name());
            item.setMnemonicParsing(false);
            item.setOnAction(event -> {
                stage.selectionProperty().set(hidden.subject());

                tabs.inspect();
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
