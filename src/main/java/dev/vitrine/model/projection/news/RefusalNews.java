package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/// Drafts the news sentence for an error that a client cannot recover from by itself. A finding
/// gives the reason.
final class RefusalNews {
    private static final Set<String> LASTING =
            Set.of(
                    "NOT_ENOUGH_REPLICAS",
                    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                    "MESSAGE_TOO_LARGE",
                    "RECORD_LIST_TOO_LARGE",
                    "INVALID_RECORD",
                    "INVALID_TIMESTAMP",
                    "CORRUPT_MESSAGE",
                    "TOPIC_AUTHORIZATION_FAILED",
                    "GROUP_AUTHORIZATION_FAILED",
                    "CLUSTER_AUTHORIZATION_FAILED",
                    "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
                    "SASL_AUTHENTICATION_FAILED",
                    "PRODUCER_FENCED",
                    "INVALID_PRODUCER_EPOCH",
                    "FENCED_INSTANCE_ID",
                    "UNRELEASED_INSTANCE_ID",
                    "GROUP_MAX_SIZE_REACHED",
                    "INCONSISTENT_GROUP_PROTOCOL");

    private RefusalNews() {}

    /// Null for a routine error, such as the response of a former leader, unless a fault injected
    /// it.
    static @Nullable Draft draft(ChangeEffect.ErrorAnswered answer) {
        return answer.injected() || LASTING.contains(answer.error())
                ? Draft.of(
                        News.Kind.REFUSAL,
                        Message.of(
                                UnknownOutcome.isUnknownAfter(answer.error())
                                        ? "A broker answered %s with %s, so the outcome is unknown"
                                        : "A broker refused %s with %s",
                                answer.client(),
                                InjectedErrors.name(answer.error(), answer.injected())))
                : null;
    }
}
