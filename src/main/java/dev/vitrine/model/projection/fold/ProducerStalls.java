package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Way;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/// Tracks the pending records of one producer of the app, to report whether stuck records failed or
/// were acknowledged late.
final class ProducerStalls implements Copyable {
    /// Errors that do not count as a refusal: the producer only looks up the leader, or retries.
    private static final Set<String> ROUTINE =
            Set.of(
                    "NOT_LEADER_OR_FOLLOWER",
                    "UNKNOWN_TOPIC_OR_PARTITION",
                    "UNKNOWN_TOPIC_ID",
                    "CONCURRENT_TRANSACTIONS",
                    "OUT_OF_ORDER_SEQUENCE_NUMBER");

    private Event.@Nullable ProducerProgressed last;
    private Event.@Nullable ResponseSent refusal;

    /// The peak number of stuck records in the current stall; 0 while no record is stuck.
    private long stuck;

    private long failedBefore;

    /// @param by the error name of a refusal; otherwise empty
    record Failure(Way way, String by) {}

    /// Handles an error response to this producer, and remembers it if it is a refusal.
    void answered(Event.ResponseSent answer) {
        if (RequestApi.of(answer.api()) == RequestApi.PRODUCE
                && !UnknownOutcome.isUnknownAfter(answer.error())
                && !ROUTINE.contains(answer.error())) {
            refusal = answer;
        }
    }

    /// The reason why the producer's records fail now. Must be called before [#progressed].
    Failure failure(long nowMs) {
        if (refusal != null && nowMs - refusal.atMs() < RecordTotals.STUCK_MS) {
            return new Failure(Way.REFUSED, refusal.error());
        }
        return new Failure(
                last != null && overdue(last, nowMs) > 0 ? Way.UNANSWERED : Way.UNKNOWN, "");
    }

    /// @return the peak number of stuck records, if the stall has just ended without a failed
    ///   record; otherwise 0
    long progressed(Event.ProducerProgressed now) {
        Event.ProducerProgressed before = last;
        last = now;
        if (before != null) {
            failedBefore = stuck == 0 ? before.failed() : failedBefore;
            stuck = Math.max(stuck, overdue(before, now.atMs()));
        }
        if (overdue(now, now.atMs()) > 0) {
            return 0;
        }
        long stored = now.failed() == failedBefore ? stuck : 0;
        stuck = 0;
        return stored;
    }

    /// The number of pending records that are stuck. A record that a broker has refused counts as
    /// stuck at once.
    private long overdue(Event.ProducerProgressed report, long nowMs) {
        long refusedMs = refusal == null ? Long.MIN_VALUE : refusal.atMs();
        return report.piles().stream()
                .filter(each ->
                        nowMs - each.dueAtMs() >= RecordTotals.STUCK_MS
                                || each.dueAtMs() <= refusedMs)
                .mapToLong(Event.PendingRecords::records)
                .sum();
    }
}
