package dev.vitrine.engine.broker;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.event.Event.ReplicaRole;
import dev.vitrine.engine.group.assignor.PartitionId;
import dev.vitrine.engine.log.EpochEnd;
import dev.vitrine.engine.quota.ReplicationThrottle;
import dev.vitrine.engine.replica.Assignment;
import dev.vitrine.engine.replica.FetchState;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.ReadResult;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Fetches for this broker's followers: one fetch in flight to each leader, for all partitions that
/// follow it, in a fetch session. A fetch also informs the leader how far the logs of this broker
/// reach.
final class Fetcher {
    /// Fetch with topic ids (KIP-516) and the follower's broker epoch (KIP-903).
    private static final short VERSION = 17;

    /// The pause after a first failure.
    private static final int FIRST_PAUSE_MS = 20;

    /// After this time a partition that a throttle or a fault stops is looked at again.
    private static final int THROTTLED_PAUSE_MS = 100;

    private static final class Follow {
        final Partition partition;
        long pausedUntilMs;
        int failures;

        /// From the newest answer; -1 before the first.
        long leaderHighWatermark = -1;

        Follow(Partition partition) {
            this.partition = partition;
        }
    }

    private static final class Leader {
        final int node;
        final NavigableMap<PartitionId, Follow> follows = new TreeMap<>();
        final FollowerSession session;
        boolean asking;
        long nextMs;
        int failures;

        Leader(int node, FollowerSession session) {
            this.node = node;
            this.session = session;
        }
    }

    private final int nodeId;
    private final Environment env;
    private final Rpc rpc;
    private final LongSupplier ownEpoch;
    private final ReplicationThrottle throttle;
    private final int socketTimeoutMs;
    private final int waitMaxMs;
    private final int minBytes;
    private final int partitionMaxBytes;
    private final int responseMaxBytes;
    private final int backoffMs;
    private final NavigableMap<Integer, Leader> leaders = new TreeMap<>();

    Fetcher(
            int nodeId,
            Environment env,
            Settings settings,
            Rpc rpc,
            LongSupplier ownEpoch,
            ReplicationThrottle throttle) {
        this.nodeId = nodeId;
        this.env = env;
        this.rpc = rpc;
        this.ownEpoch = ownEpoch;
        this.throttle = throttle;
        this.socketTimeoutMs = settings.intOf(BrokerSettings.REPLICA_SOCKET_TIMEOUT_MS);
        this.waitMaxMs = settings.intOf(BrokerSettings.REPLICA_FETCH_WAIT_MAX_MS);
        this.minBytes = settings.intOf(BrokerSettings.REPLICA_FETCH_MIN_BYTES);
        this.partitionMaxBytes = settings.intOf(BrokerSettings.REPLICA_FETCH_MAX_BYTES);
        this.responseMaxBytes = settings.intOf(BrokerSettings.REPLICA_FETCH_RESPONSE_MAX_BYTES);
        this.backoffMs = settings.intOf(BrokerSettings.REPLICA_FETCH_BACKOFF_MS);
    }

    /// Starts or stops fetching for a partition, according to its new role.
    void onAssigned(Partition partition) {
        forget(partition.assignment().topicId(), partition.assignment().partition());
        if (partition.role() == ReplicaRole.FOLLOWER) {
            leaders.computeIfAbsent(
                            partition.assignment().leader(),
                            node -> new Leader(node, new FollowerSession(partitionMaxBytes)))
                    .follows
                    .put(key(partition), new Follow(partition));
        }
    }

    void forget(Uuid topicId, int partition) {
        PartitionId key = new PartitionId(topicId, partition);
        leaders.values().forEach(leader -> leader.follows.remove(key));
    }

    private static PartitionId key(Partition partition) {
        return new PartitionId(
                partition.assignment().topicId(), partition.assignment().partition());
    }

    long onTime() {
        long now = env.clock().nowMs();
        long next = Node.NEVER;
        for (Leader leader : leaders.values()) {
            if (leader.asking || leader.follows.isEmpty()) {
                continue;
            }
            long due = leader.nextMs;
            if (now >= due) {
                if (fetch(leader, now)) {
                    continue;
                }
                due = Node.NEVER;
                for (Follow follow : leader.follows.values()) {
                    due = Math.min(due, follow.pausedUntilMs);
                }
            }
            next = Math.min(next, due);
        }
        return next;
    }

