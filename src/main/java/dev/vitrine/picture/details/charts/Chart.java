package dev.vitrine.picture.details.charts;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Metrics.Second;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.WhyLink;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// A small chart with a few lines over time. Each line has its name and last value at its end.
/// Events are marked.
///
/// @param id a part of the ids of its drawn elements
/// @param more the groups that are left out, as text; empty for none
record Chart(String id, String title, String unit, String more, List<Series> series) {
    private static final double LEFT = 42;
    private static final double RIGHT = 96;
    private static final double HEAD = 20;
    private static final double FOOT = 18;
    private static final double LINE = 14;
    private static final double READING_MIN = 3;
    private static final double APART = 8;
    private static final String NOW = english("now");

    /// One line of the chart.
    ///
    /// @param value negative for a second that has no value
    record Series(String name, ToDoubleFunction<Second> value, Colour colour, Shape.Dash dash) {}

    /// An event that is marked on all charts.
    ///
    /// @param seq of the [ClusterChange]
    /// @param rank its importance, 0 is the highest
    record Pin(long atMs, long seq, int rank, String text) {}

    /// The time axis and the events that all charts share.
    ///
    /// @param toMs the right end
    record Axis(List<Second> data, long fromMs, long toMs, List<Pin> pins) {
        double x(double ms, Box plot) {
            return plot.x() + (ms - fromMs) / (toMs - fromMs) * plot.width();
        }
    }

    void draw(TextCanvas canvas, Box box, Axis axis) {
        Box plot =
                new Box(
                        box.x() + LEFT,
                        box.y() + HEAD,
                        box.width() - LEFT - RIGHT,
                        box.height() - HEAD - FOOT);
        double top = MetricFormat.ceiling(most(axis.data));
        String heading = title + (more.isEmpty() ? "" : "  " + more);
        canvas.text(
                box.x(),
                box.y() + 9,
                box.width() - 8,
                heading,
                TextStyle.SMALL_STRONG,
                Colour.MUTED);
        frame(canvas, plot, top);
        pins(canvas, axis, plot);
        List<double[]> ends = new ArrayList<>();
        for (Series each : series) {
            ends.add(line(canvas, each, axis, plot, top));
        }
        endLabels(canvas, ends, axis, plot);
        readings(canvas, axis, plot);
        pinElements(canvas, axis, plot);
    }

    private double most(List<Second> data) {
        double most = 1;
        for (Series each : series) {
            for (Second second : data) {
                most = Math.max(most, each.value.applyAsDouble(second));
            }
        }
        return most;
    }

    private void frame(TextCanvas canvas, Box plot, double top) {
        Paint faint = Paint.mix(Colour.FAINT, 0.5, Colour.STAGE);
        canvas.drawing.add(new Shape.Line(plot.x(), plot.y(), plot.right(), plot.y(), 1, faint));
        canvas.drawing.add(
                new Shape.Line(plot.x(), plot.bottom(), plot.right(), plot.bottom(), 1, faint));
        right(canvas, plot.x() - 6, plot.y() + 2, MetricFormat.brief(top));
        right(canvas, plot.x() - 6, plot.bottom() - 2, "0");
    }

    private static void right(TextCanvas canvas, double x, double y, String text) {
        canvas.drawing.labelRight(x, y, text, TextStyle.SMALL, Colour.MUTED, TextCanvas.GROUND);
    }

    /// Draws the line of one series.
    ///
    /// @return the y coordinate of its end, and its last value, which is negative if there is none
    private static double[] line(
            TextCanvas canvas, Series series, Axis axis, Box plot, double top) {
        List<Double> xs = new ArrayList<>();
        List<Double> ys = new ArrayList<>();
        double lastY = plot.bottom();
        double last = -1;
        for (Second second : axis.data) {
            double value = series.value.applyAsDouble(second);
            if (value < 0) {
                stroke(canvas, series, xs, ys);
                xs = new ArrayList<>();
                ys = new ArrayList<>();
                continue;
            }
            last = value;
            lastY = plot.bottom() - value / top * plot.height();
            xs.add(axis.x(second.startMs() + second.millis() / 2.0, plot));
            ys.add(lastY);
        }
        stroke(canvas, series, xs, ys);
        return new double[] {lastY, last};
    }

    private static void stroke(TextCanvas canvas, Series series, List<Double> xs, List<Double> ys) {
        Paint paint = Paint.of(series.colour);
        if (xs.size() == 1) {
            canvas.drawing.add(
                    new Shape.Dot(xs.getFirst(), ys.getFirst(), 1.5, paint, TextCanvas.GROUND, 0));
        } else if (xs.size() > 1) {
            canvas.drawing.add(
                    new Shape.Path(List.copyOf(xs), List.copyOf(ys), 1.75, paint, series.dash));
        }
    }

