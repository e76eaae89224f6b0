package dev.vitrine.model.projection.fold;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.ClientTimes;
import dev.vitrine.model.projection.snapshot.ClientTimes.Failing;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Computes the [ClientTimes] of one start of a client.
final class AccountTimesFold implements Copyable {
    private final long returns;

    /// By Kafka's name of the API. The number of names is fixed.
    private final Map<String, Failing> failing = new TreeMap<>();

    /// The earliest opening time among the closed connections. An open connection may still turn
    /// out to belong to another client.
    private long connectedAtMs = Long.MAX_VALUE;

    private long assignedAtMs = NEVER;
    private long firstFetchAtMs = NEVER;
    private long fetchedAtMs = NEVER;
    private long firstProduceAtMs = NEVER;
    private long producedAtMs = NEVER;
    private long heartbeatAtMs = NEVER;
    private long closedAtMs = NEVER;
    private boolean wasCutOff;

    AccountTimesFold(long returns) {
        this.returns = returns;
    }

    /// Whether a client without a connection that opens one has started again. Otherwise it merely
    /// reconnects.
    boolean startsAgainAt(long atMs) {
        return closedAtMs != NEVER && !wasCutOff && atMs - closedAtMs > ClientInstance.RECONNECT_MS;
    }

    /// The fold for the client's next start.
    AccountTimesFold next() {
        return new AccountTimesFold(returns + 1);
    }

    void closed(long openedAtMs, long atMs, boolean hasBrokerEnded) {
        connectedAtMs = Math.min(connectedAtMs, openedAtMs);
        closedAtMs = atMs;
        wasCutOff = hasBrokerEnded;
    }

    void assigned(long atMs) {
        assignedAtMs = assignedAtMs == NEVER ? atMs : assignedAtMs;
    }

    void requested(RequestApi api, long atMs) {
        switch (api) {
            case FETCH, SHARE_FETCH -> {
                firstFetchAtMs = firstFetchAtMs == NEVER ? atMs : firstFetchAtMs;
                fetchedAtMs = atMs;
            }
            case PRODUCE -> {
                firstProduceAtMs = firstProduceAtMs == NEVER ? atMs : firstProduceAtMs;
                producedAtMs = atMs;
            }
            case HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT ->
                    heartbeatAtMs = atMs;
            default -> {}
        }
    }

    void answered(RequestApi api, Event.ResponseSent e) {
        fetchedAtMs = api.fetches() ? e.atMs() : fetchedAtMs;
        if (e.hasError()) {
            failing.merge(
                    e.api(),
                    new Failing(e.api(), e.error(), 1, e.atMs()),
                    (known, _) ->
                            new Failing(e.api(), e.error(), known.answers() + 1, known.sinceMs()));
        } else {
            failing.remove(e.api());
        }
    }

    /// Clears the errors, because they may belong to a connection that has moved to another client.
    void forgetErrors() {
        failing.clear();
    }

    /// @param sinceMs when the account began
    ClientTimes view(Collection<AccountConnectionFold> open, long sinceMs) {
        long firstMs =
                open.stream()
                        .mapToLong(each -> each.opened.atMs())
                        .reduce(connectedAtMs, Math::min);
        return new ClientTimes(
                returns,
                firstMs == Long.MAX_VALUE ? sinceMs : firstMs,
                assignedAtMs,
                firstFetchAtMs,
                fetchedAtMs,
                firstProduceAtMs,
                producedAtMs,
                heartbeatAtMs,
                open.isEmpty() ? Math.max(closedAtMs, sinceMs) : NEVER,
                open.stream()
                        .flatMap(each -> Stream.ofNullable(each.waiting()))
                        .sorted(Comparator.comparingLong(ClientTimes.Waiting::sinceMs))
                        .toList(),
                List.copyOf(failing.values()));
    }
}
