package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.theme.Palette;

import java.util.ArrayList;
import java.util.List;

/// Draws the signs on the lines between clients and brokers: an [ExchangeLane] for each unusual
/// request of a producer, the [AnswerNote] of the other producers, and [RequestBarriers].
final class LineSigns {
    private LineSigns() {}

    /// @param lines as they were drawn
    /// @param ways the records on their way
    static void draw(
            DrawingBuilder drawing,
            Palette palette,
            StageContent content,
            LinkLines lines,
            List<RecordFlow.Way> ways) {
        if (content.options().showsInternals()) {
            return;
        }
        List<Box> taken = new ArrayList<>();
        for (ExchangeLanes.Placed each : lines.lanes()) {
            taken.add(each.lane().draw(drawing, palette, each.y()));
        }
        new RequestBarriers(drawing, content, lines, taken).draw();
        for (ClientView client : content.left()) {
            boolean hasLane =
                    lines.lanes().stream()
                            .map(each -> each.lane().exchange().producer().name())
                            .anyMatch(client.name()::equals);
            boolean isMoving = ways.stream().anyMatch(way -> way.client().equals(client.name()));
            if (!hasLane && !isMoving) {
                AnswerNote.draw(drawing, content, client, lines, taken);
            }
        }
    }
}
