package dev.vitrine.conformance;

import dev.vitrine.engine.broker.NodeConfig;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.env.Peer;
import dev.vitrine.engine.env.PortKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.wire.ErrorCodes;
import dev.vitrine.engine.wire.Frames;
import dev.vitrine.engine.wire.RequestSummary;
import dev.vitrine.engine.wire.Senders;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// A node that passes each frame on to a process of Apache Kafka, and reports the requests of
/// clients.
final class Relay implements Node {
    /// How often it looks for what other threads have read.
    private static final long LOOK_MS = 4;

    final NodeConfig config;
    private final Environment env;
    private final Consumer<Event> events;
    private final RelayedCluster cluster;
    private final Process kafka;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Map<Long, Pipe> pipes = new HashMap<>();
    private boolean isStopping;

    /// Joins a connection of this node and a socket of Kafka.
    private static final class Pipe {
        final Socket socket;
        ByteBuffer first;
        volatile Frames.Request request;
        boolean isOfClient;
        boolean isNamed;

        Pipe(Socket socket) {
            this.socket = socket;
        }
    }

    Relay(
            NodeConfig config,
            Environment env,
            Consumer<Event> events,
            RelayedCluster cluster,
            Process kafka) {
        this.config = config;
        this.env = env;
        this.events = events;
        this.cluster = cluster;
        this.kafka = kafka;
    }

    boolean isAlive() {
        return kafka.isAlive();
    }

    /// Leads a connection of this node's broker through Vitrine's network to another node. Any
    /// thread may call.
    void connect(int node, Listener listener, Socket socket, ByteBuffer first) {
        tasks.add(() -> {
            Pipe pipe = new Pipe(socket);
            pipe.first = first;
            pipes.put(env.transport().connect(node, listener), pipe);
        });
    }

    @Override
    public void onOpened(long id, Peer peer) {
        try {
            if (peer instanceof Peer.Inbound inbound) {
                boolean isOfClient = inbound.port() == PortKind.PLAIN;
                RelayedCluster.Ports ports = cluster.ports(config.nodeId());
                int ofNodes =
                        inbound.listener() == Listener.CONTROLLER
                                ? ports.controller()
                                : ports.brokers();
                pipes.put(
                        id,
                        new Pipe(new Socket("127.0.0.1", isOfClient ? ports.clients() : ofNodes)));
                pipes.get(id).isOfClient = isOfClient;
            } else {
                env.transport().send(id, pipes.get(id).first);
            }
            Pipe pipe = pipes.get(id);
            pipe.socket.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> follow(id, pipe));
        } catch (IOException _) {
            env.transport().close(id);
        }
    }

    private void follow(long id, Pipe pipe) {
        try {
            while (true) {
                ByteBuffer frame = read(pipe.socket);
                if (assigns(pipe.request)) {
                    cluster.awaitPoll();
                }
                tasks.add(() -> answer(id, pipe, frame));
            }
        } catch (IOException _) {
            tasks.add(() -> env.transport().close(id));
        }
    }

    /// The observer must have seen a member before its client reports its partitions.
    private static boolean assigns(Frames.Request request) {
        return request != null
                && (request.api() == ApiKeys.SYNC_GROUP
                        || (request.api() == ApiKeys.CONSUMER_GROUP_HEARTBEAT
                                && ((ConsumerGroupHeartbeatRequestData) request.body())
                                                .memberEpoch()
                                        == 0));
    }

    static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    @Override
    public void onFrame(long id, ByteBuffer frame) {
        Pipe pipe = pipes.get(id);
        if (pipe == null) {
            return;
        }
        byte[] bytes =
                ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                        .putInt(frame.remaining())
                        .put(frame.duplicate())
                        .array();
        if (pipe.isOfClient) {
            report(id, pipe, Frames.decodeRequest(frame));
        }
        try {
            pipe.socket.getOutputStream().write(bytes);
        } catch (IOException _) {
            env.transport().close(id);
        }
    }

    private void report(long id, Pipe pipe, Frames.Request request) {
        if (!pipe.isNamed) {
            pipe.isNamed = true;
            events.accept(
                    new Event.ClientConnected(
                            config.nodeId(),
                            nowMs(),
                            id,
                            Event.OUTSIDE,
                            request.clientId(),
                            "",
                            ""));
        }
        RequestSummary.About about = RequestSummary.about(request.body(), cluster::topicName);
        events.accept(
                new Event.RequestReceived(
                        config.nodeId(),
                        nowMs(),
                        id,
                        Event.OUTSIDE,
                        request.clientId(),
                        request.api().name,
                        request.version(),
                        request.correlationId(),
                        request.bytes(),
                        about.text(),
                        about.partitions(),
                        request.body() instanceof OffsetCommitRequestData commit
                                ? commit.groupId()
                                : about.group(),
                        about.topics(),
                        Senders.of(request.body())));
        if (!(request.body() instanceof ProduceRequestData produce && produce.acks() == 0)) {
            pipe.request = request;
            env.transport().mute(id);
        }
    }

    private void answer(long id, Pipe pipe, ByteBuffer frame) {
        Frames.Request request = pipe.request;
        if (request != null) {
            ApiMessage body =
                    Frames.decodeResponse(request.api(), request.version(), frame.duplicate())
                            .body();
            events.accept(
                    new Event.ResponseSent(
                            config.nodeId(),
                            nowMs(),
                            id,
                            Event.OUTSIDE,
                            request.clientId(),
                            request.api().name,
                            request.correlationId(),
                            frame.remaining(),
                            RequestSummary.recordBytes(body),
                            RequestSummary.records(body),
                            ErrorCodes.first(body).name(),
                            false,
                            List.of()));
            if (body instanceof JoinGroupResponseData joined) {
                cluster.generations.merge(
                        ((JoinGroupRequestData) request.body()).groupId(),
                        joined.generationId(),
                        Math::max);
            }
            if (body instanceof FetchResponseData fetched) {
                for (var topic : fetched.responses()) {
                    topic.partitions().stream()
                            .filter(each -> each.preferredReadReplica() >= 0)
                            .forEach(each ->
                                    events.accept(
                                            new Event.ReadReplicaNamed(
                                                    config.nodeId(),
                                                    nowMs(),
                                                    request.clientId(),
                                                    cluster.topicName(topic.topicId()),
                                                    each.partitionIndex(),
                                                    each.preferredReadReplica())));
                }
            }
            pipe.request = null;
            env.transport().unmute(id);
        }
        env.transport().send(id, frame);
    }

    @Override
    public void onClosed(long id) {
        Pipe pipe = pipes.remove(id);
        if (pipe != null) {
            Utils.closeQuietly(pipe.socket, "a socket");
            if (pipe.isNamed) {
                events.accept(new Event.ClientDisconnected(config.nodeId(), nowMs(), id));
            }
        }
    }

    private long nowMs() {
        return env.clock().nowMs();
    }

    @Override
    public long onTime() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        cluster.nowMs = nowMs();
        if (isStopping && !kafka.isAlive()) {
            env.host().stopped();
        }
        return nowMs() + LOOK_MS;
    }

    @Override
    public void onStop() {
        isStopping = true;
        kafka.destroy();
    }

    @Override
    public void close() {
        kafka.destroyForcibly().onExit().join();
        pipes.values().forEach(pipe -> Utils.closeQuietly(pipe.socket, "a socket"));
    }
}
