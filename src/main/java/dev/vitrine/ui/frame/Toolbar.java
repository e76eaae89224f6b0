package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.panel.ResponsiveRow;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The one toolbar of the window: *Lessons* and *Explore freely* at the left, and then the tools of
/// the present mode.
public final class Toolbar extends ResponsiveRow {
    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");

    private final CommandSet commands;
    private final ToggleButton explore = new ToggleButton();
    private final HBox places;
    private Tools shown = Tools.NONE;

    public Toolbar(CommandSet commands) {
        this.commands = commands;
        setId("toolbar");
        getStyleClass().add(Styles.TOOLBAR);
        setAccessibleRole(AccessibleRole.TOOL_BAR);
        setFillHeight(false);
        ToggleButton lessons = commands.attach(Command.LESSONS, new ToggleButton());
        LiveText.setText(lessons, english("Lessons"));
        lessons.getStyleClass().add(atlantafx.base.theme.Styles.LEFT_PILL);
        commands.attach(Command.EXPLORE_FREELY, explore);
        explore.getStyleClass().add(atlantafx.base.theme.Styles.RIGHT_PILL);
        shortenExplore(false);
        places = new HBox(lessons, explore);
        places.setMinWidth(USE_PREF_SIZE);
        getChildren().add(places);
        LiveText.onChange(this, () -> Platform.runLater(this::fit));
    }

    /// The node below which a form opens that has no button of its own.
    public Node anchor() {
        return explore;
    }

    public void show(Tools next) {
        if (!next.nodes().equals(shown.nodes())) {
            shown.steps().reversed().forEach(step -> step.accept(false));
            shown = next;
            getChildren().retainAll(List.of(places));
            getChildren().addAll(next.nodes());
            List<Consumer<Boolean>> steps = new ArrayList<>(next.steps());
            steps.add(this::shortenExplore);
            steps.add(taken -> pseudoClassStateChanged(TIGHT, taken));
            setSteps(steps);
        }
        commands.refresh();
    }

    private void shortenExplore(boolean isShort) {
        LiveText.setText(explore, isShort ? english("Explore") : english("Explore freely"));
    }
}
