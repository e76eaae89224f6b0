package dev.vitrine.picture.motion.records;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.Message;
import dev.vitrine.projection.snapshot.Snapshot.Outcome;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Draws requests in flight as dots on the wires.
///
/// Each dot is a request that a node received. It starts when the node received it; the records for
/// a consumer come back when the node responded. At most [#DOTS_MAX] dots move at a time. Above
/// that only every second, fourth … request is shown, and the stage says that they are sampled.
public record RequestDots(Routes routes, StageContent content, Highlight highlight) {
    static final int DOTS_MAX = 7;
    private static final double DOT = 4.5;
    private static final double HALO = 8;
    private static final Set<RequestApi> FETCHES =
            Set.of(RequestApi.FETCH, RequestApi.SHARE_FETCH, RequestApi.OFFSET_FETCH);

    /// A request at a point of its wire.
    private record Moving(Message message, Route wire, double at, boolean back) {}

    /// @return whether some requests are not shown
    public boolean draw(DrawingBuilder drawing, DrawingInput input) {
        if (input.travelMs() <= 0) {
            return false;
        }
        List<Moving> moving = new ArrayList<>();
        Map<Route, Message> waiting = new LinkedHashMap<>();
        for (Message message : input.snapshot().messages()) {
            follow(message, input, moving, waiting);
        }
        waiting.forEach((wire, message) -> ring(drawing, wire, message));
        int every = 1;
        while (count(moving, every) > DOTS_MAX) {
            every *= 2;
        }
        for (Moving each : moving) {
            if (each.message().seq() % every == 0) {
                dot(drawing, each);
            }
        }
        return every > 1;
    }

    private static long count(List<Moving> moving, int every) {
        return moving.stream().filter(each -> each.message().seq() % every == 0).count();
    }

    private void follow(
            Message message, DrawingInput input, List<Moving> moving, Map<Route, Message> waiting) {
        long lastMs = Math.max(message.atMs(), message.endedAtMs());
        if (message.outcome() != Outcome.WAITING && input.nowMs() - lastMs >= input.travelMs()) {
            // Most requests of a snapshot are over, and a route takes time to find.
            return;
        }
        boolean reads = FETCHES.contains(RequestApi.of(message.api()));
        Route wire = routes.ofRequest(message);
        if (wire == null) {
            return;
        }
        boolean leftward = routes.isFromLeft(message);
        if (!reads || leftward) {
            double out = (input.nowMs() - message.atMs()) / input.travelMs();
            if (out >= 0 && out < 1) {
                moving.add(new Moving(message, wire, out, !leftward));
            } else if (message.outcome() == Outcome.WAITING && leftward && out >= 1) {
                waiting.putIfAbsent(wire, message);
            }
        }
        boolean answers = reads || message.isError();
        if (answers && message.outcome() == Outcome.ANSWERED) {
            double back = (input.nowMs() - message.endedAtMs()) / input.travelMs();
            if (back >= 0 && back < 1 && (message.isError() || message.recordBytes() > 0)) {
                moving.add(new Moving(message, wire, back, leftward));
            }
        }
    }

    private void dot(DrawingBuilder drawing, Moving each) {
        double along = each.back() ? 1 - each.at() : each.at();
        Message message = each.message();
        boolean failed =
                message.outcome() == Outcome.ANSWERED
                        && message.isError()
                        && each.back() == routes.isFromLeft(message);
        Ink ink = failed ? Ink.DANGER : ink(message);
        Route.Point at = each.wire().at(along);
        double x = at.x();
        double y = at.y();
        Tint halo = highlight.is(message) ? Tint.of(Ink.ACCENT) : Tint.mix(ink, 0.28, Ink.STAGE);
        drawing.add(new Shape.Dot(x, y, DOT, Tint.of(ink), halo, HALO));
        element(drawing, message, x, y);
    }

    /// The colour of its partition; grey for none or several.
    private Ink ink(Message message) {
        return message.about().size() == 1
                ? Ink.hue(content.hue(message.about().getFirst()))
                : Ink.FAINT;
    }

    private void ring(DrawingBuilder drawing, Route wire, Message message) {
        Ink ink = ink(message);
        Route.Point end = wire.at(1);
        double x = end.x() - 9;
        drawing.add(new Shape.Ring(x, end.y(), DOT, 1.6, Tint.of(ink), Tint.of(Ink.STAGE)));
        element(drawing, message, x, end.y());
    }

    private static void element(DrawingBuilder drawing, Message message, double x, double y) {
        String outcome =
                switch (message.outcome()) {
                    case WAITING -> say("waiting at broker %s", message.to());
                    case ANSWERED -> message.isError() ? say(message.errorName()) : say("answered");
                    case UNANSWERED -> say("received, needs no response");
                    case CUT -> say("connection lost");
                };
        drawing.add(
                new DrawnElement(
                        "message-" + message.seq(),
                        DrawnElement.Role.MESSAGE,
                        message.api(),
                        message.outcome().name(),
                        say(
                                        "%s from %s to broker %s",
                                        message.api(),
                                        FrameText.sender(message.from(), message.fromNode()),
                                        message.to())
                                + (message.subject().isEmpty() ? "" : "\n" + message.subject())
                                + "\n"
                                + outcome,
                        new Box(x - HALO, y - HALO, 2 * HALO, 2 * HALO),
                        new Subject.OfMessage(message.seq())));
    }
}
