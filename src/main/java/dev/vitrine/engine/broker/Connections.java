package dev.vitrine.engine.broker;

import dev.vitrine.engine.broker.api.ApiRequest;
import dev.vitrine.engine.broker.api.ApiSupport;
import dev.vitrine.engine.broker.api.Caller;
import dev.vitrine.engine.broker.api.Handler;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.env.Peer;
import dev.vitrine.engine.env.PortKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.quota.Pause;
import dev.vitrine.engine.security.Authorizer;
import dev.vitrine.engine.security.LoginRules;
import dev.vitrine.engine.security.PlainUsers;
import dev.vitrine.engine.security.ScramUsers;
import dev.vitrine.engine.wire.Declarations;
import dev.vitrine.engine.wire.ErrorCodes;
import dev.vitrine.engine.wire.Frames;
import dev.vitrine.engine.wire.MalformedFrame;
import dev.vitrine.engine.wire.OffsetUses;
import dev.vitrine.engine.wire.RequestSummary;
import dev.vitrine.engine.wire.Senders;
import dev.vitrine.engine.wire.TextTooLong;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The connections to this node. It passes their requests to the handlers.
///
/// A connection has one request in flight: it is muted until the request is answered, so that
/// answers keep the order of the requests. Kafka's clients rely on that. A request that no handler
/// accepts is treated as in Kafka: the connection is closed, or for an ApiVersions request of a
/// newer version the answer has version 0.
final class Connections implements ApiRequest.Answer {
    private final int nodeId;
    private final NodeConfig config;
    private final LoginRules loginRules;
    private final Environment env;
    private final Function<Uuid, String> topicName;
    private final Consumer<Event> events;
    private final Map<Listener, EnumMap<ApiKeys, Handler>> handlers = new EnumMap<>(Listener.class);
    private final TreeMap<Long, Connection> open = new TreeMap<>();

    /// By throttled connection.
    private final TreeMap<Long, Pause> pauses = new TreeMap<>();

    private static final class Connection {
        final Peer.Inbound peer;
        final OffsetUses offsets = new OffsetUses();
        final Declarations declarations = new Declarations();
        boolean named;
        int fromNode = Event.OUTSIDE;
        String clientId = "";
        @Nullable ApiRequest call;

        /// Null unless it is at the SASL port.
        @Nullable LoginGate gate;

        /// Whether a fault has chosen an error for the newest request.
        boolean isFailed;

        Connection(Peer.Inbound peer) {
            this.peer = peer;
        }

        Caller caller() {
            if (gate != null) {
                return new Caller(gate.login().principal(), false, gate.login());
            }
            return fromNode == Event.OUTSIDE ? Caller.ANONYMOUS : Caller.NODE;
        }
    }

    /// @param topicName the name of a topic by its id, empty when unknown
    Connections(
            NodeConfig config,
            Environment env,
            Function<Uuid, String> topicName,
            ScramUsers scramUsers,
            Consumer<Event> events) {
        this.nodeId = config.nodeId();
        this.config = config;
        this.loginRules =
                new LoginRules(
                        config.settings(),
                        config.sasl().map(SaslListener::users).orElse(PlainUsers.NONE),
                        scramUsers);
        this.topicName = topicName;
        this.env = env;
        this.events = events;
        for (Listener listener : Listener.values()) {
            handlers.put(listener, new EnumMap<>(ApiKeys.class));
        }
    }

    /// Adds handlers to a listener.
    void serve(Listener listener, List<Handler> served) {
        EnumMap<ApiKeys, Handler> byKey = handlersOf(listener);
        served.forEach(handler -> byKey.put(handler.support().api(), handler));
    }

    /// The APIs that a listener serves.
    List<ApiSupport> supportedApis(Listener listener) {
        return handlersOf(listener).values().stream().map(Handler::support).toList();
    }

    private EnumMap<ApiKeys, Handler> handlersOf(Listener listener) {
        return handlers.computeIfAbsent(listener, l -> new EnumMap<>(ApiKeys.class));
    }

    void onOpened(long connection, Peer.Inbound peer) {
        Connection opened = new Connection(peer);
        if (peer.port() == PortKind.SASL) {
            opened.gate =
                    new LoginGate(
                            nodeId, connection, () -> opened.clientId, loginRules, env, events);
        }
        open.put(connection, opened);
    }

    void onClosed(long connection) {
        Connection closed = open.remove(connection);
        pauses.remove(connection);
        if (closed == null) {
            return;
        }
        if (closed.call != null) {
            closed.call.abandon();
        }
        if (closed.named) {
            events.accept(new Event.ClientDisconnected(nodeId, now(), connection));
        }
    }

