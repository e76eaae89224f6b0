package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.MarkerSign;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.stage.LogStripDrawing.ReplicaRole;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Draws transactions over the cells of a log: a frame around records of an open transaction,
/// stripes over those of an aborted one, a sign for each marker, and a line where consumers with
/// `read_committed` stop.
final class TransactionCells {
    private static final String OPEN = english("open transaction");
    private static final String ABORTED = english("aborted");
    private static final String MARKER = english("marker");
    private static final double RADIUS = 5;

    private final DrawingBuilder drawing;

    TransactionCells(DrawingBuilder drawing) {
        this.drawing = drawing;
    }

    /// Draws over a cell. The text of an aborted record must be written again.
    void draw(RecordLane lane, Box cell, TransactionPart part) {
        switch (part) {
            case OPEN -> {
                Tint edge = Tint.of(Ink.ACCENT);
                drawing.add(
                        new Shape.Plate(
                                cell.inset(-1), RADIUS + 1, null, edge, 2, Shape.Dash.DASHED));
                lane.signs().add(OPEN);
            }
            case ABORTED -> {
                Tint tint = Tint.of(Ink.DANGER);
                drawing.add(
                        new Shape.Cells(
                                cell, cell.width(), 1, Shape.Look.HATCHED, tint, lane.on()));
                Box text = new Box(cell.x() + 1, cell.centreY() - 7, cell.width() - 2, 14);
                drawing.add(new Shape.Plate(text, 0, lane.on(), null, 0, Shape.Dash.SOLID));
                lane.signs().add(ABORTED);
            }
            case COMMIT_MARKER, ABORT_MARKER -> {
                MarkerSign.draw(drawing, cell, part == TransactionPart.COMMIT_MARKER, lane.on());
                lane.signs().add(MARKER);
            }
            case NONE, COMMITTED -> {}
        }
    }

    /// Draws over a cell without a text, with the looks of the view *Logs*.
    ///
    /// @param tint of the cell
    void drawSmall(LogStripDrawing.Lane lane, long offset, TransactionPart part, Tint tint) {
        if (!part.isWithheld() && !part.isMarker()) {
            return;
        }
        Box cell = new Box(lane.x(offset), lane.box().y(), lane.cellWidth(), lane.box().height());
        drawing.add(new Shape.Plate(cell, 0, lane.on(), null, 0, Shape.Dash.SOLID));
        if (part.isMarker()) {
            MarkerSign.draw(drawing, cell, part == TransactionPart.COMMIT_MARKER, lane.on());
            lane.signs().add(MARKER);
            return;
        }
        boolean isOpen = part == TransactionPart.OPEN;
        drawing.add(
                new Shape.Cells(
                        cell,
                        lane.cellPitch(),
                        1,
                        isOpen ? Shape.Look.BARRED : Shape.Look.HATCHED,
                        isOpen ? tint : Tint.of(Ink.DANGER),
                        lane.on()));
        lane.signs().add(isOpen ? OPEN : ABORTED);
    }

    /// Draws where an open transaction holds back the consumers with `read_committed`.
    void lastStableOffset(RecordLane lane) {
        long stable = lane.log().lastStableOffset();
        if (!ReaderMarks.isHeldBack(lane.log())
                || lane.role() == ReplicaRole.GONE
                || !lane.shows(stable)) {
            return;
        }
        double x = lane.x(stable) - 1.5;
        double top = lane.box().y() - RecordCells.WATERMARK_REACH;
        double bottom = lane.box().bottom() + RecordCells.WATERMARK_REACH;
        drawing.add(
                new Shape.Path(
                        List.of(x, x),
                        List.of(top, bottom),
                        2,
                        Tint.of(Ink.ACCENT),
                        Shape.Dash.DASHED));
        String text = say("last stable offset %s", NumberFormats.grouped(stable));
        drawing.add(
                new DrawnElement(
                        lane.id("last-stable-offset"),
                        DrawnElement.Role.READING,
                        text,
                        "",
                        say(
                                "%s: a transaction is open from here on. Consumers with"
                                        + " read_committed wait.",
                                text),
                        new Box(x - 2, top, 4, bottom - top)));
    }
}
