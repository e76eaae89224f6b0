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
/// @param refusals each client's newest refusal, while its cause lasts
/// @param settings the brokers' settings, without Kafka's defaults
/// @param completeFromMs the time since which no request event was missed. Only since then does the
///   absence of a request show that a client has not sent it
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

    /// How long the activity of a client that has left, and a split key, are kept.
    public static final long KEPT_MS = 120_000;

    /// A member whose client has ended, or has closed its connection to the coordinator, without
    /// leaving its group.
    ///
    /// @param heardAtMs when its session was last renewed; [ClientActivity#NEVER] if that is not
    ///   known
    /// @param sessionTimeoutMs the timeout that the member requested; 0 if the brokers decide it,
    ///   or it is not known
    public record Vanished(long sinceMs, long heardAtMs, int sessionTimeoutMs) {}

    /// A client has written a key to a partition.
    ///
    /// @param partitions how many the topic had then
    public record KeyPlace(String client, TopicPartition id, int partitions, long atMs) {}

    /// The keys of a topic that were written to two partitions.
    ///
    /// @param first where the first such key was before
    /// @param second where it went then
    /// @param names the text of each key; empty for a key whose text is not known
    /// @param atMs when the newest of these keys went to its second partition
    public record SplitKey(KeyPlace first, KeyPlace second, List<String> names, long atMs) {}

    /// How the newest records of a topic are distributed over its partitions.
    ///
    /// @param hotKey null unless more than half of the records have the same key
    public record Spread(
            int records, Map<TopicPartition, Integer> byPartition, @Nullable HotKey hotKey) {
        public double shareOf(TopicPartition id) {
            return byPartition.getOrDefault(id, 0) / (double) Math.max(1, records);
        }
    }

    /// @param name the key's text; empty if it is not known, as in an old recording
    public record HotKey(TopicPartition id, String name) {
        public Message text() {
            return name.isEmpty() ? Message.of("the same key") : Message.of("the key “%s”", name);
        }
    }

    /// Records that a leader acknowledged, and that the current leader does not have.
    ///
    /// @param records 0 while the logs lack records that the audit has not counted yet
    /// @param acks the `acks` of the Produce requests
    /// @param way how the newest of the records were lost
    /// @param node the leader that `way` refers to
    /// @param atMs when their number last grew
    /// @param cause the fault that cut their former leader off from the controller; null for none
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
        /// Why the current leader does not have the records.
        public enum Way {
            /// The leader had the records, and lost power before it flushed them.
            POWER,
            /// Every replica lost power before it flushed the records.
            POWER_OF_ALL,
            /// The leader had the records, and its disk was wiped.
            WIPE,
            /// The leader had the records, and dropped a damaged batch when it started.
            DAMAGE,
            /// The leader was elected although it was not in sync.
            UNCLEAN_ELECTION,
            /// The leader had not replicated the records when it took over.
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

    /// The newest fetch position of a group's running consumers in a partition; -1 if none of them
    /// reads the partition.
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

    /// Whether a `read_committed` consumer is blocked at the last stable offset by a transaction
    /// that has not ended.
    public boolean isHeldBack(String client, ReplicaView log) {
        ClientActivity activity = clients.get(client);
        FetchPosition reading = reading(client, log.id());
        return activity != null
                && activity.isReadCommitted()
                && reading != null
                && reading.position() < log.highWatermark()
                && reading.position() >= log.lastStableOffset();
    }

    /// The value of a numeric broker setting; `kafkasDefault` if it is not set or is not a number.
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
