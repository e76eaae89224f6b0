package dev.vitrine.picture.details.charts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.WhyLink;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.WheelSteps;

import java.util.List;
import java.util.function.LongConsumer;

/// Draws the metrics in one row. A count at its end stands for the metrics that do not fit; the
/// mouse wheel scrolls to them.
public final class MetricStrip implements DrawingSource {
    /// In pixels.
    public static final double HEIGHT = 28;

    private static final double GAP = 4;
    private static final double MORE = 78;

    /// The value of the element at the end of the row, which shows all metrics when it is clicked.
    private record ShowAll() implements DrawnElement.Value {}

    private final LongConsumer onWhy;
    private final Runnable onMore;
    private List<Metric> shown = List.of();
    private int first;

    private final WheelSteps wheel = new WheelSteps(WheelSteps.NOTCH_PIXELS);

    /// @param onWhy explains the change behind a metric that was clicked, given by its number
    /// @param onMore shows all metrics
    public MetricStrip(LongConsumer onWhy, Runnable onMore) {
        this.onWhy = onWhy;
        this.onMore = onMore;
    }

    @Override
    public String id() {
        return "metrics";
    }

    @Override
    public String describe(Snapshot snapshot) {
        StringBuilder words = new StringBuilder(say("Metrics"));
        for (Metric metric : snapshot.diagnostics().metrics().now()) {
            words.append(", ").append(metric.name()).append(' ').append(MetricFormat.of(metric));
        }
        return words.toString();
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        TextCanvas canvas = new TextCanvas(input, measure);
        shown = input.snapshot().diagnostics().metrics().now();
        first = Math.clamp(first, 0, Math.max(0, shown.size() - 1));
        double y = input.height() / 2;
        double x = GAP;
        int at = first;
        double right = input.width() - MORE;
        while (at < shown.size()) {
            double width = MetricCells.width(canvas, shown.get(at));
            boolean last = at == shown.size() - 1;
            if (x + width > (last && first == 0 ? input.width() : right)) {
                break;
            }
            MetricCells.cell(canvas, shown.get(at), x, y, width);
            x += width + GAP;
            at++;
        }
        int hidden = shown.size() - (at - first);
        if (hidden > 0) {
            String words = say("%s more", hidden);
            double end =
                    canvas.text(
                            input.width() - MORE + 10,
                            y,
                            MORE - 14,
                            words,
                            TextStyle.SMALL_STRONG,
                            Colour.TEXT);
            canvas.drawing.add(
                    new DrawnElement(
                                    "metrics-more",
                                    DrawnElement.Role.BADGE,
                                    words,
                                    "MORE",
                                    say(
                                            "%s metrics. Scroll to see them, or click to show all"
                                                    + " metrics with charts.",
                                            words),
                                    new Box(
                                            input.width() - MORE,
                                            0,
                                            Math.max(1, end - input.width() + MORE + 8),
                                            input.height()))
                            .with(new ShowAll()));
        }
        return canvas.drawing.drawing(input.width(), input.height());
    }

    @Override
    public boolean moved(Gesture gesture) {
        double by = gesture.dx() + gesture.dy();
        if (gesture.kind() != Gesture.Kind.SCROLL || by == 0) {
            return false;
        }
        int before = first;
        first = Math.clamp(first - wheel.add(by), 0, Math.max(0, shown.size() - 1));
        return first != before;
    }

    @Override
    public boolean pressed(DrawnElement element) {
        switch (element.value()) {
            case ShowAll _ -> onMore.run();
            case WhyLink(long change) -> onWhy.accept(change);
            case null, default -> {
                return false;
            }
        }
        return true;
    }
}
