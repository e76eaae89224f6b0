package dev.vitrine.ui.view.wire;

import static dev.vitrine.ui.view.wire.WireDrawing.GROUND;
import static dev.vitrine.ui.view.wire.WireDrawing.MARKED;
import static dev.vitrine.ui.view.wire.WireDrawing.ROW;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws a frame's bytes as hexadecimal numbers and as text, field by field.
final class HexDump {
    /// The width of a character, in pixels.
    private static final double LETTER = 7;

    private static final int OFFSET_DIGITS = 4;

    private final DrawingBuilder drawing;
    private final FieldText fieldText;
    private final WireViewState.@Nullable Range marked;
    private final DecodedFrame frame;
    private final byte[] bytes;
    private final int perRow;

    HexDump(
            DrawingBuilder drawing,
            FieldText fieldText,
            WireViewState.@Nullable Range marked,
            DecodedFrame frame,
            byte[] bytes,
            int perRow) {
        this.drawing = drawing;
        this.fieldText = fieldText;
        this.marked = marked;
        this.frame = frame;
        this.bytes = bytes;
        this.perRow = perRow;
    }

    /// The width for a number of bytes per row.
    static double width(int perRow) {
        return LETTER * (OFFSET_DIGITS + 2 + 3 * perRow + 1 + perRow);
    }

    /// The total number of rows, including those that are scrolled out of view.
    int rows() {
        return (bytes.length + perRow - 1) / perRow;
    }

    /// The row in which the marked bytes start; -1 for none.
    int markedRow() {
        return marked == null ? -1 : marked.from() / perRow;
    }

    /// @param top the first row to draw
    /// @param room the number of rows that fit
    void draw(int top, int room, double x, double y) {
        List<DecodedField> leaves = frame.leaves();
        int leaf = 0;
        for (int row = top; row < Math.min(rows(), top + room); row++) {
            int from = row * perRow;
            int end = Math.min(bytes.length, from + perRow);
            double rowY = y + (row - top) * ROW;
            String offset = String.format("%0" + OFFSET_DIGITS + "x", from);
            drawing.label(x, rowY + ROW / 2, offset, TextStyle.MONO, Colour.MUTED, GROUND);
            for (int at = from; at < end; ) {
                while (leaf < leaves.size() && leaves.get(leaf).to() <= at) {
                    leaf++;
                }
                DecodedField field = leaves.get(leaf);
                int to = Math.min(end, field.to());
                run(field, row, new WireViewState.Range(at, to), x, rowY);
                at = to;
            }
        }
    }

    /// Draws the bytes of one field in one row, as hexadecimal numbers and as ASCII.
    private void run(DecodedField field, int row, WireViewState.Range run, double x, double y) {
        int rowFrom = row * perRow;
        boolean isMarked = marked != null && marked.covers(run.from(), run.to());
        Paint on = isMarked ? MARKED : GROUND;
        double hexX = x + LETTER * (OFFSET_DIGITS + 2 + 3 * (run.from() - rowFrom));
        double asciiX = x + LETTER * (OFFSET_DIGITS + 2 + 3 * perRow + 1 + run.from() - rowFrom);
        int count = run.to() - run.from();
        Box hexBox = new Box(hexX - 2, y, LETTER * (3 * count - 1) + 4, ROW);
        Box asciiBox = new Box(asciiX, y, LETTER * count, ROW);
        if (isMarked) {
            drawing.add(new Shape.Plate(hexBox, 2, MARKED, null, 0, Shape.Dash.SOLID));
            drawing.add(new Shape.Plate(asciiBox, 0, MARKED, null, 0, Shape.Dash.SOLID));
        }
        StringBuilder hex = new StringBuilder();
        StringBuilder ascii = new StringBuilder();
        for (int at = run.from(); at < run.to(); at++) {
            hex.append(at == run.from() ? "" : " ").append(String.format("%02x", bytes[at] & 0xff));
            ascii.append(bytes[at] >= 0x20 && bytes[at] < 0x7f ? (char) bytes[at] : '·');
        }
        Colour colour =
                switch (field.kind()) {
                    case FRAMING -> isMarked ? Colour.TEXT : Colour.MUTED;
                    case UNKNOWN -> isMarked ? Colour.TEXT : Colour.DANGER_TEXT;
                    default -> Colour.TEXT;
                };
        double centre = y + ROW / 2;
        drawing.label(hexX, centre, hex.toString(), TextStyle.MONO, colour, on);
        drawing.label(asciiX, centre, ascii.toString(), TextStyle.MONO, colour, on);
        // A thin line under each run shows where a field ends.
        drawing.add(
                new Shape.Line(
                        hexBox.x() + 2,
                        y + ROW - 1,
                        hexBox.right() - 2,
                        y + ROW - 1,
                        1,
                        Paint.of(isMarked ? Colour.ACCENT : Colour.CARD_BORDER)));
        String name = row + "-" + field.from() + "-" + field.to();
        drawing.add(
                new DrawnElement(
                                "bytes-" + name,
                                DrawnElement.Role.NOTE,
                                hex.toString(),
                                isMarked ? "MARKED" : field.kind().name(),
                                fieldText.tip(field),
                                hexBox)
                        .with(new WireViewState.Range(field.from(), field.to())));
    }
}
