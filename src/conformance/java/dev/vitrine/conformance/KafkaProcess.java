package dev.vitrine.conformance;

import dev.vitrine.engine.broker.NodeConfig;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts Apache Kafka for one node, in that node's folder.
final class KafkaProcess {
    private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    private static final String CHECKPOINT = "bootstrap.checkpoint";

    /// They only make Kafka start sooner and need less memory.
    private static final Map<String, String> SMALL =
            Map.of(
                    "log.initial.task.delay.ms",
                    "500",
                    "log.cleaner.dedupe.buffer.size",
                    "4194304",
                    "num.io.threads",
                    "3",
                    "num.network.threads",
                    "1");

    private static Path formatted;

    private KafkaProcess() {}

    static Path dataOf(NodeConfig node) {
        return Path.of(node.settings().overrides().get("log.dirs"), "kafka");
    }

    /// Formats one disk, of which all others are copies, and makes an archive of the server's
    /// classes.
    static synchronized Path prepare() throws IOException {
        if (formatted == null) {
            Path folder = Folders.fresh("formatted").toAbsolutePath();
            try (RealKafka first =
                            RealKafka.start(
                                    1, Map.of(), options("-XX:ArchiveClassesAtExit=", folder));
                    Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
                try (Stream<Path> files = Files.walk(first.data(1))) {
                    for (Path each :
                            files.filter(it ->
                                            it.endsWith(CHECKPOINT)
                                                    || it.toString()
                                                            .endsWith("-0000000000.checkpoint"))
                                    .toList()) {
                        copy(each, folder.resolve("disk").resolve(first.data(1).relativize(each)));
                    }
                }
                first.processes().getFirst().destroy();
                first.processes().getFirst().onExit().join();
            }
            formatted = folder;
        }
        return formatted;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }

    private static List<String> options(String archive, Path folder) {
        return Stream.concat(
                        KafkaJvm.SMALL.stream(), Stream.of(archive + folder.resolve("classes.jsa")))
                .toList();
    }

    static Process start(NodeConfig node, RelayedCluster cluster, Path logs) throws IOException {
        Path data = dataOf(node);
        Path disk = prepare().resolve("disk");
        if (!Files.exists(data)) {
            try (Stream<Path> files = Files.walk(disk)) {
                for (Path each : files.filter(Files::isRegularFile).toList()) {
                    copy(each, data.resolve(disk.relativize(each)));
                }
            }
            write(
                    data.resolve("meta.properties"),
                    Map.of(
                            "version",
                            "1",
                            "cluster.id",
                            CLUSTER_ID,
                            "node.id",
                            "" + node.nodeId(),
                            "directory.id",
                            directoryId(node).toString()));
        }
        Path file = data.resolveSibling("server.properties");
        write(file, settings(node, cluster));
        return KafkaJvm.server(
                        options("-XX:SharedArchiveFile=", prepare()),
                        "kafka.Kafka",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(
                                logs.resolve(node.nodeId() + ".log").toFile()))
                .start();
    }

    /// A wiped disk keeps its id. With a new id, a race in Kafka decides whether a partition gets a
    /// leader: see "Differences that no script shows" in `CONFORMANCE.md`.
    private static Uuid directoryId(NodeConfig node) {
        return new Uuid(1, node.nodeId());
    }

    private static Map<String, String> settings(NodeConfig node, RelayedCluster cluster) {
        RelayedCluster.Ports ports = cluster.ports(node.nodeId());
        Map<String, String> all = new TreeMap<>(SMALL);
        all.putAll(node.settings().overrides());
        List<String> listeners = new ArrayList<>();
        if (node.broker()) {
            listeners.addAll(
                    List.of(
                            listener("PLAINTEXT", ports.clients()),
                            listener("BROKERS", ports.brokers()),
                            listener("DIRECT", ports.direct())));
            all.put(
                    "advertised.listeners",
                    String.join(
                            ",",
                            all.getOrDefault(
                                    "advertised.listeners",
                                    listener("PLAINTEXT", node.brokerPort())),
                            listener("BROKERS", ports.detour().getLocalPort()),
                            listener("DIRECT", ports.direct())));
            all.put("inter.broker.listener.name", "BROKERS");
        }
        if (node.controller()) {
            listeners.add(listener("CONTROLLER", ports.controller()));
            all.merge(
                    "advertised.listeners",
                    listener("CONTROLLER", cluster.controllerPort(node.nodeId())),
                    (others, own) -> others + "," + own);
        }
        if (!node.rack().isEmpty()) {
            all.put("broker.rack", node.rack());
        }
        all.put(
                "process.roles",
                !node.broker() ? "controller" : node.controller() ? "broker,controller" : "broker");
        all.put("node.id", "" + node.nodeId());
        all.put("listeners", String.join(",", listeners));
        all.put("controller.listener.names", "CONTROLLER");
        all.put(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT,DIRECT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        all.put(
                "controller.quorum.voters",
                node.voters().stream()
                        .map(each -> each.id() + "@127.0.0.1:" + cluster.controllerPort(each.id()))
                        .collect(Collectors.joining(",")));
        all.put("log.dirs", dataOf(node).toString());
        // Vitrine's defaults suit a cluster with fewer than three brokers.
        for (String name :
                List.of(
                        "offsets.topic.replication.factor",
                        "transaction.state.log.replication.factor",
                        "share.coordinator.state.topic.replication.factor")) {
            all.putIfAbsent(name, "" + Math.min(3, node.brokers()));
        }
        return all;
    }

    private static String listener(String name, int port) {
        return name + "://127.0.0.1:" + port;
    }

    private static void write(Path file, Map<String, String> values) throws IOException {
        Properties all = new Properties();
        all.putAll(values);
        try (OutputStream out = Files.newOutputStream(file)) {
            all.store(out, null);
        }
    }
}
