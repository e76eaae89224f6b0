package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tracks the clients of the brokers. A lesson's clients report their own state. Outside clients
/// are known only from their requests, which also show whether they produce or consume.
/// [ClientNames] assigns connections to outside clients.
public final class ClientsFold implements Copyable {
    /// The default reason for an outside client that has gone.
    public static final Message LEFT = Message.of("not connected");

    private static final long FORGET_EVERY_MS = 500;

    private final ActivityLog activity;
    private final ClientRunsFold runs;
    private final Map<String, Client> clients = new LinkedHashMap<>();
    private final Map<Wire, String> connections = new LinkedHashMap<>();

    /// Connections that their clients closed while time was paused. Their requests are handled when
    /// time resumes, and do not show that the client is still there.
    private final LinkedHashSet<Wire> leftBehind = new LinkedHashSet<>();

    private boolean overflowReported;
    private long nextForgetMs;

    public ClientsFold(ActivityLog activity, ClientRunsFold runs) {
        this.activity = activity;
        this.runs = runs;
    }

    /// A connection of a node. Each node numbers its own connections.
    record Wire(int node, long connection) {}

    public void started(Event.ClientStarted event) {
        Client client = new Client(event.client(), null);
        client.produces = event.kind() == Event.ClientKind.PRODUCER;
        client.consumes = event.kind() == Event.ClientKind.CONSUMER;
        client.topics = event.topics();
        client.group = event.group();
        client.settings = new LinkedHashMap<>(event.settings());
        Client before = clients.get(event.client());
        // A restarted client keeps its position in the list, and continues its totals.
        if (before != null) {
            client.lost = before.lost;
            client.produced = client.produces ? before.produced : null;
            client.consumed = client.consumes ? before.consumed : null;
        }
        clients.put(event.client(), client);
        runs.started(event);

        activity.emit(
                event.atMs(),
                Severity.GOOD,
                new Subject.OfClient(event.client()),
                Message.of(
                        client.produces ? "producer %s starts on %s" : "consumer %s starts on %s",
                        event.client(),
                        String.join(", ", event.topics())));
    }

    public void stopped(Event.ClientStopped event) {
        runs.stopped(event);
        Client client = clients.get(event.client());
        if (client == null) {
            return;
        }
        client.goneAtMs = event.atMs();
        client.gone = ReasonText.message(event.why());
        client.exception =
                event.why() instanceof Reason.ClientFailed(String exception, String _)
                        ? exception
                        : "";
        activity.emit(
                event.atMs(),
                Severity.WARNING,
                new Subject.OfClient(event.client()),
                client.gone.isEmpty()
                        ? Message.of(event.crashed() ? "%s crashed" : "%s stopped", event.client())
                        : Message.of("%s stopped: %s", event.client(), client.gone));
    }

    public void sentToReplica(Event.ReadReplicaNamed event) {
        Client client = clients.get(event.client());
        if (client == null) {
            return;
        }
        TopicPartition id = new TopicPartition(event.topic(), event.partition());
        Map<TopicPartition, Integer> named = new TreeMap<>(client.readReplicas);
        named.put(id, event.replica());
        if (named.size() <= SnapshotLimits.LINK_PARTITIONS_MAX) {
            client.readReplicas = Collections.unmodifiableMap(named);
        }
        activity.emit(
                event.atMs(),
                Severity.PLAIN,
                new Subject.OfClient(event.client()),
                Message.of(
                        "broker %s sends %s to broker %s in its rack to read %s",
                        event.node(), event.client(), event.replica(), id));
    }

    /// Whether the name belongs to a running client of the app.
    public boolean isOfApp(String name) {
        Client client = clients.get(name);
        return client != null && client.inApp && client.goneAtMs == ClientView.HERE;
    }

    /// Whether a client writes or reads records, and does not only look at the cluster.
    public boolean usesRecords(String name) {
        Client client = clients.get(name);
        return client != null && (client.produces || client.consumes);
    }

    boolean isInApp(String name) {
        Client client = clients.get(name);
        return client != null && client.inApp;
    }

    /// Whether a client id belongs to the app.
    boolean isReserved(String clientId) {
        return isHidden(clientId) || isInApp(clientId);
    }

    boolean isHere(String name) {
        Client client = clients.get(name);
        return client != null && client.goneAtMs == ClientView.HERE;
    }

    boolean has(String name) {
        return clients.containsKey(name);
    }

    boolean isLeftBehind(Wire wire) {
        return leftBehind.contains(wire);
    }

