package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.Gate.Conditions;
import dev.vitrine.cluster.live.Gate.FrameInfo;
import dev.vitrine.cluster.live.time.ClientSockets;
import dev.vitrine.cluster.live.time.Transit;
import dev.vitrine.engine.env.Buffers;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Peer;
import dev.vitrine.engine.env.PortKind;
import dev.vitrine.engine.wire.FrameSecrets;
import dev.vitrine.engine.wire.Frames;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/// One socket of a node.
///
/// ```text
/// CONNECTING ──▶ OPEN ──▶ CLOSING ──▶ CLOSED
///      └───────────┴─────────────────────▲
/// ```
///
/// The node that made a connection applies the faults of its link, since both directions pass
/// there. For clients, which have no faults of their own, the node that accepted the connection
/// does it.
final class Connection {
    /// How many bytes of received frames may wait here before no more are read.
    static final int READ_AHEAD_BYTES_MAX = 64 * 1024;

    /// The same while the time is paused. It is more, because only a node that reads on notices
    /// that the other end has closed.
    static final int STILL_AHEAD_BYTES_MAX = 8 * 1024 * 1024;

    /// How long a connection may take to send its first frame, and to read the rest when it closes.
    static final long FIRST_FRAME_MS_MAX = 30_000;

    /// How long it may take to connect (Kafka's `socket.connection.setup.timeout.ms`).
    private static final long CONNECT_MS_MAX = 10_000;

    private static final int PRODUCE = 0;

    enum State {
        CONNECTING,
        OPEN,
        /// The node still writes what it has sent, and reads nothing more.
        CLOSING,
        CLOSED
    }

    final long id;
    final Peer peer;
    private final LinkEnd self;
    final Listener listener;

    /// The other end. A client has its id in its first request; until then it is [LinkEnd#CLIENTS].
    private LinkEnd remote;

    final SocketChannel channel;
    final int localPort;
    final FrameReader in;
    final FrameWriter out;
    final Gate inGate;
    final Gate outGate;

    /// The bytes in the socket. Both ends count them only if both are nodes.
    final Transit incoming;

    final Transit outgoing;

    State state;

    /// When it entered this state.
    private long stateSinceMs;

    @Nullable SelectionKey key;
    boolean muted;

    /// The other end will send nothing more.
    boolean ended;

    /// Whether it is in the transport's list of connections with received frames.
    boolean isReady;

    /// Whether it is in the transport's list of connections with frames to write.
    boolean isDirty;

    /// Whether the socket's buffer is full.
    boolean isFull;

    private boolean hasBroughtFrame;

    /// Its place in the order in which frames arrived, among all connections of the cluster.
    long readySince;

    /// Whether it belongs to Vitrine's own observers, which are not shown.
    boolean isHidden;

    /// Whether the tap keeps the response to the newest request.
    boolean isTapped;

    /// The bytes that [ConnectionMemory] has counted for this connection.
    long countedBytes;

    long lastReadMs;

    private final boolean outbound;
    private final @Nullable SentRequests sent;
    private int servingApi = SentRequests.UNKNOWN;

    Connection(
            long id,
            Peer peer,
            LinkEnd self,
            LinkEnd remote,
            SocketChannel channel,
            int localPort,
            Network.@Nullable Claim claim,
            int frameBytesMax,
            Buffers buffers,
            HeldFrameReporter keeper) {
        this.id = id;
        this.peer = peer;
        this.self = self;
        this.remote = remote;
        this.channel = channel;
        this.localPort = localPort;
        this.in = new FrameReader(frameBytesMax);
        this.out = new FrameWriter(buffers);
        this.inGate = new Gate(keeper.of(this, this::inboundInfo));
        this.outGate = new Gate(keeper.of(this, this::outboundInfo));
        this.outbound = peer instanceof Peer.Outbound;
        this.incoming =
                claim == null ? new Transit() : outbound ? claim.responses() : claim.requests();
        this.outgoing =
                claim == null ? new Transit() : outbound ? claim.requests() : claim.responses();
        this.sent = outbound ? new SentRequests() : null;
        this.state = outbound ? State.CONNECTING : State.OPEN;
        this.listener =
                switch (peer) {
                    case Peer.Inbound(Listener at, String _, PortKind _) -> at;
                    case Peer.Outbound(int _, Listener at) -> at;
                };
    }

    void become(State next, long nowMs) {
        state = next;
        stateSinceMs = nowMs;
    }

    boolean isOutbound() {
        return outbound;
    }

