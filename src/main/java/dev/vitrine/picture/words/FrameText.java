package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.picture.shapes.NumberFormats;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/// Describes a held or delayed frame as text.
public final class FrameText {
    private static final int VERSION_TO = 4;

    private FrameText() {}

    /// `PRODUCE #17`, `answer to FETCH #18`.
    public static String title(Held frame) {
        return say(frame.isAnswer() ? "answer to %s #%s" : "%s #%s", api(frame), frame.frame());
    }

    public static String api(Held frame) {
        return Fault.apiName(frame.apiKey());
    }

    /// One line: `PRODUCE #17, checkout → broker 2, 212 bytes`.
    public static String line(Held frame) {
        return say(
                "%s, %s → %s, %s bytes",
                title(frame), from(frame), to(frame), NumberFormats.grouped(frame.bytes()));
    }

    /// Several lines for a tooltip.
    public static String tip(Held frame, FrameTraffic traffic, long nowMs) {
        return line(frame) + "\n" + state(frame, nowMs) + behind(frame, traffic);
    }

    private static String state(Held frame, long nowMs) {
        String waits =
                say("waiting for %s", NumberFormats.duration(Math.max(0, nowMs - frame.sinceMs())));
        return frame.isHeld()
                ? say("held, %s", waits)
                : say(
                        "delayed, %s, continues in %s",
                        waits, NumberFormats.duration(Math.max(0, frame.untilMs() - nowMs)));
    }

    /// The frame's state without times: `answer #18 is held at broker 2`.
    public static String stateAt(Held frame) {
        return say(
                frame.isAnswer()
                        ? frame.isHeld()
                                ? "answer #%s is held at broker %s"
                                : "answer #%s is delayed at broker %s"
                        : frame.isHeld()
                                ? "request #%s is held at broker %s"
                                : "request #%s is delayed at broker %s",
                frame.frame(),
                frame.node());
    }

    /// The request and response that the frame belongs to, as far as they are known.
    public static Message asMessage(Held frame, RequestResponse bytes) {
        int asker = frame.isAnswer() ? frame.to() : frame.from();
        return new Message(
                -frame.frame(),
                end(asker, frame),
                asker,
                frame.isAnswer() ? frame.from() : frame.to(),
                describeApi(frame),
                version(bytes.request()),
                frame.connection(),
                frame.correlationId(),
                "",
                List.of(),
                bytes.requestBytes(),
                bytes.responseBytes(),
                0,
                frame.sinceMs(),
                RequestOutcome.WAITING,
                -1,
                "",
                false);
    }

    /// The name of Kafka's message class: `ListOffsets`.
    private static String describeApi(Held frame) {
        StringBuilder text = new StringBuilder();
        for (String part : api(frame).split("_")) {
            text.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }

    /// The API version is in a request's third and fourth byte.
    private static int version(byte @Nullable [] request) {
        return request == null || request.length < VERSION_TO
                ? 0
                : (request[2] & 0xff) << 8 | (request[VERSION_TO - 1] & 0xff);
    }

    private static String behind(Held frame, FrameTraffic traffic) {
        String reason = waitsBehind(frame, traffic);
        return reason.isEmpty() ? "" : "\n" + reason;
    }

    /// A sentence that names the frame that must be delivered first; empty if there is none.
    public static String waitsBehind(Held frame, FrameTraffic traffic) {
        Held first = traffic.first(frame);
        return first == null
                ? ""
                : say(
                        "It waits behind #%s: a connection keeps its frames in order.",
                        first.frame());
    }

    public static String from(Held frame) {
        return end(frame.from(), frame);
    }

    public static String to(Held frame) {
        return end(frame.to(), frame);
    }

    private static String end(int end, Held frame) {
        if (end != Event.OUTSIDE) {
            return say("broker %s", end);
        }
        return frame.client().isEmpty() ? say("unnamed client") : frame.client();
    }
}
