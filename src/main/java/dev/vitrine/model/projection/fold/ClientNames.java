package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Gives each outside client a unique name. Many clients use the default client id of their
/// library, so the second `rdkafka` becomes `rdkafka #2`. All folds get events with that name in
/// place of the client id.
///
/// No request identifies the process that sent it. So a connection belongs to a known client unless
/// its requests contradict that; [ClientInstance] has the rules. The first requests of a connection
/// reveal little. A connection that may belong to a client with a known role stays undecided until
/// a request reveals its role, for at most [#UNDECIDED_MS].
public final class ClientNames implements Copyable {
    static final long UNDECIDED_MS = 1_000;

    private final ClientsFold cards;
    private final AccountsFold accounts;
    private final Map<String, ClientInstance> instances = new LinkedHashMap<>();
    private final Map<Wire, ClientConnection> connections = new LinkedHashMap<>();

    /// The connections without a client, oldest first.
    private final List<ClientConnection> undecided = new ArrayList<>();

    /// The client of each group member. The map has the same size limit as `connections`, and drops
    /// its oldest entries.
    private final LinkedHashMap<Member, ClientInstance> members = new LinkedHashMap<>();

    private long requests;

    private record Member(String group, String id) {}

    public ClientNames(ClientsFold cards, AccountsFold accounts) {
        this.cards = cards;
        this.accounts = accounts;
    }

    /// Updates the clients and connections from an event, and returns the event with unique names
    /// in place of client ids.
    ///
    /// @param known filters the partitions of a request down to the existing partitions
    public Event named(
            Event event, Function<Map<String, List<Integer>>, List<TopicPartition>> known) {
        switch (event) {
            case Event.ClientConnected e -> connected(e);
            case Event.ClientDisconnected e ->
                    closed(new Wire(e.node(), e.connection()), e.atMs(), false);
            case Event.NodeEnded e ->
                    List.copyOf(connections.keySet()).stream()
                            .filter(wire -> wire.node() == e.node())
                            .forEach(wire -> closed(wire, e.atMs(), true));
            case Event.ClientLoggedIn e ->
                    identified(
                            connection(e.node(), e.connection(), e.clientId()), e.principal(), e);
            case Event.LoginFailed e ->
                    identified(
                            connection(e.node(), e.connection(), e.clientId()),
                            ClientConnection.LOGIN_FAILED,
                            e);
            case Event.AccessDenied e ->
                    identified(
                            connection(e.node(), e.connection(), e.clientId()), e.principal(), e);
            case Event.ClientHungUp e -> {
                ClientConnection connection = connections.get(new Wire(e.node(), e.connection()));
                if (connection != null) {
                    connection.hasHungUp = true;
                }
            }
            case Event.RequestReceived e -> {
                ClientConnection connection = connection(e.node(), e.connection(), e.clientId());
                if (connection != null) {
                    requested(connection, e, known.apply(e.partitions()));
                    return e.from(nameOf(connection));
                }
            }
            case Event.ResponseSent e -> {
                ClientConnection connection = connection(e.node(), e.connection(), e.clientId());
                return connection == null ? e : e.to(nameOf(connection));
            }
            case Event.GroupMemberJoined e -> {
                String name = nameOf(e.node(), e.group(), e.memberId(), e.clientId());
                return new Event.GroupMemberJoined(
                        e.node(), e.atMs(), e.group(), e.memberId(), name, e.instanceId());
            }
            case Event.GroupMemberLeft e -> {
                ClientInstance client = members.remove(new Member(e.group(), e.memberId()));
                if (client != null && client.memberId.equals(e.memberId())) {
                    client.listed(null);
                }
            }
            case Event.GroupChanged e -> {
                return instances.isEmpty() ? e : groupChanged(e);
            }
            case Event.ClientThrottled e -> {
                ClientConnection connection = connection(e.node(), e.connection(), e.clientId());
                return connection == null ? e : e.of(nameOf(connection));
            }
            case Event.ReadReplicaNamed e -> {
                ClientInstance client = latest(e.node(), e.client(), each -> each.fetches);
                return client == null
                        ? e
                        : new Event.ReadReplicaNamed(
                                e.node(),
                                e.atMs(),
                                client.name,
                                e.topic(),
                                e.partition(),
                                e.replica());
            }
            default -> {}
        }
        return event;
    }

    /// The name of a connection's client; empty for a node, a hidden client, or an unknown
    /// connection.
    public String nameOf(int node, long id) {
        ClientConnection connection = connections.get(new Wire(node, id));
        return connection == null ? cards.nameOf(node, id) : nameOf(connection);
    }

    /// Whether this class assigns the connection to a client. Otherwise `ClientsFold` assigns it by
    /// its client id.
    public boolean follows(int node, long id) {
        return connections.containsKey(new Wire(node, id));
    }

    /// Whether the connection has no client yet. Its requests are counted later, when the client is
    /// known.
    public boolean isUndecided(int node, long id) {
        ClientConnection connection = connections.get(new Wire(node, id));
        return connection != null && connection.client == null;
    }

