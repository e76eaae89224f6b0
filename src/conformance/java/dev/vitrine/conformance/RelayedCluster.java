package dev.vitrine.conformance;

import dev.vitrine.cluster.watch.NameFilter;
import dev.vitrine.cluster.watch.Observer;
import dev.vitrine.cluster.watch.Target;
import dev.vitrine.cluster.watch.WatchException;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.wire.Frames;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The processes of one cluster behind their relays, and the thread that observes them.
final class RelayedCluster implements AutoCloseable {
    private static final Pattern BROKER =
            Pattern.compile("(?:broker-|raft-client-)?(\\d+)(?:-.*)?");
    private static final long RETRY_MS = 300;

    /// @param direct for the observer, whom no fault affects
    /// @param detour where the other brokers connect
    /// @param controllerDetour the same for its controller
    record Ports(
            int clients,
            int brokers,
            int direct,
            int controller,
            ServerSocket detour,
            ServerSocket controllerDetour) {}

    /// By group, from the answers to JoinGroup.
    final Map<String, Integer> generations = new ConcurrentHashMap<>();

    final Map<String, String> topicNames = new ConcurrentHashMap<>();
    final Map<Integer, Relay> relays = new ConcurrentSkipListMap<>();
    volatile long nowMs;
    private final Map<Integer, Ports> ports = new ConcurrentHashMap<>();
    private final Phaser polls = new Phaser(1);
    private final Thread thread;
    private final boolean relaysControllers;

    RelayedCluster(Consumer<Event> events, boolean relaysControllers, long pauseMs) {
        this.relaysControllers = relaysControllers;
        thread = Thread.ofPlatform().daemon().start(() -> observe(events, pauseMs));
    }

    Relay add(Relay relay) {
        relays.put(relay.config.nodeId(), relay);
        return relay;
    }

    String topicName(Uuid id) {
        return topicNames.getOrDefault(id.toString(), "");
    }

    /// Where the nodes connect to a controller.
    int controllerPort(int node) {
        return relaysControllers
                ? ports(node).controllerDetour.getLocalPort()
                : ports(node).controller;
    }

    Ports ports(int node) {
        return ports.computeIfAbsent(
                node,
                _ -> {
                    try {
                        ServerSocket detour =
                                new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                        ServerSocket controllerDetour =
                                new ServerSocket(0, 0, detour.getInetAddress());
                        List<Integer> free = RealKafka.freePorts(4);
                        Thread.startVirtualThread(() -> accept(node, Listener.BROKER, detour));
                        Thread.startVirtualThread(
                                () -> accept(node, Listener.CONTROLLER, controllerDetour));
                        return new Ports(
                                free.get(0),
                                free.get(1),
                                free.get(2),
                                free.get(3),
                                detour,
                                controllerDetour);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    /// The client id of a broker has its number. Its own relay takes the connection, so that the
    /// faults of their link apply.
    private void accept(int node, Listener listener, ServerSocket detour) {
        while (!detour.isClosed()) {
            try {
                Socket socket = detour.accept();
                ByteBuffer first = Relay.read(socket);
                Matcher from = BROKER.matcher(Frames.clientIdOf(first));
                relays.get(from.matches() ? Integer.parseInt(from.group(1)) : node)
                        .connect(node, listener, socket, first);
            } catch (IOException _) {
                // The broker was killed, or the lesson is over.
            }
        }
    }

    private void observe(Consumer<Event> events, long pauseMs) {
        while (!Thread.currentThread().isInterrupted()) {
            Target target =
                    new Target(
                            relays.values().stream()
                                    .filter(each -> each.config.broker())
                                    .map(each ->
                                            "127.0.0.1:" + ports(each.config.nodeId()).direct())
                                    .collect(Collectors.joining(",")),
                            null,
                            NameFilter.of("*,__consumer_offsets"),
                            NameFilter.ALL);
            try (Observer observer = new Observer(target);
                    KafkaEvents seen = new KafkaEvents(this, target, events)) {
                while (!Thread.currentThread().isInterrupted()) {
                    seen.publish(observer.poll(nowMs));
                    polls.arrive();
                    observer.idle(pauseMs);
                }
            } catch (WatchException _) {
                // The brokers are still starting.
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
            }
        }
    }

    void awaitPoll() {
        try {
            int next = polls.awaitAdvanceInterruptibly(polls.getPhase(), 1, TimeUnit.MINUTES);
            polls.awaitAdvanceInterruptibly(next, 1, TimeUnit.MINUTES);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the observer has stopped", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        polls.forceTermination();
        ports.values().forEach(each -> Utils.closeQuietly(each.detour, "a port"));
        ports.values().forEach(each -> Utils.closeQuietly(each.controllerDetour, "a port"));
    }
}
