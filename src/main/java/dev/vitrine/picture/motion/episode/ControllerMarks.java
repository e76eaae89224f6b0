package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.ArrowText;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeouts;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingInput;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Draws the controller on the lane of the brokers, with the heartbeat that it misses and with its
/// decision.
record ControllerMarks(MarkShapes shapes, Stations stations, ShownPhase shown, DrawingInput input) {
    private static final Set<Step> OF_CONTROLLER =
            EnumSet.of(
                    Step.BROKER_DIES,
                    Step.BROKER_PAUSES,
                    Step.BROKER_IS_CUT_OFF,
                    Step.BROKER_STOPS,
                    Step.NEW_CONTROLLER,
                    Step.NO_HEARTBEAT,
                    Step.DECISION,
                    Step.IN_SYNC,
                    Step.BROKER_RETURNS,
                    Step.MOVE_BEGINS);

    private int controller() {
        return shown.phase().authority();
    }

    private String name() {
        return stations.cards().containsKey(controller())
                ? say("controller")
                : say("controller %s", controller());
    }

    /// Reserves the place of the controller's mark; empty if the phase has none. A new controller
    /// gets it when the votes have arrived.
    Optional<Box> takePill() {
        boolean isElected = shown.step() != Step.NEW_CONTROLLER || shown.hasArrived();
        return controller() >= 0 && OF_CONTROLLER.contains(shown.step()) && isElected
                ? Optional.of(shapes.take(stations.belowPlug(controller()), name()))
                : Optional.empty();
    }

    void draw(Box pill) {
        boolean hasWaited =
                shown.index() > 0
                        && shown.episode().phases().get(shown.index() - 1).step()
                                == Step.NO_HEARTBEAT;
        if (shown.step() == Step.NO_HEARTBEAT) {
            drawMissingHeartbeat(false);
        } else if (shown.step() == Step.DECISION && shown.turn().arrows().isEmpty()) {
            if (hasWaited && !shown.hasArrived()) {
                drawMissingHeartbeat(true);
            }
            drawDecision();
        }
        boolean hasFailed =
                shown.index() == 0
                        && shown.episode().kind() == Episode.Kind.FAILOVER
                        && shown.step() != Step.BROKER_STOPS
                        && controller() == shown.episode().broker();
        shapes.pill("controller", pill, name(), hasFailed ? Colour.DEAD_TEXT : Colour.TEXT);
    }

    /// Draws the ring of the missing heartbeat inside the silent broker, where no other broker's
    /// heartbeat passes.
    private void drawMissingHeartbeat(boolean hasRunOut) {
        Timeouts limits = input.snapshot().diagnostics().obstacles().timeouts();
        long sinceMs = Math.max(shown.episode().beganAtMs(), limits.controllerSinceMs());
        shapes.missingHeartbeat(
                stations.inside(shown.episode().broker()),
                stations.withLane(shown.episode().broker()).orElse(shapes.stage()),
                say("no heartbeat"),
                new Timeout(
                        Timeouts.Kind.BROKER_SESSION, sinceMs, limits.brokerSessionMs(), hasRunOut),
                input.nowMs());
    }

    /// No other broker fetches the decision, so it stands at the controller.
    private void drawDecision() {
        Arrow.Content content =
                shown.phase().movesOfPartitions().stream()
                        .map(move ->
                                Arrow.Content.of(
                                        move.subject(),
                                        move.to() instanceof Subject.OfNode(int node)
                                                ? node
                                                : Arrow.Content.NOBODY))
                        .reduce(Arrow.Content::and)
                        .orElse(Arrow.Content.NONE);
        shapes.label(
                "decision",
                stations.inside(controller()),
                say(ArrowText.of(Arrow.Kind.DECISION, content)),
                Colour.TEXT);
    }
}
