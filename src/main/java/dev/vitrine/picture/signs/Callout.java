package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Draws a pill that must appear even on a crowded stage: a lesson's pin, or the mark of an answer.
/// The pill goes above or below its target, where it covers no text and few other shapes. A line
/// connects it to the target.
///
/// @param area the bounds of the whole stage
public record Callout(DrawingBuilder drawing, TakenPlaces taken, Box area) {
    private static final double HEIGHT = DrawingBuilder.PILL_HEIGHT;

    /// The maximum distance of a pill from its target, in pixels.
    private static final double REACH = 72;

    private static final double STEP = 3;

    /// The minimum width of a target that may contain the pill.
    private static final double INSIDE_FROM = 130;

    /// How many covered square pixels are as bad as one pixel of distance.
    private static final double DISTANCE_COST = 0.2;

    /// How many covered square pixels are as bad as a pill along the whole edge of its card.
    private static final double ON_EDGE_COST = 8;

    private static final double EDGE = 6;

    /// The distance in pixels from which a pill no longer seems to belong to a target.
    private static final double APART = 30;

    /// @param hasCells whether the target has cells, so that the pill must stay outside it
    /// @return the bounds of the pill
    public Box draw(Box thing, boolean hasCells, String text, Colour colour) {
        return draw(
                thing,
                place(thing, drawing.pillWidth(text), thing.width() >= INSIDE_FROM && !hasCells),
                text,
                colour);
    }

    /// Draws the pill close above or below a range of records, or else to their right if that space
    /// is free.
    public Box drawAtRecords(Box thing, String text, Colour colour) {
        double width = drawing.pillWidth(text);
        Box place = place(thing, width, false);
        // A long line would cross the offsets and ticks of the records.
        Box beside = new Box(thing.right() + 2 * EDGE, thing.centreY() - HEIGHT / 2, width, HEIGHT);
        if (!place.inset(-HEIGHT).overlaps(thing)
                && area.contains(beside)
                && taken.isFree(beside.inset(-STEP))) {
            drawing.add(
                    new Shape.Line(
                            thing.right(),
                            thing.centreY(),
                            beside.x(),
                            thing.centreY(),
                            2,
                            Paint.of(colour)));
            return drawing.pill(beside.centreX(), beside.centreY(), text, colour, true);
        }
        return draw(thing, place, text, colour);
    }

    /// Draws the pill only if it covers no text.
    ///
    /// @param isAllowed tests candidate bounds of the pill
    /// @return the bounds of the pill; empty if it was not drawn
    public Optional<Box> drawIfFree(
            Box thing, String text, Colour colour, Predicate<Box> isAllowed) {
        return Optional.of(place(thing, drawing.pillWidth(text), false, isAllowed))
                .filter(isAllowed)
                .filter(place ->
                        area.contains(place) && taken.hasNoText(place.inset(-TakenPlaces.APART)))
                .map(place -> draw(thing, place, text, colour));
    }

    private Box draw(Box thing, Box place, String text, Colour colour) {
        double x =
                Math.clamp(
                        place.centreX(),
                        thing.x() + Math.min(EDGE, thing.width() / 2),
                        thing.right() - Math.min(EDGE, thing.width() / 2));
        double top = Math.min(place.bottom(), thing.bottom());
        double bottom = Math.max(place.y(), thing.y());
        // Leave a gap in the line wherever it would cross a label.
        double from = top;
        for (double y = top; y < bottom; y++) {
            boolean isText = !taken.hasNoText(new Box(x - 1, y, 2, 1));
            if ((isText || y + 1 >= bottom) && from < y) {
                drawing.add(new Shape.Line(x, from, x, isText ? y : bottom, 2, Paint.of(colour)));
            }
            from = isText ? y + 1 : from;
        }
        return drawing.pill(place.centreX(), place.centreY(), text, colour, true);
    }

    private Box place(Box thing, double width, boolean mayLieInside) {
        return place(thing, width, mayLieInside, _ -> true);
    }

    private Box place(Box thing, double width, boolean mayLieInside, Predicate<Box> isAllowed) {
        // A card of one line has room only beside its name.
        if (mayLieInside && thing.height() < 3 * HEIGHT) {
            for (double x = thing.x() + EDGE; x + width + EDGE <= thing.right(); x += STEP) {
                Box place = new Box(x, thing.centreY() - HEIGHT / 2, width, HEIGHT);
                if (taken.in(place.inset(-STEP)).isEmpty()) {
                    return place;
                }
            }
        }
        double shift = Math.max(0, Math.abs(width - thing.width()) / 2 - EDGE);
        Box best = new Box(thing.centreX() - width / 2, thing.y() - HEIGHT / 2, width, HEIGHT);
        double least = Double.MAX_VALUE;
        for (double gap = mayLieInside ? -HEIGHT - 2 * EDGE : STEP; gap <= REACH; gap += STEP) {
            for (double y : new double[] {thing.y() - gap - HEIGHT, thing.bottom() + gap}) {
                for (double dx : new double[] {0, -shift, shift}) {
                    double x =
                            Math.max(
                                    EDGE,
                                    Math.min(
                                            thing.centreX() + dx - width / 2,
                                            area.right() - EDGE - width));
                    Box place = new Box(x, y, width, HEIGHT);
                    double cost =
                            taken.coveredBy(place.inset(-1))
                                    + (taken.hasNoText(place.inset(-TakenPlaces.APART))
                                            ? 0
                                            : place.area())
                                    + (mayLieInside && hidesEdge(place, thing) ? ON_EDGE_COST : 0)
                                    + DISTANCE_COST * (gap + (dx == 0 ? 0 : EDGE));
                    if (area.contains(place) && cost < least && isAllowed.test(place)) {
                        best = place;
                        least = cost;
                    }
                }
            }
        }
        return best;
    }

    private static boolean hidesEdge(Box pill, Box card) {
        return pill.width() > card.width() && card.inset(1 - EDGE).overlaps(pill);
    }

    /// Draws a hint in a free corner of the stage, far from all given boxes. Draws nothing if there
    /// is no such corner.
    public void drawAwayFrom(List<Box> things, String text, Colour colour) {
        double width = drawing.pillWidth(text);
        for (double y : new double[] {EDGE, area.bottom() - EDGE - HEIGHT}) {
            for (double x : new double[] {EDGE, area.right() - EDGE - width}) {
                Box place = new Box(x, y, width, HEIGHT);
                if (taken.isFree(place)
                        && things.stream().noneMatch(place.inset(-APART)::overlaps)) {
                    drawing.pill(place.centreX(), place.centreY(), text, colour, false);
                    return;
                }
            }
        }
    }
}
