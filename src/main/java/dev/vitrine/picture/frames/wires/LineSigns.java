package dev.vitrine.picture.frames.wires;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.rules.UsualAnswer;

import java.util.List;

/// Draws the signs on the lines between clients and brokers: an [ExchangeLane] for each unusual
/// request of a producer, the [AnswerNote] of the other producers, and [RequestBarriers].
public final class LineSigns {
    private LineSigns() {}

    /// @param lines the wires, drawn already
    public static void draw(
            DrawingBuilder drawing,
            Palette palette,
            StageScene scene,
            LinkLines lines,
            TakenPlaces taken) {
        if (scene.has(Feature.EACH_LINK)) {
            return;
        }
        for (var each : lines.lanes()) {
            try (var _ =
                    drawing.as(ShapeKey.of("lane-" + each.lane().exchange().producer().name()))) {
                each.lane().draw(drawing, palette, each.y(), taken);
            }
        }
        try (var _ = drawing.as(ShapeKey.of("barriers"))) {
            new RequestBarriers(drawing, scene, lines, taken).draw();
        }
        for (ClientView client : scene.left()) {
            List<Shape.Wire> wires = lines.ofProducer(client.name());
            boolean hasLane =
                    lines.lanes().stream()
                            .map(each -> each.lane().exchange().producer().name())
                            .anyMatch(client.name()::equals);
            if (!hasLane && !wires.isEmpty()) {
                UsualAnswer.of(scene, client)
                        .ifPresent(note ->
                                AnswerNote.draw(
                                        drawing, note, wires.getFirst(), lines.leftGap(), taken));
            }
        }
    }
}
