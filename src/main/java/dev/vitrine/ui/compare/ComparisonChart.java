package dev.vitrine.ui.compare;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.compare.ComparisonTable;
import dev.vitrine.classroom.compare.ComparisonTable.Spread;
import dev.vitrine.lesson.Measure;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.support.text.Texts;

import java.util.Optional;

/// A chart for each measure, with a row for each value of the setting. A bar shows the median, and
/// a line the range. Each chart has its own scale, which includes 0.
record ComparisonChart(ComparisonTable table) implements DrawingSource {
    private static final double GAP = 10;
    private static final double PADDING = 12;
    private static final double HEAD = 34;
    private static final double CARD_WIDTH_MIN = 300;
    private static final double ROW_MIN = 20;
    private static final double ROW_MAX = 56;
    private static final double RANGE_END = 4;
    private static final Paint CARD = Paint.of(Colour.CARD);

    /// Maps the numbers from `low` to `high` to x coordinates.
    private record Scale(double left, double width, double low, double high) {
        double x(double number) {
            return left + width * (number - low) / Math.max(1, high - low);
        }
    }

    @Override
    public String id() {
        return "comparison";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return say("The measures for each value of %s", table.setting());
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        int count = table.measures().size();
        int square = (int) Math.ceil(Math.sqrt(count));
        int columns = Math.clamp((long) (input.width() / CARD_WIDTH_MIN), 1, square);
        int rows = Math.ceilDiv(count, columns);
        int values = table.runs().size();
        double width = Math.floor((input.width() - GAP) / columns - GAP);
        double room = (input.height() - GAP) / rows - GAP - HEAD - PADDING;
        double pitch = Math.clamp(Math.floor(room / values), ROW_MIN, ROW_MAX);
        double height = HEAD + values * pitch + PADDING;
        for (int i = 0; i < count; i++) {
            int row = i / columns;
            double x = GAP + (i % columns) * (width + GAP);
            chart(drawing, i, new Box(x, GAP + row * (height + GAP), width, height), pitch);
        }
        return drawing.drawing(
                input.width(), Math.max(input.height(), GAP + rows * (height + GAP)));
    }

    private void chart(DrawingBuilder drawing, int index, Box card, double pitch) {
        Measure measure = table.measures().get(index);
        Box inner = card.inset(PADDING);
        drawing.add(
                new Shape.Plate(card, 8, CARD, Paint.of(Colour.CARD_BORDER), 1, Shape.Dash.SOLID));
        String heading = drawing.fit(measure.heading(), inner.width(), TextStyle.TITLE);
        drawing.label(inner.x(), inner.y() + 7, heading, TextStyle.TITLE, Colour.TEXT, CARD);
        Scale scale = scale(drawing, measure, inner);
        double top = card.y() + HEAD;
        for (String value : table.runs().keySet()) {
            Box row = new Box(inner.x(), top, inner.width(), pitch);
            double y = row.centreY();
            String name = name(drawing, value, inner);
            drawing.labelRight(scale.left - GAP, y, name, TextStyle.MONO_LARGE, Colour.MUTED, CARD);
            Optional<Spread> spread = table.spread(value, measure);
            spread.ifPresent(its -> bar(drawing, its, scale, row));
            double end = scale.x(spread.map(its -> Math.max(0, (double) its.max())).orElse(0.0));
            String numbers = numbers(value, measure);
            drawing.label(end + GAP, y, numbers, TextStyle.NAME, Colour.TEXT, CARD);
            String whole =
                    table.setting() + "=" + value + " · " + measure.heading() + ": " + numbers;
            String id = "measure-" + index + "-" + value;
            drawing.add(new DrawnElement(id, DrawnElement.Role.NOTE, whole, "", whole, row));
            top += pitch;
        }
        double zero = scale.x(0);
        drawing.add(new Shape.Line(zero, card.y() + HEAD, zero, top, 1, Paint.of(Colour.FAINT)));
    }

    /// The scale for a measure's bars, which get the width between the labels on both sides.
    private Scale scale(DrawingBuilder drawing, Measure measure, Box inner) {
        double left = 0;
        double right = 0;
        double low = 0;
        double high = 0;
        for (String value : table.runs().keySet()) {
            left = Math.max(left, drawing.width(name(drawing, value, inner), TextStyle.MONO_LARGE));
            right = Math.max(right, drawing.width(numbers(value, measure), TextStyle.NAME));
            Spread spread = table.spread(value, measure).orElse(null);
            if (spread != null) {
                low = Math.min(low, (double) spread.min());
                high = Math.max(high, (double) spread.max());
            }
        }
        double width = Math.max(0, inner.width() - left - right - 2 * GAP);
        return new Scale(inner.x() + left + GAP, width, low, high);
    }

    private static String name(DrawingBuilder drawing, String value, Box inner) {
        return drawing.fitName(value, inner.width() / 3, TextStyle.MONO_LARGE);
    }

    private static void bar(DrawingBuilder drawing, Spread spread, Scale scale, Box row) {
        double y = row.centreY();
        double half = Math.floor(row.height() / 3);
        double median = scale.x(spread.median().doubleValue());
        Box bar = Box.around(scale.x(0), y - half, median, y + half, 0);
        if (bar.width() > 0) {
            Paint fill = Paint.mix(Colour.ACCENT, 0.6, CARD);
            drawing.add(new Shape.Plate(bar, 0, fill, null, 0, Shape.Dash.SOLID));
        }
        if (spread.min() < spread.max()) {
            double from = scale.x((double) spread.min());
            double to = scale.x((double) spread.max());
            Paint colour = Paint.of(Colour.TEXT);
            drawing.add(new Shape.Line(from, y, to, y, 1.5, colour));
            drawing.add(new Shape.Line(from, y - RANGE_END, from, y + RANGE_END, 1.5, colour));
            drawing.add(new Shape.Line(to, y - RANGE_END, to, y + RANGE_END, 1.5, colour));
        }
    }

    /// `12.5 (10 to 15)`, or `12` if all runs agree.
    private String numbers(String value, Measure measure) {
        Spread spread = table.spread(value, measure).orElse(null);
        if (spread == null) {
            return say("not measured");
        }
        String median = spread.median().toPlainString().replace('.', Texts.decimalPoint());
        return spread.min() == spread.max()
                ? median
                : say("%s (%s to %s)", median, spread.min(), spread.max());
    }
}
