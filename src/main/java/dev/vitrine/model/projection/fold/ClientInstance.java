package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.Sender;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Copyable;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// One producer, consumer or admin client from outside, with the rules that decide which
/// connections belong to it.
final class ClientInstance implements Copyable {
    /// A client connects again within this time after it lost a connection.
    static final long RECONNECT_MS = 1_000;

    /// The software name of the Java client, which numbers the requests of all its connections
    /// together, from 0 on.
    private static final String JAVA = "apache-kafka-java";

    /// How far apart the correlation ids of two connections of a Java client may be.
    private static final int CORRELATION_GAP_MAX = 8;

    /// A new consumer has sent at most this many requests when it joins its group.
    private static final int REQUESTS_TO_JOIN_MAX = 100;

    /// With more topics than this, a new topic says nothing about a connection.
    private static final int TOPICS_MAX = 256;

    final String name;
    final String clientId;
    final List<ClientConnection> connections = new ArrayList<>();
    ClientRole role = ClientRole.UNKNOWN;
    String group = "";
    String memberId = "";

    /// Whether the coordinator lists the client as a member. A killed client is listed until its
    /// session ends.
    boolean isListed;

    private final Set<String> topics = new TreeSet<>();
    private Map<String, List<Integer>> assignment = Map.of();
    private final Set<String> assignedTopics = new TreeSet<>();
    private String software = "";
    private String principal = "";
    private boolean wasMember;
    private boolean hasFetched;
    private @Nullable String transactionalId;
    private long producerId = Sender.NO_PRODUCER_ID;
    private String acks = "";
    private int firstCorrelationId = ClientConnection.NO_REQUEST;
    private int lastCorrelationId = ClientConnection.NO_REQUEST;
    private long startedAtMs;
    private long closedAtMs;

    /// Whether it lost its last connection because a broker ended.
    private boolean wasCutOff;

    ClientInstance(String name, String clientId) {
        this.name = name;
        this.clientId = clientId;
    }

    // ---- what happens to it ---------------------------------------------------------------------

    void add(ClientConnection connection) {
        if (isClosed()) {
            // A program that is started again continues on its card.
            startedAtMs = connection.openedAtMs;
            producerId = Sender.NO_PRODUCER_ID;
            firstCorrelationId = ClientConnection.NO_REQUEST;
        }
        connections.add(connection);
        connection.client = this;
        learn(connection);
    }

    void remove(ClientConnection connection, long atMs, boolean hasBrokerEnded) {
        connections.remove(connection);
        connection.client = null;
        closedAtMs = atMs;
        wasCutOff = hasBrokerEnded;
    }

    /// Copies the facts that one of the client's connections has revealed.
    void learn(ClientConnection connection) {
        role = role.then(connection.role);
        software = software.isEmpty() ? connection.software : software;
        group = connection.group.isEmpty() ? group : connection.group;
        principal = principal.isEmpty() ? connection.principal : principal;
        hasFetched |= connection.fetches;
        wasMember |= connection.isOfMember;
        if (firstCorrelationId == ClientConnection.NO_REQUEST) {
            firstCorrelationId = connection.firstCorrelationId;
        }
        lastCorrelationId = connection.lastCorrelationId;
        connection.topics.forEach(topic -> add(topics, topic));
        connection.partitions.forEach(id -> add(topics, id.topic()));
        Sender sender = connection.sender;
        if (sender != null && connection.role == ClientRole.PRODUCER) {
            transactionalId = sender.transactionalId();
            producerId = hasProducerId(sender) ? sender.producerId() : producerId;
            acks = sender.acks().isEmpty() ? acks : sender.acks();
        } else if (sender != null && !sender.memberId().isEmpty()) {
            memberId = sender.memberId();
        }
    }

    /// @param member null when the group does not list this client
    void listed(Event.@Nullable GroupMember member) {
        isListed = member != null;
        assignment = member == null ? Map.of() : member.assignment();
        for (String topic : assignment.keySet()) {
            add(topics, topic);
            add(assignedTopics, topic);
        }
    }

    private static void add(Set<String> some, String topic) {
        if (some.size() < TOPICS_MAX) {
            some.add(topic);
        }
    }

    // ---- whose connection it is -----------------------------------------------------------------

    /// Whether a connection with the same client id can belong to this client.
    boolean mayOwn(ClientConnection connection) {
        return isNamedBy(connection)
                || joinsAgainOn(connection)
                || !(differ(software, connection.software)
                        || isAnotherUser(connection)
                        || hasAnotherRole(connection)
                        || isAnotherConsumer(connection)
                        || isAnotherProducer(connection)
                        || asksForOtherTopics(connection)
                        || reusesFirstCorrelationId(connection)
                        || connections.stream().anyMatch(connection::competesWith));
    }

    /// Orders the clients that may own a connection, the most likely last.
    static Comparator<ClientInstance> byLikelihood(ClientConnection connection) {
        return Comparator.<ClientInstance, Boolean>comparing(each -> each.isNamedBy(connection))
                .thenComparing(each -> each.isAssigned(connection))
                .thenComparing(each -> each.hasNearbyCorrelationId(connection))
                .thenComparing(each -> each.expects(connection))
                .thenComparing(each -> !each.hasLeftBefore(connection))
                .thenComparing(each -> each.connections.contains(connection))
                .thenComparing(each -> connection.isUsed() && !each.hasRecordsBesides(connection))
                .thenComparingLong(each -> -Math.abs(each.startedAtMs - connection.openedAtMs));
    }

    /// Whether the connection's requests carry this client's member id or producer id. The brokers
    /// give each such id to one client. Only producers with the same transactional id share theirs,
    /// so these do not count.
    private boolean isNamedBy(ClientConnection connection) {
        Sender sender = connection.sender;
        if (sender == null) {
            return false;
        }
        return hasProducerId(sender)
                ? sender.producerId() == producerId && sender.transactionalId().isEmpty()
                : !memberId.isEmpty() && memberId.equals(sender.memberId());
    }