    void onFrame(long id, ByteBuffer frame) {
        Connection connection = open.get(id);
        if (connection == null) {
            return;
        }
        LoginGate gate = connection.gate;
        try {
            if (gate == null || gate.admits(frame)) {
                dispatch(id, connection, frame);
            }
        } catch (MalformedFrame malformed) {
            reject(id, new Reason.FrameMalformed(String.valueOf(malformed.getMessage())));
        }
        if (gate != null) {
            gate.closeIfFailed();
        }
    }

    private void dispatch(long id, Connection connection, ByteBuffer frame) {
        Frames.Head head = Frames.head(frame);
        Handler handler =
                ApiKeys.hasId(head.apiKey())
                        ? handlersOf(connection.peer.listener()).get(ApiKeys.forId(head.apiKey()))
                        : null;
        if (handler == null) {
            nameUnserved(id, connection, frame);
            reject(id, new Reason.ApiNotServed(head.apiKey()));
        } else if (handler.support().allows(head.version())) {
            accept(id, connection, Frames.decodeRequest(frame), handler);
        } else if (handler.support().api() == ApiKeys.API_VERSIONS) {
            answerTooNew(id, handler.support(), head);
        } else {
            nameUnserved(id, connection, frame);
            reject(id, new Reason.VersionNotServed(handler.support().api().name, head.version()));
        }
    }

    private void accept(long id, Connection connection, Frames.Request request, Handler handler) {
        if (!connection.named) {
            name(id, connection, request.clientId(), software(request));
        }
        RequestSummary.About about = handler.about(request.body(), topicName);
        events.accept(
                new Event.RequestReceived(
                        nodeId,
                        now(),
                        id,
                        connection.fromNode,
                        connection.clientId,
                        request.api().name,
                        request.version(),
                        request.correlationId(),
                        request.bytes(),
                        about.text(),
                        about.partitions(),
                        about.group(),
                        about.topics(),
                        connection.fromNode == Event.OUTSIDE
                                ? Senders.of(request.body(), env.clock().dateMs())
                                : null));
        ApiRequest call =
                new ApiRequest(request, id, connection.peer.address(), connection.caller(), this);
        connection.call = call;
        if (connection.fromNode == Event.OUTSIDE && !call.isOfObserver()) {
            emitDeclared(id, connection, request);
        }
        env.transport().mute(id);
        String chosen = chosenError(connection, call);
        connection.isFailed = !chosen.isEmpty();
        if (connection.isFailed) {
            handler.fail(call, Errors.valueOf(chosen));
        } else {
            handler.handle(call);
        }
    }

    private void emitDeclared(long id, Connection connection, Frames.Request request) {
        Declarations.Declared news = connection.declarations.next(request.body());
        if (news != null) {
            events.accept(
                    new Event.ClientDeclared(
                            nodeId,
                            now(),
                            id,
                            connection.clientId,
                            news.settings(),
                            news.subscription()));
        }
    }

    private String chosenError(Connection connection, ApiRequest call) {
        boolean isOfClient =
                connection.fromNode == Event.OUTSIDE
                        && connection.peer.listener() == Listener.BROKER
                        && !call.isOfObserver();
        return isOfClient ? env.host().chosenError(call.request().api().id, call.clientId()) : "";
    }

    /// An old client's first request may be one that is not served. Its header still has the name.
    private void nameUnserved(long id, Connection connection, ByteBuffer frame) {
        String clientId = Frames.isRequest(frame) ? Frames.clientIdOf(frame) : "";
        if (!connection.named && !clientId.isEmpty()) {
            name(id, connection, clientId, "");
        }
    }

    private static String software(Frames.Request request) {
        return request.body() instanceof ApiVersionsRequestData versions
                ? versions.clientSoftwareName() + " " + versions.clientSoftwareVersion()
                : "";
    }

    private void name(long id, Connection connection, @Nullable String clientId, String software) {
        connection.named = true;
        connection.clientId = clientId == null ? "" : clientId;
        // A node may have closed its socket already. Only where rights count is it a client then.
        PortKind port = connection.peer.port();
        if (port == PortKind.NODES
                || (port == PortKind.NODES_UNVERIFIED && !Authorizer.isOn(config.settings()))) {
            connection.fromNode = Rpc.Peers.nodeOf(connection.clientId);
        }
        events.accept(
                new Event.ClientConnected(
                        nodeId,
                        now(),
                        id,
                        connection.fromNode,
                        connection.clientId,
                        software.strip(),
                        connection.peer.address()));
    }

