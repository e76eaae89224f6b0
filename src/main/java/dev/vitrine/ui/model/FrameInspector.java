package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.FrameText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Describes a held or delayed frame.
///
/// @param faults the active faults
record FrameInspector(Snapshot snapshot, long nowMs, List<Fault> faults) {
    @Nullable Inspection of(long number) {
        Held frame = snapshot.traffic().frame(number);
        if (frame == null) {
            return null;
        }
        List<Detail> details = new ArrayList<>();
        details.add(
                Detail.of(
                        "API", FrameText.api(frame), say(frame.isAnswer() ? "answer" : "request")));
        details.add(Detail.of(say("From"), FrameText.from(frame)));
        details.add(
                Detail.of(
                        say("To"),
                        FrameText.to(frame),
                        frame.toController() ? say("controller listener") : ""));
        details.add(Detail.of(say("Size"), NumberFormats.grouped(frame.bytes()), say("bytes")));
        details.add(
                Detail.of(
                        say("Waiting for"),
                        NumberFormats.duration(nowMs - frame.sinceMs()),
                        say("at broker %s", frame.node())));
        details.add(
                frame.isHeld()
                        ? Detail.of(say("Until"), say("you deliver it"))
                        : Detail.of(
                                say("Until"),
                                say("in %s", NumberFormats.duration(frame.untilMs() - nowMs))));
        details.add(new Detail(say("Why"), why(frame), "", Severity.WARNING));
        String behind = FrameText.waitsBehind(frame, snapshot.traffic());
        if (!behind.isEmpty()) {
            details.add(new Detail(say("Order"), behind, "", Severity.WARNING));
        }
        return new Inspection(say("frame"), FrameText.title(frame), details, null, List.of());
    }

    private String why(Held frame) {
        Fault cause = cause(frame);
        if (cause != null) {
            return say(FaultText.in(snapshot).of(cause));
        }
        if (snapshot.traffic().paused() && frame.isHeld()) {
            return say("time is paused");
        }
        if (snapshot.traffic().first(frame) != null) {
            return say("earlier frames on this connection wait");
        }
        return say(frame.isHeld() ? "unknown" : "you delayed it, or time is slowed down");
    }

    /// The active fault that stops the frame; null for none.
    private @Nullable Fault cause(Held frame) {
        for (Fault fault : faults) {
            boolean keepsIt =
                    switch (fault) {
                        case Fault.Hold(Route route) ->
                                frame.isHeld()
                                        && (route.to().isClient()
                                                ? covers(
                                                        route,
                                                        frame,
                                                        frame.sender(),
                                                        frame.receiver())
                                                : covers(
                                                        route,
                                                        frame,
                                                        frame.asker(),
                                                        frame.asked()));
                        case Fault.Delay(Route route, int _, int _) ->
                                !frame.isHeld()
                                        && covers(route, frame, frame.sender(), frame.receiver());
                        case Fault.Cut _,
                                Fault.Drop _,
                                Fault.Fail _,
                                Fault.Heal _,
                                Fault.Release _,
                                Fault.OfNode _,
                                Fault.OfFrame _ ->
                                false;
                    };
            if (keepsIt) {
                return fault;
            }
        }
        return null;
    }

    private static boolean covers(Route route, Held frame, LinkEnd from, LinkEnd to) {
        return route.covers(
                frame.apiKey(),
                named(from, route.from(), frame),
                named(to, route.to(), frame),
                frame.toController());
    }

    /// Returns `wanted` for a client without a name, so that the client matches the fault. A new
    /// client has no name until its first request is read, and that request may be held.
    private static LinkEnd named(LinkEnd end, LinkEnd wanted, Held frame) {
        return end.isClient() && frame.client().isEmpty() && wanted.isClient() ? wanted : end;
    }
}