    /// Adds received bytes. The first frame says which client sends them.
    void accept(ByteBuffer bytes) throws FrameReader.Rejected {
        in.accept(bytes);
        ByteBuffer first = in.peek();
        if (!hasBroughtFrame && first != null) {
            hasBroughtFrame = true;
            if (isClients()) {
                remote = LinkEnd.ofClient(Frames.clientIdOf(first));
                isHidden = FrameTap.isHidden(first);
            }
        }
    }

    /// The client id in a first frame that is too large, if that is a produce request. Otherwise
    /// empty: the node has the id already, or the bytes have none.
    ///
    /// @param rest the bytes after the frame's length
    String clientIdOfRejected(ByteBuffer rest) {
        boolean isProduce =
                rest.remaining() >= Short.BYTES && rest.getShort(rest.position()) == PRODUCE;
        return isClients() && !hasBroughtFrame && isProduce ? Frames.clientIdOf(rest) : "";
    }

    /// Whether this end applies the faults of the link.
    private boolean playsFaults() {
        return outbound || remote.isClient();
    }

    boolean readingIsCut(Links links) {
        return playsFaults() && links.isCut(remote, self);
    }

    boolean writingIsCut(Links links) {
        return playsFaults() && links.isCut(self, remote);
    }

    /// Whether a cut would keep the other end from noticing that this end closes.
    boolean isCutOff(Links links) {
        return links.isCut(self, remote);
    }

    /// Adds a frame to those that wait to be written.
    void enqueue(ByteBuffer frame) {
        if (sent != null && frame.remaining() >= 8) {
            int at = frame.position();
            sent.add(frame.getInt(at + 4), frame.getShort(at));
        }
        out.add(frame);
    }

    Conditions outside(Conditions conditions) {
        return (playsFaults() ? conditions : conditions.withoutLinkFaults()).withoutPause();
    }

    private Conditions inside(Conditions conditions) {
        return playsFaults() ? conditions : conditions.withoutLinkFaults();
    }

    /// Reports the frames that a fault holds back here.
    void look(Conditions conditions) {
        outGate.look(out.frames(), outside(conditions));
        if (state == State.OPEN && !readingIsCut(conditions.links())) {
            inGate.look(in.frames(), inside(conditions));
        }
    }

    /// Whether a frame may be written now.
    boolean maySend(int index, Conditions conditions) {
        return outGate.mayPass(index, outside(conditions));
    }

    /// Whether the next received frame may go to the node.
    boolean mayReceive(Conditions conditions) {
        return hasNext()
                && !readingIsCut(conditions.links())
                && inGate.mayPass(0, inside(conditions));
    }

    /// Whether there is a received frame that the node can handle.
    boolean hasNext() {
        return !in.isEmpty() && !muted && state == State.OPEN;
    }

    /// The fault that drops the next frame, in either direction; null when there is none.
    @Nullable String droppingFault(Conditions conditions) {
        String outgoing = outGate.faultDroppingHead(outside(conditions));
        return outgoing != null ? outgoing : inGate.faultDroppingHead(inside(conditions));
    }

    /// Whether no fault holds a frame here.
    boolean hasClearGates() {
        return inGate.isEmpty() && outGate.isEmpty();
    }

    /// The number of the first frame that is held here on a route and was reported; 0 when there is
    /// none.
    long heldOn(Route route, Conditions conditions) {
        if (isHidden) {
            return 0;
        }
        long outgoing = outGate.heldOn(route, outside(conditions));
        return outgoing != 0 ? outgoing : inGate.heldOn(route, inside(conditions));
    }

    /// The gate that holds a frame; null when the frame is not here.
    @Nullable Gate gateOf(long frame) {
        return outGate.has(frame) ? outGate : inGate.has(frame) ? inGate : null;
    }

    /// When the next delayed frame continues; `Long.MAX_VALUE` when none is delayed.
    long dueMs(Conditions conditions) {
        return Math.min(outGate.dueMs(outside(conditions)), inGate.dueMs(inside(conditions)));
    }

    /// Describes an outgoing frame.
    private FrameInfo outboundInfo(ByteBuffer frame) {
        return outbound
                ? info(frame, self, remote, SentRequests.UNKNOWN, false)
                : info(frame, self, remote, servingApi, true);
    }

    /// Describes an incoming frame.
    private FrameInfo inboundInfo(ByteBuffer frame) {
        int at = frame.position();
        return sent != null && frame.remaining() >= Integer.BYTES
                ? info(frame, remote, self, sent.apiOf(frame.getInt(at)), true)
                : info(frame, remote, self, SentRequests.UNKNOWN, outbound);
    }

