package dev.vitrine.conformance;

import dev.vitrine.cluster.live.NodeFactory;
import dev.vitrine.engine.broker.NodeConfig;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.event.Event;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Gives a cluster of Vitrine other nodes: each is a [Relay] in front of a process of Apache Kafka.
/// So the faults and the player of a lesson work as always.
final class KafkaNodes implements NodeFactory, AutoCloseable {
    private final Map<String, RelayedCluster> clusters = new ConcurrentHashMap<>();
    private final Path logs;
    private final boolean relaysControllers;
    private final long pauseMs;

    /// @param logs gets the output of the processes
    /// @param relaysControllers whether faults also hit the connections to controllers, as a cut
    ///   must
    /// @param pauseMs between two polls of the observer
    KafkaNodes(Path logs, boolean relaysControllers, long pauseMs) {
        this.pauseMs = pauseMs;
        this.relaysControllers = relaysControllers;
        this.logs = logs;
    }

    @Override
    public Node create(NodeConfig config, Environment env, Consumer<Event> events) {
        RelayedCluster cluster =
                clusters.computeIfAbsent(
                        config.clusterId(),
                        _ -> new RelayedCluster(events, relaysControllers, pauseMs));
        try {
            return cluster.add(
                    new Relay(
                            config,
                            env,
                            events,
                            cluster,
                            KafkaProcess.start(config, cluster, logs)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns when a whole poll has been published that began after the call.
    void awaitPoll() {
        clusters.values().forEach(RelayedCluster::awaitPoll);
    }

    @Override
    public void close() {
        clusters.values().forEach(RelayedCluster::close);
    }
}
