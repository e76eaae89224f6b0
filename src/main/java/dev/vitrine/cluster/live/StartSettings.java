package dev.vitrine.cluster.live;

import dev.vitrine.engine.config.BrokerSettings;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The settings of one node in its properties file. The node reads them when it starts. They
/// override those of the cluster.
///
/// A broker can advertise another port than its own, and then clients cannot connect to it. Vitrine
/// reserves this port, so that they do not reach another program either.
public final class StartSettings {
    private static final String ADVERTISED = BrokerSettings.ADVERTISED_LISTENERS.name();

    /// Stands for a port that Vitrine chooses.
    private static final String UNUSED = "unused";

    private static final Pattern ADDRESS =
            Pattern.compile("PLAINTEXT://127\\.0\\.0\\.1:([1-9]\\d{0,4}|" + UNUSED + ")");

    private final ClusterConfig cluster;
    private final Ports ports;
    private volatile SortedMap<String, String> values = new TreeMap<>();

    StartSettings(ClusterConfig cluster, Ports ports) {
        this.cluster = cluster;
        this.ports = ports;
    }

    /// The values by name.
    SortedMap<String, String> values() {
        return values;
    }

    /// @param value null for the cluster's value
    /// @throws ClusterException with one sentence when the node could not start with it
    void set(String name, @Nullable String value) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.remove(name);
        if (name.equals(ADVERTISED)) {
            int port = value == null ? ports.brokerPort() : advertisedPort(value);
            changed.put(name, "PLAINTEXT://127.0.0.1:" + ports.advertise(port));
        } else {
            if (value != null) {
                changed.put(name, value);
            }
            Map<String, String> all = new TreeMap<>(cluster.settings());
            all.putAll(changed);
            all.remove(ADVERTISED);
            cluster.withSettings(all).check();
        }
        values = Collections.unmodifiableSortedMap(changed);
    }

    /// Whether a setting advertises a port that Vitrine chooses, at which nobody listens.
    public static boolean isUnusedAddress(String name, String value) {
        return name.equals(ADVERTISED) && value.endsWith(":" + UNUSED);
    }

    /// Checks what needs no cluster.
    ///
    /// @throws ClusterException with one sentence when no node can start with this value
    public static void check(String name, String value) {
        if (name.equals(ADVERTISED)) {
            advertisedPort(value);
        } else {
            ClusterConfig.checkIsShared(name);
        }
    }

    /// @return 0 when the system chooses the port
    private static int advertisedPort(String value) {
        Matcher address = ADDRESS.matcher(value.strip());
        if (!address.matches()) {
            throw new ClusterException(
                    "advertised.listeners must be PLAINTEXT://127.0.0.1: and a port, or the word "
                            + UNUSED
                            + " for a port at which nobody listens");
        }
        String port = address.group(1);
        return port.equals(UNUSED) ? 0 : Integer.parseInt(port);
    }
}
