package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// How clients use the cluster, as far as the brokers see it.
///
/// @param clients by name, in the order of their arrival
/// @param vanished by member id
/// @param splitKeys at most one for each topic
/// @param spreads by topic
/// @param losses the sum for each client and partition
/// @param refusals the newest of each client, while its cause lasts
/// @param settings of the brokers, without Kafka's defaults
/// @param completeFromMs from this moment on no request is missing. Only then does a missing
///   request show that a client has not sent it
public record Usage(
        Map<String, ClientActivity> clients,
        Map<String, Vanished> vanished,
        List<SplitKey> splitKeys,
        Map<String, Spread> spreads,
        List<Loss> losses,
        List<Refused> refusals,
        Map<String, String> settings,
        long completeFromMs,
        Accounts accounts) {
    public static final Usage NONE =
            new Usage(
                    Map.of(),
                    Map.of(),
                    List.of(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    Map.of(),
                    0,
                    Accounts.NONE);

    /// How long something that a client did or met stays known.
    public static final long KEPT_MS = 120_000;

    /// A member whose client has ended, or has closed its connection to the coordinator, without
    /// leaving its group.
    ///
    /// @param heardAtMs when its session was last renewed; [ClientActivity#NEVER] if that is not
    ///   known
    /// @param sessionTimeoutMs as it asked for it; 0 if the brokers decide that, or it is not known
    public record Vanished(long sinceMs, long heardAtMs, int sessionTimeoutMs) {}

    /// A client has written a key to a partition.
    ///
    /// @param partitions how many the topic had then
    public record KeyPlace(String client, TopicPartition id, int partitions, long atMs) {}

    /// One key was written to two partitions.
    public record SplitKey(KeyPlace first, KeyPlace second) {}

    /// Where the newest records of a topic went.
    ///
    /// @param hotKey null unless more than half of them have one key
    public record Spread(
            int records, Map<TopicPartition, Integer> byPartition, @Nullable HotKey hotKey) {
        public double shareOf(TopicPartition id) {
            return byPartition.getOrDefault(id, 0) / (double) Math.max(1, records);
        }
    }

    /// @param name empty unless a producer of the app has sent it. Events have only hashes of keys
    public record HotKey(TopicPartition id, String name) {}

    /// Records that a leader acknowledged, and that the present leader does not have.
    ///
    /// @param records 0 while the logs lack some that the audit has not counted yet
    /// @param acks of the requests
    /// @param way of the newest of them
    /// @param node the broker that `way` speaks of
    /// @param atMs when their number last grew
    /// @param cause the fault that kept their leader from the controller; null for none
    public record Loss(
            String client,
            boolean isInApp,
            TopicPartition id,
            long records,
            String acks,
            Way way,
            int node,
            long atMs,
            @Nullable Cause cause) {
        /// Why the leader does not have them.
        public enum Way {
            /// It had them, and lost its power before it flushed them.
            POWER,
            /// The same happened to each replica.
            POWER_OF_ALL,
            /// It had them, and its disk was wiped.
            WIPE,
            /// It had them, and dropped a damaged batch when it started.
            DAMAGE,
            /// It was elected although it was not in sync.
            UNCLEAN_ELECTION,
            /// It had not copied them when it took over.
            NOT_COPIED
        }
    }

    /// @param error Kafka's name; empty for a closed connection
    /// @param why names the setting or right, without a full stop
    public record Refused(
            String client, int node, String error, Message why, long sinceMs, long atMs) {}

    public boolean isInApp(String client) {
        ClientActivity its = clients.get(client);
        return its != null && its.isInApp();
    }

    /// Whether a client has not ended, and has not closed its last connection itself. It may have
    /// lost its connections with the brokers.
    public boolean mayRun(String client) {
        ClientActivity its = clients.get(client);
        return its != null && !its.hasLeft();
    }

    /// The running clients of a group that chose their partitions themselves.
    public List<ClientActivity> assigners(String group) {
        return clients.values().stream()
                .filter(each ->
                        each.group().equals(group) && each.choosesPartitions() && !each.hasLeft())
                .toList();
    }

    /// Where the running consumers of a group last fetched a partition; -1 if none does.
    public long position(String group, TopicPartition id, long nowMs) {
        return clients.values().stream()
                .filter(each -> each.group().equals(group) && each.fetches(id, nowMs))
                .flatMap(each -> Stream.ofNullable(each.readings().get(id)))
                .max(Comparator.comparingLong(FetchPosition::fetchedAtMs))
                .map(FetchPosition::position)
                .orElse(-1L);
    }

    /// Null unless the client has fetched the partition.
    public @Nullable FetchPosition reading(String client, TopicPartition id) {
        ClientActivity activity = clients.get(client);
        return activity == null ? null : activity.readings().get(id);
    }

    /// Whether a consumer fetches with `read_committed` at a transaction that has not ended.
    public boolean isHeldBack(String client, ReplicaView log) {
        ClientActivity activity = clients.get(client);
        FetchPosition reading = reading(client, log.id());
        return activity != null
                && activity.isReadCommitted()
                && reading != null
                && reading.position() < log.highWatermark()
                && reading.position() >= log.lastStableOffset();
    }

    /// A number among the brokers' settings.
    public long number(String setting, long kafkasDefault) {
        try {
            return settings.containsKey(setting)
                    ? Long.parseLong(settings.get(setting).strip())
                    : kafkasDefault;
        } catch (NumberFormatException e) {
            return kafkasDefault;
        }
    }
}
