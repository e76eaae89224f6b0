package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.model.projection.snapshot.Throttling.Client;
import dev.vitrine.model.projection.snapshot.Throttling.Follower;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Computes the [Throttling], and links each throttle to the change that set its limit.
final class ThrottlingFold implements Copyable {
    /// A client still counts as throttled for this long after a pause, because a client over its
    /// quota has one pause after another.
    private static final long BETWEEN_PAUSES_MS = 500;

    /// A follower counts as throttled for this long after its last throttle event. No event reports
    /// the end of a throttle.
    private static final long FOLLOWER_KEPT_MS = 2_500;

    /// A client's throttle is a new change only after this time without one.
    private static final long SAME_CHANGE_MS = 5_000;

    private static final long CHECK_INTERVAL_MS = 100;

    private record ClientKey(String client, int node, String key) {}

    private record FollowerKey(String topic, int partition, int follower, int node) {}

    private final ChangeLog changes;
    private final SequencedMap<ChangeKey, Event.QuotaChanged> quotas = new LinkedHashMap<>();
    private final SequencedMap<ClientKey, Client> clients = new LinkedHashMap<>();
    private final SequencedMap<FollowerKey, Follower> followers = new LinkedHashMap<>();
    private long nextLookMs;
    private @Nullable Throttling view = Throttling.NONE;

    ThrottlingFold(ChangeLog changes) {
        this.changes = changes;
    }

    /// Call only for the first node that applies the quota change.
    void quotaChanged(Event.QuotaChanged e) {
        ChangeKey key = new ChangeKey.QuotaChanged(e.entity(), e.key());
        changes.root(e.atMs(), Kind.CONFIG, new Subject.OfCluster(), e.message(), key);
        if (e.value() == null) {
            quotas.remove(key);
            view = null;
        } else {
            put(quotas, key, e);
        }
    }

    void throttled(Event.ClientThrottled e) {
        ClientKey key = new ClientKey(e.clientId(), e.node(), e.key());
        Client before = clients.get(key);
        long cause = changes.newest(new ChangeKey.QuotaChanged(e.entity(), e.key()));
        if (before == null || e.atMs() - endMs(before) > SAME_CHANGE_MS) {
            changes.add(
                    e.atMs(),
                    Kind.CONFIG,
                    new Subject.OfClient(e.clientId()),
                    Message.of("broker %s throttles %s", e.node(), e.clientId()),
                    Reason.NONE,
                    cause);
        }
        put(clients, key, new Client(e, before == null ? 1 : before.times() + 1, true, cause));
    }

    void throttled(Event.ReplicationThrottled e) {
        long own =
                changes.newest(
                        new ChangeKey.SettingChanged(
                                new ConfigResource.Other("broker " + e.node()), e.setting()));
        long cause =
                own != ClusterChange.UNKNOWN
                        ? own
                        : changes.newest(
                                new ChangeKey.SettingChanged(
                                        new ConfigResource.OfAllBrokers(), e.setting()));
        put(
                followers,
                new FollowerKey(e.topic(), e.partition(), e.follower(), e.node()),
                new Follower(e, cause));
    }

    /// Ends a client's pause if its next request is read much earlier than the pause should end. In
    /// slow motion, the pause of an outside client takes less of the cluster's time than its
    /// throttle time says.
    void received(Event.RequestReceived e) {
        if (e.fromNode() == Event.OUTSIDE && !clients.isEmpty()) {
            endPauses(each ->
                    each.last().node() == e.node()
                            && each.last().connection() == e.connection()
                            && e.atMs() > each.last().atMs()
                            && e.atMs() < endMs(each) - BETWEEN_PAUSES_MS);
        }
    }

    /// A pause ends with its connection.
    void disconnected(Event.ClientDisconnected e) {
        endPauses(each ->
                each.last().node() == e.node() && each.last().connection() == e.connection());
    }

    void nodeEnded(int node) {
        endPauses(each -> each.last().node() == node);
    }

    void timePassed(long nowMs) {
        if (nowMs < nextLookMs) {
            return;
        }
        nextLookMs = nowMs + CHECK_INTERVAL_MS;
        endPauses(each -> nowMs - endMs(each) > BETWEEN_PAUSES_MS);
        if (followers.values().removeIf(each -> nowMs - each.last().atMs() > FOLLOWER_KEPT_MS)) {
            view = null;
        }
    }

    private static long endMs(Client client) {
        return client.last().atMs() + client.last().throttleMs();
    }

    private void endPauses(Predicate<Client> isOver) {
        for (Map.Entry<ClientKey, Client> entry : clients.entrySet()) {
            Client each = entry.getValue();
            if (each.isPausing() && isOver.test(each)) {
                entry.setValue(new Client(each.last(), each.times(), false, each.cause()));
                view = null;
            }
        }
    }

    private <K, V> void put(SequencedMap<K, V> all, K key, V value) {
        all.putLast(key, value);
        if (all.size() > SnapshotLimits.THROTTLES_MAX) {
            all.pollFirstEntry();
        }
        view = null;
    }

    Throttling view() {
        Throttling made = view;
        if (made == null) {
            made =
                    new Throttling(
                            List.copyOf(quotas.values()),
                            List.copyOf(clients.values()),
                            List.copyOf(followers.values()));
            view = made;
        }
        return made;
    }
}
