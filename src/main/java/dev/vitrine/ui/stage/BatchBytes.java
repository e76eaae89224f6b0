package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.kilobytes;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.StoredBatch;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// A bar for the bytes of a stored batch. Its outline is the size without compression.
record BatchBytes(SignLines lines, StoredBatch batch, Ink ink) {
    /// From the bracket to the bar.
    private static final double AIR = 3;

    private static final double PADDING = 5;
    private static final double RADIUS = 3;

    /// @param span below the cells of the batch
    void draw(Box span, List<Subject> about) {
        DrawingBuilder drawing = lines.drawing();
        Box whole = new Box(span.x(), span.y() + AIR, span.width(), span.height() - 1);
        double share =
                Math.min(1, (double) batch.size().batchBytes() / Math.max(1, batch.plainBytes()));
        double width = Math.max(2, Math.round(whole.width() * share));
        Box filled = new Box(whole.x(), whole.y(), width, whole.height());
        Tint on = lines.track().on();
        Tint fill = Tint.of(ink);
        drawing.add(new Shape.Plate(whole, RADIUS, null, fill, 1, Shape.Dash.DASHED));
        drawing.add(new Shape.Plate(filled, RADIUS, fill, null, 0, Shape.Dash.SOLID));
        boolean isInside = 2 * width >= whole.width();
        double room = (isInside ? width : whole.width() - width) - 2 * PADDING;
        double x = (isInside ? filled.x() : filled.right()) + PADDING;
        Ink letters = isInside ? lines.track().palette().letterOn(fill) : ink;
        List<String> texts = texts();
        texts.stream()
                .filter(text -> drawing.width(text, TextStyle.STRONG) <= room)
                .findFirst()
                .ifPresent(text ->
                        drawing.label(
                                x,
                                whole.centreY(),
                                text,
                                TextStyle.STRONG,
                                letters,
                                isInside ? fill : on));
        drawing.sign(
                lines.log().row().id("batch-bytes") + "-" + batch.from(),
                texts.getFirst(),
                whole,
                new SignMeaning(Sign.BATCH_BYTES, about, null, ink).at(batch.from(), batch.to()));
    }

    /// The longest first.
    private List<String> texts() {
        String size = kilobytes(batch.size().batchBytes());
        if (!batch.isCompressed()) {
            return List.of(say("%s, not compressed", size), size);
        }
        String named = batch.size().compression() + ": " + size;
        return List.of(say("%s instead of %s", named, kilobytes(batch.plainBytes())), named, size);
    }
}