    private boolean fetch(Leader leader, long now) {
        NavigableMap<PartitionId, FetchState> asked = new TreeMap<>();
        leader.follows.forEach((key, follow) -> {
            if (follow.pausedUntilMs <= now
                    && (isStopped(follow) || (throttle.isOn() && isHeldBack(follow)))) {
                follow.pausedUntilMs = now + THROTTLED_PAUSE_MS;
            }
            if (follow.pausedUntilMs <= now) {
                asked.put(key, follow.partition.fetchState());
            }
        });
        if (asked.isEmpty()) {
            return false;
        }
        leader.asking = true;
        FetchRequestData request =
                new FetchRequestData()
                        .setReplicaState(
                                new ReplicaState()
                                        .setReplicaId(nodeId)
                                        .setReplicaEpoch(ownEpoch.getAsLong()))
                        .setMaxWaitMs(waitMaxMs)
                        .setMinBytes(minBytes)
                        .setMaxBytes(responseMaxBytes);
        leader.session.ask(request, asked);
        rpc.send(
                new Rpc.Ask(
                        leader.node,
                        Listener.BROKER,
                        Rpc.Purpose.REPLICATION,
                        ApiKeys.FETCH,
                        VERSION,
                        request,
                        socketTimeoutMs),
                response -> onAnswer(leader, asked, response));
        return true;
    }

    private boolean isStopped(Follow follow) {
        Assignment its = follow.partition.assignment();
        return env.host().stopsCopying(its.topic(), its.partition(), its.leader());
    }

    /// A follower that is in the ISR, or has all committed records, is never throttled.
    private boolean isHeldBack(Follow follow) {
        Assignment its = follow.partition.assignment();
        boolean hasCaughtUp =
                follow.leaderHighWatermark >= 0
                        && follow.partition.log().logEndOffset() >= follow.leaderHighWatermark;
        return !hasCaughtUp
                && !its.isr().contains(nodeId)
                && throttle.holdsBack(its.topic(), its.partition(), nodeId);
    }

    private void onAnswer(
            Leader leader,
            NavigableMap<PartitionId, FetchState> asked,
            @Nullable ApiMessage response) {
        leader.asking = false;
        long now = env.clock().nowMs();
        if (!(response instanceof FetchResponseData answer)) {
            leader.session.restart();
            leader.nextMs = now + pauseMs(leader.failures++);
            return;
        }
        leader.session.onAnswer(answer);
        if (answer.errorCode() != Errors.NONE.code()) {
            leader.nextMs = now + pauseMs(leader.failures++);
            return;
        }
        leader.nextMs = now;
        leader.failures = 0;
        answer.responses()
                .forEach(topic ->
                        topic.partitions()
                                .forEach(data ->
                                        take(
                                                leader,
                                                new PartitionId(
                                                        topic.topicId(), data.partitionIndex()),
                                                asked,
                                                data)));
    }

    private void take(
            Leader leader,
            PartitionId key,
            NavigableMap<PartitionId, FetchState> asked,
            PartitionData data) {
        Follow follow = leader.follows.get(key);
        FetchState state = asked.get(key);
        if (follow == null || state == null || isStopped(follow)) {
            leader.session.restart();
            return;
        }
        boolean diverges = data.divergingEpoch().epoch() >= 0;
        ReadResult read =
                new ReadResult(
                        Errors.forCode(data.errorCode()),
                        data.highWatermark(),
                        data.logStartOffset(),
                        diverges
                                ? new EpochEnd(
                                        data.divergingEpoch().epoch(),
                                        data.divergingEpoch().endOffset())
                                : null,
                        data.records() instanceof MemoryRecords records
                                ? records
                                : MemoryRecords.EMPTY);
        follow.leaderHighWatermark = data.highWatermark();
        if (throttle.isOn()) {
            throttle.count(
                    follow.partition.assignment().topic(),
                    key.partition(),
                    read.records().sizeInBytes());
        }
        switch (follow.partition.onFetched(state, read)) {
            case APPLIED -> follow.failures = 0;
            case OUTDATED -> leader.session.restart();
            case REJECTED ->
                    follow.pausedUntilMs = env.clock().nowMs() + pauseMs(follow.failures++);
        }
    }

    /// After a first failure the pause is short, because usually the new leader has not learned of
    /// its election yet. After each further failure it is longer, up to `replica.fetch.backoff.ms`.
    private long pauseMs(int failures) {
        return Math.min(backoffMs, (long) FIRST_PAUSE_MS << Math.min(failures, 10));
    }
}
