package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Adds the requests and answers between a group's members and its coordinator to a rebalance.
final class MemberMessages implements Copyable {
    private final Exchanges exchanges;
    private final String group;

    /// For each client, the newest answer with metadata.
    private final Map<String, Exchange> metadata = new TreeMap<>();

    /// For each client, what its next assignment from the coordinator says.
    private final Map<String, Announced> announced = new TreeMap<>();

    private record Announced(EpisodeDraft episode, Arrow.Kind kind, Arrow.Content content)
            implements Copyable {}

    MemberMessages(Exchanges exchanges, String group) {
        this.exchanges = exchanges;
        this.group = group;
    }

    /// Adds the request of a member that the coordinator is handling.
    void addRequest(EpisodeDraft episode, String client, Arrow.Kind kind, Arrow.Content content) {
        open(client, kind == Arrow.Kind.LEAVE ? RequestApi.LEAVE_GROUP : RequestApi.JOIN_GROUP)
                .ifPresent(it -> it.addTo(episode, kind, content));
    }

    boolean isJoining(String client) {
        return open(client, RequestApi.JOIN_GROUP).isPresent();
    }

    /// @param classic the request in the classic protocol. The other protocols have only heartbeats
    private Optional<Exchange> open(String client, RequestApi classic) {
        return exchanges.newest(each ->
                each.isOfClient(client)
                        && each.answer() == null
                        && each.request.group().equals(group)
                        && (each.api == classic || isNewHeartbeat(each.api)));
    }

    private static boolean isNewHeartbeat(RequestApi api) {
        return api.isOfMembersHeartbeat() && api != RequestApi.HEARTBEAT;
    }

    void keepMetadata(Exchange exchange) {
        metadata.put(exchange.request.clientId(), exchange);
    }

    void addMetadata(EpisodeDraft episode, String client, Arrow.Content content) {
        Optional.ofNullable(metadata.get(client))
                .ifPresent(it -> it.addTo(episode, Arrow.Kind.PARTITION_COUNT, content));
    }

    /// Notes what the coordinator is about to answer a member.
    void announce(
            EpisodeDraft episode, String client, Arrow.Kind kind, Collection<TopicPartition> ids) {
        announced.put(client, new Announced(episode, kind, Arrow.Content.of(ids)));
    }

    /// Adds an answer, if it was announced.
    void answered(Exchange exchange, Event.ResponseSent answer) {
        Announced what =
                exchange.api == RequestApi.SYNC_GROUP || isNewHeartbeat(exchange.api)
                        ? announced.remove(answer.clientId())
                        : null;
        if (what != null && !answer.hasError()) {
            exchange.addTo(what.episode, what.kind, what.content);
        }
    }

    void keepOnly(Set<String> members) {
        metadata.keySet().retainAll(members);
        announced.keySet().retainAll(members);
    }
}
