package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.Connection.State;
import dev.vitrine.cluster.live.time.ClientSockets;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.live.time.NodeClock;
import dev.vitrine.cluster.live.time.Transit;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Peer;
import dev.vitrine.engine.env.PortKind;
import dev.vitrine.engine.env.Transport;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The sockets of one node. Belongs to the node's thread, unless a method says otherwise.
///
/// In each cycle [#select] waits, [#readSelected] reads, the [Inbox] gives the node one input at a
/// time, and [#flush] writes what the node sent.
final class NioTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(NioTransport.class);

    /// How many bytes are read from or written to a socket at a time.
    private static final int CHUNK_BYTES = 256 * 1024;

    /// How many frames may wait to be written to a connection. With one more it is closed.
    /// [ConnectionMemory] limits their bytes.
    static final int WRITE_QUEUE_FRAMES_MAX = 10_000;

    /// How many connections are accepted in a cycle.
    private static final int ACCEPTS_MAX = 64;

    /// How often the transport looks for idle connections.
    private static final long SWEEP_MS = 5_000;

    private static final long SELECT_MS_MAX = 60_000;

    private final int nodeId;
    private final LinkEnd self;
    private final Network network;
    private final NodeClock clock;
    private final DilatableClock pace;
    private final Consumer<Event> events;
    private final HeldFrameReporter gatekeeper;
    private final Gates gates;
    private final Inbox inbox;
    private final Outbox outbox;
    private final int frameBytesMax;
    private final long idleMsMax;
    private final Selector selector;
    private final Acceptors acceptors;
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);

    private final ConnectionMemory memory = new ConnectionMemory();
    final BufferPool buffers = new BufferPool();

    /// By number, oldest first.
    private final Map<Long, Connection> connections = new LinkedHashMap<>();

    /// The bytes that other nodes send to this one.
    private final Set<Transit> incoming;

    private final Map<ClientSockets.Ends, Connection> ofClients = new ConcurrentHashMap<>();

    private final List<SelectionKey> selected = new ArrayList<>();
    private long nextSweepMs;

    NioTransport(
            int nodeId,
            Network network,
            Ports.Listeners listeners,
            Settings settings,
            NodeClock clock,
            DilatableClock pace,
            Consumer<Event> events) {
        this.nodeId = nodeId;
        this.self = LinkEnd.of(nodeId);
        this.network = network;
        this.incoming = network.beginRun(nodeId);
        this.clock = clock;
        this.pace = pace;
        this.events = events;
        this.gatekeeper = new HeldFrameReporter(nodeId, network, clock, events);
        this.gates =
                new Gates(
                        network, clock, pace, connections, connection -> finish(connection, true));
        this.inbox = new Inbox(nodeId, network, clock, gates, this::afterInput);
        this.outbox = new Outbox(gates, chunk);
        this.frameBytesMax = settings.intOf(BrokerSettings.SOCKET_REQUEST_MAX_BYTES);
        long idleMs = settings.longOf(BrokerSettings.CONNECTIONS_MAX_IDLE_MS);
        this.idleMsMax = idleMs < 0 ? Long.MAX_VALUE : idleMs;
        this.nextSweepMs = clock.nowMs() + SWEEP_MS;
        try {
            this.selector = Selector.open();
            this.acceptors =
                    new Acceptors(
                            nodeId,
                            listeners,
                            selector,
                            settings.intOf(BrokerSettings.CONNECTIONS_MAX));
        } catch (IOException e) {
            throw new ClusterException("cannot open a selector: " + e.getMessage(), e);
        }
    }

    // ---- what the node calls -------------------------------------------------------------------

    @Override
    public void acceptAtMost(int connections) {
        acceptors.limit(connections);
    }

    @Override
    public long connect(int toNode, Listener listener) {
        long id = network.nextConnection();
        int port = network.portOf(toNode, listener);
        Links links = network.links();
        LinkEnd to = LinkEnd.of(toNode);
        if (port == 0 || links.isCut(self, to) || links.isCut(to, self)) {
            inbox.closed(id);
            return id;
        }
        SocketChannel channel = null;
        int localPort = 0;
        try {
            channel = SocketChannel.open();
            Sockets.prepare(channel);
            // Bound first, so that the other end knows which node connects.
            channel.bind(Ports.loopback(0));
            localPort = ((InetSocketAddress) channel.getLocalAddress()).getPort();
            Network.Claim claim = network.claim(localPort, nodeId, toNode);
            boolean atOnce = channel.connect(Ports.loopback(port));
            Connection connection =
                    register(
                            id, new Peer.Outbound(toNode, listener), to, channel, localPort, claim);
            if (atOnce) {
                open(connection);
            }
            updateInterest(connection);
        } catch (IOException e) {
            LOG.debug("Node {} cannot connect to node {}", nodeId, toNode, e);
            network.disclaim(localPort);
            Sockets.close(channel);
            inbox.closed(id);
        }
        return id;
    }

    @Override
    public void send(long id, ByteBuffer frame) {
        Connection connection = connections.get(id);
        if (connection == null || connection.state == State.CLOSING) {
            buffers.release(frame);
            return;
        }
        if (connection.isTapped) {
            network.tap().response(nodeId, id, clock.nowMs(), frame, connection::hideSecrets);
        }
        connection.enqueue(frame);
        if (connection.out.count() > WRITE_QUEUE_FRAMES_MAX) {
            reject(connection, new Reason.AnswersUnread(connection.out.count()));
            return;
        }
        outbox.add(connection);
        countMemory(connection);
    }

    @Override
    public void mute(long id) {
        Connection connection = connections.get(id);
        if (connection != null) {
            connection.muted = true;
        }
    }

    @Override
    public void unmute(long id) {
        Connection connection = connections.get(id);
        if (connection != null && connection.muted) {
            connection.muted = false;
            inbox.add(connection);
        }
    }

    @Override
    public void close(long id) {
        Connection connection = connections.get(id);
        if (connection == null || connection.state == State.CLOSING) {
            return;
        }
        if (connection.state == State.CONNECTING || connection.out.isEmpty()) {
            finish(connection, false);
        } else {
            connection.become(State.CLOSING, clock.nowMs());
            connection.in.clear();
            updateInterest(connection);
            outbox.add(connection);
        }
    }

    // ---- the duty cycle ------------------------------------------------------------------------

    /// Waits until a socket or another thread has something for the node, or until `deadlineMs`.
    ///
    /// @param isBusy whether the node neither handles nor sends anything until then
    /// @param nanosMax the longest wait while the time runs
    void select(long deadlineMs, boolean isBusy, long nanosMax) throws IOException {
        selectWithin(waitMs(deadlineMs, isBusy, nanosMax));
    }

    /// Reads what has arrived, without waiting.
    void selectNow() throws IOException {
        selectWithin(0);
        readSelected();
    }

    private void selectWithin(long waitMs) throws IOException {
        selected.clear();
        if (waitMs == 0) {
            selector.selectNow(selected::add);
        } else {
            selector.select(selected::add, waitMs);
        }
    }

    /// Reads what has arrived until [#select] ended. While the time is paused, nothing else
    /// happens.
    void readSelected() {
        clock.tick();
        boolean wasStill = gates.isPaused();
        gates.refresh();
        if (wasStill && !gates.isPaused()) {
            linksChanged();
        }
        for (SelectionKey key : selected) {
            handle(key);
        }
        acceptors.acceptAgain();
        if (clock.nowMs() >= nextSweepMs) {
            sweep();
        }
        if (clock.nowMs() >= gates.nextDueMs()) {
            linksChanged();
        }
    }

    /// When [#select] ends if nothing arrives, by the node's clock; `Long.MIN_VALUE` for at once.
    long nextWorkMs(long deadlineMs, boolean isBusy) {
        return !isBusy && (!inbox.isEmpty() || !outbox.isEmpty())
                ? Long.MIN_VALUE
                : Math.min(deadlineMs, Math.min(nextSweepMs, gates.nextDueMs()));
    }

    /// Whether another node has written bytes that this one is going to read. From any thread.
    boolean hasBytesUnderWay() {
        return incoming.stream().anyMatch(Transit::isUnderWay);
    }

    /// Whether this node reads a client's connection, and has fewer requests than the client
    /// counts. From any thread; exact only while the node waits.
    boolean lacksSomeOf(ClientSockets.OpenRequests open) {
        Connection connection = ofClients.get(open.ends());
        return connection != null
                && connection.incoming.isAwaited()
                && connection.requestCount() < open.count();
    }

    private long waitMs(long deadlineMs, boolean isBusy, long nanosMax) {
        if (pace.isPaused()) {
            return SELECT_MS_MAX;
        }
        long nextMs = nextWorkMs(deadlineMs, isBusy);
        if (nextMs == Long.MIN_VALUE) {
            return 0;
        }
        // A node whose next deadline is now gets a pause of 1 ms.
        long nanos = clock.nanosUntil(Math.max(nextMs, clock.nowMs() + 1));
        nanos = Math.min(nanos, Math.min(nanosMax, acceptors.nanosToPause()));
        return nanos == Long.MAX_VALUE
                ? SELECT_MS_MAX
                : Math.min(SELECT_MS_MAX, (nanos + 999_999) / 1_000_000);
    }

    private void handle(SelectionKey key) {
        try {
            if (key.attachment() instanceof Acceptors.Listening at) {
                accept(key, at);
                return;
            }
            Connection connection = (Connection) key.attachment();
            int ops = key.readyOps();
            if ((ops & SelectionKey.OP_CONNECT) != 0) {
                finishConnect(connection);
            }
            if ((ops & SelectionKey.OP_READ) != 0) {
                read(connection);
            }
            if ((ops & SelectionKey.OP_WRITE) != 0) {
                connection.isFull = false;
                outbox.add(connection);
                updateInterest(connection);
            }
        } catch (CancelledKeyException e) {
            // Closed since it was selected.
        }
    }

    private void accept(SelectionKey key, Acceptors.Listening at) {
        for (int i = 0; i < ACCEPTS_MAX; i++) {
            SocketChannel channel = acceptors.next(key, connections.size());
            if (channel == null) {
                return;
            }
            try {
                Sockets.prepare(channel);
                InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
                String host = remote.getAddress().getHostAddress();
                Network.Claim claim = network.claimAt(remote);
                LinkEnd from = claim == null ? LinkEnd.CLIENTS : LinkEnd.of(claim.from());
                PortKind port =
                        at.port() == PortKind.NODES && from.isClient()
                                ? PortKind.NODES_UNVERIFIED
                                : at.port();
                Connection connection =
                        register(
                                network.nextConnection(),
                                new Peer.Inbound(
                                        at.listener(), host + ":" + remote.getPort(), port),
                                from,
                                channel,
                                0,
                                claim);
                open(connection);
                updateInterest(connection);
            } catch (IOException e) {
                LOG.debug("Node {} lost a connection as it came", nodeId, e);
                Sockets.close(channel);
            }
        }
    }

    private Connection register(
            long id,
            Peer peer,
            LinkEnd remote,
            SocketChannel channel,
            int localPort,
            Network.@Nullable Claim claim)
            throws IOException {
        Connection connection =
                new Connection(
                        id,
                        peer,
                        self,
                        remote,
                        channel,
                        localPort,
                        claim,
                        frameBytesMax,
                        buffers,
                        gatekeeper);
        connection.become(connection.state, clock.nowMs());
        connection.key = channel.register(selector, 0, connection);
        connections.put(id, connection);
        connection.outgoing.wrote(Transit.OPENING);
        if (claim != null) {
            incoming.add(connection.incoming);
        } else {
            ofClients.put(connection.ends(), connection);
        }
        return connection;
    }

    private void finishConnect(Connection connection) {
        try {
            if (connection.state == State.CONNECTING && connection.channel.finishConnect()) {
                open(connection);
                updateInterest(connection);
            }
        } catch (IOException e) {
            finish(connection, false);
        }
    }

    private void open(Connection connection) {
        connection.become(State.OPEN, clock.nowMs());
        connection.lastReadMs = clock.nowMs();
        connection.incoming.read(Transit.OPENING);
        inbox.opened(connection);
        if (!connection.out.isEmpty()) {
            outbox.add(connection);
        }
    }

    private void read(Connection connection) {
        if (connection.state != State.OPEN || connection.readingIsCut(gates.links())) {
            return;
        }
        try {
            chunk.clear();
            int count = connection.channel.read(chunk);
            if (count < 0) {
                connection.ended = true;
                emitHungUp(connection);
            } else if (count > 0) {
                connection.lastReadMs = clock.nowMs();
                connection.incoming.read(count);
                connection.accept(chunk.flip());
            }
        } catch (FrameReader.Rejected e) {
            boolean needsSasl =
                    connection.isAtSaslPort()
                            && e.why() instanceof Reason.FrameLengthInvalid length
                            && length.beginsTls();
            rejectFrame(connection, needsSasl ? new Reason.TlsAtSaslPort() : e.why());
            return;
        } catch (IOException e) {
            // The other end has reset the connection.
            emitHungUp(connection);
            finish(connection, true);
            return;
        }
        inbox.add(connection);
        updateInterest(connection);
        countMemory(connection);
    }

    private void emitHungUp(Connection connection) {
        boolean gaveUp = connection.hasPendingResponse();
        if (gaveUp || (gates.isPaused() && connection.isClients())) {
            events.accept(
                    new Event.ClientHungUp(
                            nodeId, clock.nowMs(), connection.id, connection.clientId(), gaveUp));
        }
    }

    /// After a frame of a connection was handled, or could not be.
    private void afterInput(Connection connection) {
        if (connection.state != State.OPEN) {
            return;
        }
        memory.count(connection);
        if (gates.letIn(connection)) {
            inbox.add(connection);
        } else if (connection.isDrained()) {
            finish(connection, false);
            return;
        }
        updateInterest(connection);
    }

    /// Writes what the node sent, as much as the sockets accept.
    void flush() {
        for (int left = outbox.size(); left > 0; left--) {
            flush(outbox.remove());
        }
    }

    private void flush(Connection connection) {
        if (!connection.takesFrames()) {
            return;
        }
        boolean isHeldBack;
        try {
            isHeldBack = outbox.write(connection);
        } catch (IOException e) {
            finish(connection, true);
            return;
        }
        memory.count(connection);
        // Frames that a fault holds back are lost when the connection closes. But the answer to a
        // failed login waits, or slow time would turn a wrong password into a timeout.
        boolean losesRest = isHeldBack && !connection.isAtSaslPort();
        if (connection.state == State.CLOSING && (connection.out.isEmpty() || losesRest)) {
            finish(connection, false);
        } else {
            updateInterest(connection);
        }
    }

    /// After faults have changed or a delay has ended: everything that may pass now continues, in
    /// the order in which it arrived.
    void linksChanged() {
        gates.refreshAll();
        List<Connection> inOrder = new ArrayList<>(connections.values());
        inOrder.sort(Comparator.comparingLong(connection -> connection.inGate.headNumber()));
        for (Connection connection : inOrder) {
            if (gates.look(connection)) {
                inbox.add(connection);
                outbox.add(connection);
                updateInterest(connection);
            }
        }
    }

    /// Resets the connections of clients, also those that wait to be accepted. Their unread
    /// requests are lost.
    ///
    /// @param kept the ids of clients that stay connected; hidden clients stay, too
    void resetClients(Collection<String> kept) {
        try {
            selectNow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Connection connection : List.copyOf(connections.values())) {
            if (connection.isClients()
                    && !connection.isHidden
                    && !kept.contains(connection.client())) {
                finish(connection, true);
            }
        }
    }

    private void sweep() {
        long nowMs = clock.nowMs();
        nextSweepMs = nowMs + SWEEP_MS;
        for (Connection connection : List.copyOf(connections.values())) {
            if (connection.isOverdue(nowMs, idleMsMax, gates.links())) {
                finish(connection, false);
            }
        }
    }

    private void updateInterest(Connection connection) {
        SelectionKey key = connection.key;
        if (key == null || connection.state == State.CLOSED) {
            return;
        }
        int interest = connection.interest(gates.links(), gates.isPaused());
        connection.incoming.setAwaited(
                (interest & (SelectionKey.OP_READ | SelectionKey.OP_CONNECT)) != 0);
        if (key.interestOps() != interest) {
            key.interestOps(interest);
        }
    }

    // ---- ends ----------------------------------------------------------------------------------

    private void countMemory(Connection connection) {
        memory.count(connection);
        while (memory.isTooMuch()) {
            Connection largest = ConnectionMemory.largest(connections.values());
            reject(largest, new Reason.MemoryExhausted(largest.countedBytes));
        }
    }

    /// The node never gets the frame. If it is the first, only the transport can name its client.
    private void rejectFrame(Connection connection, Reason why) {
        String client = connection.clientIdOfRejected(chunk);
        if (client.isEmpty() || !(connection.peer instanceof Peer.Inbound from)) {
            reject(connection, why);
            return;
        }
        long nowMs = clock.nowMs();
        events.accept(
                new Event.ClientConnected(
                        nodeId, nowMs, connection.id, Event.OUTSIDE, client, "", from.address()));
        reject(connection, why);
        events.accept(new Event.ClientDisconnected(nodeId, nowMs, connection.id));
    }

    /// Closes a connection because of what it received, or what it does not read.
    private void reject(Connection connection, Reason why) {
        events.accept(new Event.FrameRefused(nodeId, clock.nowMs(), connection.id, why));
        finish(connection, true);
    }

    private void finish(Connection connection, boolean reset) {
        if (connection.state == State.CLOSED) {
            return;
        }
        connection.become(State.CLOSED, clock.nowMs());
        connection.inGate.broke(null);
        connection.outGate.broke(null);
        connection.in.clear();
        connection.out.clear();
        memory.count(connection);
        connections.remove(connection.id);
        inbox.closed(connection.id);
        release(connection, reset);
    }

    private void release(Connection connection, boolean reset) {
        if (connection.key != null) {
            connection.key.cancel();
        }
        incoming.remove(connection.incoming);
        ofClients.remove(connection.ends(), connection);
        if (connection.isOutbound()) {
            network.disclaim(connection.localPort);
        }
        if (connection.isCutOff(gates.links())) {
            network.keepOpen(connection.channel);
        } else if (reset) {
            Sockets.reset(connection.channel);
        } else {
            Sockets.close(connection.channel);
        }
    }

    /// What the node has received.
    Inbox inbox() {
        return inbox;
    }

    /// What holds frames back.
    Gates gates() {
        return gates;
    }

    /// Closes all sockets: at once with a reset, or after the last bytes that they accept.
    void shutdown(boolean reset) {
        gates.refresh();
        if (!reset) {
            flush();
        }
        acceptors.close();
        connections.values().forEach(connection -> release(connection, reset));
        connections.clear();
        try {
            selector.close();
        } catch (IOException e) {
            LOG.warn("Node {} cannot close its selector", nodeId, e);
        }
    }

    /// Ends a waiting [#select]. From any thread.
    void wake() {
        selector.wakeup();
    }
}
