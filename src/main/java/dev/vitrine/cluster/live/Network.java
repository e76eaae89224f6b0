package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.time.Transit;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// What the nodes of one cluster know of their network: the ports of each node, which node uses a
/// local port, which bytes are under way, and the faults of links. May be used from any thread.
final class Network {
    /// How many sockets are kept open behind cuts. Then the oldest is closed.
    static final int BURIED_MAX = 256;

    private final Map<Integer, Ports> addresses = new ConcurrentHashMap<>();
    private final Map<Integer, Claim> claims = new ConcurrentHashMap<>();

    /// By the node that receives them. Each run of a node has a new set.
    private final Map<Integer, Set<Transit>> transits = new ConcurrentHashMap<>();

    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong frames = new AtomicLong();
    private final AtomicLong arrivals = new AtomicLong();
    private final ArrayDeque<SocketChannel> buried = new ArrayDeque<>();
    private final FrameTap tap = new FrameTap();
    private final OwnClients ownClients = new OwnClients();
    private volatile Links links = Links.CLEAR;

    /// A connection that one node makes to another.
    record Claim(int from, int to, Transit requests, Transit responses) {}

    /// The ports of a node. They stay the same while the node is down.
    void register(int nodeId, Ports ports) {
        addresses.put(nodeId, ports);
    }

    /// The port of a listener; 0 when there is no such node or listener.
    int portOf(int nodeId, Listener listener) {
        Ports ports = addresses.get(nodeId);
        return ports == null ? 0 : ports.of(listener);
    }

    /// The port of a node for clients that log in; 0 when there is none.
    int saslPortOf(int nodeId) {
        Ports ports = addresses.get(nodeId);
        return ports == null ? 0 : ports.saslPort();
    }

    /// A number for a connection, unique in the cluster.
    long nextConnection() {
        return connections.incrementAndGet();
    }

    /// A number for a frame that waits, unique in the cluster.
    long nextFrame() {
        return frames.incrementAndGet();
    }

    /// A number for an input. It gives the order among the inputs of all nodes.
    long nextArrival() {
        return arrivals.incrementAndGet();
    }

    /// A node starts. The bytes for its earlier run will never arrive.
    ///
    /// @return the transits to this run. The node removes each when its connection closes
    Set<Transit> beginRun(int nodeId) {
        Set<Transit> incoming = ConcurrentHashMap.newKeySet();
        transits.put(nodeId, incoming);
        return incoming;
    }

    /// Remembers that a node connects from this port.
    Claim claim(int localPort, int from, int to) {
        Claim claim = new Claim(from, to, new Transit(), new Transit());
        claims.put(localPort, claim);
        Set<Transit> incoming = transits.get(to);
        if (incoming != null) {
            incoming.add(claim.requests());
        }
        return claim;
    }

    /// The node has closed its end. If the other has not accepted the connection, it will take it
    /// for a client's.
    void disclaim(int localPort) {
        Claim claim = claims.remove(localPort);
        Set<Transit> incoming = claim == null ? null : transits.get(claim.to());
        if (claim != null && incoming != null && !claim.requests().isOpened()) {
            incoming.remove(claim.requests());
        }
    }

    /// The connection that comes from an address; null for a client's. Nodes use [Ports#LOOPBACK].
    @Nullable Claim claimAt(InetSocketAddress remote) {
        return Ports.LOOPBACK.equals(remote.getAddress()) ? claims.get(remote.getPort()) : null;
    }

    /// Keeps the requests and responses of the nodes.
    FrameTap tap() {
        return tap;
    }

    OwnClients ownClients() {
        return ownClients;
    }

    Links links() {
        return links;
    }

    synchronized void change(UnaryOperator<Links> change) {
        links = change.apply(links);
        if (links.cuts().isEmpty()) {
            closeKept();
        }
    }

    /// Runs something while no node takes a chosen error.
    synchronized void atOnce(Runnable changes) {
        changes.run();
    }

    /// See [dev.vitrine.engine.env.Host#chosenError].
    ///
    /// @param whenOver gets the repair if this was the fault's last request
    synchronized String chosenError(
            int apiKey, String clientId, int node, Consumer<Fault> whenOver) {
        Fault.Fail fail = links.fail(apiKey, LinkEnd.ofClient(clientId), LinkEnd.of(node));
        if (fail == null) {
            return "";
        }
        links = links.afterFailure(fail);
        if (!links.faults().contains(fail)) {
            whenOver.accept(fail.ended());
        }
        return fail.error();
    }

    /// Keeps a closed socket open, since the other end behind a cut must not notice that it closed.
    synchronized void keepOpen(SocketChannel channel) {
        buried.addLast(channel);
        if (links.cuts().isEmpty()) {
            closeKept();
        } else if (buried.size() > BURIED_MAX) {
            Sockets.close(buried.removeFirst());
        }
    }

    /// Closes the sockets that were kept open behind cuts.
    synchronized void closeKept() {
        while (!buried.isEmpty()) {
            Sockets.close(buried.removeFirst());
        }
    }
}
