package dev.vitrine.ui.course;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.projection.snapshot.Metrics.Metric;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.Severity;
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

/// What replaces the stage while a diagnosis hides it: Kafka's metrics and Kafka's commands. Unlike
/// the metrics of free play, these do not name what changed them. On the JavaFX thread.
final class DiagnosisDesk extends VBox {
    private static final double GAP = 8;

    private final FlowPane metrics = new FlowPane(GAP, GAP);
    private final ConsolePane console;
    private List<Metric> shown = List.of();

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
        getChildren().addAll(metrics, commands, console);
    }

    /// Shows the metrics that count something. Rates say little about a cluster at rest.
    void show(Snapshot snapshot) {
        List<Metric> counts =
                snapshot.diagnostics().metrics().now().stream()
                        .filter(each -> each.unit().isEmpty() && each.value() >= 0)
                        .toList();
        if (!counts.equals(shown)) {
            shown = counts;
            metrics.getChildren().setAll(counts.stream().map(DiagnosisDesk::tile).toList());
        }
    }

    private static Node tile(Metric metric) {
        boolean isWrong =
                metric.severity() == Severity.BAD || metric.severity() == Severity.WARNING;
        Label value = new Label((isWrong ? "! " : "") + Math.round(metric.value()));
        value.getStyleClass().add("v-metric-value");
        Label tile = new Label(metric.name(), value);
        tile.getStyleClass().add("v-metric-tile");
        if (isWrong) {
            tile.getStyleClass().add("v-metric-wrong");
        }
        tile.setAccessibleText(metric.name() + " " + value.getText());
        tile.setTooltip(new Tooltip(say(metric.says())));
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