    /// Whether a request comes from a client that the app has not started.
    public boolean isFromOutside(Event.RequestReceived event) {
        Client client = clients.get(event.clientId());
        return event.fromNode() == Event.OUTSIDE
                && !isHidden(event.clientId())
                && (client == null || !client.inApp);
    }

    public void produced(Event.ProducerProgressed event) {
        Client client = clients.get(event.client());
        if (client != null) {
            client.produced =
                    new Produced(
                            event.sent(),
                            event.acknowledged(),
                            event.failed(),
                            event.pending(),
                            client.lost);
        }
    }

    /// @param records the change in the number of lost records; negative if lost records have
    ///   reappeared
    public void addLost(String producer, long records) {
        Client client = clients.get(producer);
        if (client == null) {
            return;
        }
        client.lost = Math.max(0, client.lost + records);
        Produced totals = client.produced;
        if (totals != null) {
            client.produced =
                    new Produced(
                            totals.sent(),
                            totals.acknowledged(),
                            totals.failed(),
                            totals.pending(),
                            client.lost);
        }
    }

    public void consumed(Event.ConsumerProgressed event) {
        Client client = clients.get(event.client());
        if (client != null) {
            client.consumed = new Consumed(event.consumed(), event.duplicates());
        }
    }

    public void connected(Event.ClientConnected event) {
        if (event.fromNode() != Event.OUTSIDE
                || isHidden(event.clientId())
                || leftBehind.contains(new Wire(event.node(), event.connection()))) {
            return;
        }
        attach(new ClientConnection(event), event.clientId(), event.atMs());
    }

    /// Assigns a connection to the named client, and creates that client if necessary.
    ///
    /// @return false if the limit of clients or connections is reached, or if the connection was
    ///   closed during a pause
    boolean attach(ClientConnection connection, String name, long atMs) {
        Client client =
                isLeftBehind(connection.wire) ? null : seen(name, connection.clientId, atMs);
        if (client == null || connections.size() >= SnapshotLimits.CONNECTIONS_MAX) {
            return false;
        }
        client.software = connection.software.isEmpty() ? client.software : connection.software;
        connections.put(connection.wire, name);
        client.link(connection.wire.node()).connections++;
        if (client.outside != null) {
            client.outside.actsAs(connection.role, connection.group);
        }
        return true;
    }

    /// Adds to the client's counters the requests that arrived while the connection was undecided.
    void countEarlierRequests(ClientConnection connection, String name) {
        Client client = clients.get(name);
        if (client != null) {
            connection.uncounted.forEach(request -> count(client, request));
        }
        connection.uncounted.clear();
    }

    private static void count(Client client, Event.RequestReceived request) {
        client.requests.add(request.api());
        client.requestBytes.add(request.api(), request.bytes());
    }

    /// Removes a client whose connections have all turned out to belong to another client.
    void forget(String name) {
        clients.remove(name);
    }

    /// The name of a connection's client; empty for a node, a hidden client, or an unknown
    /// connection.
    public String nameOf(int node, long connection) {
        return connections.getOrDefault(new Wire(node, connection), "");
    }

    public void disconnected(int node, long connection, long atMs) {
        Wire wire = new Wire(node, connection);
        leftBehind.remove(wire);
        detach(wire, atMs);
    }

    void detach(Wire wire, long atMs) {
        Client client = removeConnection(wire.node(), wire.connection());
        if (client != null && client.isDisconnected()) {
            client.goneAtMs = atMs;
            client.gone = LEFT;
            activity.emit(
                    atMs,
                    Severity.PLAIN,
                    new Subject.OfClient(client.name),
                    Message.of("outside client %s left", client.name));
        }
    }

    /// Removes a connection from its client.
    ///
    /// @return null when its client is unknown
    private @Nullable Client removeConnection(int node, long connection) {
        String name = connections.remove(new Wire(node, connection));
        Client client = name == null ? null : clients.get(name);
        if (client != null) {
            LinkFold link = client.link(node);
            link.connections = Math.max(0, link.connections - 1);
        }
        return client;
    }

    /// While time is paused, a client that disconnects is gone at once. Its node notices that when
    /// time resumes.
    public void hungUp(Event.ClientHungUp event, Message node, boolean isStill) {
        Wire wire = new Wire(event.node(), event.connection());
        String name = connections.getOrDefault(wire, event.clientId());
        if (name.isEmpty() || isHidden(name)) {
            return;
        }
        if (!isStill) {
            if (event.gaveUp()) {
                emitGaveUp(event.atMs(), name, node, false);
            }
            return;
        }
        if (leftBehind.size() == SnapshotLimits.CONNECTIONS_MAX) {
            leftBehind.removeFirst();
        }
        leftBehind.add(wire);
        removeConnection(event.node(), event.connection());
        Client client =
                clients.containsKey(name) ? clients.get(name) : seen(name, name, event.atMs());
        if (client == null || client.inApp) {
            // A lesson's clients run in the cluster's time, so one that disconnects is being
            // stopped.
            return;
        }
        if (event.gaveUp() && !client.gaveUp) {
            client.gaveUp = true;
            emitGaveUp(event.atMs(), name, node, true);
        }
        if (client.isDisconnected()) {
            client.goneAtMs = event.atMs();
            client.gone =
                    client.gaveUp
                            ? Message.of("gave up in the pause")
                            : Message.of("left in the pause");
        }
    }

