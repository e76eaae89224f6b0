package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The accounts of all clients, and further data that findings compare with the state of the
/// clients' groups.
///
/// @param all the accounts, by the client name that the stage shows
/// @param subscriptions the subscribed topics by member id, as far as they are known
/// @param aheadSinceMs by group and partition, when the group last committed a new offset or
///   fetched the record at its committed offset
/// @param owners the client that last requested each transactional id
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
