package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.ClientTimes;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The part of an account that belongs to one open connection. The first requests do not identify
/// the client, so these counts move with the connection when [ClientNames] assigns it to another
/// client.
final class AccountConnectionFold implements Copyable {
    final Event.ClientConnected opened;
    final Map<String, Long> errors = new TreeMap<>();
    long metadataRequests;

    /// Null while its client is not known.
    @Nullable AccountFold account;

    /// The newest declaration of settings; null before the first.
    Event.@Nullable ClientDeclared declared;

    /// The request that waits for its response; null for none. A broker handles one request of a
    /// connection at a time.
    private Event.@Nullable RequestReceived unanswered;

    AccountConnectionFold(Event.ClientConnected opened) {
        this.opened = opened;
    }

    void requested(Event.RequestReceived e) {
        unanswered = e;
        metadataRequests += RequestApi.of(e.api()) == RequestApi.METADATA ? 1 : 0;
    }

    void answered(Event.ResponseSent e) {
        unanswered = null;
        if (e.hasError()) {
            AccountFold.tally(errors, e.error() + " (" + e.api() + ")", 1, AccountFold.KINDS_MAX);
        }
    }

    boolean waitsFor(Predicate<Event.RequestReceived> request) {
        return unanswered != null && request.test(unanswered);
    }

    ClientTimes.@Nullable Waiting waiting() {
        return unanswered == null
                ? null
                : new ClientTimes.Waiting(unanswered.api(), unanswered.node(), unanswered.atMs());
    }
}