    @Override
    public void send(ApiRequest call, @Nullable ApiMessage body) {
        long id = call.connection();
        Connection connection = open.get(id);
        if (connection == null || connection.call != call) {
            return;
        }
        connection.call = null;
        if (body != null) {
            ListenerAddresses.putInto(body, connection.peer.port(), config);
        }
        try {
            answer(id, connection, call, body);
        } catch (TextTooLong e) {
            // For example an error message that repeats a long name. Kafka fails in this case, and
            // answers with UNKNOWN_SERVER_ERROR.
            answer(id, connection, call, Frames.failure(call.request()));
        }
        if (call.throttleMs() > 0) {
            pauses.put(id, call.pause(env.clock()));
        } else {
            env.transport().unmute(id);
        }
    }

    /// Reads from the connections again whose pause is over.
    ///
    /// @return when the next pause ends
    long endThrottles() {
        long next = Node.NEVER;
        if (pauses.isEmpty()) {
            return next;
        }
        for (var each = pauses.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Long, Pause> pause = each.next();
            if (pause.getValue().isOver(env.clock())) {
                env.transport().unmute(pause.getKey());
                each.remove();
            } else {
                next = Math.min(next, pause.getValue().deadlineMs(env.clock()));
            }
        }
        return next;
    }

    private void answer(
            long id, Connection connection, ApiRequest call, @Nullable ApiMessage body) {
        Frames.Request request = call.request();
        int bytes = 0;
        if (body != null) {
            ByteBuffer frame =
                    Frames.encodeResponse(
                            request.api(),
                            request.version(),
                            request.correlationId(),
                            body,
                            env.buffers());
            bytes = frame.remaining();
            env.transport().send(id, frame);
        }
        emitAnswered(
                id,
                connection,
                call,
                body,
                bytes,
                body == null ? Errors.NONE : ErrorCodes.first(body));
    }

    private void emitAnswered(
            long id,
            Connection connection,
            ApiRequest call,
            @Nullable ApiMessage body,
            int bytes,
            Errors error) {
        Frames.Request request = call.request();
        events.accept(
                new Event.ResponseSent(
                        nodeId,
                        now(),
                        id,
                        connection.fromNode,
                        connection.clientId,
                        request.api().name,
                        request.correlationId(),
                        bytes,
                        body == null ? 0 : RequestSummary.recordBytes(body),
                        body == null && error != Errors.NONE ? 0 : records(request, body),
                        error.name(),
                        connection.isFailed && error != Errors.NONE,
                        offsets(connection, call, body)));
    }

    private List<OffsetUse> offsets(
            Connection connection, ApiRequest call, @Nullable ApiMessage body) {
        if (connection.fromNode != Event.OUTSIDE || call.isOfObserver()) {
            return List.of();
        }
        return call.request().api() == ApiKeys.FETCH
                ? call.fetched()
                : connection.offsets.of(call.request().body(), body, topicName, now());
    }

    private static int records(Frames.Request request, @Nullable ApiMessage response) {
        if (request.body() instanceof ProduceRequestData produce) {
            return Senders.acknowledged(produce, response);
        }
        return response == null ? 0 : RequestSummary.records(response);
    }

    @Override
    public void closeConnection(ApiRequest call) {
        Connection connection = open.get(call.connection());
        if (connection != null && call.refusal() != Errors.NONE) {
            emitAnswered(call.connection(), connection, call, null, 0, call.refusal());
        }
        env.transport().close(call.connection());
    }

    /// A newer client then repeats its request in a version that this node supports (KIP-511).
    private void answerTooNew(long id, ApiSupport support, Frames.Head head) {
        ApiVersionCollection keys = new ApiVersionCollection();
        keys.add(
                new ApiVersion()
                        .setApiKey(ApiKeys.API_VERSIONS.id)
                        .setMinVersion(support.min())
                        .setMaxVersion(support.max()));
        ApiVersionsResponseData body =
                new ApiVersionsResponseData()
                        .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                        .setApiKeys(keys);
        env.transport()
                .send(
                        id,
                        Frames.encodeResponse(
                                ApiKeys.API_VERSIONS, (short) 0, head.correlationId(), body));
    }

    private void reject(long id, Reason why) {
        events.accept(new Event.FrameRefused(nodeId, now(), id, why));
        env.transport().close(id);
    }

    private long now() {
        return env.clock().nowMs();
    }
}
