package dev.vitrine.engine.wire;

import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads the settings of a client from the requests on one connection.
public final class Declarations {
    /// Of a longer subscription, none is reported. A part would look like all of it.
    private static final int TOPICS_MAX = 256;

    /// The longest name of a topic. Longer texts are cut.
    private static final int CHARS_MAX = 249;

    private boolean hasProduced;
    private boolean hasFetched;
    private @Nullable Declared last;

    /// @param settings by their names in Kafka's Java client
    public record Declared(Map<String, String> settings, List<String> subscription) {}

    /// Only the first Produce and Fetch are read, because the later ones must be cheap.
    ///
    /// @return null unless the request shows something new
    public @Nullable Declared next(ApiMessage request) {
        Declared now =
                switch (request) {
                    case ProduceRequestData r when !hasProduced -> {
                        hasProduced = true;
                        yield of(
                                List.of(),
                                "acks",
                                r.acks() == -1 ? "all" : Short.toString(r.acks()),
                                "request.timeout.ms",
                                r.timeoutMs(),
                                "compression.type",
                                Senders.compression(r),
                                "transactional.id",
                                r.transactionalId());
                    }
                    case FetchRequestData r when !hasFetched && !r.topics().isEmpty() -> {
                        hasFetched = true;
                        yield of(
                                List.of(),
                                "isolation.level",
                                r.isolationLevel() == 0 ? "read_uncommitted" : "read_committed",
                                "fetch.min.bytes",
                                r.minBytes(),
                                "fetch.max.wait.ms",
                                r.maxWaitMs(),
                                "max.partition.fetch.bytes",
                                r.topics().getFirst().partitions().stream()
                                        .mapToInt(
                                                FetchRequestData.FetchPartition::partitionMaxBytes)
                                        .max()
                                        .orElse(-1),
                                "client.rack",
                                r.rackId());
                    }
                    case InitProducerIdRequestData r when r.transactionalId() != null ->
                            of(
                                    List.of(),
                                    "transactional.id",
                                    r.transactionalId(),
                                    "transaction.timeout.ms",
                                    r.transactionTimeoutMs());
                    case JoinGroupRequestData r ->
                            of(
                                    subscription(r),
                                    "group.id",
                                    r.groupId(),
                                    "session.timeout.ms",
                                    r.sessionTimeoutMs(),
                                    "max.poll.interval.ms",
                                    r.rebalanceTimeoutMs(),
                                    "group.instance.id",
                                    r.groupInstanceId(),
                                    "partition.assignment.strategy",
                                    r.protocols().stream()
                                            .map(
                                                    JoinGroupRequestData.JoinGroupRequestProtocol
                                                            ::name)
                                            .collect(Collectors.joining(",")));
                    case ConsumerGroupHeartbeatRequestData r
                            when r.subscribedTopicNames() != null ->
                            of(
                                    Utils.isBlank(r.subscribedTopicRegex())
                                            ? r.subscribedTopicNames()
                                            : List.of(),
                                    "group.id",
                                    r.groupId(),
                                    "group.protocol",
                                    "consumer",
                                    "max.poll.interval.ms",
                                    r.rebalanceTimeoutMs(),
                                    "group.instance.id",
                                    r.instanceId());
                    case ShareGroupHeartbeatRequestData r when r.subscribedTopicNames() != null ->
                            of(r.subscribedTopicNames(), "group.id", r.groupId());
                    default -> null;
                };
        if (now == null || now.equals(last)) {
            return null;
        }
        last = now;
        return now;
    }

    private static List<String> subscription(JoinGroupRequestData join) {
        if (!ConsumerProtocol.PROTOCOL_TYPE.equals(join.protocolType())
                || join.protocols().isEmpty()) {
            return List.of();
        }
        try {
            ByteBuffer bytes = ByteBuffer.wrap(join.protocols().iterator().next().metadata());
            // Each version begins like version 0. Some libraries name a later one without its
            // fields.
            return ConsumerProtocol.deserializeSubscription(bytes.position(Short.BYTES), (short) 0)
                    .topics();
        } catch (RuntimeException e) {
            // A coordinator passes these bytes on without reading them, so they can be anything.
            return List.of();
        }
    }

    /// @param pairs names and values. A value that is null, empty or -1 is not set
    private static Declared of(List<String> topics, @Nullable Object... pairs) {
        Map<String, String> settings = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            String value = Objects.toString(pairs[i + 1], "");
            if (!value.isEmpty() && !Integer.valueOf(-1).equals(pairs[i + 1])) {
                settings.put(String.valueOf(pairs[i]), cut(value));
            }
        }
        return new Declared(
                settings,
                topics.size() > TOPICS_MAX
                        ? List.of()
                        : topics.stream().map(Declarations::cut).sorted().distinct().toList());
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), CHARS_MAX));
    }
}
