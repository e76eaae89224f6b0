package dev.vitrine.lesson.expression;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.Count;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Throttling;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The functions about clients and their requests.
///
/// @param hasProgram whether [ProgramFacts#CLIENT] stands for all clients outside Vitrine
record ClientFunctions(Snapshot snapshot, boolean hasProgram) {
    Value ofClient(Function function, String name, String word) {
        List<ClientView> clients =
                snapshot.clients().stream().filter(each -> is(name, each.name())).toList();
        if (clients.isEmpty() && !isProgram(name)) {
            return Value.UNKNOWN;
        }
        return Value.of(clients.stream().mapToLong(each -> count(function, each, word)).sum());
    }

    private static long count(Function function, ClientView client, String word) {
        return switch (function) {
            case ERRORS -> client.errors().getOrDefault(word, 0L);
            case REQUESTS -> ofApi(client.requests(), word);
            case REQUEST_BYTES -> ofApi(client.requestBytes(), word);
            case RESPONSE_BYTES -> ofApi(client.responseBytes(), word);
            default -> throw new IllegalArgumentException(function.name());
        };
    }

    private static long ofApi(Map<String, Long> counts, String api) {
        return counts.entrySet().stream()
                .filter(each -> KafkaNames.isSameApi(each.getKey(), api))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private boolean isProgram(String name) {
        return hasProgram && name.equals(ProgramFacts.CLIENT);
    }

    /// Whether a name in a condition means a client.
    private boolean is(String name, String client) {
        if (!isProgram(name)) {
            return name.equals(client);
        }
        ClientView known = snapshot.client(client);
        return known == null || !known.inApp();
    }

    private Stream<Throttling.Client> throttlesOf(String client) {
        return snapshot.throttling().clients().stream()
                .filter(each -> is(client, each.last().clientId()));
    }

    Value throttledMs(String client) {
        return Value.of(
                throttlesOf(client)
                        .filter(Throttling.Client::isPausing)
                        .mapToLong(each -> snapshot.atMs() - each.last().atMs())
                        .max()
                        .orElse(Value.NONE));
    }

    Value throttles(String client) {
        return Value.of(throttlesOf(client).mapToLong(Throttling.Client::times).sum());
    }

    Value produceQuota(String name) {
        ClientView client = snapshot.client(name);
        Throttling all = snapshot.throttling();
        QuotaKey key = QuotaKey.PRODUCER_BYTE_RATE;
        return client == null
                ? Value.UNKNOWN
                : all.quotaOf(client, key)
                        .map(Event.QuotaChanged::value)
                        .map(value -> Value.of((long) Double.parseDouble(value)))
                        .orElse(all.dependsOnUser(key) ? Value.UNKNOWN : Value.of(Value.NONE));
    }

    Value waitingMs(String client, String api) {
        return Value.of(
                snapshot.messages().stream()
                        .filter(each -> each.outcome() == Snapshot.RequestOutcome.WAITING)
                        .filter(each ->
                                KafkaNames.isSameApi(each.api(), api) && is(client, each.from()))
                        .mapToLong(each -> Math.max(0, snapshot.atMs() - each.atMs()))
                        .max()
                        .orElse(Value.NONE));
    }

    /// A program that does not run has no counts.
    Value count(String name, String key, ToLongFunction<Count> part) {
        ClientView client = snapshot.client(name);
        List<Count> counts = client != null && client.isHere() ? client.run().counts() : List.of();
        return Value.of(
                counts.stream()
                        .filter(each -> each.key().equals(key))
                        .mapToLong(part)
                        .reduce(Long::sum)
                        .orElse(Value.NONE));
    }

    Value ofTable(String name, ToLongFunction<Event.TableChanged> part) {
        return snapshot.diagnostics().tables().stream()
                .filter(each -> each.table().equals(name))
                .findFirst()
                .map(each -> Value.of(part.applyAsLong(each)))
                .orElse(Value.UNKNOWN);
    }

    Value weakestAcksOfProgram() {
        return Value.of(
                snapshot.clients().stream()
                        .map(ClientView::outside)
                        .filter(Objects::nonNull)
                        .map(OutsideClient::acks)
                        .filter(acks -> acks.equals("0") || acks.equals("1"))
                        .mapToLong(Long::parseLong)
                        .min()
                        .orElse(Value.NONE));
    }

    Value loggedIn(String name) {
        return Value.of(
                snapshot.rights().users().keySet().stream().anyMatch(each -> is(name, each)));
    }

    Value denied(String name) {
        return Value.of(
                snapshot.rights().denials().entrySet().stream()
                        .anyMatch(each ->
                                is(name, each.getKey())
                                        && each.getValue() instanceof Denial.OfRight));
    }

    Value gaveUp(String name) {
        ClientView client = snapshot.client(name);
        return client == null ? Value.UNKNOWN : Value.of(!client.gone().isEmpty());
    }

    Value gaveUp(String name, String exception) {
        ClientView client = snapshot.client(name);
        return client == null ? Value.UNKNOWN : Value.of(client.exception().equals(exception));
    }

    Value heldOf(String client, String api) {
        return Value.of(
                snapshot.traffic().waiting().stream()
                        .filter(FrameTraffic.Held::isHeld)
                        .filter(frame -> frame.asker().isClient() && is(client, frame.client()))
                        .filter(frame -> Fault.apiName(frame.apiKey()).equals(api))
                        .count());
    }

    Value believed(String client, TopicPartition id) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        return metadata == null
                ? Value.UNKNOWN
                : metadata.leaders().stream()
                        .filter(each -> each.id().equals(id))
                        .findFirst()
                        .map(each -> Value.of(Math.max(Value.NONE, each.node())))
                        .orElse(Value.UNKNOWN);
    }

    Value stale(String client) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        return metadata == null ? Value.UNKNOWN : Value.of(metadata.isStale());
    }

    Value fetchesFrom(String name, TopicPartition id) {
        ClientView client = snapshot.client(name);
        return client == null
                ? Value.UNKNOWN
                : Value.Numbers.of(
                        client.links().stream()
                                .filter(link -> link.fetched().contains(id))
                                .map(Snapshot.Link::node)
                                .toList());
    }

    Value preferredReadReplica(String name, TopicPartition id) {
        ClientView client = snapshot.client(name);
        return client == null
                ? Value.UNKNOWN
                : Value.of(client.readReplicas().getOrDefault(id, (int) Value.NONE));
    }
}
