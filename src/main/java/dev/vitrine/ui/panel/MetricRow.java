package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Metrics;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.charts.MetricStrip;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.layout.StackPane;

import java.util.function.LongConsumer;

/// Kafka's metrics in a row below the top bar. Redrawn only when a value changes.
public final class MetricRow extends StackPane {
    private final DrawingView view;
    private Metrics shown = Metrics.EMPTY;

    /// @param onWhy receives the event that changed a clicked metric
    /// @param onMore shows all metrics
    public MetricRow(LongConsumer onWhy, Runnable onMore) {
        setId("metrics");
        view = new DrawingView(new MetricStrip(onWhy, onMore));
        view.setId("metric-strip");
        getChildren().add(view);
        setMinHeight(MetricStrip.HEIGHT);
        setPrefHeight(MetricStrip.HEIGHT);
        setMaxHeight(MetricStrip.HEIGHT);
        managedProperty().bind(visibleProperty());
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public void show(Snapshot snapshot, long nowMs) {
        if (isVisible() && snapshot.diagnostics().metrics() != shown) {
            shown = snapshot.diagnostics().metrics();
            view.show(snapshot, nowMs);
        }
    }

    public void applyTheme(Theme theme, double resolution) {
        view.setTheme(theme);
        view.setResolution(resolution);
    }
}
