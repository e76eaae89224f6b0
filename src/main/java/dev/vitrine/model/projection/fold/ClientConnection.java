package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// An open connection from outside, with the facts about its client that its requests have
/// revealed.
final class ClientConnection implements Copyable {
    static final int NO_REQUEST = -1;

    /// The maximum number of requests that are kept while the connection's client is unknown.
    static final int UNCOUNTED_MAX = 100;

    /// The placeholder for the principal after a failed login.
    static final String LOGIN_FAILED = "?";

    private static final String ANONYMOUS = "User:ANONYMOUS";

    final Wire wire;
    final String clientId;
    final String software;
    final long openedAtMs;

    /// The owning client; null while several clients are possible.
    @Nullable ClientInstance client;

    /// The requests that came while it had no client.
    final List<Event.RequestReceived> uncounted = new ArrayList<>();

    ClientRole role = ClientRole.UNKNOWN;
    int firstCorrelationId = NO_REQUEST;
    int lastCorrelationId = NO_REQUEST;

    /// The sequence number of the newest request, counted over all connections.
    long lastRequest;

    boolean produces;
    boolean fetches;

    /// Whether it has sent a request that only a member of a group sends.
    boolean isOfMember;

    /// Its client has closed it, and the broker has not noticed yet.
    boolean hasHungUp;

    String group = "";

    /// The authenticated user; empty while the client may still log in.
    String principal = "";

    /// The sender of the newest request as a member or producer; null in recordings up to version
    /// 8.
    Event.@Nullable Sender sender;

    /// The topics of the newest Metadata request that named any.
    List<String> topics = List.of();

    /// The partitions of the newest Produce or Fetch request that named any.
    List<TopicPartition> partitions = List.of();

    ClientConnection(Event.ClientConnected event) {
        wire = new Wire(event.node(), event.connection());
        clientId = event.clientId();
        software = event.software();
        openedAtMs = event.atMs();
    }

    /// Updates the fields from a request.
    ///
    /// @return whether the request is the first of its kind, which may identify the client
    boolean learn(Event.RequestReceived request, List<TopicPartition> about) {
        ClientRole ofRequest = ClientRole.of(request);
        RequestApi api = RequestApi.of(request.api());
        if (principal.isEmpty() && api != RequestApi.OTHER) {
            principal = ANONYMOUS;
        }
        boolean wasUsed = isUsed();
        ClientRole before = role;
        role = role.then(ofRequest);
        if (firstCorrelationId == NO_REQUEST) {
            firstCorrelationId = request.correlationId();
        }
        lastCorrelationId = request.correlationId();
        if (api == RequestApi.METADATA && !request.topics().isEmpty()) {
            topics = request.topics();
        }
        if (ofRequest != role) {
            return false;
        }
        produces |= api == RequestApi.PRODUCE;
        fetches |= api.fetches();
        isOfMember |=
                role == ClientRole.CONSUMER
                        && !request.group().isEmpty()
                        && api != RequestApi.SHARE_FETCH
                        && api != RequestApi.SHARE_ACKNOWLEDGE;
        partitions = about.isEmpty() ? partitions : about;
        sender = request.sender() == null ? sender : request.sender();
        boolean namesGroup = group.isEmpty() && !request.group().isEmpty();
        group = request.group().isEmpty() ? group : request.group();
        return !wasUsed && (isUsed() || role != before || namesGroup);
    }

    /// Whether the connection produces, fetches or carries a group membership. Then its client is
    /// settled.
    boolean isUsed() {
        return produces || fetches || isOfMember;
    }

    /// Whether both connections serve the same purpose at the same broker, and so belong to
    /// different clients. A client has one connection to a broker for its records, and one to its
    /// coordinator.
    boolean competesWith(ClientConnection other) {
        return !other.hasHungUp
                && !wire.equals(other.wire)
                && wire.node() == other.wire.node()
                && ((produces && other.produces)
                        || (fetches && other.fetches)
                        || (isOfMember && other.isOfMember));
    }
}
