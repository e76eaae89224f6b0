package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeouts;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws the controller on the lane of the brokers, with the heartbeats that it gets and the
/// decision that it sends.
///
/// @param sent how far the phase's message has travelled, 0 to 1
record ControllerMarks(
        MarkShapes shapes,
        Stations stations,
        StageScene scene,
        ShownPhase shown,
        double sent,
        DrawingInput input) {

    /// How long a heartbeat is on its way in the picture, in the cluster's time.
    private static final long HEARTBEAT_MS = 500;

    private static final double BESIDE_LANE = 24;
    private static final double ARROW_MIN = 16;

    private static final Colour INK = Colour.TEXT;

    void draw() {
        Phase phase = shown.phase();
        int controller = phase.authority();
        int broker = shown.episode().broker();
        if (controller < 0) {
            return;
        }
        switch (phase.step()) {
            case BROKER_DIES, BROKER_PAUSES, BROKER_IS_CUT_OFF ->
                    controller(stations.of(controller), controller, controller != broker);
            case BROKER_STOPS ->
                    message("stop", broker, controller, say("broker %s wants to stop", broker));
            case NEW_CONTROLLER -> newController(controller);
            case NO_HEARTBEAT -> waitFor(broker, controller);
            case DECISION -> decision(phase, controller, broker);
            case IN_SYNC -> {
                if (phase.moves().getFirst().from() instanceof Subject.OfNode(int leader)) {
                    message("in-sync", leader, controller, say("broker %s is in sync", broker));
                }
            }
            default -> {}
        }
        if (phase.step() == Step.BROKER_STOPS || phase.step() == Step.IN_SYNC) {
            controller(stations.of(controller), controller, true);
        }
    }

    private void controller(Point at, int node, boolean works) {
        shapes.pill(
                "controller",
                at,
                stations.cards().containsKey(node) ? say("controller") : say("controller %s", node),
                works ? INK : Colour.DEAD_TEXT,
                true);
    }

    private void newController(int controller) {
        int former =
                shown.episode().phases().subList(0, shown.index()).reversed().stream()
                        .mapToInt(Phase::authority)
                        .filter(node -> node >= 0)
                        .findFirst()
                        .orElse(controller);
        List<Point> way = List.of(stations.of(former), stations.of(controller));
        shapes.line(way, INK, Shape.Dash.DOTTED);
        shapes.line(
                List.of(stations.of(controller), stations.edge(controller)), INK, Shape.Dash.SOLID);
        controller(Route.through(way).at(sent), controller, true);
    }

    private void waitFor(int broker, int controller) {
        for (int node : stations.cards().keySet()) {
            if (node != broker && input.snapshot().isUp(node)) {
                shapes.line(way(node, controller), INK, Shape.Dash.SOLID);
            }
        }
        for (Snapshot.Message each : input.snapshot().nodeMessages().reversed()) {
            long ageMs = input.nowMs() - each.atMs();
            if (ageMs >= HEARTBEAT_MS) {
                break;
            }
            if (RequestApi.of(each.api()) == RequestApi.BROKER_HEARTBEAT
                    && each.to() == controller
                    && each.fromNode() != controller
                    && each.fromNode() != broker
                    && stations.cards().containsKey(each.fromNode())) {
                double share = input.isStill() ? 0.5 : Math.max(0, (double) ageMs / HEARTBEAT_MS);
                shapes.heartbeat(
                        Long.toString(each.seq()),
                        Route.through(way(each.fromNode(), controller)).at(share),
                        Colour.GOOD);
            }
        }
        drawMissingHeartbeat(broker, false);
        controller(stations.of(controller), controller, true);
    }

    private List<Point> way(int from, int to) {
        return List.of(stations.edge(from), stations.of(from), stations.of(to));
    }

    /// Draws the ring of the missing heartbeat inside the silent broker, where no other broker's
    /// heartbeat passes.
    private void drawMissingHeartbeat(int broker, boolean hasRunOut) {
        Timeouts limits = input.snapshot().diagnostics().obstacles().timeouts();
        long sinceMs = Math.max(shown.episode().beganAtMs(), limits.controllerSinceMs());
        Point at = stations.inside(broker);
        shapes.line(
                List.of(at, stations.edge(broker), stations.of(broker)),
                Colour.DANGER,
                Shape.Dash.DASHED);
        shapes.missingHeartbeat(
                at,
                say("no heartbeat"),
                new Timeout(
                        Timeouts.Kind.BROKER_SESSION, sinceMs, limits.brokerSessionMs(), hasRunOut),
                input.nowMs());
    }

    private void decision(Phase phase, int controller, int broker) {
        Map<Integer, List<Move>> leaders = new TreeMap<>();
        for (Move move : phase.movesOfPartitions()) {
            if (move.to() instanceof Subject.OfNode(int node)) {
                leaders.computeIfAbsent(node, _ -> new ArrayList<>()).add(move);
            }
        }
        if (!shown.hasArrived()
                && shown.index() > 0
                && shown.episode().phases().get(shown.index() - 1).step() == Step.NO_HEARTBEAT) {
            drawMissingHeartbeat(broker, true);
        }
        if (!leaders.isEmpty()) {
            // All new leaders get an arrow, and share the label of the one in the middle.
            List<Integer> nodes = List.copyOf(leaders.keySet());
            int middle = nodes.get(nodes.size() / 2);
            String text =
                    decisionText(
                            middle,
                            leaders.values().stream().flatMap(List::stream).toList(),
                            nodes.size());
            nodes.stream()
                    .filter(node -> node != middle)
                    .forEach(node -> arrow(controller, node, text));
            message("decision", controller, middle, text);
        } else if (broker >= 0) {
            message(
                    "decision",
                    controller,
                    controller,
                    phase.movesOfPartitions().isEmpty()
                            ? say("broker %s is out", broker)
                            : say("no new leader"));
        }
        controller(stations.of(controller), controller, true);
    }

    private String decisionText(int leader, List<Move> moves, int leaders) {
        if (leaders > 1) {
            return say("%s partitions get new leaders", moves.size());
        }
        if (!scene.namesPartitions()) {
            return say("broker %s leads now", leader);
        }
        return moves.size() == 1
                ? say("broker %s leads %s", leader, moves.getFirst().partition())
                : say("broker %s leads %s more partitions", leader, moves.size());
    }

    /// Draws a message between two nodes. The message leaves the lane at its receiver, and stays
    /// there.
    private void message(String id, int from, int to, String text) {
        // The message travels beside the lane, so that it does not cover the controller.
        List<Point> way =
                Stream.of(stations.of(from), stations.of(to))
                        .map(at -> new Point(at.x(), at.y() - BESIDE_LANE))
                        .collect(Collectors.toCollection(ArrayList::new));
        way.add(endOf(to, text));
        arrow(from, to, text);
        shapes.pill(id, Route.through(way).at(sent), text, INK, false);
    }

    /// Draws the way of a message, up to the edge of its label at the receiver.
    private void arrow(int from, int to, String text) {
        Point inside = endOf(to, text);
        Box end = shapes.pillAt(inside, text);
        Point tip =
                stations.isBelow() || !stations.cards().containsKey(to)
                        ? new Point(inside.x(), end.bottom())
                        : new Point(end.right(), inside.y());
        shapes.arrow(List.of(stations.edge(from), stations.of(from), stations.of(to), tip), INK);
    }

    /// Where a message stops. On a narrow stage the controller reaches into the card, and the
    /// message stays clear of it.
    private Point endOf(int node, String text) {
        Point inside = stations.inside(node);
        if (stations.isBelow() || !stations.cards().containsKey(node)) {
            return inside;
        }
        double rightMax = shapes.pillAt(stations.of(node), say("controller")).x() - ARROW_MIN;
        double overlap = Math.max(0, shapes.pillAt(inside, text).right() - rightMax);
        return new Point(inside.x() - overlap, inside.y());
    }
}
