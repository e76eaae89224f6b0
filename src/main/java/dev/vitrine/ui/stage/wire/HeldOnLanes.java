package dev.vitrine.ui.stage.wire;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Delivery;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.TakenPlaces;
import dev.vitrine.ui.grid.GridWires;
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.stage.content.Exchange;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.part.RecordStrip;
import dev.vitrine.ui.theme.Palette;

import java.util.List;

/// Draws the records that a fault holds in the grid: on the lane of their row, before a barrier.
public record HeldOnLanes(
        DrawingBuilder drawing, StageContent content, GridWires wires, TakenPlaces taken) {
    private static final double AIR = 10;

    public void draw(Palette palette) {
        for (Exchange each : Exchange.of(content)) {
            TopicPartition id = new TopicPartition(each.producer().topic(), 0);
            Box lane = wires.entrance(id, RecordStrip.HEIGHT);
            if (lane == null
                    || !each.kind().stopsRequest()
                    || each.kind().isBroken()
                    || !each.showsRecords(content)) {
                continue;
            }
            Delivery delivery = each.producer().delivery();
            List<String> names = delivery.first().stream().map(RecordText::onCell).toList();
            double barX = lane.right() - AIR;
            RecordStrip strip =
                    RecordStrip.of(drawing, names, delivery.records(), lane.width() - AIR);
            double x = barX - AIR / 2 - strip.width();
            if (x >= lane.x() - AIR && taken.hasNoText(lane)) {
                strip.draw(drawing, palette, x, lane.centreY(), content.hue(id), true);
                LineMarks.bar(
                        drawing,
                        LineMarks.barAt(barX, lane.centreY(), lane.height() + AIR),
                        each.barrierInk());
            }
        }
    }
}