    /// Whether a connection fetches a partition that its group gave to this client.
    boolean isAssigned(ClientConnection connection) {
        return connection.fetches && connection.partitions.stream().anyMatch(this::owns);
    }

    private boolean owns(TopicPartition id) {
        return assignment.getOrDefault(id.topic(), List.of()).contains(id.partition());
    }

    /// Whether this Java member joins its group again on the connection. A member that has lost its
    /// id is recognized by its next correlation id.
    private boolean joinsAgainOn(ClientConnection connection) {
        return software.startsWith(JAVA)
                && connection.isOfMember
                && group.equals(connection.group)
                && connection.firstCorrelationId > REQUESTS_TO_JOIN_MAX
                && connections.stream()
                        .anyMatch(each ->
                                each.lastCorrelationId + 1 == connection.firstCorrelationId);
    }

    private boolean hasNearbyCorrelationId(ClientConnection connection) {
        return software.startsWith(JAVA)
                && connection.firstCorrelationId > 1
                && Math.abs((long) connection.lastCorrelationId - lastCorrelationId)
                        <= CORRELATION_GAP_MAX;
    }

    /// Whether the connection matches this client's group or topics, or the client's role is still
    /// uncertain.
    private boolean expects(ClientConnection connection) {
        return (!role.isCertain() && !connections.isEmpty())
                || (!group.isEmpty() && group.equals(connection.group))
                || connection.partitions.stream().anyMatch(id -> topics.contains(id.topic()));
    }

    boolean isAnotherUser(ClientConnection connection) {
        return differ(principal, connection.principal);
    }

    private boolean hasAnotherRole(ClientConnection connection) {
        ClientRole other = connection.role;
        if (role.isCertain() && other.isCertain()) {
            return role != other;
        }
        // A transactional producer looks for the coordinator of the group whose offsets it sends.
        boolean isTransactional = transactionalId != null && !transactionalId.isEmpty();
        return (role == ClientRole.PROBABLY_CONSUMER && other == ClientRole.PRODUCER)
                || (role == ClientRole.PRODUCER
                        && other == ClientRole.PROBABLY_CONSUMER
                        && !isTransactional);
    }

    private boolean isAnotherConsumer(ClientConnection connection) {
        if (role == ClientRole.PRODUCER
                || role == ClientRole.ADMIN
                || connection.role == ClientRole.ADMIN) {
            return false;
        }
        if (differ(group, connection.group)) {
            return true;
        }
        if (connection.isOfMember) {
            // A member joins before it fetches.
            return (isListed && connection.sender != null) || (hasFetched && group.isEmpty());
        }
        return connection.fetches
                && wasMember
                && (hasLeftBefore(connection)
                        || (isClosed() && !isListed)
                        || connection.partitions.stream()
                                .anyMatch(id -> !assignedTopics.contains(id.topic())));
    }

    private boolean isAnotherProducer(ClientConnection connection) {
        Sender sender = connection.sender;
        if (sender == null || transactionalId == null || connection.role != ClientRole.PRODUCER) {
            return false;
        }
        if (!transactionalId.equals(sender.transactionalId()) || differ(acks, sender.acks())) {
            return true;
        }
        boolean bothHaveProduced = !acks.isEmpty() && !sender.acks().isEmpty();
        boolean hasOne = producerId != Sender.NO_PRODUCER_ID;
        return !isClosed()
                && bothHaveProduced
                && sender.producerId() != producerId
                && (hasOne || hasRecordsBesides(connection));
    }

    /// Whether an unassigned connection asks only for topics that this client does not use. It then
    /// belongs to another client, because a client asks about a new topic on a connection that it
    /// already has.
    private boolean asksForOtherTopics(ClientConnection connection) {
        return connection.client == null
                && role.isCertain()
                && role != ClientRole.ADMIN
                && !connection.topics.isEmpty()
                && !topics.isEmpty()
                && topics.size() < TOPICS_MAX
                && Collections.disjoint(topics, connection.topics);
    }

    /// Whether the connection begins with the same correlation id as this client's first
    /// connection. It then belongs to another client, because a Java client uses each correlation
    /// id once.
    private boolean reusesFirstCorrelationId(ClientConnection connection) {
        return software.startsWith(JAVA)
                && !isClosed()
                && connection.firstCorrelationId != ClientConnection.NO_REQUEST
                && connection.firstCorrelationId == firstCorrelationId
                && connections.stream()
                        .filter(each -> each.firstCorrelationId == firstCorrelationId)
                        .anyMatch(each -> !each.wire.equals(connection.wire));
    }

    /// Whether the client closed its last connection itself.
    private boolean isClosed() {
        return connections.isEmpty() && !wasCutOff;
    }

    boolean hasLeftBefore(ClientConnection connection) {
        return isClosed()
                && connection.openedAtMs - closedAtMs > RECONNECT_MS
                && !hasNearbyCorrelationId(connection);
    }

    /// Whether the client produces or fetches on another connection.
    private boolean hasRecordsBesides(ClientConnection connection) {
        return connections.stream()
                .anyMatch(each ->
                        (each.produces || each.fetches) && !each.wire.equals(connection.wire));
    }

    /// Whether it was a member, and has no connection to its coordinator any more.
    boolean hasLostCoordinator() {
        return wasMember && connections.stream().noneMatch(each -> each.isOfMember);
    }

    private static boolean hasProducerId(Sender sender) {
        return sender.producerId() != Sender.NO_PRODUCER_ID;
    }

    /// Whether two values are both known and differ. An empty string is an unknown value.
    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
