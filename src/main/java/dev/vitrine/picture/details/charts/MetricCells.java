package dev.vitrine.picture.details.charts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.WhyLink;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws metrics with Kafka's names and their values. A bad value also has a sign and a frame.
final class MetricCells {
    static final double HEIGHT = 20;
    private static final double PADDING = 7;
    private static final double BETWEEN = 6;

    private MetricCells() {}

    static double width(TextCanvas canvas, Metric metric) {
        return Math.ceil(
                canvas.drawing.width(metric.name(), TextStyle.SMALL)
                        + BETWEEN
                        + canvas.drawing.width(MetricFormat.marked(metric), TextStyle.SMALL_STRONG)
                        + 2 * PADDING);
    }

    /// Draws one metric. `y` is its vertical centre.
    static void cell(TextCanvas canvas, Metric metric, double x, double y, double width) {
        Box box = new Box(x, y - HEIGHT / 2, width, HEIGHT);
        Colour colour =
                switch (metric.severity()) {
                    case BAD -> Colour.DANGER_TEXT;
                    case WARNING -> Colour.WARNING_TEXT;
                    case PLAIN, GOOD -> Colour.TEXT;
                };
        if (metric.severity() == Severity.BAD || metric.severity() == Severity.WARNING) {
            Colour edge = metric.severity() == Severity.BAD ? Colour.DANGER : Colour.WARNING;
            canvas.drawing.add(
                    new Shape.Plate(
                            box, 5, TextCanvas.GROUND, Paint.of(edge), 1, Shape.Dash.SOLID));
        }
        String value = MetricFormat.marked(metric);
        double valueWidth = canvas.drawing.width(value, TextStyle.SMALL_STRONG);
        canvas.text(
                x + PADDING,
                y,
                width - valueWidth - BETWEEN - 2 * PADDING + 1,
                metric.name(),
                TextStyle.SMALL,
                Colour.MUTED);
        canvas.drawing.labelRight(
                x + width - PADDING, y, value, TextStyle.SMALL_STRONG, colour, TextCanvas.GROUND);
        canvas.drawing.add(
                new DrawnElement(
                                "metric-" + metric.name(),
                                DrawnElement.Role.BADGE,
                                metric.name() + " " + MetricFormat.of(metric),
                                metric.severity().name(),
                                tip(canvas, metric),
                                box)
                        .with(metric.change() < 0 ? null : new WhyLink(metric.change())));
    }

    private static String tip(TextCanvas canvas, Metric metric) {
        List<ClusterChange> happenings = canvas.input.snapshot().diagnostics().changes();
        ClusterChange cause = CauseChain.find(happenings, metric.change());
        return metric.name()
                + " = "
                + MetricFormat.of(metric)
                + "\n"
                + metric.mbean()
                + "\n"
                + say(metric.says())
                + (cause == null
                        ? ""
                        : "\n"
                                + say(
                                        "Last changed by: %s, %s ago. Click to see why.",
                                        cause.message(),
                                        NumberFormats.duration(
                                                canvas.input.nowMs() - cause.atMs())));
    }
}
