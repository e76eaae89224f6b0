package dev.vitrine.lesson.expression;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.Fault;
import dev.vitrine.projection.snapshot.ClientMetadata;
import dev.vitrine.projection.snapshot.FrameTraffic;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;

import java.util.Map;

/// The functions about clients and their requests.
record ClientFunctions(Snapshot snapshot) {
    Value ofClient(Function function, String name, String word) {
        ClientView client = snapshot.client(name);
        if (client == null) {
            return Value.UNKNOWN;
        }
        return function == Function.ERRORS
                ? Value.of(client.errors().getOrDefault(word, 0L))
                : Value.of(
                        client.requests().entrySet().stream()
                                .filter(each -> KafkaNames.isSameApi(each.getKey(), word))
                                .mapToLong(Map.Entry::getValue)
                                .sum());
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
                        .filter(frame -> frame.client().equals(client))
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
