package dev.vitrine.ui.catalogue;

import dev.vitrine.presenter.Catalogue;
import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;

import java.util.List;
import java.util.function.Consumer;

/// A row with a button for each puzzle, below the parts of the course. The puzzles also keep their
/// cards in these parts.
final class PuzzleRow extends FlowPane {
    PuzzleRow(List<Catalogue.Entry> puzzles, Consumer<Catalogue.Entry> start) {
        setId("puzzle-row");
        for (Catalogue.Entry each : puzzles) {
            // Strip the prefix "Break it:", which all puzzles of the course have.
            String name = each.title().substring(each.title().indexOf(':') + 1).strip();
            Button button = PanelParts.button((each.progress().done() ? "✓ " : "") + name);
            button.setId("puzzle-" + each.id());
            button.setTooltip(new Tooltip(each.summary()));
            button.setAccessibleHelp(each.summary());
            button.setOnAction(_ -> start.accept(each));
            getChildren().add(button);
        }
    }
}