    /// Draws the labels beside the ends of the lines, moved apart where they would overlap.
    private void endLabels(TextCanvas canvas, List<double[]> ends, Axis axis, Box plot) {
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < series.size(); i++) {
            order.add(i);
        }
        order.sort((a, b) -> Double.compare(ends.get(a)[0], ends.get(b)[0]));
        double room = plot.height() + HEAD - LINE;
        int shown = Math.min(order.size(), Math.max(1, (int) (room / LINE)));
        double lowest = plot.bottom() - (shown - 1) * LINE;
        double y = Double.NEGATIVE_INFINITY;
        for (int place = 0; place < shown; place++) {
            int index = order.get(place);
            Series each = series.get(index);
            y = Math.min(Math.max(ends.get(index)[0], y + LINE), lowest + place * LINE);
            double x = plot.right() + 6;
            canvas.drawing.add(
                    new Shape.Path(
                            List.of(x, x + 14),
                            List.of(y, y),
                            2,
                            Paint.of(each.colour),
                            each.dash));
            double value = ends.get(index)[1];
            String text =
                    axis.data.isEmpty() || value < 0
                            ? each.name
                            : each.name + " " + MetricFormat.brief(value);
            canvas.text(x + 18, y, RIGHT - 28, text, TextStyle.SMALL, Colour.TEXT);
        }
    }

    private void pins(TextCanvas canvas, Axis axis, Box plot) {
        Paint paint = Paint.of(Colour.FAINT);
        for (Pin pin : axis.pins) {
            double x = axis.x((double) pin.atMs, plot);
            canvas.drawing.add(
                    new Shape.Path(
                            List.of(x, x),
                            List.of(plot.y(), plot.bottom() + 3),
                            1,
                            paint,
                            Shape.Dash.DASHED));
        }
        double y = plot.bottom() + 10;
        String span = "−" + TextCanvas.axis(axis.toMs - axis.fromMs);
        double left =
                canvas.drawing.label(
                        plot.x(), y, span, TextStyle.SMALL, Colour.MUTED, TextCanvas.GROUND);
        right(canvas, plot.right(), y, say(NOW));
        double end = plot.right() - canvas.drawing.width(say(NOW), TextStyle.SMALL);
        pinText(canvas, axis, plot, y, left + APART, end - APART);
    }

    /// Draws the labels of the events: the most important first, then the newest. Labels that would
    /// overlap are left out.
    private static void pinText(
            TextCanvas canvas, Axis axis, Box plot, double y, double left, double right) {
        List<Pin> order = new ArrayList<>(axis.pins);
        order.sort(
                Comparator.comparingInt(Pin::rank)
                        .thenComparing(Comparator.comparingLong(Pin::seq).reversed()));
        List<double[]> taken = new ArrayList<>();
        for (Pin pin : order) {
            double width = canvas.drawing.width(pin.text, TextStyle.SMALL);
            double x = Math.max(left, Math.min(axis.x((double) pin.atMs, plot), right - width));
            if (x + width <= right
                    && taken.stream()
                            .noneMatch(t -> x < t[1] + APART && t[0] - APART < x + width)) {
                taken.add(new double[] {x, x + width});
                canvas.drawing.label(
                        x, y, pin.text, TextStyle.SMALL, Colour.MUTED, TextCanvas.GROUND);
            }
        }
    }

    /// Adds the tooltip areas that show the values, one column for one or a few seconds.
    private void readings(TextCanvas canvas, Axis axis, Box plot) {
        if (axis.data.isEmpty()) {
            return;
        }
        long span = axis.data.getFirst().millis();
        double pitch = span * plot.width() / (axis.toMs - axis.fromMs);
        int together = Math.max(1, (int) Math.ceil(READING_MIN / pitch));
        int size = axis.data.size();
        for (int i = 0; i < size; i += together) {
            List<Second> column = axis.data.subList(i, Math.min(size, i + together));
            double x = axis.x((double) column.getFirst().startMs(), plot);
            double right = axis.x((double) column.getLast().startMs() + span, plot);
            Box box = new Box(x, plot.y(), right - x, plot.height());
            canvas.element(
                    "reading-" + id + "-" + column.getFirst().startMs(),
                    DrawnElement.Role.READING,
                    "",
                    "READING",
                    reading(axis, column),
                    box);
        }
    }

    private String reading(Axis axis, List<Second> column) {
        Second last = column.getLast();
        long ago = axis.toMs - last.startMs() - last.millis();
        StringBuilder tip = new StringBuilder(title);
        tip.append("\n").append(say("%s ago", NumberFormats.duration(ago)));
        if (column.size() > 1) {
            tip.append(", ")
                    .append(say("maximum over %s s", column.size() * last.millis() / 1_000));
        }
        for (Series each : series) {
            double value = column.stream().mapToDouble(each.value).max().orElse(-1);
            tip.append("\n")
                    .append(each.name)
                    .append(": ")
                    .append(value < 0 ? "–" : (MetricFormat.brief(value) + " " + unit).strip());
        }
        return tip.toString();
    }

    private void pinElements(TextCanvas canvas, Axis axis, Box plot) {
        for (Pin pin : axis.pins) {
            String ago = NumberFormats.duration(axis.toMs - pin.atMs);
            String tip = say("%s\n%s ago. Click to see why.", pin.text, ago);
            Box box = new Box(axis.x((double) pin.atMs, plot) - 3, plot.y(), 6, plot.height() + 6);
            String name = "pin-" + id + "-" + pin.seq;
            canvas.drawing.add(
                    new DrawnElement(name, DrawnElement.Role.READING, pin.text, "PIN", tip, box)
                            .with(new WhyLink(pin.seq)));
        }
    }
}
