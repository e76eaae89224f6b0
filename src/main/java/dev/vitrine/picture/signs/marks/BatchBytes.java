package dev.vitrine.picture.signs.marks;

import static dev.vitrine.picture.shapes.NumberFormats.kilobytes;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.StoredBatch;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Draws a bracket and a size bar for each stored batch. The outline of a bar is the uncompressed
/// size. All bars of a log have the same scale.
record BatchBytes(LinesAroundLog lines, Colour colour) {
    /// Keeps the brackets of neighbours apart.
    private static final double INSET = 2;

    private static final double HOOK = 5;

    /// The gap between the bracket and the bar.
    private static final double SPACING = 3;

    private static final double PADDING = 5;
    private static final double RADIUS = 3;

    void draw(Box line, List<Cell> cells) {
        List<StoredBatch> batches = StoredBatch.of(cells);
        double perByte =
                batches.stream()
                        .mapToDouble(batch ->
                                span(line, batch).width() / Math.max(1, batch.plainBytes()))
                        .min()
                        .orElse(0);
        for (StoredBatch batch : batches) {
            Box span = span(line, batch);
            List<Subject> about = new ArrayList<>(List.of(lines.replica()));
            cells.stream()
                    .filter(cell -> cell.offset() == batch.from())
                    .flatMap(cell -> Stream.ofNullable(cell.record()))
                    .flatMap(record -> Stream.ofNullable(record.id()))
                    .forEach(id -> about.add(new Subject.OfClient(id.producer())));
            if (lines.take(span)) {
                draw(batch, span, perByte, about);
            }
        }
    }

    private Box span(Box line, StoredBatch batch) {
        Box cells = lines.at(line, batch.from(), batch.to());
        return LinesAroundLog.in(line, cells.x() + INSET, cells.width() - 2 * INSET);
    }

    private void draw(StoredBatch batch, Box span, double perByte, List<Subject> about) {
        DrawingBuilder drawing = lines.drawing();
        Paint fill = Paint.of(colour);
        drawing.add(StoredBatch.bracket(span.x(), span.right(), span.y(), HOOK, fill));
        Box whole =
                new Box(
                        span.x(),
                        span.y() + SPACING,
                        Math.max(2, Math.round(batch.plainBytes() * perByte)),
                        span.height() - 1);
        double width = Math.clamp(Math.rint(batch.size().batchBytes() * perByte), 2, whole.width());
        drawing.add(new Shape.Plate(whole, RADIUS, null, fill, 1, Shape.Dash.DASHED));
        drawing.add(
                new Shape.Plate(
                        LinesAroundLog.in(whole, whole.x(), width),
                        RADIUS,
                        fill,
                        null,
                        0,
                        Shape.Dash.SOLID));
        Box bar = LinesAroundLog.in(whole, whole.x(), width);
        List<String> texts = texts(batch);
        write(
                texts,
                bar,
                List.of(
                        bar,
                        LinesAroundLog.in(whole, bar.right(), whole.right() - bar.right()),
                        LinesAroundLog.in(whole, whole.right(), span.right() - whole.right())));
        for (Sign sign : List.of(Sign.BATCH, Sign.BATCH_BYTES)) {
            Box box =
                    sign == Sign.BATCH
                            ? span.union(lines.track().cell(batch.from()))
                            : LinesAroundLog.in(whole, span.x(), span.width());
            drawing.sign(
                    lines.log().row().id(sign.word()) + "-" + batch.from(),
                    sign == Sign.BATCH ? say("one batch") : texts.getFirst(),
                    box,
                    SignMeaning.of(sign, colour, about).at(batch.from(), batch.to()));
        }
    }

    /// Draws the longest text that fits into the widest of the boxes.
    ///
    /// @param places the bar, the rest of its outline, and the space after the outline
    private void write(List<String> texts, Box bar, List<Box> places) {
        DrawingBuilder drawing = lines.drawing();
        Box place = Collections.max(places, Comparator.comparingDouble(Box::width));
        boolean isOnBar = place.equals(bar);
        Paint fill = Paint.of(colour);
        texts.stream()
                .filter(each ->
                        drawing.width(each, TextStyle.STRONG) <= place.width() - 2 * PADDING)
                .findFirst()
                .ifPresent(text ->
                        drawing.label(
                                place.x() + PADDING,
                                place.centreY(),
                                text,
                                TextStyle.STRONG,
                                isOnBar ? lines.track().palette().letterOn(fill) : colour,
                                isOnBar ? fill : lines.track().on()));
    }

    /// The alternative labels for the batch's size, the longest first.
    private static List<String> texts(StoredBatch batch) {
        String size = kilobytes(batch.size().batchBytes());
        if (!batch.isCompressed()) {
            return List.of(say("%s, not compressed", size), size);
        }
        String named = batch.size().compression() + ": " + size;
        return List.of(say("%s instead of %s", named, kilobytes(batch.plainBytes())), named, size);
    }
}
