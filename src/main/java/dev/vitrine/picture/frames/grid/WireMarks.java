package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.frames.wires.LineMarks;
import dev.vitrine.picture.scene.ClientTraffic;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Placer;

import java.util.List;

/// Draws what stops the traffic on a client's wire: a bar for a cut, and a refusal that has come
/// back.
record WireMarks(StageScene scene, GridFrame frame, DrawingBuilder drawing, Placer placer) {
    /// The height of a bar.
    static final double BAR = 16;

    private static final double HEAD = 6;

    void cut(double x, double y) {
        LineMarks.bar(drawing, LineMarks.barAt(x, y, BAR), Ink.DANGER);
    }

    /// Describes where a wire meets its broker.
    void end(ClientTraffic.Wire wire, Route.Point at) {
        if (scene.isExplored()) {
            drawing.add(
                    new DrawnElement(
                                    (wire.writes() ? "sends-" : "fetches-")
                                            + wire.client()
                                            + "-"
                                            + wire.id(),
                                    DrawnElement.Role.SIGN,
                                    say("broker %s", wire.node()),
                                    "",
                                    "",
                                    Box.around(at.x(), at.y(), at.x(), at.y(), 1))
                            .with(wire));
        }
    }

    /// A refusal stands at the start of the row. Beside the first broker it would seem to come from
    /// there.
    void ofProducers(GridRow row, List<ClientTraffic.Wire> wires) {
        TopicPartition id = row.partition().id();
        // In a lesson the last answer stays until the next send.
        boolean isRefused =
                wires.stream().anyMatch(ClientTraffic.Wire::isRefused)
                        || (row.isLarge()
                                && Exchange.of(scene).stream()
                                        .anyMatch(each ->
                                                each.kind() == Exchange.Kind.REFUSED
                                                        && each.partitions().equals(List.of(id))));
        if (!isRefused) {
            return;
        }
        double x = frame.busX() + 2;
        double y = row.laneIn();
        drawing.add(
                new Shape.Path(
                        List.of(x + HEAD, x, x + HEAD),
                        List.of(y - HEAD, y, y + HEAD),
                        3,
                        Tint.of(Ink.DANGER),
                        Shape.Dash.SOLID));
        String text = say("refused");
        Box pill =
                new Box(
                        x + HEAD + 3,
                        y - DrawingBuilder.PILL_HEIGHT / 2,
                        drawing.pillWidth(text),
                        DrawingBuilder.PILL_HEIGHT);
        if (row.isLarge()
                && pill.right() <= frame.allBrokers().x()
                && placer.taken().hasNoText(pill)) {
            drawing.pill(pill.centreX(), y, text, Ink.DANGER_TEXT, true);
        }
    }
}
