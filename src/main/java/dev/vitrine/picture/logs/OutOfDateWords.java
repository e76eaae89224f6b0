package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes "out of date" across the foot of the cells whose key has a newer record.
public record OutOfDateWords(LogRow row, LogTrack track) {
    private static final double HEIGHT = 16;

    /// The extra height of a second line.
    private static final double LINE = 14;

    /// The height that a cell keeps for its key. Lower cells get no label, and are only grey.
    private static final double KEY_MIN = 16;

    /// The height that the label takes of each out-of-date cell, by offset.
    Map<Long, Double> heights() {
        Map<Long, Double> heights = new TreeMap<>();
        for (Range span : spans()) {
            for (long offset = span.from(); offset < span.to(); offset++) {
                heights.put(offset, height(lines(span).size()));
            }
        }
        return heights;
    }

    private List<Range> spans() {
        return new CellSpans(row, track).where(row.outOfDate(row.cells(track.window()))::contains);
    }

    private static double height(int lines) {
        return lines == 0 ? 0 : HEIGHT + (lines - 1) * LINE;
    }

    /// The label on one line or on two; empty if it does not fit.
    private List<String> lines(Range span) {
        Box cells = new CellSpans(row, track).box(span);
        String whole = say("out of date");
        int space = whole.lastIndexOf(' ');
        List<String> lines =
                fits(whole, cells) || space < 0
                        ? List.of(whole)
                        : List.of(whole.substring(0, space), whole.substring(space + 1));
        boolean fit =
                lines.stream().allMatch(line -> fits(line, cells))
                        && cells.height() - height(lines.size()) >= KEY_MIN;
        return fit ? lines : List.of();
    }

    private boolean fits(String text, Box cells) {
        return track.drawing().width(text, TextStyle.STRONG) <= cells.width();
    }

    public void draw() {
        CellSpans spans = new CellSpans(row, track);
        DrawingBuilder drawing = track.drawing();
        Paint fill = Paint.of(Colour.MUTED);
        Paint letters = Paint.of(track.palette().letterOn(fill));
        for (Range span : spans()) {
            Box cells = spans.box(span);
            List<String> lines = lines(span);
            double height = height(lines.size());
            Box band = new Box(cells.x(), cells.bottom() - height, cells.width(), height);
            if (!lines.isEmpty()) {
                drawing.add(
                        new Shape.Plate(band, NamedCells.RADIUS, fill, null, 0, Shape.Dash.SOLID));
            }
            for (int i = 0; i < lines.size(); i++) {
                double y = band.y() + HEIGHT / 2 + i * LINE;
                drawing.labelCentred(
                        band.centreX(), y, lines.get(i), TextStyle.STRONG, letters, fill);
            }
            spans.addSign(Sign.OUT_OF_DATE, span, say("out of date"), cells, Colour.MUTED);
        }
    }
}
