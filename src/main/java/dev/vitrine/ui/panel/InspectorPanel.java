package dev.vitrine.ui.panel;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.ConfigWarnings;
import dev.vitrine.ui.model.Inspection;
import dev.vitrine.ui.model.Inspection.Table;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;
import dev.vitrine.ui.theme.Theme;
import dev.vitrine.ui.view.logs.CompactLogsView;
import dev.vitrine.ui.view.logs.LogPort;
import dev.vitrine.ui.view.logs.RecordActions;

import javafx.application.Platform;
import javafx.fxml.FXML;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The panel that shows the details of the selected item.
@SuppressWarnings("NullAway.Init")
public final class InspectorPanel extends VBox {
    /// Extra space above a part with another subject.
    private static final double PART_GAP = 14;

    private static final double MICROSCOPE_HEIGHT_MIN = 60;

    /// Used before the first layout.
    private static final double MICROSCOPE_WIDTH = 280;

    /// Callbacks for the inspector's buttons, and its access to logs and records.
    public interface Actions extends SettingsPart.Actions {
        LogPort logs();

        RecordActions records();

        /// The newest records below the high watermark in a partition's leader, newest first.
        /// Completes on the JavaFX thread; the message of a failure is a sentence.
        CompletableFuture<List<RecordRow>> newest(TopicPartition id);
    }

    @FXML private ScrollPane scroll;
    @FXML private Label kind;
    @FXML private Label title;
    @FXML private FlowPane findings;
    @FXML private VBox replicas;
    @FXML private VBox tables;
    @FXML private VBox account;
    private final WindowModel model;

    private final DetailGrid details = new DetailGrid();
    private final ActionButtons buttons;
    private final DrawingView microscope;
    private final SettingsPart settings;
    private final RecordsPart records;

    public InspectorPanel(WindowModel model, Actions actions, OfferSource offers) {
        this.model = model;

        buttons = new ActionButtons(offers);
        records = new RecordsPart(actions::newest);
        records.setOnRecord(actions.records()::show);
        microscope =
                new DrawingView(
                        new CompactLogsView(actions.logs(), this::redrawLogs),
                        CompactLogsView.GROUND_COLOUR);
        settings = new SettingsPart(actions);
        Map<String, Node> parts = new HashMap<>(Map.of("buttons", buttons, "details", details));
        parts.putAll(Map.of("microscope", microscope, "records", records, "settings", settings));
        Fxml.load("inspector.fxml", this, parts);
        CopyMenu.installOnTexts(this);
        microscope.selectionProperty().bindBidirectional(model.selectionProperty());
        model.marksProperty().subscribe(microscope::setMarks);
        for (Node part : List.of(replicas, tables, settings)) {
            VBox.setMargin(part, new Insets(PART_GAP, 0, 0, 0));
        }
        model.inspectionProperty().subscribe(this::show);
        model.selectionProperty().subscribe(_ -> scroll.setVvalue(0));
    }

    /// Defers the redraw, because records may arrive while the view is drawing.
    private void redrawLogs() {
        Platform.runLater(microscope::redraw);
    }

    public void setTheme(Theme theme) {
        microscope.setTheme(theme);
    }

    /// Scrolls to the settings.
    public void showSettings() {
        applyCss();
        layout();
        PanelParts.reveal(scroll, (Region) scroll.getContent(), settings);
    }

    private void show(Inspection inspection) {
        kind.setAccessibleText(inspection.kind());
        title.setText(inspection.title());
        showAccount(inspection.account());
        details.show(inspection.details());
        buttons.show(model.selectionProperty().get());
        PartitionView partition = inspection.partition();
        showMicroscope(partition);
        records.show(partition);
        showTables(inspection.tables());
        showFindings(inspection.findings());
        Owner owner = model.snapshot().isWatched() ? null : ownerShown();
        settings.show(owner);
        // Hide the parts instead of removing them: a removal could take the focus from another
        // part.
        PanelParts.show(findings, !inspection.findings().isEmpty());
        PanelParts.show(buttons, !buttons.getChildren().isEmpty());
        PanelParts.show(replicas, partition != null);
        PanelParts.show(tables, !inspection.tables().isEmpty());
        PanelParts.show(settings, owner != null);
    }

    /// The owner whose settings the inspector reads; null for none. A broker must be running to
    /// answer.
    private @Nullable Owner ownerShown() {
        Owner owner = SettingsPart.ownerOf(model.selectionProperty().get());
        if (owner instanceof Owner.Broker(int id)) {
            NodeView node = model.snapshot().node(id);
            return node != null && node.broker() && node.isUp() && node.state() != NodeState.PAUSED
                    ? owner
                    : null;
        }
        return owner;
    }

    private void showAccount(List<String> lines) {
        List<Node> labels = account.getChildren();
        labels.subList(Math.min(lines.size(), labels.size()), labels.size()).clear();
        for (int i = 0; i < lines.size(); i++) {
            if (i == labels.size()) {
                labels.add(PanelParts.text(""));
            }
            ((Label) labels.get(i)).setText(lines.get(i));
        }
        PanelParts.show(account, !lines.isEmpty());
    }

    private void showFindings(List<ConfigWarnings.Warning> found) {
        if (found.equals(findings.getUserData())) {
            return;
        }
        findings.setUserData(found);
        findings.getChildren().clear();
        for (ConfigWarnings.Warning finding : found) {
            Label chip = PanelParts.label(finding.text(), Styles.CHIP, Styles.WARNING);
            chip.setTooltip(new Tooltip(finding.consequence()));
            chip.setAccessibleText(finding.text() + ". " + finding.consequence());
            findings.getChildren().add(chip);
        }
    }

    /// Draws the logs of the partition, and fits the view's height to the drawing.
    private void showMicroscope(@Nullable PartitionView partition) {
        if (partition == null) {
            return;
        }
        // The binding may not have updated the selection yet, and the height depends on it.
        microscope.selectionProperty().set(model.selectionProperty().get());
        microscope.show(model.snapshot(), model.snapshot().atMs());
        double width = microscope.getWidth() > 0 ? microscope.getWidth() : MICROSCOPE_WIDTH;
        double height = Math.max(MICROSCOPE_HEIGHT_MIN, microscope.heightAt(width));
        if (microscope.getPrefHeight() != height) {
            microscope.setMinHeight(height);
            microscope.setPrefHeight(height);
        }
    }

    private void showTables(List<Table> shown) {
        while (tables.getChildren().size() > shown.size()) {
            tables.getChildren().removeLast();
        }
        while (tables.getChildren().size() < shown.size()) {
            TableGrid table = new TableGrid();
            table.setOnSelect(model.selectionProperty()::set);
            tables.getChildren().add(table);
        }
        for (int i = 0; i < shown.size(); i++) {
            ((TableGrid) tables.getChildren().get(i)).show(shown.get(i));
        }
    }
}
