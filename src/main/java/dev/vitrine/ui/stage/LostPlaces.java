package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

/// Draws red places after the leader's last record for lost records that no log shows, because
/// their disk is gone. They go when new records take their offsets.
record LostPlaces(LogSigns signs) {
    private static final double RADIUS = 5;
    private static final double EDGE = 1.5;
    private static final double WASH = 0.12;

    void draw() {
        PartitionView partition = signs.replication().partition();
        if (!signs.isLeader()
                || partition.lost().isEmpty()
                || partition.logs().stream()
                        .anyMatch(log -> !log.lost().isEmpty() || !log.ghosts().isEmpty())) {
            return;
        }
        long from = signs.log().logEndOffset();
        long to = from;
        for (Range lost : partition.lost()) {
            to = lost.from() == to ? lost.to() : to;
        }
        Box places = signs.cells(from, to).orElse(null);
        if (places == null) {
            return;
        }
        DrawingBuilder drawing = signs.drawing();
        Tint fill = Tint.mix(Ink.DANGER, WASH, signs.drawn().track().on());
        for (long offset = from; offset < Math.min(to, signs.window().to()); offset++) {
            Box cell = signs.drawn().track().cell(offset);
            drawing.add(
                    new Shape.Plate(
                            cell, RADIUS, fill, Tint.of(Ink.DANGER), EDGE, Shape.Dash.SOLID));
            drawing.add(new Shape.Icon(Shape.Glyph.CROSS, cell, Tint.of(Ink.DANGER_TEXT)));
        }
        String text = say("%s lost: on no disk", NumberFormats.grouped(to - from));
        double width = drawing.pillWidth(text);
        double height = DrawingBuilder.PILL_HEIGHT;
        Box box =
                signs.room()
                        .beside(places, places.right(), width, height)
                        .map(at ->
                                drawing.pill(
                                        at.centreX(), at.centreY(), text, Ink.DANGER_TEXT, true))
                        .map(places::union)
                        .orElse(places);
        signs.sign(
                "lost-places", text, box, signs.meaning(Sign.LOST, Ink.DANGER_TEXT).at(from, to));
    }
}
