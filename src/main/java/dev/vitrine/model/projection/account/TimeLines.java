package dev.vitrine.model.projection.account;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.model.projection.snapshot.ClientTimes;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.stream.Stream;

/// Builds the lines of an account about the times of a client's activity, and about its waiting
/// requests.
record TimeLines(Snapshot now, ClientTimes times) {
    /// A request that has waited or failed for this long is reported. Most requests are answered
    /// sooner.
    private static final long WAITS_MS = 1_000;

    /// A fetch is reported only after waiting this long, because some libraries let it wait for 5
    /// seconds by default.
    private static final long FETCH_WAITS_MS = 6_000;

    /// A client that has not fetched or produced for this long has stopped.
    private static final long SILENT_MS = 3_000;

    /// A heartbeat within this time counts as recent. It exceeds the default heartbeat interval of
    /// each group protocol.
    private static final long HEARTBEAT_MS = 6_000;

    /// So many errors in a row are no longer part of a usual start or rebalance.
    private static final int ERRORS_MIN = 3;

    /// The line with the client's history: its connection, first assignment, first fetch, first
    /// produce request and end.
    AccountLine history() {
        long assignedAtMs = times.assignedAtMs();
        return AccountLine.of(
                false,
                AccountLine.sentences(
                        times.returns() == 0
                                ? Message.of("It connected %s ago.", since(times.connectedAtMs()))
                                : Message.of(
                                        "It has come back %s {time|times}, last %s ago.",
                                        times.returns(), since(times.connectedAtMs())),
                        // A member can get a partition before its group is stable.
                        assignedAtMs == NEVER || isBefore(times.firstFetchAtMs(), assignedAtMs)
                                ? Message.EMPTY
                                : Message.of(
                                        "It got its first partitions after %s.",
                                        afterStart(assignedAtMs)),
                        times.firstFetchAtMs() == NEVER
                                ? Message.EMPTY
                                : Message.of(
                                        "It first fetched after %s.",
                                        afterStart(times.firstFetchAtMs())),
                        times.firstProduceAtMs() == NEVER
                                ? Message.EMPTY
                                : Message.of(
                                        "It first sent records after %s.",
                                        afterStart(times.firstProduceAtMs())),
                        end()));
    }

    private static boolean isBefore(long atMs, long otherMs) {
        return atMs != NEVER && atMs < otherMs;
    }

    private Message end() {
        if (times.isConnected()) {
            return silentSince(times.producedAtMs())
                    ? Message.of("It last sent records %s ago.", since(times.producedAtMs()))
                    : Message.EMPTY;
        }
        return times.firstFetchAtMs() == NEVER
                ? Message.of("Its last connection closed after %s.", afterStart(times.closedAtMs()))
                : Message.of(
                        "Its last connection closed %s after its first fetch.",
                        Durations.of(Math.max(0, times.closedAtMs() - times.firstFetchAtMs())));
    }

    /// The lines on requests that wait, or keep failing.
    Stream<AccountLine> present() {
        return Stream.concat(waiting(), failing());
    }

    private Stream<AccountLine> waiting() {
        return times.waiting().stream()
                .filter(each ->
                        each.sinceMs() >= now.usage().completeFromMs()
                                && now.atMs() - each.sinceMs()
                                        >= (isFetch(each) ? FETCH_WAITS_MS : WAITS_MS))
                .map(each ->
                        AccountLine.of(
                                true,
                                Message.of(
                                        "Its %s request has waited at broker %s for %s.",
                                        each.api(), each.node(), since(each.sinceMs()))));
    }

    private static boolean isFetch(ClientTimes.Waiting request) {
        return RequestApi.of(request.api()).fetches();
    }

    private Stream<AccountLine> failing() {
        return times.failing().stream()
                .filter(each ->
                        each.answers() >= ERRORS_MIN && now.atMs() - each.sinceMs() >= WAITS_MS)
                .map(each ->
                        AccountLine.of(
                                true,
                                Message.of(
                                        "Its last %s %s requests got an error, the first one %s"
                                                + " ago. The last error was %s.",
                                        each.answers(),
                                        each.api(),
                                        since(each.sinceMs()),
                                        each.error())));
    }

    Stream<AccountLine> notFetching() {
        long lastMs = Math.max(times.fetchedAtMs(), times.assignedAtMs());
        if (!times.isConnected()
                || !silentSince(lastMs)
                || times.waiting().stream().anyMatch(TimeLines::isFetch)) {
            return Stream.empty();
        }
        return Stream.of(
                AccountLine.of(
                        true,
                        times.heartbeatAtMs() > Math.max(lastMs, now.atMs() - HEARTBEAT_MS)
                                ? Message.of(
                                        "It sends heartbeats, but has not fetched for %s.",
                                        since(lastMs))
                                : Message.of("It has not fetched for %s.", since(lastMs)),
                        "poll()",
                        "resume()"));
    }

    /// Whether the activity at `atMs` was long enough ago to count as stopped. False if requests
    /// were sampled since, because a later request may be missing.
    private boolean silentSince(long atMs) {
        return atMs != NEVER
                && atMs >= now.usage().completeFromMs()
                && now.atMs() - atMs >= SILENT_MS;
    }

    private Message since(long atMs) {
        return Durations.running(now.atMs() - atMs);
    }

    private Message afterStart(long atMs) {
        return Durations.of(Math.max(0, atMs - times.connectedAtMs()));
    }
}
