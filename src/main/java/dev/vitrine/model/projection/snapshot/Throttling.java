package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.TopicPartition;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The client quotas, and the throttled clients and followers. Each list has at most
/// [SnapshotLimits#THROTTLES_MAX] entries, the newest last.
///
/// @param quotas the quotas that are set
/// @param clients one entry for each throttled client, broker and kind of quota, kept after the
///   pauses have ended
/// @param followers the followers that a replication throttle slows down now
public record Throttling(
        List<Event.QuotaChanged> quotas, List<Client> clients, List<Follower> followers) {
    public static final Throttling NONE = new Throttling(List.of(), List.of(), List.of());

    /// @param times how often it was throttled
    /// @param isPausing whether the last pause lasts, or has only just ended
    /// @param cause the number of the [ClusterChange] that set the quota
    public record Client(Event.ClientThrottled last, long times, boolean isPausing, long cause) {
        public boolean isOf(QuotaKey key) {
            return last.key().equals(key.text());
        }
    }

    /// @param cause the number of the [ClusterChange] that set the limit
    public record Follower(Event.ReplicationThrottled last, long cause) {}

    /// The [#clients] by name and broker, because brokers throttle in any order.
    public List<Client> sortedClients() {
        return clients.stream()
                .sorted(
                        Comparator.comparing((Client each) -> each.last.clientId())
                                .thenComparingInt(each -> each.last.node()))
                .toList();
    }

    public Stream<Client> of(String client) {
        return clients.stream().filter(each -> each.last.clientId().equals(client));
    }

    /// The pauses that a client has now, by broker.
    public List<Client> pauses(String client, QuotaKey key) {
        return clients.isEmpty()
                ? List.of()
                : of(client)
                        .filter(each -> each.isPausing && each.isOf(key))
                        .sorted(Comparator.comparingInt(each -> each.last.node()))
                        .toList();
    }

    /// The throttles that slow down an out-of-sync follower of a partition: the leader's, the
    /// follower's own, or both.
    public List<Follower> of(Snapshot.PartitionView partition, int follower) {
        return followers.isEmpty() || partition.isr().contains(follower)
                ? List.of()
                : followers.stream()
                        .filter(each ->
                                each.last.follower() == follower
                                        && new TopicPartition(
                                                        each.last.topic(), each.last.partition())
                                                .equals(partition.id()))
                        .toList();
    }

    /// Whether the quota of a client depends on its user, which a snapshot does not tell.
    public boolean dependsOnUser(QuotaKey key) {
        return quotas.stream()
                .anyMatch(each -> each.key().equals(key.text()) && each.entity().user() != null);
    }

    /// The quota of a client. If that [#dependsOnUser], it is known only from a broker's last
    /// throttle.
    public Optional<Event.QuotaChanged> quotaOf(Snapshot.ClientView client, QuotaKey key) {
        List<QuotaEntity> entities =
                dependsOnUser(key)
                        ? of(client.name())
                                .filter(each -> each.isOf(key))
                                .map(each -> each.last.entity())
                                .toList()
                                .reversed()
                        : QuotaEntity.byPrecedence(QuotaEntity.DEFAULT, client.clientId());
        return entities.stream()
                .flatMap(entity ->
                        quotas.stream()
                                .filter(each ->
                                        each.entity().equals(entity)
                                                && each.key().equals(key.text())))
                .findFirst();
    }
}
