package dev.vitrine.cluster.live;

import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.PortKind;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// The ports of one node, the same on all loopback addresses. While the node is down, each port has
/// a [PortReservation].
final class Ports {
    /// How often and at which interval a port in use is tried again: a node that has just ended may
    /// still hold it.
    static final int BIND_ATTEMPTS_MAX = 20;

    static final long BIND_PAUSE_NANOS = 25_000_000;

    /// How many connections may wait to be accepted.
    private static final int BACKLOG_MAX = 128;

    private final Port broker;
    private final Port sasl;

    /// Where other brokers connect.
    private final Port internal;

    private final Port controller;

    /// Those with a fixed number come first.
    private final Map<Port, Acceptors.Listening> all = new LinkedHashMap<>();

    /// The port that the broker advertises instead of its own; its number is 0 if there is none.
    /// Nobody listens there.
    private volatile Port wrong = new Port(true, 0);

    private final Supplier<Socket> sockets;

    /// @param brokerPort 0 when the system chooses the port
    /// @param extraPorts lead to the same listener
    /// @param secondPort of the broker's second listener; 0 for none
    /// @param saslPort empty for none, 0 when the system chooses
    /// @param sockets makes the sockets that reserve ports
    Ports(
            Role role,
            int brokerPort,
            List<Integer> extraPorts,
            int secondPort,
            OptionalInt saslPort,
            Supplier<Socket> sockets) {
        this.sockets = sockets;
        this.broker = new Port(role.isBroker(), brokerPort);
        this.sasl = new Port(role.isBroker() && saslPort.isPresent(), saslPort.orElse(0));
        this.internal = new Port(role.isBroker(), 0);
        this.controller = new Port(role.isController(), 0);
        Acceptors.Listening plain = new Acceptors.Listening(Listener.BROKER, PortKind.PLAIN);
        all.put(broker, plain);
        extraPorts.forEach(port -> all.put(new Port(role.isBroker(), port), plain));
        all.put(
                new Port(role.isBroker() && secondPort != 0, secondPort),
                new Acceptors.Listening(Listener.BROKER, PortKind.SECOND));
        all.put(sasl, new Acceptors.Listening(Listener.BROKER, PortKind.SASL));
        all.put(internal, new Acceptors.Listening(Listener.BROKER, PortKind.NODES));
        all.put(controller, new Acceptors.Listening(Listener.CONTROLLER, PortKind.NODES));
    }

    /// The port of one listener.
    private static final class Port {
        final boolean wanted;
        volatile int number;

        /// Reserves the port while the node is down.
        @Nullable PortReservation reservation;

        boolean wasOurs;

        Port(boolean wanted, int number) {
            this.wanted = wanted;
            this.number = number;
        }
    }

    /// The sockets of a running node: each listener has one for each port and address, or none.
    record Listeners(Map<Acceptors.Listening, List<ServerSocketChannel>> sockets) {
        void close() {
            sockets.values().forEach(Ports::closeAll);
        }
    }

    /// Starts to listen. The first call also finds out the ports that the system chooses.
    ///
    /// @throws ClusterException with one sentence when a port is in use
    synchronized Listeners listen() {
        Listeners opened = new Listeners(new LinkedHashMap<>());
        try {
            all.forEach((port, at) ->
                    opened.sockets
                            .computeIfAbsent(at, _ -> new ArrayList<>())
                            .addAll(listen(port)));
            return opened;
        } catch (ClusterException e) {
            opened.close();
            throw e;
        }
    }

    /// Reserves the ports while the node is down.
    ///
    /// A program that this process starts has copies of all sockets for a moment. Until it closes
    /// them, the ports are in use, and other nodes do not see that their connections have ended. So
    /// this waits for the ports on which the node has listened.
    synchronized void hold() {
        List<Port> inUse = new ArrayList<>(all.keySet());
        for (int attempt = 1; ; attempt++) {
            inUse.removeIf(port -> tryHold(port) || !port.wasOurs);
            if (inUse.isEmpty() || attempt >= BIND_ATTEMPTS_MAX) {
                // A restart that finds a port in use reports that.
                return;
            }
            LockSupport.parkNanos(BIND_PAUSE_NANOS);
        }
    }

    /// Releases the ports.
    synchronized void free() {
        all.keySet().forEach(port -> free(port));
        free(wrong);
    }

    /// Chooses the port that the broker tells clients and other brokers. If it is not its own, it
    /// is reserved, and nobody can connect there.
    ///
    /// @param port 0 for any unused port
    /// @return the port
    /// @throws ClusterException with one sentence when another program uses the port
    synchronized int advertise(int port) {
        if (port != 0 && port == wrong.number) {
            return port;
        }
        Port next = port == broker.number ? new Port(true, 0) : unused(port);
        free(wrong);
        wrong = next;
        return next.number == 0 ? port : next.number;
    }

