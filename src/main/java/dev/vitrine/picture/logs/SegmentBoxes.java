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

/// Draws a box around the cells of each segment, before the cells are drawn. A full segment is
/// closed, and the active one is open at the right.
///
/// @param top the upper edge of the boxes, where their captions are
/// @param bottom the lower edge of the boxes
/// @param isCompacted whether the active segment's caption says that compaction skips it
public record SegmentBoxes(
        LogRow row, LogTrack track, double top, double bottom, boolean isCompacted) {
    /// The height of a caption, with the gap below it.
    public static final double CAPTION = 24;

    private static final double PADDING_MAX = 6;
    private static final double RADIUS = 8;
    private static final double EDGE = 1.5;
    private static final double WASH = 0.07;

    /// The minimum number of cells in the active segment, if they fit into the row.
    private static final int ACTIVE_PLACES = 3;

    /// One past the offset of the active segment's last cell, filled or empty.
    public long end() {
        long base = row.log().segments().getLast();
        long end = Math.max(row.log().logEndOffset() + 1, base + ACTIVE_PLACES);
        return Math.min(track.window().to(), end);
    }

    public void draw() {
        List<Long> bases = row.log().segments();
        OffsetWindow window = track.window();
        for (int i = 0; i < bases.size(); i++) {
            boolean isActive = i == bases.size() - 1;
            long from = Math.max(window.from(), bases.get(i));
            long to = isActive ? end() : Math.min(window.to(), bases.get(i + 1));
            if (from < to) {
                segment(new Range(from, to), isActive);
            }
        }
    }

    /// Captions that say more about the active segment, the longest first.
    private List<String> longerCaptions() {
        long end = row.log().logEndOffset();
        if (end > 0 && row.log().logStartOffset() == end) {
            return List.of(say("new active segment"), say("new, empty"), say("new"));
        }
        return isCompacted
                ? List.of(
                        say("active: the cleaner does not look here"),
                        say("active segment: never compacted"),
                        say("active: not cleaned"))
                : List.of();
    }

    private void segment(Range span, boolean isActive) {
        CellSpans spans = new CellSpans(row, track);
        DrawingBuilder drawing = track.drawing();
        Box cells = spans.box(span);
        double padding = Math.min(PADDING_MAX, Math.floor(track.window().breakWidth() / 2));
        Box box = new Box(cells.x() - padding, top, cells.width() + 2 * padding, bottom - top);
        Colour colour = isActive ? Colour.ACCENT : Colour.MUTED;
        Paint fill = Paint.mix(colour, WASH, track.on());
        Paint edge = Paint.of(isActive ? Colour.ACCENT : Colour.FAINT);
        drawing.add(new Shape.Plate(box, RADIUS, fill, edge, EDGE, Shape.Dash.SOLID));
        if (isActive) {
            // This covers the right edge and its corners.
            Box end = new Box(box.right() - RADIUS, top - 1, RADIUS + 1, box.height() + 2);
            drawing.add(new Shape.Plate(end, 0, track.on(), null, 0, Shape.Dash.SOLID));
            drawing.add(
                    new Shape.Plate(
                            new Box(end.x(), top, RADIUS, box.height()),
                            0,
                            fill,
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
        List<String> captions =
                isActive
                        ? List.of(say("active segment"), say("active"))
                        : List.of(say("full segment"), say("full"));
        String caption = spans.fitting(captions, TextStyle.NAME, cells.width());
        String longer =
                spans.fitting(
                        isActive ? longerCaptions() : List.of(), TextStyle.NAME, cells.width());
        if (!longer.isEmpty()) {
            caption = longer;
        }
        if (!caption.isEmpty()) {
            drawing.label(cells.x(), top + CAPTION / 2, caption, TextStyle.NAME, colour, fill);
        }
        spans.addSign(
                isActive ? Sign.ACTIVE_SEGMENT : Sign.SEGMENT,
                span,
                captions.getFirst(),
                box,
                colour);
    }
}
