package dev.vitrine.model.projection.snapshot;

import java.util.List;

/// The times of a client's key events since its newest start. A time is [ClientActivity#NEVER] if
/// its event did not happen.
///
/// @param returns how often it reconnected after it had no connection
/// @param assignedAtMs when its group first assigned it a partition
/// @param fetchedAtMs its newest Fetch request or response
/// @param producedAtMs its newest Produce request
/// @param heartbeatAtMs its newest heartbeat
/// @param closedAtMs when its last connection closed; `NEVER` while it has a connection
/// @param waiting its unanswered requests, oldest first
/// @param failing the APIs whose newest response had an error
public record ClientTimes(
        long returns,
        long connectedAtMs,
        long assignedAtMs,
        long firstFetchAtMs,
        long fetchedAtMs,
        long firstProduceAtMs,
        long producedAtMs,
        long heartbeatAtMs,
        long closedAtMs,
        List<Waiting> waiting,
        List<Failing> failing) {
    public record Waiting(String api, int node, long sinceMs) {}

    /// @param error the error of the newest response
    /// @param answers the number of consecutive responses with an error
    public record Failing(String api, String error, long answers, long sinceMs) {}

    public boolean isConnected() {
        return closedAtMs == ClientActivity.NEVER;
    }
}
