package dev.vitrine.watch;

import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.RequestCompletionHandler;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Sends single requests to chosen brokers, through Kafka's own network client. Unlike `Admin` it
/// repeats none, and a dead broker delays no other one. Belongs to one thread at a time.
public final class Connections implements AutoCloseable {
    public static final String CLIENT_ID = "vitrine-watch";

    /// A TLS alert reads like the size of a larger response.
    private static final int RESPONSE_BYTES_MAX = 100 << 20;

    private static final int IN_FLIGHT_MAX = 5;
    private static final long RECONNECT_MS = 1_000;
    private static final long POLL_MS = 20;

    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final SecurityProtocol protocol;
    private final int timeoutMs;

    /// Those that got a request since the last [#await].
    private final Set<Node> asked = new HashSet<>();

    private int awaited;

    /// @param file as [Target#config]
    public Connections(@Nullable Path file) {
        AdminClientConfig config = ClientFile.read(file);
        protocol = SecurityProtocol.forName(config.getString("security.protocol"));
        timeoutMs = config.getInt("request.timeout.ms");
        LogContext log = new LogContext();
        ChannelBuilder channels;
        try {
            channels = ClientUtils.createChannelBuilder(config, Time.SYSTEM, log);
        } catch (KafkaException | IllegalArgumentException | SecurityException _) {
            throw ClientFile.invalid(
                    hasLogin()
                            ? "sasl.mechanism, sasl.jaas.config" + (hasTls() ? ", ssl.*" : "")
                            : "ssl.*");
        }
        client =
                new NetworkClient(
                        new Selector(
                                RESPONSE_BYTES_MAX,
                                Selector.NO_IDLE_TIMEOUT_MS,
                                metrics,
                                Time.SYSTEM,
                                CLIENT_ID,
                                Map.of(),
                                false,
                                channels,
                                log),
                        new ManualMetadataUpdater(),
                        CLIENT_ID,
                        IN_FLIGHT_MAX,
                        RECONNECT_MS,
                        RECONNECT_MS,
                        Selectable.USE_DEFAULT_BUFFER_SIZE,
                        Selectable.USE_DEFAULT_BUFFER_SIZE,
                        timeoutMs,
                        3L * timeoutMs,
                        3L * timeoutMs,
                        Time.SYSTEM,
                        true,
                        new ApiVersions(),
                        log,
                        MetadataRecoveryStrategy.NONE,
                        BootstrapConfiguration.DISABLED,
                        false);
    }

    boolean hasTls() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    boolean hasLogin() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /// Waits until each connection is ready or has failed.
    public void connect(Collection<Node> nodes) {
        nodes.forEach(each -> client.ready(each, nowMs()));
        workUntil(
                () ->
                        nodes.stream()
                                .allMatch(each -> isReady(each) || client.connectionFailed(each)),
                3L * timeoutMs);
    }

    boolean isReady(Node node) {
        return client.isReady(node, nowMs());
    }

    /// Why the login or the TLS handshake failed; null if neither did.
    @Nullable AuthenticationException refusal(Node node) {
        return client.authenticationException(node);
    }

    /// Sends a request for which [#await] waits. Without a connection it only begins to connect.
    ///
    /// @param then gets the response, if one comes
    public <T extends AbstractResponse> void ask(
            Node node, AbstractRequest.Builder<?> request, Class<T> type, Consumer<T> then) {
        // A connection takes the next request when it has written the last one.
        workUntil(
                () ->
                        isReady(node)
                                || !client.hasInFlightRequests(node.idString())
                                || !asked.contains(node),
                timeoutMs);
        if (send(
                node,
                request,
                response -> {
                    awaited--;
                    if (response.hasResponse()) {
                        then.accept(type.cast(response.responseBody()));
                    }
                })) {
            awaited++;
            asked.add(node);
        }
    }

    /// @return false without a connection
    boolean send(Node node, AbstractRequest.Builder<?> request, RequestCompletionHandler then) {
        if (!client.ready(node, nowMs())) {
            return false;
        }
        client.send(
                client.newClientRequest(node.idString(), request, nowMs(), true, timeoutMs, then),
                nowMs());
        client.poll(0, nowMs());
        return true;
    }

    public void await() {
        workUntil(() -> awaited == 0, 2L * timeoutMs);
        asked.clear();
    }

    /// Reads and writes until a condition holds, the time is over, or the thread is interrupted.
    void workUntil(BooleanSupplier isDone, long msMax) {
        long endMs = nowMs() + msMax;
        while (!isDone.getAsBoolean()
                && nowMs() < endMs
                && !Thread.currentThread().isInterrupted()) {
            client.poll(Math.clamp(endMs - nowMs(), 0, POLL_MS), nowMs());
        }
    }

    void disconnect(Node node) {
        client.close(node.idString());
    }

    private static long nowMs() {
        return Time.SYSTEM.milliseconds();
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