    public void timePassed(long nowMs) {
        while (!undecided.isEmpty() && nowMs - undecided.getFirst().openedAtMs >= UNDECIDED_MS) {
            decide(undecided.removeFirst(), nowMs);
        }
    }

    private @Nullable ClientConnection connection(int node, long id, String clientId) {
        ClientConnection connection = connections.get(new Wire(node, id));
        return connection != null
                        && connection.clientId.equals(clientId)
                        && !cards.isReserved(clientId)
                ? connection
                : null;
    }

    private String nameOf(ClientConnection connection) {
        ClientInstance client = connection.client;
        client = client == null ? likeliest(connection, _ -> true) : client;
        return client == null ? connection.clientId : client.name;
    }

    private void connected(Event.ClientConnected event) {
        Wire wire = new Wire(event.node(), event.connection());
        closed(wire, event.atMs(), false);
        instances
                .values()
                .removeIf(each ->
                        each.connections.isEmpty() && !each.isListed && !cards.has(each.name));
        if (event.fromNode() == Event.OUTSIDE
                && !cards.isReserved(event.clientId())
                && !cards.isLeftBehind(wire)
                && connections.size() < SnapshotLimits.CONNECTIONS_MAX) {
            ClientConnection connection = new ClientConnection(event);
            connections.put(wire, connection);
            undecided.add(connection);
            decideIfClear(connection, event.atMs());
        }
    }

    private void requested(
            ClientConnection connection, Event.RequestReceived event, List<TopicPartition> about) {
        if (cards.isLeftBehind(connection.wire)) {
            return;
        }
        boolean isFirst = connection.firstCorrelationId == ClientConnection.NO_REQUEST;
        connection.lastRequest = ++requests;
        boolean hadRole = connection.role.isCertain();
        boolean isNews = connection.learn(event, about);
        ClientInstance client = connection.client;
        if (client == null) {
            decideIfClear(connection, event.atMs());
        } else if ((isNews && !(hadRole && client.connections.size() == 1))
                || (isFirst && !client.mayOwn(connection))) {
            decide(connection, event.atMs());
        } else if (connection.fetches && client.hasLostCoordinator()) {
            // The connections of members of two groups may have been mixed up.
            moveToAnother(
                    connection,
                    each -> each.isAssigned(connection) && !each.hasLostCoordinator(),
                    event.atMs());
        }
        client = connection.client;
        if (client != null) {
            client.learn(connection);
            if (connection.isOfMember && !client.memberId.isEmpty()) {
                remember(new Member(client.group, client.memberId), client);
            }
        } else if (connection.uncounted.size() < ClientConnection.UNCOUNTED_MAX) {
            connection.uncounted.add(event);
        }
    }

    /// Records the principal of a connection. A client has only one principal. A refused connection
    /// may send no further request, so it gets its client at once.
    private void identified(@Nullable ClientConnection connection, String principal, Event by) {
        if (connection == null) {
            return;
        }
        connection.principal = principal;
        ClientInstance client = connection.client;
        if (client == null && by instanceof Event.ClientLoggedIn) {
            decideIfClear(connection, by.atMs());
        } else if (client == null || client.isAnotherUser(connection)) {
            decide(connection, by.atMs());
        } else {
            client.learn(connection);
        }
    }

    private void decideIfClear(ClientConnection connection, long atMs) {
        if (connection.role.isCertain()
                || candidates(connection).noneMatch(each -> each.role.isCertain())) {
            decide(connection, atMs);
        }
    }

    /// Assigns the connection to the likeliest client, or to a new client. A client with a known
    /// role that has left is a candidate only if the connection's role is known too.
    private void decide(ClientConnection connection, long atMs) {
        ClientInstance client =
                likeliest(
                        connection,
                        each ->
                                connection.role.isCertain()
                                        || !each.role.isCertain()
                                        || !each.hasLeftBefore(connection));
        if (client == null || !client.connections.contains(connection)) {
            move(connection, client, atMs);
        }
    }

    private Stream<ClientInstance> candidates(ClientConnection connection) {
        return instances.values().stream()
                .filter(each ->
                        each.clientId.equals(connection.clientId) && each.mayOwn(connection));
    }

    private @Nullable ClientInstance likeliest(
            ClientConnection connection, Predicate<ClientInstance> condition) {
        return candidates(connection)
                .filter(condition)
                .max(ClientInstance.byLikelihood(connection))
                .orElse(null);
    }

    private void moveToAnother(
            ClientConnection connection, Predicate<ClientInstance> condition, long atMs) {
        ClientInstance other =
                likeliest(
                        connection,
                        each ->
                                !each.connections.isEmpty()
                                        && !each.connections.contains(connection)
                                        && condition.test(each));
        if (other != null) {
            move(connection, other, atMs);
        }
    }

