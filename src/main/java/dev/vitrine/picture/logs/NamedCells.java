package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.TransactionPart;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Draws cells with the text of their record.
///
/// Committed records are filled, others have a dashed edge. Lost and truncated records are struck
/// out. A record of an open transaction has a frame, and one of an aborted transaction has stripes.
///
/// @param outOfDate the offsets whose cells are grey, each with the height of the label at the
///   cell's foot
/// @param showsValues whether cells have a second line, with the value below the key
/// @param isByEpoch whether a hue stands for a leader epoch. Truncated records then keep their hue
/// @param widest the name whose font size is the limit for all cells; may be empty
record NamedCells(
        LogTrack track,
        ReplicaRole role,
        Map<Long, Double> outOfDate,
        CellNames names,
        boolean showsValues,
        boolean isByEpoch,
        String widest) {
    static final double RADIUS = 5;
    private static final double EDGE = 1.5;
    private static final double OFFLINE_SHARE = 0.3;
    private static final double TEXT_HEIGHT = 14;

    /// The share of the hue's text colour in the fill of a leader's cell. White text is readable on
    /// that fill.
    private static final double DEEP = 0.65;

    private static final double OUT_OF_DATE_SHARE = 0.16;

    /// The minimum height of a cell that shows a key and a value.
    private static final double TWO_LINES = 30;

    /// A row shows its values only if they all fit.
    static NamedCells of(LogRow row, LogTrack track, CellOptions options) {
        double width = track.window().cellWidth() - options.tab();
        List<String> otherKeys = options.otherKeys();
        double room = width - CellLabel.SPACING;
        boolean isTall =
                track.box().height() >= TWO_LINES
                        && options.content() == CellOptions.Content.KEYS_AND_VALUES;
        List<Cell> cells = row.cells(track.window());
        DrawingBuilder drawing = track.drawing();
        CellNames names = CellNames.of(cells, width, isTall, otherKeys, drawing::width);
        boolean fit =
                isTall
                        && options.valueWidth() <= room
                        && cells.stream()
                                .filter(cell -> !cell.isTombstone())
                                .allMatch(cell ->
                                        drawing.width(names.value(cell), TextStyle.BODY) <= room);
        boolean areWhole = cells.stream().allMatch(cell -> names.line(cell).equals(cell.text()));
        String widest =
                (areWhole
                                ? otherKeys.stream()
                                : cells.stream().filter(_ -> !otherKeys.isEmpty()).map(names::line))
                        .max(
                                Comparator.comparingDouble(
                                        key -> drawing.width(key, TextStyle.STRONG)))
                        .orElse("");
        Map<Long, Double> outOfDate = new OutOfDateWords(row, track).heights();
        return new NamedCells(
                track, row.role(), outOfDate, names, fit, row.hue() == LogRow.BY_EPOCH, widest);
    }

    private boolean isOutOfDate(Cell cell) {
        return cell.ghost() == null && outOfDate.containsKey(cell.offset());
    }

    void draw(Cell cell, Box box) {
        track.signs().add(cell);
        if (cell.part().isMarker()) {
            MarkerSign.draw(track.drawing(), box, cell.part(), track.on());
            return;
        }
        if (cell.part() == TransactionPart.ABORTED) {
            aborted(cell, box);
            return;
        }
        switch (cell.state()) {
            case COMMITTED -> filled(cell, box);
            case UNCOMMITTED -> open(cell, box, Colour.hue(cell.hue()), Colour.hueText(cell.hue()));
            case DIVERGED -> open(cell, box, Colour.DANGER, Colour.DANGER_TEXT);
            case LOST, TRUNCATED -> struckOut(cell, box);
            case DELETED -> add(new Shape.Icon(Shape.Glyph.DASH, box, Paint.of(Colour.FAINT)));
        }
        if (cell.part() == TransactionPart.OPEN) {
            Paint edge = Paint.of(Colour.ACCENT);
            add(new Shape.Plate(box.inset(-1), radius(box) + 1, null, edge, 2, Shape.Dash.DASHED));
        }
    }

    private void filled(Cell cell, Box box) {
        Paint fill = fill(cell);
        Box inner = plate(cell, box, fill, null);
        double foot = isOutOfDate(cell) ? outOfDate.getOrDefault(cell.offset(), 0.0) : 0;
        Box above = new Box(inner.x(), inner.y(), inner.width(), inner.height() - foot);
        Colour letters = track.palette().letterOn(fill);
        if (!keyAndValue(cell, above, letters, fill)) {
            text(cell, above, letters, fill);
        }
    }

    /// Draws the key with the value below it.
    ///
    /// @return false if it drew nothing, because the cell has no value to show or is too small
    private boolean keyAndValue(Cell cell, Box box, Colour colour, Paint on) {
        DrawingBuilder drawing = track.drawing();
        String value = names.value(cell);
        double room = box.width() - (cell.isTombstone() ? EDGE : CellLabel.SPACING);
        if (!showsValues
                || value.isEmpty()
                || box.height() < TWO_LINES
                || drawing.width(value, TextStyle.BODY) > room) {
            return false;
        }
        double lower = TextStyle.BODY.height();
        Box upper = new Box(box.x(), box.y(), box.width(), box.height() - lower / 2);
        CellLabel key = label(names.key(cell), upper);
        double keyY = box.centreY() - lower / 2;
        double valueY = box.centreY() + key.style().height() / 2 + 1;
        drawing.labelCentred(box.centreX(), keyY, key.text(), key.style(), Paint.of(colour), on);
        drawing.labelCentred(box.centreX(), valueY, value, TextStyle.BODY, Paint.of(colour), on);
        return true;
    }

    private Paint fill(Cell cell) {
        if (isOutOfDate(cell)) {
            return Paint.mix(Colour.MUTED, OUT_OF_DATE_SHARE, track.on());
        }
        if (cell.isTombstone()) {
            boolean leads = role == ReplicaRole.LEADER;
            return leads ? Paint.of(Colour.MUTED) : Paint.mix(Colour.MUTED, 0.5, track.on());
        }
        Colour hue = Colour.hue(cell.hue());
        return switch (role) {
            case LEADER -> Paint.mix(Colour.hueText(cell.hue()), DEEP, hue);
            case IN_SYNC, OUT_OF_SYNC -> Paint.mix(hue, track.palette().paleShare(), track.on());
            case GONE -> Paint.mix(hue, OFFLINE_SHARE, track.on());
        };
    }

    private void open(Cell cell, Box box, Colour edge, Colour letters) {
        Box inner = plate(cell, box, null, Paint.of(edge));
        if (!keyAndValue(cell, inner, letters, track.on())) {
            text(cell, inner, letters, track.on());
        }
    }

    /// Draws the background of a cell. A tombstone has a round top and a base line.
    ///
    /// @return the bounds for the cell's text
    private Box plate(Cell cell, Box box, @Nullable Paint fill, @Nullable Paint edge) {
        Shape.Dash dash = edge == null ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        double width = edge == null ? 0 : EDGE;
        if (!cell.isTombstone()) {
            add(new Shape.Plate(box, radius(box), fill, edge, width, dash));
            return box;
        }
        Box narrow = new Box(box.x() + 1, box.y(), box.width() - 2, box.height());
        double radius = Math.min(narrow.width(), narrow.height()) / 2;
        add(new Shape.Plate(narrow, radius, fill, edge, width, dash));
        if (fill != null) {
            double half = Math.floor(box.height() / 2);
            Box lower = new Box(narrow.x(), box.bottom() - half, narrow.width(), half);
            add(new Shape.Plate(lower, 0, fill, null, 0, Shape.Dash.SOLID));
        }
        double ground = box.bottom() - 1;
        add(new Shape.Line(box.x(), ground, box.right(), ground, 2, Paint.of(Colour.MUTED)));
        return narrow;
    }

    private void aborted(Cell cell, Box box) {
        Paint on = track.on();
        add(new Shape.Cells(box, box.width(), 1, Shape.Look.HATCHED, Paint.of(Colour.DANGER), on));
        if (hasText(cell, box)) {
            double height = Math.max(TEXT_HEIGHT, Math.floor(box.height() * 0.55));
            Box line = new Box(box.x() + 1, box.centreY() - height / 2, box.width() - 2, height);
            add(new Shape.Plate(line, 0, on, null, 0, Shape.Dash.SOLID));
            text(cell, box, Colour.MUTED, on);
        }
    }

    /// Draws the record's text with a line through it, or a cross if there is no text.
    private void struckOut(Cell cell, Box box) {
        boolean lost = cell.state() == RecordState.LOST;
        boolean hasHue = !lost && isByEpoch && cell.record() != null;
        Colour base = lost ? Colour.DANGER : hasHue ? Colour.hue(cell.hue()) : Colour.MUTED;
        Paint edge = Paint.of(base);
        Paint fill = lost || hasHue ? Paint.mix(base, 0.12, track.on()) : track.on();
        Shape.Dash dash = lost ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        add(new Shape.Plate(box, radius(box), fill, edge, EDGE, dash));
        Colour colour =
                lost ? Colour.DANGER_TEXT : hasHue ? Colour.hueText(cell.hue()) : Colour.MUTED;
        if (hasText(cell, box)) {
            // In the hue of an epoch, letters and line would be hard to tell apart.
            text(cell, box, hasHue ? Colour.TEXT : colour, fill);
            double y = box.centreY();
            add(new Shape.Line(box.x() + EDGE, y, box.right() - EDGE, y, 1, Paint.of(colour)));
        } else {
            add(new Shape.Icon(Shape.Glyph.CROSS, box, Paint.of(colour)));
        }
    }

    private static boolean hasText(Cell cell, Box box) {
        return box.height() >= TEXT_HEIGHT && !cell.text().isEmpty();
    }

    private void text(Cell cell, Box box, Colour colour, Paint on) {
        if (hasText(cell, box)) {
            DrawingBuilder drawing = track.drawing();
            CellLabel label = label(names.line(cell), box);
            drawing.labelCentred(
                    box.centreX(),
                    box.centreY(),
                    label.text(),
                    label.style(),
                    Paint.of(colour),
                    on);
        }
    }

    private CellLabel label(String name, Box box) {
        CellLabel own = CellLabel.of(name, box, track.drawing()::width);
        TextStyle style = CellLabel.of(widest, box, track.drawing()::width).style();
        return style.size() < own.style().size() || style == TextStyle.SMALL
                ? new CellLabel(own.text(), style)
                : own;
    }

    private static double radius(Box box) {
        return Math.min(RADIUS, box.height() * 0.3);
    }

    private void add(Shape shape) {
        track.drawing().add(shape);
    }
}
