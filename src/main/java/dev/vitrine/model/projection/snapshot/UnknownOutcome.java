package dev.vitrine.model.projection.snapshot;

import dev.vitrine.support.text.Message;

import java.util.Set;

/// The errors after which a client does not know whether its request took effect. They are no
/// refusals: a record may be in the leader's log, and may still be committed.
public final class UnknownOutcome {
    /// Also the name of the error with which a producer gives up after `delivery.timeout.ms`.
    private static final String TIMED_OUT = "REQUEST_TIMED_OUT";

    private static final Set<String> ERRORS =
            Set.of(
                    TIMED_OUT,
                    // The leader stored the record, and then the ISR became too small.
                    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                    // The client's name for a connection that ended before the answer.
                    "NETWORK_EXCEPTION",
                    // These two can come in the middle of a write.
                    "KAFKA_STORAGE_ERROR",
                    "UNKNOWN_SERVER_ERROR");

    private UnknownOutcome() {}

    /// Whether the outcome of a request is unknown after this error.
    ///
    /// @param error Kafka's name of the error
    public static boolean isUnknownAfter(String error) {
        return ERRORS.contains(error);
    }

    /// The text that tells the user that a record with such an error may be stored.
    public static Message message(String error) {
        return error.equals(TIMED_OUT)
                ? Message.of("no answer in time: it may be stored")
                : Message.of("not confirmed: it may be stored");
    }
}