    /// Moves the connection to a client.
    ///
    /// @param to null to create a new client
    private void move(ClientConnection connection, @Nullable ClientInstance to, long atMs) {
        undecided.remove(connection);
        ClientInstance from = connection.client;
        if (from != null) {
            from.remove(connection, atMs, false);
            if (from.connections.isEmpty() && !from.role.isCertain()) {
                instances.remove(from.name);
                cards.forget(from.name);
                accounts.forget(from.name);
            }
            cards.detach(connection.wire, atMs);
        }
        ClientInstance client = to == null ? create(connection.clientId) : to;
        if (cards.attach(connection, client.name, atMs)) {
            if (instances.putIfAbsent(client.name, client) == null) {
                // An earlier client may have had this name.
                accounts.forget(client.name);
            }
            accounts.attach(connection.wire.node(), connection.wire.connection(), client.name);
            client.add(connection);
            cards.countEarlierRequests(connection, client.name);
        } else {
            connections.remove(connection.wire);
        }
    }

    private ClientInstance create(String clientId) {
        String name = clientId;
        for (int n = 2; instances.containsKey(name) || cards.isInApp(name); n++) {
            name = clientId + " #" + n;
        }
        return new ClientInstance(name, clientId);
    }

    private void closed(Wire wire, long atMs, boolean hasBrokerEnded) {
        ClientConnection connection = connections.remove(wire);
        if (connection == null) {
            return;
        }
        ClientInstance client = connection.client;
        if (client == null) {
            undecided.remove(connection);
            cards.countEarlierRequests(connection, nameOf(connection));
            accounts.countFor(wire, nameOf(connection));
            return;
        }
        client.remove(connection, atMs, hasBrokerEnded);
        if (connection.fetches && !hasBrokerEnded) {
            takeBackFetches(client, wire.node(), atMs);
        }
        if (!hasBrokerEnded
                && connection.isUsed()
                && client.connections.stream().noneMatch(ClientConnection::isUsed)) {
            // An idle connection of another client must not keep this one on the stage.
            List.copyOf(client.connections).forEach(idle -> moveToAnother(idle, _ -> true, atMs));
        }
    }

    /// Merges a falsely detected consumer back into the group member. A broker notices late that a
    /// connection with a waiting fetch has closed. Until then, the member's next connection looks
    /// like a second consumer without a group.
    private void takeBackFetches(ClientInstance member, int node, long atMs) {
        for (ClientInstance other : List.copyOf(instances.values())) {
            ClientConnection only =
                    other.connections.size() == 1 ? other.connections.getFirst() : null;
            if (only != null
                    && other.clientId.equals(member.clientId)
                    && other.group.isEmpty()
                    && only.wire.node() == node
                    && atMs - only.openedAtMs < ClientInstance.RECONNECT_MS
                    && member.isAssigned(only)
                    && member.mayOwn(only)) {
                cards.forget(other.name);
                accounts.merge(other.name, member.name);
                move(only, member, atMs);
                instances.remove(other.name);
            }
        }
    }

    private Event groupChanged(Event.GroupChanged event) {
        List<Event.GroupMember> named = new ArrayList<>();
        Map<String, Event.GroupMember> byId = new LinkedHashMap<>();
        for (Event.GroupMember each : event.members()) {
            String name = nameOf(event.node(), event.group(), each.memberId(), each.clientId());
            named.add(new Event.GroupMember(each.memberId(), name, each.host(), each.assignment()));
            byId.put(each.memberId(), each);
        }
        for (ClientInstance client : instances.values()) {
            if (client.group.equals(event.group())) {
                client.listed(byId.get(client.memberId));
            }
        }
        return new Event.GroupChanged(
                event.node(),
                event.atMs(),
                event.group(),
                event.protocolType(),
                event.state(),
                event.generation(),
                event.assignor(),
                event.leader(),
                List.copyOf(named));
    }

    /// The client name of a group member, or the client id if no client matches. Older clients join
    /// without a member id. Such a member is matched to the newest joining connection at the
    /// coordinator.
    private String nameOf(int coordinator, String group, String memberId, String clientId) {
        Member member = new Member(group, memberId);
        ClientInstance client = members.get(member);
        if (client == null) {
            client = latest(coordinator, clientId, each -> isJoining(each, group));
            if (client == null) {
                return clientId;
            }
            client.memberId = memberId;
            client.isListed = true;
            remember(member, client);
        }
        return client.name;
    }

    private static boolean isJoining(ClientConnection connection, String group) {
        Event.Sender sender = connection.sender;
        return connection.isOfMember
                && connection.group.equals(group)
                && (sender == null || sender.memberId().isEmpty());
    }

    /// The client of the matching connection that sent the newest request to the node. Null if no
    /// connection matches, or if that connection is undecided.
    private @Nullable ClientInstance latest(
            int node, String clientId, Predicate<ClientConnection> kind) {
        return connections.values().stream()
                .filter(each -> each.wire.node() == node && each.clientId.equals(clientId))
                .filter(kind)
                .max(Comparator.comparingLong(each -> each.lastRequest))
                .map(each -> each.client)
                .orElse(null);
    }

    private void remember(Member member, ClientInstance client) {
        members.put(member, client);
        if (members.size() > SnapshotLimits.CONNECTIONS_MAX) {
            members.pollFirstEntry();
        }
    }
}
