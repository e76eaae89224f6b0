package dev.vitrine.ui.course;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.DiagnosisCount;
import dev.vitrine.ui.console.ConsolePane;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;

import java.util.List;
import java.util.Optional;

/// The pane that replaces the stage while a diagnosis hides it. It offers Kafka's metrics and a
/// console for Kafka's commands. Unlike in free play, the metrics do not name the cause of a
/// change. Use it only on the JavaFX thread.
final class DiagnosisDesk extends VBox {
    private static final double GAP = 8;

    private final FlowPane metrics = new FlowPane(GAP, GAP);
    private final FlowPane records = new FlowPane(GAP, GAP);
    private final ConsolePane console;
    private List<DiagnosisCount> shown = List.of();
    private List<DiagnosisCount> totals = List.of();

    DiagnosisDesk(Diagnosis diagnosis, CurrentSession current) {
        super(GAP);
        setId("diagnosis");
        getStyleClass().add("v-diagnosis");
        setMinSize(0, 0);
        Rectangle room = new Rectangle();
        room.widthProperty().bind(widthProperty());
        room.heightProperty().bind(heightProperty());
        setClip(room);
        console =
                ConsolePane.ofDiagnosis(
                        () -> Optional.ofNullable(current.session()).map(Session::run),
                        then -> current.whenReady(now -> then.accept(now.run())));
        FlowPane commands = new FlowPane(GAP, GAP);
        for (Diagnosis.Command command : diagnosis.commands()) {
            Button button = PanelParts.button(command.button());
            button.setId("command-" + (commands.getChildren().size() + 1));
            button.getStyleClass().add("v-offered-command");
            button.setTooltip(new Tooltip(command.run().text()));
            button.setOnAction(event -> console.run(command.run()));
            commands.getChildren().add(button);
        }
        VBox.setVgrow(console, Priority.ALWAYS);
        getChildren().addAll(records, metrics, commands, console);
    }

    void show(Snapshot snapshot) {
        List<DiagnosisCount> now = DiagnosisCount.ofRecords(snapshot);
        if (!now.equals(totals)) {
            totals = now;
            records.getChildren().setAll(now.stream().map(DiagnosisDesk::tile).toList());
        }
        List<DiagnosisCount> counts = DiagnosisCount.ofMetrics(snapshot);
        if (!counts.equals(shown)) {
            shown = counts;
            metrics.getChildren().setAll(counts.stream().map(DiagnosisDesk::tile).toList());
        }
    }

    private static Node tile(DiagnosisCount count) {
        Label value = new Label(count.text());
        value.getStyleClass().add("v-metric-value");
        Label tile = new Label(count.name(), value);
        tile.getStyleClass().add("v-metric-tile");
        if (count.isWrong()) {
            tile.getStyleClass().add("v-metric-wrong");
        }
        if (!count.meaning().isEmpty()) {
            tile.setTooltip(new Tooltip(count.meaning()));
        }
        tile.setAccessibleText(count.name() + " " + count.text());
        return tile;
    }

    void frame(long frameMs) {
        console.frame(frameMs);
    }

    /// Kills the tool that runs.
    void close() {
        console.close();
    }
}
