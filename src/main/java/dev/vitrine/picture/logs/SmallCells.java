package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.words.TransactionPart;

/// Draws cells without a text: squares, or pieces of a bar.
///
/// Committed records are solid, others open. The cells of out-of-sync and stopped replicas are
/// hatched. Lost and truncated records are crossed, and those of an open transaction have bars.
record SmallCells(LogTrack track, ReplicaRole role) {
    /// The colour strength of the first cell of a log that has older records.
    static final double FADE = 0.3;

    private static final double HATCH_SHARE = 0.85;

    /// A piece of a bar is at least this wide.
    private static final double PIECE_MIN = 3;

    /// Draws `count` adjacent cells that all look like `cell`.
    ///
    /// @param first the bounds of the first cell
    /// @param strength the strength of the colour, up to 1
    void draw(Cell cell, Box first, int count, double strength) {
        DrawingBuilder drawing = track.drawing();
        double pitch = track.window().pitch();
        double width = (count - 1) * pitch + first.width();
        track.signs().add(cell);
        if (cell.state() == RecordState.DELETED) {
            double y = first.centreY();
            drawing.add(
                    new Shape.Line(first.x(), y, first.x() + width, y, 1, Paint.of(Colour.FAINT)));
        } else if (cell.part().isMarker()) {
            for (int i = 0; i < count; i++) {
                Box box = new Box(first.x() + i * pitch, first.y(), first.width(), first.height());
                MarkerSign.draw(drawing, box, cell.part(), track.on());
            }
        } else {
            Paint full = paint(cell);
            Paint paint =
                    strength < 1
                            ? Paint.mix(full.colour(), full.share() * strength, track.on())
                            : full;
            if (track.window().detail() == Detail.BAR) {
                Box piece =
                        new Box(first.x(), first.y(), Math.max(PIECE_MIN, width), first.height());
                drawing.add(
                        new Shape.Cells(piece, piece.width(), 1, look(cell), paint, track.on()));
            } else {
                drawing.add(new Shape.Cells(first, pitch, count, look(cell), paint, track.on()));
            }
        }
    }

    Shape.Look look(Cell cell) {
        return switch (cell.state()) {
            case LOST -> Shape.Look.LOST;
            case TRUNCATED, DELETED -> Shape.Look.GHOST;
            case UNCOMMITTED, DIVERGED -> Shape.Look.OPEN;
            case COMMITTED -> {
                if (cell.part() == TransactionPart.OPEN) {
                    yield Shape.Look.BARRED;
                }
                boolean isInSync = role == ReplicaRole.LEADER || role == ReplicaRole.IN_SYNC;
                boolean isAborted = cell.part() == TransactionPart.ABORTED;
                yield isInSync && !isAborted ? Shape.Look.SOLID : Shape.Look.HATCHED;
            }
        };
    }

    Paint paint(Cell cell) {
        boolean isOpen = cell.state() == RecordState.UNCOMMITTED;
        boolean isKept =
                cell.state() == RecordState.COMMITTED && cell.part() != TransactionPart.ABORTED;
        if (!isOpen && !isKept) {
            return Paint.of(Colour.DANGER);
        }
        Colour hue = Colour.hue(cell.hue());
        double pale = track.palette().paleShare();
        return switch (role) {
            case LEADER -> Paint.of(hue);
            // An outline needs a stronger colour than a fill.
            case IN_SYNC -> Paint.mix(hue, isOpen ? 0.5 + pale / 2 : pale, track.on());
            case OUT_OF_SYNC -> Paint.mix(hue, HATCH_SHARE, track.on());
            case GONE -> Paint.of(Colour.DEAD_CELL);
        };
    }
}