    private void emitGaveUp(long atMs, String name, Message node, boolean isStill) {
        activity.emit(
                atMs,
                Severity.WARNING,
                new Subject.OfClient(name),
                Message.of(
                        isStill
                                ? "%s gave up waiting for %s while time stood still"
                                : "%s gave up waiting for %s",
                        name,
                        node));
    }

    public void nodeEnded(int node, long atMs) {
        leftBehind.removeIf(wire -> wire.node() == node);
        List<Wire> cut = connections.keySet().stream().filter(wire -> wire.node() == node).toList();
        for (Wire wire : cut) {
            disconnected(node, wire.connection(), atMs);
        }
    }

    public void requested(Event.RequestReceived event, List<TopicPartition> about) {
        if (event.fromNode() != Event.OUTSIDE
                || isHidden(event.clientId())
                || leftBehind.contains(new Wire(event.node(), event.connection()))) {
            return;
        }
        Client client = seen(event.clientId(), event.clientId(), event.atMs());
        if (client == null) {
            return;
        }
        client.gaveUp = false;
        count(client, event);
        LinkFold link = client.link(event.node());
        link.lastApi = event.api();
        link.lastAtMs = event.atMs();
        link.rate.add(event.atMs(), 1);
        ClientRole role = ClientRole.of(event);
        if (client.outside != null) {
            client.outside.requested(event, role, about);
        }
        switch (role) {
            case PRODUCER -> {
                client.produces = true;
                runs.produced(client.name);
                link.produced.seen(about, event.atMs());
                if (client.outside == null && !client.consumes && !client.topics.isEmpty()) {
                    about.forEach(id -> client.addTopic(id.topic()));
                }
            }
            case CONSUMER -> {
                client.consumes = true;
                link.fetched.seen(about, event.atMs());
            }
            case ADMIN -> client.administers = true;
            default -> {}
        }
    }

    public void answered(Event.ResponseSent event) {
        Client client = event.toNode() == Event.OUTSIDE ? clients.get(event.clientId()) : null;
        if (client != null) {
            client.responseBytes.add(event.api(), event.bytes());
        }
        if (client != null && event.hasError()) {
            client.errors.add(event.error());
        }
    }

    /// Sets the group and assignment of each outside client that is a member. Members are matched
    /// by client id.
    public void onGroupChanged(String group, List<Event.GroupMember> members) {
        for (Event.GroupMember member : members) {
            Client client = clients.get(member.clientId());
            if (client != null && client.outside != null) {
                client.group = group;
                client.outside.actsAs(ClientRole.CONSUMER, group);
                client.outside.assigned(member);
            }
        }
    }

    /// Whether a client belongs to the app and is not part of the picture.
    public static boolean isHidden(String clientId) {
        return clientId.startsWith(SnapshotLimits.HIDDEN_CLIENT_PREFIX);
    }

    private @Nullable Client seen(String name, String clientId, long atMs) {
        Client known = clients.get(name);
        if (known != null) {
            if (!known.inApp && known.goneAtMs != ClientView.HERE) {
                known.goneAtMs = ClientView.HERE;
                known.gone = Message.EMPTY;
                emitJoined(name, atMs);
            }
            return known;
        }
        if (clients.size() >= SnapshotLimits.CLIENTS_MAX) {
            if (!overflowReported) {
                overflowReported = true;
                activity.emit(
                        atMs,
                        Severity.WARNING,
                        new Subject.OfCluster(),
                        Message.of(
                                "more than %s clients: the others are not shown",
                                SnapshotLimits.CLIENTS_MAX));
            }
            return null;
        }
        Client client = new Client(name, new OutsideClientFold(clientId));
        clients.put(name, client);
        emitJoined(name, atMs);
        return client;
    }

    private void emitJoined(String name, long atMs) {
        activity.emit(
                atMs,
                Severity.GOOD,
                new Subject.OfClient(name),
                Message.of("outside client %s joined", name));
    }

