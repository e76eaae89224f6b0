package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.DeliveryState;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.engine.event.ShareRange;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

/// Consecutive records of a partition that have the same state in a share group.
///
/// @param to exclusive
/// @param deliveries how often each record was delivered
/// @param change their last state change; null after a change of the leader
/// @param memberId the member that holds them, or held them last; empty if that is not known
/// @param client the name of that member's client
/// @param lockedUntilMs when their lock expires; -1 without a lock
public record ShareSpan(
        long from,
        long to,
        DeliveryState state,
        int deliveries,
        @Nullable ShareChange change,
        String memberId,
        String client,
        long lockedUntilMs) {
    /// @param client the name of the event's member
    public static ShareSpan of(Event.ShareRecordsChanged event, ShareRange range, String client) {
        return new ShareSpan(
                range.firstOffset(),
                range.lastOffset() + 1,
                range.state(),
                range.deliveryCount(),
                event.change(),
                event.memberId(),
                client,
                event.lockedUntilMs());
    }

    public static ShareSpan loaded(ShareRange range) {
        return new ShareSpan(
                range.firstOffset(),
                range.lastOffset() + 1,
                range.state(),
                range.deliveryCount(),
                null,
                "",
                "",
                -1);
    }

    public boolean isLocked() {
        return state == DeliveryState.ACQUIRED;
    }

    /// False for markers and gaps.
    public boolean hasRecords() {
        return change != ShareChange.SKIPPED;
    }

    public long size() {
        return to - from;
    }

    /// Formats the offsets as `4` or `4–7`.
    public String offsets() {
        return size() == 1 ? Long.toString(from) : from + "–" + (to - 1);
    }

    public ShareSpan between(long first, long end) {
        return new ShareSpan(
                first, end, state, deliveries, change, memberId, client, lockedUntilMs);
    }

    /// The span after its leader is gone. Only the leader knew the lock, so locked records are
    /// available again and their last delivery does not count.
    public ShareSpan withoutLeader() {
        return isLocked()
                ? new ShareSpan(from, to, DeliveryState.AVAILABLE, deliveries - 1, null, "", "", -1)
                : this;
    }

    /// The state and its reason.
    public Message message() {
        Message why =
                switch (change) {
                    case RELEASED -> Message.of("released by %s", client);
                    case LOCK_EXPIRED -> Message.of("the lock of %s expired", client);
                    case SESSION_CLOSED -> Message.of("%s closed its connection", client);
                    case ACQUIRED, RENEWED -> Message.of("locked for %s", client);
                    case ACCEPTED -> Message.of("accepted by %s", client);
                    case REJECTED -> Message.of("rejected by %s", client);
                    case SKIPPED -> Message.of("nothing to deliver");
                    case null -> Message.EMPTY;
                };
        if (why.isEmpty()) {
            return word();
        }
        if (state == DeliveryState.AVAILABLE) {
            return Message.of("available again: %s", why);
        }
        return state == DeliveryState.ARCHIVED && hasRecords() && change != ShareChange.REJECTED
                ? Message.of("archived at the delivery limit: %s", why)
                : why;
    }

    /// The state in one word.
    public Message word() {
        return switch (state) {
            case AVAILABLE -> Message.of("free");
            case ACQUIRED -> Message.of("locked");
            case ACKNOWLEDGED -> Message.of("done");
            case ARCHIVED -> Message.of("given up");
        };
    }
}