    private Port unused(int number) {
        for (int attempt = 1; ; attempt++) {
            Port port = new Port(true, 0);
            try {
                reserve(port, number, false);
                return port;
            } catch (IOException | IllegalArgumentException e) {
                if (number != 0 || attempt >= BIND_ATTEMPTS_MAX) {
                    throw new ClusterException(
                            "cannot advertise port " + number + ": " + e.getMessage(), e);
                }
            }
        }
    }

    int brokerPort() {
        return broker.wanted ? broker.number : 0;
    }

    int saslPort() {
        return sasl.wanted ? sasl.number : 0;
    }

    int controllerPort() {
        return controller.wanted ? controller.number : 0;
    }

    /// The port to which other nodes connect; 0 when the node has no such listener.
    int of(Listener listener) {
        if (listener == Listener.CONTROLLER) {
            return controllerPort();
        }
        int other = wrong.number;
        return other == 0 ? internal.number : other;
    }

    private static List<ServerSocketChannel> listen(Port port) {
        if (!port.wanted) {
            return List.of();
        }
        free(port);
        // Only the node's own earlier run is worth waiting for, not another program. A port that
        // the system chose for one address may be in use on the other: then it chooses again.
        int attemptsMax = port.wasOurs || port.number == 0 ? BIND_ATTEMPTS_MAX : 1;
        for (int attempt = 1; ; attempt++) {
            try {
                List<ServerSocketChannel> channels = listenAt(port.number);
                port.number = channels.getFirst().socket().getLocalPort();
                port.wasOurs = true;
                return channels;
            } catch (BindException e) {
                if (attempt >= attemptsMax) {
                    throw whyNot(port.number, e);
                }
                LockSupport.parkNanos(BIND_PAUSE_NANOS);
            } catch (IOException e) {
                throw new ClusterException(
                        "cannot listen on port " + port.number + ": " + e.getMessage(), e);
            }
        }
    }

    /// Listens on one port on all loopback addresses, or on none.
    private static List<ServerSocketChannel> listenAt(int number) throws IOException {
        List<ServerSocketChannel> channels = new ArrayList<>();
        try {
            int same = number;
            for (InetAddress address : LOOPBACKS) {
                ServerSocketChannel channel = ServerSocketChannel.open();
                channels.add(channel);
                channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                channel.bind(new InetSocketAddress(address, same), BACKLOG_MAX);
                channel.configureBlocking(false);
                same = channel.socket().getLocalPort();
            }
            return channels;
        } catch (IOException | RuntimeException e) {
            closeAll(channels);
            throw e;
        }
    }

    private static ClusterException whyNot(int port, BindException e) {
        String message = String.valueOf(e.getMessage());
        return message.contains("in use")
                ? new PortInUseException(port, e)
                : new ClusterException("cannot listen on port " + port + ": " + message, e);
    }

    /// @return false if the port needs a reservation and could not get it
    private boolean tryHold(Port port) {
        if (!port.wanted || port.number == 0) {
            return true;
        }
        free(port);
        try {
            reserve(port, port.number, true);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void reserve(Port port, int number, boolean afterUse) throws IOException {
        PortReservation reservation = new PortReservation(number, afterUse, sockets);
        port.reservation = reservation;
        port.number = reservation.port();
    }

    private static void free(Port port) {
        if (port.reservation != null) {
            port.reservation.close();
            port.reservation = null;
        }
    }

    private static void closeAll(List<? extends NetworkChannel> channels) {
        for (NetworkChannel channel : channels) {
            try {
                channel.close();
            } catch (IOException e) {
                throw new ClusterException("cannot close a port: " + e.getMessage(), e);
            }
        }
    }

    /// The address that nodes use for each other, and that they advertise.
    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(LOOPBACK, port);
    }

    static final InetAddress LOOPBACK = address(127, 0, 0, 1);

    /// The addresses for clients: some resolve `localhost` to 127.0.0.1, others to ::1. A machine
    /// without IPv6 has only the first.
    static final List<InetAddress> LOOPBACKS = loopbacks();

    private static List<InetAddress> loopbacks() {
        InetAddress ipv6 = address(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        try (ServerSocketChannel probe = ServerSocketChannel.open()) {
            probe.bind(new InetSocketAddress(ipv6, 0));
            return List.of(LOOPBACK, ipv6);
        } catch (IOException | UnsupportedAddressTypeException e) {
            return List.of(LOOPBACK);
        }
    }

    private static InetAddress address(int... numbers) {
        byte[] bytes = new byte[numbers.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) numbers[i];
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are an address", e);
        }
    }
}
