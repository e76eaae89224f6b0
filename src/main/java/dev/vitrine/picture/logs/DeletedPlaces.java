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

import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// Draws the offsets whose records retention or compaction has deleted. Adjacent offsets share one
/// hollow box with the label "deleted". The box covers the dashes of their cells.
public record DeletedPlaces(LogRow row, LogTrack track) {
    private static final double EDGE = 1.5;

    /// The minimum heights of the box for showing the reason, and for a larger label above the
    /// reason.
    private static final double LARGE_FROM = 34;

    private static final double HEADING_FROM = 42;

    /// @param reason for a second line where it fits; empty for none
    /// @param isFramed the offsets that another sign puts a frame around
    public void draw(String reason, LongPredicate isFramed) {
        CellSpans spans = new CellSpans(row, track);
        DrawingBuilder drawing = track.drawing();
        String word = say("deleted");
        Colour colour = row.role() == ReplicaRole.GONE ? Colour.DEAD_TEXT : Colour.TEXT;
        for (Range span : spans.where(offset -> row.state(offset) == RecordState.DELETED)) {
            Box whole = spans.box(span);
            Paint on = track.on();
            Paint edge = Paint.of(Colour.FAINT);
            drawing.add(
                    new Shape.Plate(whole, NamedCells.RADIUS, on, edge, EDGE, Shape.Dash.DASHED));
            // Put the label in the longest part of the span that is wholly inside or outside the
            // frame.
            Range part =
                    Stream.of(isFramed, isFramed.negate())
                            .flatMap(side -> spans.where(side.and(span::contains)).stream())
                            .max(Comparator.comparingLong(Range::size))
                            .orElse(span);
            Box box = spans.box(part);
            boolean isLarge = box.height() >= LARGE_FROM && part.size() > 1;
            TextStyle style =
                    !isLarge
                            ? TextStyle.BODY
                            : box.height() >= HEADING_FROM ? TextStyle.HEADING : TextStyle.STRONG;
            if (spans.fitting(List.of(word), style, box.width() - 2 * EDGE).isEmpty()) {
                drawing.add(new Shape.Icon(Shape.Glyph.DASH, box, edge));
            } else {
                String why =
                        isLarge
                                ? spans.fitting(
                                        List.of(reason), TextStyle.NAME, box.width() - 4 * EDGE)
                                : "";
                double y = box.centreY() - (why.isEmpty() ? 0 : TextStyle.NAME.height() / 2);
                drawing.labelCentred(box.centreX(), y, word, style, Paint.of(colour), on);
                if (!why.isEmpty()) {
                    double below = y + (style.height() + TextStyle.NAME.height()) / 2;
                    drawing.labelCentred(
                            box.centreX(), below, why, TextStyle.NAME, Paint.of(colour), on);
                }
            }
            spans.addSign(Sign.DELETED, span, word, whole, Colour.TEXT);
        }
    }
}
