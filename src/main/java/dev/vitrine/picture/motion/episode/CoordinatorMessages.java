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
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// Draws the coordinator of a group that rebalances, and the messages between it and the members.
///
/// @param elements the elements of the stage, without animation
/// @param sent how far the phase's message has travelled, 0 to 1
record CoordinatorMessages(
        MarkShapes shapes,
        Stations stations,
        StageScene scene,
        List<DrawnElement> elements,
        ShownPhase shown,
        double sent,
        DrawingInput input) {

    /// From the lower edge of a group's column to the lane.
    private static final double BELOW = 14;

    /// From the top of a group's frame to its name.
    private static final double TITLE = 20;

    void draw() {
        Phase phase = shown.phase();
        GroupView group = input.snapshot().group(shown.episode().group());
        List<Box> members = cardsOf(membersOf(phase));
        Box frame =
                elements.stream()
                        .filter(each ->
                                each.role() == DrawnElement.Role.GROUP
                                        && new Subject.OfGroup(shown.episode().group())
                                                .equals(each.subject()))
                        .map(DrawnElement::bounds)
                        .findFirst()
                        .orElse(members.isEmpty() ? null : members.getFirst());
        if (frame == null
                || !stations.cards().containsKey(phase.authority())
                || phase.step() == Step.READING) {
            return;
        }
        Colour colour = group == null ? Colour.TEXT : ClientColours.colour(group);
        Point coordinator =
                elements.stream()
                        .filter(each ->
                                each.value() instanceof SignMeaning mark
                                        && mark.sign() == Sign.GROUP_COORDINATOR
                                        && mark.isAbout(shown.episode().subjects().getFirst()))
                        .map(each -> new Point(each.bounds().centreX(), each.bounds().centreY()))
                        .findFirst()
                        .orElse(stations.inside(phase.authority()));
        List<Point> toGroup = way(shapes.pillAt(coordinator, say("coordinator")), frame);
        members.forEach(card -> shapes.frame(card, colour));
        switch (phase.step()) {
            case MEMBER_JOINS, MEMBER_REJOINS -> message(toGroup.reversed(), say("join"), colour);
            case MEMBER_LEAVES -> message(toGroup.reversed(), say("leave"), colour);
            case MEMBER_IS_MISSED -> waitFor(group, toGroup);
            case MEMBER_IS_REMOVED -> message(toGroup, say("removed"), colour);
            case REVOCATION -> message(toGroup, say("give up partitions"), colour);
            case ASSIGNMENT -> message(toGroup, assignment(phase), colour);
            default -> {}
        }
        shapes.pill("coordinator", coordinator, say("coordinator"), colour, true);
    }

    /// The label of the assignment message. It names a member in the classic protocol, where the
    /// coordinator only forwards the assignment that this member has computed.
    private String assignment(Phase phase) {
        return !phase.moves().isEmpty()
                        && phase.actors().getFirst() instanceof Subject.OfClient(String member)
                ? say("assignment by %s", scene.nameOf(member))
                : say("assignment");
    }

    /// The members that send or get the phase's message.
    private List<Subject> membersOf(Phase phase) {
        return phase.step() == Step.ASSIGNMENT
                ? phase.moves().stream()
                        .flatMap(each -> Stream.ofNullable(each.to()))
                        .distinct()
                        .toList()
                : phase.actors();
    }

    private List<Box> cardsOf(List<Subject> clients) {
        return elements.stream()
                .filter(each ->
                        each.value() instanceof SignMeaning meaning
                                && meaning.isThing()
                                && (each.role() == DrawnElement.Role.MEMBER
                                        || each.role() == DrawnElement.Role.CLIENT)
                                && clients.stream().anyMatch(meaning::isAbout))
                .map(DrawnElement::bounds)
                .toList();
    }

    /// The route from the coordinator to the group, with two corners.
    private List<Point> way(Box coordinator, Box group) {
        if (stations.isBelow() && group.y() < stations.lane()) {
            double y =
                    Math.max(
                            stations.lane(),
                            Math.min(group.bottom() + BELOW, shapes.stage().bottom() - BELOW));
            return List.of(
                    new Point(coordinator.centreX(), coordinator.bottom()),
                    new Point(coordinator.centreX(), y),
                    new Point(group.centreX(), y),
                    new Point(group.centreX(), group.bottom()));
        }
        double x = stations.isBelow() ? coordinator.right() + BELOW : stations.lane();
        return List.of(
                new Point(coordinator.right(), coordinator.centreY()),
                new Point(x, coordinator.centreY()),
                new Point(x, group.y() + TITLE),
                new Point(group.x(), group.y() + TITLE));
    }

    /// Draws an arrow and a travelling message. The message stops before the last corner, so that
    /// the arrowhead stays visible.
    private void message(List<Point> way, String text, Colour colour) {
        shapes.arrow(way, colour);
        // In the card layout, keep the message left of the group.
        double right =
                stations.isBelow()
                        ? shapes.stage().right()
                        : Math.max(way.getFirst().x(), way.getLast().x()) - 2;
        MarkShapes within =
                new MarkShapes(shapes.drawing(), new Box(0, 0, right, shapes.stage().height()));
        Point corner = way.get(2);
        Box size = shapes.pillAt(corner, text);
        Point first = way.get(1);
        double back =
                Math.min(
                        Math.hypot(corner.x() - first.x(), corner.y() - first.y()),
                        (stations.isBelow() ? size.width() : size.height()) / 2 + BELOW);
        Point rest =
                new Point(
                        corner.x() - Math.signum(corner.x() - first.x()) * back,
                        corner.y() - Math.signum(corner.y() - first.y()) * back);
        within.pill(
                "message",
                Route.through(List.of(way.getFirst(), first, rest)).at(sent),
                text,
                colour,
                false);
    }

    private void waitFor(@Nullable GroupView group, List<Point> way) {
        shapes.line(way, Colour.DANGER, Shape.Dash.DASHED);
        if (group != null) {
            group.members().stream()
                    .filter(each ->
                            shown.phase().actors().contains(new Subject.OfClient(each.clientId())))
                    .flatMap(each ->
                            new MemberSession(input.snapshot(), group, each).timeout().stream())
                    .findFirst()
                    .ifPresent(timeout ->
                            shapes.missingHeartbeat(
                                    way.get(2), say("no heartbeat"), timeout, input.nowMs()));
        }
    }
}