    /// Removes clients that left long ago.
    public void timePassed(long nowMs) {
        if (nowMs < nextForgetMs) {
            return;
        }
        nextForgetMs = nowMs + FORGET_EVERY_MS;
        // A broker may still read requests of an ended client. So the client stays while it has a
        // connection.
        clients.values()
                .removeIf(client ->
                        client.goneAtMs != ClientView.HERE
                                && nowMs - client.goneAtMs > SnapshotLimits.GONE_CLIENT_KEPT_MS
                                && !connections.containsValue(client.name)
                                && !staysUntilRemoved(client));
        runs.retain(clients.keySet());
    }

    /// Whether a gone client stays on the stage. A crashed or failed client of the app stays, as a
    /// killed broker does, unless half of the client limit is used.
    private boolean staysUntilRemoved(Client client) {
        return clients.size() < SnapshotLimits.CLIENTS_MAX / 2
                && (!client.exception.isEmpty() || runs.view(client.name, false, "").hasCrashed());
    }

    public void removed(String name) {
        clients.computeIfPresent(
                name, (_, client) -> client.goneAtMs == ClientView.HERE ? client : null);
    }

    public List<ClientView> view(long nowMs, DeliveriesFold deliveries, AccountsFold accounts) {
        return clients.values().stream()
                .map(client -> client.view(nowMs, deliveries.of(client.name), runs, accounts))
                .toList();
    }

    private static final class Client implements Copyable {
        final String name;
        final boolean inApp;
        final @Nullable OutsideClientFold outside;
        final Map<Integer, LinkFold> links = new TreeMap<>();
        boolean produces;
        boolean consumes;
        boolean administers;
        List<String> topics = List.of();
        String group = "";
        Map<String, String> settings = Map.of();
        String software = "";
        long goneAtMs = ClientView.HERE;
        Message gone = Message.EMPTY;
        String exception = "";

        /// Whether the client has given up waiting since a node last received a request from it.
        boolean gaveUp;

        long lost;
        @Nullable Produced produced;
        @Nullable Consumed consumed;
        Map<TopicPartition, Integer> readReplicas = Map.of();
        final Counts requests = new Counts();
        final Counts requestBytes = new Counts();
        final Counts responseBytes = new Counts();
        final Counts errors = new Counts();

        /// @param outside null for a client of the app
        Client(String name, @Nullable OutsideClientFold outside) {
            this.name = name;
            this.inApp = outside == null;
            this.outside = outside;
        }

        /// Whether an outside client has closed its last connection but is not yet marked as gone.
        boolean isDisconnected() {
            return !inApp
                    && goneAtMs == ClientView.HERE
                    && links.values().stream().allMatch(each -> each.connections == 0);
        }

        LinkFold link(int node) {
            return links.computeIfAbsent(node, absent -> new LinkFold());
        }

        /// A lesson step can make a producer write to a topic that it did not start with.
        void addTopic(String topic) {
            if (!topics.contains(topic)) {
                topics = Stream.concat(topics.stream(), Stream.of(topic)).toList();
            }
        }

        ClientView view(long nowMs, Delivery delivery, ClientRunsFold runs, AccountsFold accounts) {
            List<Snapshot.Link> linkViews =
                    links.entrySet().stream()
                            .map(entry -> entry.getValue().view(entry.getKey(), nowMs))
                            .toList();
            boolean reads =
                    consumes
                            || (outside != null
                                    && outside.seemsToConsume()
                                    && !produces
                                    && !administers);
            String itsGroup = outside != null && reads ? outside.group() : group;
            return new ClientView(
                    name,
                    inApp,
                    produces,
                    reads,
                    administers,
                    topics,
                    itsGroup,
                    settings,
                    software,
                    goneAtMs,
                    gone,
                    exception,
                    linkViews,
                    produced,
                    consumed,
                    readReplicas,
                    requests.view(),
                    requestBytes.view(),
                    responseBytes.view(),
                    errors.view(),
                    delivery,
                    runs.view(name, produces, itsGroup),
                    outside == null ? null : outside.view(name, accounts));
        }
    }

    /// Counters, keyed by Kafka's name of an API or error. The set of names is fixed, so the map is
    /// bounded.
    private static final class Counts implements Copyable {
        private final Map<String, Long> counts = new TreeMap<>();
        private @Nullable Map<String, Long> view;

        void add(String name) {
            add(name, 1);
        }

        void add(String name, long amount) {
            counts.merge(name, amount, Long::sum);
            view = null;
        }

        Map<String, Long> view() {
            Map<String, Long> made = view;
            if (made == null) {
                made = Collections.unmodifiableMap(new TreeMap<>(counts));
                view = made;
            }
            return made;
        }
    }
}
