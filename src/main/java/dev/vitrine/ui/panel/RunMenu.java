package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.panel.TimeBar.Run;

import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/// The menu for runs: switch to another one, save or export the shown one.
public final class RunMenu extends Menu {
    /// The items that `show` has added: the runs, their separator, and the note on a full run.
    private final List<MenuItem> choices = new ArrayList<>();

    public RunMenu() {
        super(say("Run"));
    }

    /// @param full whether the shown run is no longer recorded
    /// @param look shows another run by its number
    void show(List<Run> runs, boolean full, IntConsumer look) {
        getItems().removeAll(choices);
        choices.clear();
        String name =
                runs.stream()
                        .filter(Run::isShown)
                        .findFirst()
                        .map(run -> say("Run %s", run.number()))
                        .orElse(say("Run"));
        if (runs.size() > 1) {
            for (Run each : runs) {
                RadioMenuItem item = new RadioMenuItem(each.text());
                item.setMnemonicParsing(false);
                item.setId("time-run-" + each.number());
                item.setSelected(each.isShown());
                item.setOnAction(event -> look.accept(each.number()));
                choices.add(item);
            }
            choices.add(new SeparatorMenuItem());
            getItems().addAll(0, choices);
        }
        setText(full ? say("%s, full", name) : name);
        if (full) {
            MenuItem note =
                    new MenuItem(
                            say(
                                    "This run has reached its size limit. New events are not"
                                            + " recorded."));
            note.setDisable(true);
            choices.add(note);
            getItems().add(note);
        }
    }
}
