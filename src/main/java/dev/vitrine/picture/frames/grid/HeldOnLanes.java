package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.picture.frames.parts.RecordStrip;
import dev.vitrine.picture.frames.wires.LineMarks;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.Collections;
import java.util.List;

/// Draws the records and answers that a fault holds in the grid: on the lane of their row, before a
/// barrier.
public record HeldOnLanes(
        DrawingBuilder drawing, StageScene scene, GridWires wires, TakenPlaces taken) {
    private static final double SPACING = 10;

    public void draw(Palette palette) {
        for (Exchange each : Exchange.of(scene)) {
            TopicPartition id =
                    each.partitions().size() == 1
                            ? each.partitions().getFirst()
                            : new TopicPartition(each.producer().topic(), 0);
            Box lane = wires.entrance(id, RecordStrip.HEIGHT);
            if (lane != null
                    && each.kind() == Exchange.Kind.ANSWER_HELD
                    && each.partitions().equals(List.of(id))) {
                try (var _ = drawing.as(ShapeKey.ofRow("held-answer", id))) {
                    answer(each, lane);
                }
            }
            if (lane == null
                    || !each.kind().stopsRequest()
                    || each.kind().isBroken()
                    || !each.showsRecords(scene)) {
                continue;
            }
            Delivery delivery = each.producer().delivery();
            List<String> names = delivery.first().stream().map(RecordText::onCell).toList();
            double barX = lane.right() - SPACING;
            RecordStrip strip =
                    each.holdsBatches(scene)
                            ? RecordStrip.of(
                                    drawing,
                                    Collections.nCopies(RecordStrip.CELLS_MAX, say("batch")),
                                    each.held(),
                                    lane.width() - SPACING)
                            : RecordStrip.of(
                                    drawing, names, delivery.records(), lane.width() - SPACING);
            double x = barX - SPACING / 2 - strip.width();
            if (x >= lane.x() - SPACING && taken.hasNoText(lane)) {
                try (var _ = drawing.as(ShapeKey.ofRow("held", id))) {
                    strip.draw(drawing, palette, x, lane.centreY(), scene.hue(id), true);
                }
                LineMarks.bar(
                        drawing,
                        LineMarks.barAt(barX, lane.centreY(), lane.height() + SPACING),
                        each.barrierColour());
            }
        }
    }

    /// Draws a held answer, which comes from the right, with the barrier at its left.
    private void answer(Exchange exchange, Box lane) {
        String word = exchange.answer(scene);
        String text = "← " + word;
        double width = drawing.pillWidth(text);
        double left = lane.right() - width - SPACING;
        if (!word.isEmpty()
                && width + SPACING + SPACING / 2 <= lane.width()
                && taken.hasNoText(lane)) {
            drawing.pill(left + width / 2, lane.centreY(), text, exchange.answerColour(), true);
            LineMarks.bar(
                    drawing,
                    LineMarks.barAt(left - SPACING / 2, lane.centreY(), lane.height()),
                    exchange.barrierColour());
        }
    }
}
