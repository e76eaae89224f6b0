package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The accounts of clients, and what findings compare with the state of their groups.
///
/// @param all by the name that the stage shows
/// @param subscriptions the topics by member id, as far as they are known
/// @param aheadSinceMs since when a group has had the record at its committed offset
/// @param owners the client that has last asked for each transactional id
public record Accounts(
        Map<String, ClientAccount> all,
        Map<String, List<String>> subscriptions,
        Map<Commit, Long> aheadSinceMs,
        Map<String, String> owners) {
    public static final Accounts NONE = new Accounts(Map.of(), Map.of(), Map.of(), Map.of());

    public record Commit(String group, TopicPartition id) {}

    public Optional<ClientAccount> of(String name) {
        return Optional.ofNullable(all.get(name));
    }
}
