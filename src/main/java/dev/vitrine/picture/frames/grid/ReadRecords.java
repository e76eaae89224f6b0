package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// Draws what a consumer has read into the free height of its card: the count, and the newest
/// records.
record ReadRecords(DrawingBuilder drawing, TakenPlaces taken, Colour colour, Paint on) {
    /// More records fit on no card.
    static final int RECORDS_MAX = 12;

    private static final double LINE = 18;
    private static final double PITCH = 22;
    private static final double GAP = 3;
    private static final double PADDING = 5;
    private static final double WASH = 0.16;

    /// @param area the part of the card between its name and its first bar
    void draw(GridGroup.Read read, Box area) {
        double top =
                taken.signsIn(area).stream()
                        .filter(area.inset(-PITCH)::contains)
                        .filter(box -> box.height() <= PITCH + GAP)
                        .mapToDouble(Box::bottom)
                        .reduce(area.y(), Math::max);
        if (read.count().isEmpty()
                || top + LINE + GAP > area.bottom()
                || drawing.width(read.count(), TextStyle.BODY) > area.width()) {
            return;
        }
        drawing.label(area.x(), top + LINE / 2, read.count(), TextStyle.BODY, Colour.MUTED, on);
        Box rest =
                new Box(
                        area.x(),
                        top + LINE + GAP,
                        area.width(),
                        area.bottom() - top - LINE - 2 * GAP);
        List<String> names =
                read.newest().stream()
                        .map(each ->
                                drawing.fit(each, area.width() - 2 * PADDING, TextStyle.STRONG))
                        .toList();
        // The oldest records give way, so that the last cell is the newest record.
        while (!names.isEmpty() && cells(names, rest).getLast().bottom() > rest.bottom()) {
            names = names.subList(1, names.size());
        }
        Paint fill = Paint.mix(colour, WASH, on);
        List<Box> cells = cells(names, rest);
        for (int i = 0; i < cells.size(); i++) {
            Box cell = cells.get(i);
            drawing.add(new Shape.Plate(cell, PADDING, fill, null, 0, Shape.Dash.SOLID));
            drawing.labelCentred(
                    cell.centreX(),
                    cell.centreY(),
                    names.get(i),
                    TextStyle.STRONG,
                    Paint.of(Colour.TEXT),
                    fill);
        }
    }

    private List<Box> cells(List<String> names, Box area) {
        List<Box> cells = new ArrayList<>();
        double x = area.x();
        double y = area.y();
        for (String name : names) {
            double width = Math.ceil(drawing.width(name, TextStyle.STRONG)) + 2 * PADDING;
            if (x > area.x() && x + width > area.right()) {
                x = area.x();
                y += PITCH;
            }
            cells.add(new Box(x, y, width, PITCH - GAP));
            x += width + GAP;
        }
        return cells;
    }
}
