package dev.vitrine.ui.compare;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.compare.Comparison;
import dev.vitrine.classroom.compare.ComparisonTable;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.support.csv.CsvFile;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.panel.NumberField;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.SettingPicker;
import dev.vitrine.ui.theme.Fxml;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The sheet that measures one lesson with several values of a setting: the form, the progress and
/// the charts. The runs continue while the sheet is hidden.
@SuppressWarnings("NullAway.Init")
public final class ComparisonSheet extends VBox {
    private static final int TIMES_DEFAULT = 3;

    @FXML private Label title;
    @FXML private NumberField times;
    @FXML private Button start;
    @FXML private Button cancel;
    @FXML private Button save;
    @FXML private Button hide;
    @FXML private ProgressBar progress;
    @FXML private Label status;
    @FXML private StackPane charts;
    @FXML private ScrollPane troublePane;
    @FXML private Label troubles;
    @FXML private Label caveat;
    private final Lesson lesson;
    private final TextExport exports;
    private final SettingPicker picker;
    private final BooleanProperty running = new SimpleBooleanProperty();
    private Appearance.Style style;
    private @Nullable DrawingView chart;
    private @Nullable BackgroundComparison runs;

    /// The caption that explains the charts; empty before the first result.
    private String legend = "";

    public ComparisonSheet(
            Lesson lesson, TextExport exports, Appearance.Style style, Runnable onHide) {
        this.lesson = lesson;
        this.exports = exports;
        this.style = style;
        picker = new SettingPicker(lesson, Comparison.VALUES_MAX);
        Fxml.load("comparison-sheet.fxml", this, Map.of("picker", picker));
        title.setText(say("Measure “%s”", lesson.title()));
        caveat.setText(say(ComparisonTable.CAVEAT));
        times.offer(1, Comparison.TIMES_MAX, TIMES_DEFAULT);
        times.explainWith(say("Runs per value"), picker::reject);
        start.setOnAction(event -> picker.read().ifPresent(this::start));
        cancel.setOnAction(event -> cancel());
        hide.setOnAction(event -> onHide.run());
        running.subscribe(isRunning -> {
            List.of(picker, times, start).forEach(each -> each.setDisable(isRunning));
            List.of(progress, cancel).forEach(each -> PanelParts.show(each, isRunning));
        });
    }

    /// Whether this sheet measures that lesson.
    public boolean isOf(Lesson other) {
        return lesson.equals(other);
    }

    public void applyTheme(Appearance.Style next) {
        style = next;
        if (chart != null) {
            chart.setTheme(style.theme());
            chart.setResolution(style.factor());
        }
    }

    private void start(ChangeableSetting varied) {
        Comparison comparison;
        try {
            comparison = new Comparison(lesson, varied, times.whole());
        } catch (InvalidInput e) {
            picker.reject(String.valueOf(e.getMessage()));
            return;
        } catch (WorkloadException e) {
            showFailure(String.valueOf(e.getMessage()));
            return;
        }
        if (comparison.measures().isEmpty()) {
            picker.reject(say("This lesson has no producer, and lists nothing to measure."));
            return;
        }
        // A disabled button would pass the focus to the lesson behind the sheet.
        requestFocus();
        running.set(true);
        Follower follower = new Follower(comparison.times());
        follower.onProgress(0, comparison.runs());
        runs = new BackgroundComparison(comparison, follower);
    }

    private void showFailure(String why) {
        picker.reject(say("Nothing was measured: %s.", why));
    }

    private void show(ComparisonTable table) {
        chart = new DrawingView(new ComparisonChart(table));
        chart.setId("compare-chart");
        charts.getChildren().setAll(chart);
        applyTheme(style);
        troubles.setText(String.join("\n", table.troubles()));
        PanelParts.show(troublePane, !table.troubles().isEmpty());
        save.setDisable(false);
        save.setOnAction(event ->
                exports.save(
                        OutputKind.TABLE,
                        say("Table"),
                        lesson.id() + ".csv",
                        CsvFile.text(table.rows())));
    }

    private void showEnd() {
        running.set(false);
        status.setText(legend);
    }

    /// Stops the runs. The charts of an earlier result stay.
    public void cancel() {
        if (runs != null) {
            runs.cancel();
        }
        showEnd();
    }

    /// Stops the runs, and waits for their end.
    public void close() {
        cancel();
        if (runs != null) {
            runs.awaitEnd();
        }
    }

    private final class Follower implements BackgroundComparison.Listener {
        private final int timesEach;

        Follower(int timesEach) {
            this.timesEach = timesEach;
        }

        @Override
        public void onProgress(int done, int all) {
            progress.setProgress((double) done / all);
            status.setText(say("Playing run %s of %s…", Math.min(done + 1, all), all));
        }

        @Override
        public void onResult(ComparisonTable table) {
            legend =
                    timesEach == 1
                            ? say("Each row is a value of %s, measured once.", table.setting())
                            : say(
                                    "Each row is a value of %s. The bar is the median of %s runs,"
                                            + " and the line is their range.",
                                    table.setting(), timesEach);
            show(table);
            end();
        }

        @Override
        public void onFailure(String why) {
            showFailure(why);
            end();
        }

        private void end() {
            showEnd();
            if (getScene() == null) {
                exports.notifications().report(say("Measuring “%s” has ended.", lesson.title()));
            }
        }
    }
}
