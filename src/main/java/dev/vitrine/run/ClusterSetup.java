package dev.vitrine.run;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.env.SecondListener;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/// The cluster that the user asks for, in the window and with `serve`. A lesson has its own brokers
/// and settings, and takes only the ports.
///
/// @param brokers empty for three, or for as many as the stored data has
/// @param controllers the number of separate controllers; with 0 each broker is also a controller
/// @param port of broker 1; with 0 the system chooses; empty for the default
/// @param nextPorts the ports of the following brokers, as far as a user's file names them
/// @param extraPorts see [ClusterConfig]
/// @param second the listener for clients in containers
/// @param sasl the listener for clients that log in
/// @param racks of the brokers, in order
/// @param settings Kafka's broker settings
/// @param skipped the names of the settings in the user's file that are not used
/// @param notices sentences that say where the cluster differs from the user's file, the most
///   important first
public record ClusterSetup(
        OptionalInt brokers,
        int controllers,
        OptionalInt port,
        List<Integer> nextPorts,
        List<List<Integer>> extraPorts,
        Optional<SecondListener> second,
        Optional<SaslConfig> sasl,
        List<String> racks,
        Map<String, String> settings,
        List<String> skipped,
        List<Message> notices) {
    /// Easy to remember, and free on a computer that runs Kafka.
    public static final int DEFAULT_PORT = 19_092;

    /// Kafka's own default, which most programs have in their code.
    public static final int KAFKA_PORT = 9_092;

    public static final ClusterSetup DEFAULT = of(OptionalInt.empty(), OptionalInt.empty());

    private static final int DEFAULT_BROKERS = 3;

    /// Kafka's default is 50. In a small cluster their events would hide all others.
    private static final String INTERNAL_PARTITIONS = "3";

    public ClusterSetup {
        racks = List.copyOf(racks);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        skipped = List.copyOf(skipped);
    }

    /// With Kafka's default settings.
    public static ClusterSetup of(int brokers, int port) {
        return of(OptionalInt.of(brokers), OptionalInt.of(port));
    }

    private static ClusterSetup of(OptionalInt brokers, OptionalInt port) {
        return new ClusterSetup(
                brokers,
                0,
                port,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Map.of(),
                List.of(),
                List.of());
    }

    public int firstPort() {
        return port.orElse(DEFAULT_PORT);
    }

    public ClusterSetup withPort(int first) {
        return new ClusterSetup(
                brokers,
                controllers,
                OptionalInt.of(first),
                first == firstPort() ? nextPorts : List.of(),
                first == firstPort() ? extraPorts : List.of(),
                second,
                sasl,
                racks,
                settings,
                skipped,
                notices);
    }

    /// With other brokers, on the same ports and with the same settings.
    public ClusterSetup withBrokers(int count, List<String> theirRacks) {
        return new ClusterSetup(
                OptionalInt.of(count),
                controllers,
                port,
                nextPorts,
                extraPorts,
                second,
                sasl,
                theirRacks,
                settings,
                skipped,
                notices);
    }

    public ClusterSetup withNextPorts(List<Integer> ports) {
        return new ClusterSetup(
                brokers,
                controllers,
                port,
                List.copyOf(ports),
                extraPorts,
                second,
                sasl,
                racks,
                settings,
                skipped,
                notices);
    }

    public ClusterSetup withSasl(Optional<SaslConfig> listener) {
        return new ClusterSetup(
                brokers,
                controllers,
                port,
                nextPorts,
                extraPorts,
                second,
                listener,
                racks,
                settings,
                skipped,
                notices);
    }

    /// Removing the second listener also removes the extra ports, because they include its ports.
    public ClusterSetup withSecond(Optional<SecondListener> listener) {
        return new ClusterSetup(
                brokers,
                controllers,
                port,
                nextPorts,
                second.isPresent() && listener.isEmpty() ? List.of() : extraPorts,
                listener,
                sasl,
                racks,
                settings,
                skipped,
                notices);
    }

    public ClusterSetup withNotices(List<Message> sentences) {
        return new ClusterSetup(
                brokers,
                controllers,
                port,
                nextPorts,
                extraPorts,
                second,
                sasl,
                racks,
                settings,
                skipped,
                List.copyOf(sentences));
    }

    /// Lets the system choose the ports of the SASL listener, if there is one.
    public ClusterSetup withAnySaslPort() {
        return withSasl(sasl.map(it -> it.withPorts(0, List.of())));
    }

    /// The authorizer that the settings name, if Vitrine does not have it. Then no rights are
    /// checked.
    public Optional<String> missingAuthorizer() {
        return Optional.ofNullable(settings.get(BrokerSettings.AUTHORIZER_CLASS_NAME.name()))
                .filter(name ->
                        !name.isEmpty() && !name.equals(BrokerSettings.STANDARD_AUTHORIZER));
    }

    /// With small internal topics, unless the user has set their size.
    public ClusterSetup forWindow() {
        Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent("offsets.topic.num.partitions", INTERNAL_PARTITIONS);
        all.putIfAbsent("transaction.state.log.num.partitions", INTERNAL_PARTITIONS);
        all.putIfAbsent("share.coordinator.state.topic.num.partitions", INTERNAL_PARTITIONS);
        return new ClusterSetup(
                brokers,
                controllers,
                port,
                nextPorts,
                extraPorts,
                second,
                sasl,
                racks,
                all,
                skipped,
                notices);
    }

    /// The nodes, without topics and clients.
    public Topology topology() {
        int count = Math.max(0, brokers.orElse(DEFAULT_BROKERS));
        return new Topology(
                count,
                controllers,
                racks,
                settings,
                List.of(),
                List.of(),
                List.of(),
                new Clients(List.of(), List.of()));
    }

    /// The user's settings override those of the timing preset.
    ///
    /// @param data the cluster's data folder; null for a temporary folder
    public ClusterConfig config(TimingPreset timings, @Nullable Path data) {
        ClusterConfig config = putPortsInto(LiveRun.config(topology(), timings));
        ClusterConfig counted = brokers.isPresent() ? config.withRolesAsked() : config;
        return data == null ? counted : counted.withDataDir(data);
    }

    /// Applies the ports and listeners of this setup to another cluster's configuration.
    public ClusterConfig putPortsInto(ClusterConfig config) {
        return config.withBasePort(firstPort())
                .withFilePorts(nextPorts, extraPorts)
                .withSecondListener(second)
                .withSasl(sasl.or(config::sasl));
    }
}
