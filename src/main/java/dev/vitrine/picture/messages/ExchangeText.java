package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;

/// Describes a request and its outcome, for the heading above its fields.
public final class ExchangeText {
    private ExchangeText() {}

    /// Such as `answered after 3 ms, correlation id 17, about orders-0`.
    public static String outcome(Snapshot.Message message) {
        long tookMs = message.endedAtMs() - message.atMs();
        String outcome =
                switch (message.outcome()) {
                    case WAITING -> say("waiting for a response");
                    case UNANSWERED -> say("needs no response");
                    case CUT -> say("connection lost after %s ms", tookMs);
                    case ANSWERED ->
                            say(
                                    "%s after %s ms",
                                    message.isError() ? say(message.errorName()) : say("answered"),
                                    tookMs);
                };
        return outcome + ", " + say("correlation id %s", message.correlationId());
    }

    /// Why one side of an exchange has no bytes.
    public static String whyMissing(Snapshot.Message message, boolean isAnswer) {
        RequestOutcome outcome = isAnswer ? message.outcome() : RequestOutcome.ANSWERED;
        return switch (outcome) {
            case WAITING -> say("There is no response yet.");
            case UNANSWERED -> say("There is no response: the producer asked for none (acks=0).");
            case CUT -> say("There is no response: the connection was lost first.");
            case ANSWERED -> say("The recording does not have the bytes of this message.");
        };
    }
}
