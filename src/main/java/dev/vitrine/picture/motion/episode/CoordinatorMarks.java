package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.MemberSession;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.stream.Stream;

/// Draws the coordinator of a group that rebalances, with the heartbeat that it misses and with its
/// decisions.
record CoordinatorMarks(
        MarkShapes shapes,
        Stations stations,
        Parties parties,
        StageScene scene,
        ShownPhase shown,
        DrawingInput input) {
    /// From the coordinator's mark up to what it decides.
    private static final double ABOVE = 28;

    /// The ring of a missing heartbeat stands this far from the end of the coordinator's mark.
    private static final double INSIDE = 10;

    private @Nullable GroupView group() {
        return input.snapshot().group(shown.episode().group());
    }

    private Colour colour() {
        GroupView group = group();
        return group == null ? Colour.TEXT : ClientColours.colour(group);
    }

    /// The coordinator's label on the stage at rest; empty if it has none.
    private Optional<Box> label() {
        return parties.first(each ->
                each.value() instanceof SignMeaning mark
                        && mark.sign() == Sign.GROUP_COORDINATOR
                        && mark.isAbout(shown.episode().subjects().getFirst())
                        && mark.isAbout(new Subject.OfNode(shown.phase().authority())));
    }

    /// Reserves the place of the coordinator's mark; empty if its broker is not on the stage.
    Optional<Box> takePill() {
        int node = shown.phase().authority();
        return stations.cards().containsKey(node)
                ? label().or(() ->
                        Optional.of(shapes.take(stations.inside(node), say("coordinator"))))
                : Optional.empty();
    }

    /// Draws a frame around the members that act in the phase. A card with a badge on its edge
    /// stands out already.
    void drawFrames() {
        Phase phase = shown.phase();
        Stream<Subject> members =
                phase.step() == Step.ASSIGNMENT
                        ? phase.moves().stream()
                                .flatMap(each -> Stream.ofNullable(each.to()))
                                .distinct()
                        : phase.actors().stream();
        members.filter(Subject.OfClient.class::isInstance)
                .flatMap(each -> parties.cardOf(each).stream())
                .filter(card ->
                        shapes.placer()
                                .taken()
                                .hasNoText(new Box(card.x(), card.y() - 1, card.width(), 1)))
                .forEach(card -> shapes.frame(card, colour()));
    }

    void draw(Box pill) {
        Point above = new Point(pill.centreX(), pill.centreY() - ABOVE);
        Subject actor = shown.phase().actors().stream().findFirst().orElse(null);
        if (shown.step() == Step.MEMBER_IS_MISSED) {
            drawMissingHeartbeat(new Point(pill.right() - INSIDE, above.y()));
        } else if (shown.step() == Step.MEMBER_IS_REMOVED
                && actor instanceof Subject.OfClient(String member)) {
            shapes.label("decision", above, say("removes %s", scene.nameOf(member)), colour());
        } else if (shown.step() == Step.PLANNING && actor instanceof Subject.OfNode) {
            shapes.label("decision", above, say("computes the assignment"), colour());
        }
        if (label().isPresent()) {
            shapes.frame(pill, colour());
            shapes.element("coordinator", say("coordinator"), pill);
        } else {
            shapes.pill("coordinator", pill, say("coordinator"), colour());
        }
    }

    private void drawMissingHeartbeat(Point at) {
        GroupView group = group();
        if (group != null) {
            group.members().stream()
                    .filter(each ->
                            shown.phase().actors().contains(new Subject.OfClient(each.clientId())))
                    .flatMap(each ->
                            new MemberSession(input.snapshot(), group, each).timeout().stream())
                    .findFirst()
                    .ifPresent(timeout ->
                            shapes.missingHeartbeat(
                                    at,
                                    shapes.stage(),
                                    say("no heartbeat"),
                                    timeout,
                                    input.nowMs()));
        }
    }
}
