package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.frames.wires.LineMarks;
import dev.vitrine.picture.scene.ClientTraffic;
import dev.vitrine.picture.scene.ErrorLook;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.signs.Placer;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Draws the marks on a client's wire: a bar for a cut connection, and an arrowhead with a label
/// for an error response.
///
/// @param written the errors that have a label already, each with its topic. Further rows get only
///   the arrowhead
record WireMarks(
        StageScene scene,
        GridFrame frame,
        DrawingBuilder drawing,
        Placer placer,
        Set<String> written) {
    /// The height of a bar.
    static final double BAR = 16;

    private static final double HEAD = 6;

    void cut(double x, double y) {
        LineMarks.bar(drawing, LineMarks.barAt(x, y, BAR), Colour.DANGER);
    }

    /// In free play, adds an element at the point where a wire meets its broker.
    void end(ClientTraffic.Wire wire, Route.Point at) {
        if (scene.has(Feature.LINKS)) {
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

    /// Draws the producers' error at the start of the row. Beside the first broker, the error would
    /// seem to come from that broker.
    void ofProducers(GridRow row, List<ClientTraffic.Wire> wires) {
        ErrorLook error = errorOf(row, wires);
        if (error == null) {
            return;
        }
        double x = frame.busX() + 2;
        double y = row.laneIn();
        drawing.add(
                new Shape.Path(
                        List.of(x + HEAD, x, x + HEAD),
                        List.of(y - HEAD, y, y + HEAD),
                        3,
                        Paint.of(error.lineColour()),
                        Shape.Dash.SOLID));
        String text = error.word();
        Box pill =
                new Box(
                        x + HEAD + 3,
                        y - DrawingBuilder.PILL_HEIGHT / 2,
                        drawing.pillWidth(text),
                        DrawingBuilder.PILL_HEIGHT);
        if (row.isLarge()
                && pill.right() <= frame.allBrokers().x()
                && placer.taken().hasNoText(pill)
                && written.add(row.partition().id().topic() + " " + text)) {
            try (var _ = drawing.as(ShapeKey.ofRow("refusal", row.partition().id()))) {
                drawing.pill(pill.centreX(), y, text, error.textColour(), true);
            }
        }
    }

    /// The error to show for a row, or null. In a lesson the last error stays until the next send.
    /// A refusal takes precedence.
    private @Nullable ErrorLook errorOf(GridRow row, List<ClientTraffic.Wire> wires) {
        List<TopicPartition> about = List.of(row.partition().id());
        List<Exchange> last = row.isLarge() ? Exchange.of(scene) : List.of();
        return Stream.concat(
                        wires.stream().flatMap(wire -> Stream.ofNullable(wire.error())),
                        last.stream()
                                .filter(each ->
                                        each.kind() == Exchange.Kind.REFUSED
                                                || each.kind() == Exchange.Kind.UNCONFIRMED)
                                .filter(each -> each.partitions().equals(about))
                                .map(each -> ErrorLook.of(each.attempt().error())))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