    private FrameInfo info(
            ByteBuffer frame, LinkEnd from, LinkEnd to, int answeredApi, boolean isAnswer) {
        int at = frame.position();
        int api = answeredApi;
        int correlationId = -1;
        if (isAnswer && frame.remaining() >= Integer.BYTES) {
            correlationId = frame.getInt(at);
        } else if (!isAnswer && frame.remaining() >= 2 * Integer.BYTES && !isBareSasl(frame)) {
            api = frame.getShort(at);
            correlationId = frame.getInt(at + Integer.BYTES);
        }
        return new FrameInfo(
                from,
                to,
                listener == Listener.CONTROLLER,
                api,
                correlationId,
                isAnswer,
                frame.remaining());
    }

    private boolean isBareSasl(ByteBuffer frame) {
        return isAtSaslPort() && !Frames.isRequest(frame);
    }

    boolean isAtSaslPort() {
        return peer instanceof Peer.Inbound from && from.port() == PortKind.SASL;
    }

    /// Overwrites the secrets in a copy of the response to the newest request.
    void hideSecrets(byte[] response) {
        FrameSecrets.hideInResponse(response, servingApi, listener);
    }

    /// Removes the next received frame.
    ByteBuffer takeFrame() {
        ByteBuffer frame = in.remove();
        inGate.passed(1);
        int at = frame.position();
        if (sent == null) {
            servingApi = frame.remaining() < 2 ? SentRequests.UNKNOWN : frame.getShort(at);
        } else if (frame.remaining() >= 4) {
            sent.answered(frame.getInt(at));
        }
        return frame;
    }

    /// Whether a client waits here for a response that it needs: to a request that the node has not
    /// read yet, or to one with records. A fetch that waits for records does not count.
    boolean hasPendingResponse() {
        return isClients() && (!in.isEmpty() || (muted && servingApi == PRODUCE));
    }

    /// How many requests of a client are here: waiting, with the node, or as unwritten answers.
    int requestCount() {
        return in.count() + (muted ? 1 : 0) + out.count();
    }

    /// The ports of a connection that a client has made.
    ClientSockets.Ends ends() {
        return new ClientSockets.Ends(channel.socket().getPort(), channel.socket().getLocalPort());
    }

    /// Whether the other end is a client.
    boolean isClients() {
        return !outbound && remote.isClient();
    }

    /// The id of the client at the other end, as faults name it; empty when they cannot.
    String client() {
        return remote.client();
    }

    /// The client that waits here, from its first unread request; empty when there is none.
    String clientId() {
        ByteBuffer next = in.peek();
        return next == null || !Frames.isRequest(next) ? "" : Frames.clientIdOf(next);
    }

    /// Whether the node has received everything that will ever arrive.
    boolean isDrained() {
        return ended && in.isEmpty() && !muted;
    }

    /// Whether the socket accepts more bytes, as far as this is known.
    boolean takesFrames() {
        return (state == State.OPEN || state == State.CLOSING) && !isFull;
    }

    /// Whether its current state has lasted too long.
    ///
    /// @param idleMsMax how long a client may be silent
    boolean isOverdue(long nowMs, long idleMsMax, Links links) {
        long inStateMs = nowMs - stateSinceMs;
        return switch (state) {
            case CONNECTING -> inStateMs > CONNECT_MS_MAX;
            case CLOSING -> inStateMs > FIRST_FRAME_MS_MAX;
            case CLOSED -> false;
            case OPEN -> {
                boolean isAwaited = muted || readingIsCut(links);
                boolean isSlow = !hasBroughtFrame && inStateMs > FIRST_FRAME_MS_MAX;
                boolean isIdle = nowMs - lastReadMs > idleMsMax;
                yield !outbound && !isAwaited && (isSlow || isIdle);
            }
        };
    }

    /// The operations that the selector must wait for.
    int interest(Links links, boolean isStill) {
        if (state == State.CONNECTING) {
            return SelectionKey.OP_CONNECT;
        }
        boolean reads =
                state == State.OPEN
                        && !ended
                        && in.queuedBytes()
                                < (isStill ? STILL_AHEAD_BYTES_MAX : READ_AHEAD_BYTES_MAX)
                        && !readingIsCut(links);
        boolean writes = isFull && !out.isEmpty() && !writingIsCut(links);
        return (reads ? SelectionKey.OP_READ : 0) | (writes ? SelectionKey.OP_WRITE : 0);
    }
}
