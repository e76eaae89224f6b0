package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

/// Asks before a cluster ends that the user has changed.
public final class DiscardSheet extends Sheet {
    private static final double GAP = 12;

    private final Button keep = new Button(say("Keep it"));
    private final Button discard = new Button(say("Discard it"));

    /// Gets the focus back after the question.
    private @Nullable Node focusOwner;

    public DiscardSheet() {
        this(new VBox(GAP));
    }

    private DiscardSheet(VBox content) {
        super("discard-sheet", say("Discard this cluster?"), content);
        Label what =
                new Label(
                        say(
                                "You have changed this cluster. If you go on,\n"
                                        + "its topics, records and clients are deleted."));
        keep.setId("keep-cluster");
        keep.setOnAction(event -> hide());
        discard.setId("discard-cluster");
        content.getChildren().setAll(what, new HBox(GAP, keep, discard));
        visibleProperty()
                .subscribe(isVisible -> {
                    if (!isVisible && focusOwner != null) {
                        focusOwner.requestFocus();
                    }
                });
    }

    /// @param then runs if the user agrees
    public void ask(Runnable then) {
        if (!isVisible()) {
            focusOwner = getScene().getFocusOwner();
        }
        discard.setOnAction(event -> {
            hide();
            then.run();
        });
        setVisible(true);
        applyCss();
        keep.requestFocus();
    }
}
