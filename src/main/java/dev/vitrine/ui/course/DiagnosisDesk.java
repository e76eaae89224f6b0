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

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What replaces the stage while a diagnosis hides it: Kafka's metrics and Kafka's commands. Unlike
/// the metrics of free play, these do not name what changed them. On the JavaFX thread.
final class DiagnosisDesk extends VBox {
    private static final double GAP = 8;

    private final FlowPane metrics = new FlowPane(GAP, GAP);
    private final FlowPane records = new FlowPane(GAP, GAP);
    private final ConsolePane console;
    private List<Metric> shown = List.of();
    private Totals totals = new Totals(0, 0, 0);

    /// What the lesson's programs count together. It shows a symptom, and names no program.
    private record Totals(long sent, long confirmed, long read) {
        static Totals of(Snapshot snapshot) {
            long sent = 0;
            long confirmed = 0;
            long read = 0;
            for (Snapshot.ClientView client : snapshot.clients()) {
                Snapshot.Produced produced = client.produced();
                Snapshot.Consumed consumed = client.consumed();
                sent += produced == null ? 0 : produced.sent();
                confirmed += produced == null ? 0 : produced.acknowledged();
                read += consumed == null ? 0 : consumed.consumed() - consumed.duplicates();
            }
            return new Totals(sent, confirmed, read);
        }

        List<Node> tiles() {
            List<Node> tiles = new ArrayList<>();
            tiles.add(tile(say("Records sent"), sent, false));
            tiles.add(tile(say("Confirmed by Kafka"), confirmed, confirmed < sent));
            tiles.add(tile(say("Read by consumers"), read, false));
            if (read < confirmed) {
                tiles.add(tile(say("Confirmed, but still not read"), confirmed - read, true));
            }
            return tiles;
        }
    }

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

    /// Shows the metrics that count something. Rates say little about a cluster at rest.
    void show(Snapshot snapshot) {
        Totals now = Totals.of(snapshot);
        if (!now.equals(totals)) {
            totals = now;
            records.getChildren().setAll(now.tiles());
        }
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
        // A cluster at rest has no lag.
        boolean lags = metric.mbean().endsWith("records-lag-max") && metric.value() > 0;
        Label tile = tile(metric.name(), Math.round(metric.value()), isWrong || lags);
        tile.setTooltip(new Tooltip(say(metric.says())));
        return tile;
    }

    private static Label tile(String name, long count, boolean isWrong) {
        Label value = new Label((isWrong ? "! " : "") + count);
        value.getStyleClass().add("v-metric-value");
        Label tile = new Label(name, value);
        tile.getStyleClass().add("v-metric-tile");
        if (isWrong) {
            tile.getStyleClass().add("v-metric-wrong");
        }
        tile.setAccessibleText(name + " " + value.getText());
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
