package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Draws records outside a log, as cells side by side. The last cell counts the records that do not
/// fit.
///
/// @param texts the labels of the cells, from left to right
public record RecordStrip(List<String> texts, List<Double> widths) {
    public static final double HEIGHT = 28;

    /// The maximum number of cells for single records. The cell with the count is extra.
    public static final int CELLS_MAX = 4;

    private static final double WIDTH_MIN = 30;
    private static final double WIDTH_MAX = 72;
    private static final double PADDING = 5;
    private static final double GAP = 2;
    private static final double RADIUS = 5;
    private static final double EDGE = 1.5;

    /// The share of the hue's text colour in the fill of a cell, as in a leader's log.
    private static final double DEEP = 0.65;

    /// @param names the names of the first records, as many as are known
    /// @param records the total number of records, at least one
    public static RecordStrip of(
            DrawingBuilder drawing, List<String> names, long records, double widthMax) {
        int named = (int) Math.clamp(Math.min(names.size(), records), 1, CELLS_MAX);
        RecordStrip strip = with(drawing, names, named, records);
        while (named > 1 && strip.width() > widthMax) {
            strip = with(drawing, names, --named, records);
        }
        return strip;
    }

    private static RecordStrip with(
            DrawingBuilder drawing, List<String> names, int named, long records) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < named; i++) {
            String name = i < names.size() ? names.get(i) : "";
            texts.add(drawing.fit(name, WIDTH_MAX - 2 * PADDING, TextStyle.STRONG));
        }
        if (records > named) {
            texts.add("+" + NumberFormats.grouped(records - named));
        }
        List<Double> widths =
                texts.stream()
                        .map(text -> Math.ceil(drawing.width(text, TextStyle.STRONG)) + 2 * PADDING)
                        .map(width -> Math.max(WIDTH_MIN, width))
                        .toList();
        return new RecordStrip(texts, widths);
    }

    public double width() {
        return widths.stream().mapToDouble(width -> width + GAP).sum() - GAP;
    }

    public Box box(double left, double centreY) {
        return new Box(Math.round(left), Math.round(centreY - HEIGHT / 2), width(), HEIGHT);
    }

    /// @param isStored false for records that a broker did not accept; they get only a dashed
    ///   outline
    public Box draw(
            DrawingBuilder drawing,
            Palette palette,
            double left,
            double centreY,
            int hue,
            boolean isStored) {
        return isStored
                ? drawEachCell(left, centreY, (box, text) -> cell(drawing, palette, box, text, hue))
                : drawOutlines(drawing, left, centreY, Colour.hue(hue), Colour.hueText(hue));
    }

    public Box drawOutlines(
            DrawingBuilder drawing, double left, double centreY, Colour edge, Colour letters) {
        Paint on = Paint.of(Colour.CARD);
        return drawEachCell(
                left,
                centreY,
                (box, text) -> {
                    drawing.add(
                            new Shape.Plate(
                                    box, RADIUS, on, Paint.of(edge), EDGE, Shape.Dash.DASHED));
                    write(drawing, box, text, letters, on);
                });
    }

    /// @return the box of all cells
    private Box drawEachCell(double left, double centreY, BiConsumer<Box, String> draw) {
        Box all = box(left, centreY);
        double x = all.x();
        for (int i = 0; i < texts.size(); i++) {
            Box box = new Box(x, all.y(), widths.get(i), HEIGHT);
            draw.accept(box, texts.get(i));
            x = box.right() + GAP;
        }
        return all;
    }

    public static void cell(
            DrawingBuilder drawing, Palette palette, Box box, String text, int hue) {
        Paint fill = Paint.mix(Colour.hueText(hue), DEEP, Colour.hue(hue));
        drawing.add(new Shape.Plate(box, RADIUS, fill, null, 0, Shape.Dash.SOLID));
        write(drawing, box, text, palette.letterOn(fill), fill);
    }

    private static void write(
            DrawingBuilder drawing, Box box, String text, Colour colour, Paint on) {
        if (!text.isEmpty() && drawing.width(text, TextStyle.STRONG) <= box.width()) {
            drawing.labelCentred(
                    box.centreX(), box.centreY(), text, TextStyle.STRONG, Paint.of(colour), on);
        }
    }
}
