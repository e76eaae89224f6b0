package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import java.util.List;

/// Draws a band below the records of each leader epoch, labelled "epoch 2". A narrow band has only
/// the number.
record EpochBands(LogSigns signs) {
    private static final double RADIUS = 4;
    private static final double WASH = 0.1;
    private static final double SPACING = 2;

    void draw() {
        ReplicaView log = signs.log();
        List<EpochStart> epochs = log.epochs();
        for (int i = 0; i < epochs.size(); i++) {
            int epoch = epochs.get(i).leaderEpoch();
            long from = Math.max(log.logStartOffset(), epochs.get(i).startOffset());
            long next = i + 1 < epochs.size() ? epochs.get(i + 1).startOffset() : Long.MAX_VALUE;
            long to = Math.min(next, log.logEndOffset());
            signs.cells(from, to).ifPresent(cells -> band(cells, epoch, from, to));
        }
    }

    private void band(Box cells, int epoch, long from, long to) {
        DrawingBuilder drawing = signs.drawing();
        double top = cells.bottom() + signs.around().heights().offsets() + 1;
        Box band = new Box(cells.x(), top, cells.width(), signs.around().heights().epochs());

        int hue = Colour.hueOfEpoch(epoch);
        Colour colour = Colour.hueText(hue);
        Paint fill = Paint.mix(Colour.hue(hue), WASH, Colour.CARD);
        drawing.add(new Shape.Plate(band, RADIUS, fill, Paint.of(colour), 1, Shape.Dash.SOLID));
        String name = say("epoch %s", epoch);
        double room = band.width() - 2 * SPACING;
        String text = drawing.width(name, LogSigns.STYLE) <= room ? name : Integer.toString(epoch);
        if (drawing.width(text, LogSigns.STYLE) <= room) {
            drawing.labelCentred(
                    band.centreX(), band.centreY(), text, LogSigns.STYLE, Paint.of(colour), fill);
        }
        signs.sign(
                "epoch-" + epoch,
                name,
                band.union(cells),
                signs.meaning(Sign.EPOCH_RECORDS, colour).at(from, to));
    }
}
