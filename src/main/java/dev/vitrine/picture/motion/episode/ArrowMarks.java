package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.ArrowText;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Draws the recorded messages of a phase. A request has a solid line, and an answer a dashed one.
record ArrowMarks(
        MarkShapes shapes, Ways ways, StageScene scene, ShownPhase shown, DrawingInput input) {
    /// How long a heartbeat is on its way in the picture, in the cluster's time.
    private static final long HEARTBEAT_MS = 500;

    /// A line has its full length after this share of its turn, so that its end can be seen.
    private static final double GROWING = 0.7;

    private record Line(Arrow arrow, List<Point> way) {}

    void draw() {
        drawHeartbeats(lines(shown.phase().arrows(Arrow.Kind.HEARTBEAT)));
        drawFailed(
                lines(
                        shown.phase().arrows().stream()
                                .filter(each -> each.kind().form() == Arrow.Form.FAILED)
                                .toList()));
        ShownPhase.Turn turn = shown.turn();
        List<Line> lines = lines(turn.arrows());
        double share =
                input.isStill()
                        ? 1
                        : (1 - Math.cos(Math.PI * Math.min(1, turn.share() / GROWING))) / 2;
        for (Line line : lines) {
            shapes.arrow(
                    MarkShapes.beginningOf(line.way, share),
                    Colour.ACCENT,
                    line.arrow.kind().form() == Arrow.Form.ANSWER
                            ? Shape.Dash.DASHED
                            : Shape.Dash.SOLID);
            shapes.element(idOf(line.arrow), words(List.of(line)), line.way);
        }
        label("message", lines, Colour.ACCENT);
    }

    /// The arrows that the stage has room for. Only a failed request ends at a dead party.
    private List<Line> lines(List<Arrow> arrows) {
        List<Line> lines = new ArrayList<>();
        for (Arrow arrow : arrows) {
            if (arrow.kind().form() == Arrow.Form.FAILED || isThere(arrow.to())) {
                ways.of(arrow, lines.size()).ifPresent(way -> lines.add(new Line(arrow, way)));
            }
        }
        return lines;
    }

    private boolean isThere(Subject party) {
        return switch (party) {
            case Subject.OfNode(int node) -> input.snapshot().isUp(node);
            case Subject.OfClient(String name) ->
                    Stream.ofNullable(input.snapshot().client(name)).anyMatch(ClientView::isHere);
            default -> false;
        };
    }

    private static String idOf(Arrow arrow) {
        return "arrow-" + arrow.kind() + "-" + nameOf(arrow.from()) + "-" + nameOf(arrow.to());
    }

    private static String nameOf(Subject party) {
        return party instanceof Subject.OfNode(int node)
                ? Integer.toString(node)
                : ((Subject.OfClient) party).client();
    }

    private String words(List<Line> lines) {
        return say(scene.names().in(ArrowText.of(lines.stream().map(Line::arrow).toList())));
    }

    /// Messages of one kind share the label of the one in the middle.
    private void label(String id, List<Line> lines, Colour colour) {
        if (!lines.isEmpty()) {
            Line middle = lines.get((lines.size() - 1) / 2);
            String text = words(lines);
            lines.forEach(line -> shapes.keepEndOf(line.way));
            shapes.label(
                    id,
                    ways.labelAt(
                            middle.arrow, middle.way, shapes.pillAt(middle.way.getFirst(), text)),
                    text,
                    colour);
        }
    }

    private void drawFailed(List<Line> lines) {
        if (!shown.hasArrived()) {
            return;
        }
        for (Line line : lines) {
            shapes.failed(line.way);
            shapes.element(idOf(line.arrow), words(List.of(line)), line.way);
        }
        lines.stream()
                .map(Line::arrow)
                .map(Arrow::kind)
                .min(Comparator.naturalOrder())
                .ifPresent(kind ->
                        label(
                                "failed",
                                lines.stream().filter(each -> each.arrow.kind() == kind).toList(),
                                Colour.DANGER_TEXT));
    }

    /// Each recorded heartbeat travels by itself.
    private void drawHeartbeats(List<Line> lines) {
        lines.forEach(line -> shapes.line(line.way, Colour.TEXT, Shape.Dash.SOLID));
        for (Snapshot.Message each :
                lines.isEmpty()
                        ? List.<Snapshot.Message>of()
                        : input.snapshot().nodeMessages().reversed()) {
            long ageMs = input.nowMs() - each.atMs();
            if (ageMs >= HEARTBEAT_MS) {
                break;
            }
            double share = input.isStill() ? 0.5 : Math.max(0, (double) ageMs / HEARTBEAT_MS);
            lines.stream()
                    .filter(line ->
                            each.api().equals(line.arrow.api())
                                    && line.arrow.from().equals(new Subject.OfNode(each.fromNode()))
                                    && line.arrow.to().equals(new Subject.OfNode(each.to())))
                    .forEach(line ->
                            shapes.heartbeat(
                                    Long.toString(each.seq()),
                                    Route.through(line.way).at(share),
                                    Colour.GOOD));
        }
    }
}
