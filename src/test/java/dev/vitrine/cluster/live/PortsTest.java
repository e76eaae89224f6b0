package dev.vitrine.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/// A port at which no broker listens refuses connections, also with the sockets of macOS.
class PortsTest {
    /// Only a dropped attempt takes this long.
    private static final int CONNECT_MS_MAX = 5_000;

    private final Ports ports =
            new Ports(Role.COMBINED, 0, List.of(), 0, OptionalInt.empty(), MacSocket::new);

    @AfterEach
    void free() {
        ports.free();
    }

    @Test
    void aDeadBrokerRefusesAndGetsItsPortsBack() {
        ports.listen().close();
        int broker = ports.brokerPort();
        for (int round = 0; round < 3; round++) {
            ports.hold();
            assertRejected(broker);
            assertRejected(ports.controllerPort());
            ports.listen().close();
            assertThat(ports.brokerPort()).isEqualTo(broker);
        }
    }

    @Test
    void aWronglyAdvertisedPortRefuses() {
        ports.listen().close();
        assertRejected(ports.advertise(0));
    }

    @Test
    void thePortOfADeadBrokerIsNotGivenToAnotherSocket() throws IOException {
        ports.listen().close();
        ports.hold();
        try (Socket other = new Socket()) {
            assertThatThrownBy(() -> other.bind(Ports.loopback(ports.brokerPort())))
                    .isInstanceOf(BindException.class);
        }
    }

    @Test
    void aPortIsReservedAlsoIfAStartingProgramHasACopyOfItsSocket() throws IOException {
        Deque<Ports.Listeners> copies = new ArrayDeque<>();
        Supplier<Socket> closesCopiesAfterAFailure =
                () ->
                        new Socket() {
                            @Override
                            public void bind(SocketAddress address) throws IOException {
                                if (!copies.isEmpty()) {
                                    copies.pop().close();
                                    throw new BindException("Address already in use");
                                }
                                super.bind(address);
                            }
                        };
        Ports copied =
                new Ports(
                        Role.COMBINED,
                        0,
                        List.of(),
                        0,
                        OptionalInt.empty(),
                        closesCopiesAfterAFailure);
        copies.push(copied.listen());

        copied.hold();

        try (Socket other = new Socket()) {
            assertThatThrownBy(() -> other.bind(Ports.loopback(copied.brokerPort())))
                    .isInstanceOf(BindException.class);
        } finally {
            copied.free();
        }
    }

    private static void assertRejected(int port) {
        for (InetAddress address : Ports.LOOPBACKS) {
            assertThatThrownBy(
                            () -> {
                                try (Socket client = new Socket()) {
                                    client.connect(
                                            new InetSocketAddress(address, port), CONNECT_MS_MAX);
                                }
                            })
                    .isInstanceOf(ConnectException.class);
        }
    }

    /// As on macOS, an attempt to connect gets no answer while this socket is bound and not
    /// connected. Linux does that for a listener with a full backlog.
    private static final class MacSocket extends Socket {
        private final List<Closeable> standIns = new ArrayList<>();
        private InetSocketAddress bound;

        @Override
        public void bind(SocketAddress address) throws IOException {
            ServerSocket listener = new ServerSocket();
            standIns.add(listener);
            listener.setReuseAddress(getReuseAddress());
            listener.bind(address, 1);
            bound = (InetSocketAddress) listener.getLocalSocketAddress();
            for (int i = 0; i < 2; i++) {
                SocketChannel filler = SocketChannel.open();
                standIns.add(() -> Sockets.reset(filler));
                filler.configureBlocking(false);
                filler.connect(bound);
            }
        }

        @Override
        public int getLocalPort() {
            return bound.getPort();
        }

        @Override
        public void connect(SocketAddress to, int timeoutMs) throws IOException {
            closeStandIns();
            super.bind(bound);
            super.connect(to, timeoutMs);
        }

        @Override
        public void close() throws IOException {
            closeStandIns();
            super.close();
        }

        private void closeStandIns() throws IOException {
            for (Closeable each : standIns.reversed()) {
                each.close();
            }
            standIns.clear();
        }
    }
}
