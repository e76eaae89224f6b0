package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.Spot;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;

/// Adds an element in the leader's log for each offset that is a possible answer to a question,
/// also beyond the log end. `AnswerMarks` draws on these elements.
public final class OffsetPlaces {
    private static final double PALE = 0.08;
    private static final double RADIUS = 5;
    private static final double EDGE = 2;

    /// The value of the element for one such offset.
    public record Of(Spot spot) implements DrawnElement.Value {}

    private OffsetPlaces() {}

    static void draw(StageAnswers answers, LinesAroundLog lines) {
        LogDrawing drawn = lines.log();
        TakenPlaces room = lines.taken();
        ReplicaView log = drawn.row().log();
        LogTrack track = drawn.track();
        DrawingBuilder drawing = track.drawing();
        for (Spot spot : answers.in(log.id())) {
            if (!track.window().shows(spot.offset())) {
                continue;
            }
            Box cell = track.cell(spot.offset());
            String number = NumberFormats.grouped(spot.offset());
            double y = cell.bottom() + LogLines.TO_OFFSETS;
            Box below = Box.around(cell.centreX(), y, cell.centreX(), y, 4);

            if (spot.offset() >= drawn.row().end() && room.hasNoText(cell)) {
                // The plate occupies the cell, so that notes about the log avoid it.
                Paint pale = Paint.mix(Colour.ACCENT, PALE, Colour.CARD);
                drawing.add(new Shape.Plate(cell, RADIUS, pale, pale, EDGE, Shape.Dash.SOLID));
            }
            if (lines.heights().below() > 0
                    && spot.offset() >= log.logEndOffset()
                    && room.hasNoText(below)) {
                drawing.labelCentred(
                        cell.centreX(),
                        y,
                        number,
                        TextStyle.MONO,
                        Paint.of(Colour.MUTED),
                        track.on());
            }
            String id = drawn.row().id("place-" + spot.offset());
            drawing.add(
                    new DrawnElement(id, DrawnElement.Role.SIGN, number, "", "", cell)
                            .with(new Of(spot)));
        }
    }
}
