package dev.vitrine.picture.details.logs;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Reads the records for the stage, with the rate limits of [LogReadCache].
///
/// Records with the same offset and leader epoch are the same on all replicas. So only the leader's
/// log is read, as long as it contains the records of the other replicas.
public final class StageRecords implements RecordContents {
    /// The maximum number of cached partitions. It exceeds the number of rows with records in a
    /// description of the stage.
    private static final int PARTITIONS_MAX = 256;

    private final LogPort port;
    private final LongSupplier nanos;
    private final Map<TopicPartition, LogReadCache> caches = new LinkedHashMap<>();

    /// The offset ranges that the newest drawing needs, by replica.
    private final Map<Replica, Request> requests = new LinkedHashMap<>();

    private long version;

    private record Replica(TopicPartition id, int node) {}

    /// @param leads whether the replica is its partition's leader
    private record Request(ReplicaView log, boolean up, boolean leads, long from, long to) {}

    /// @param nanos a monotonic clock, such as [System#nanoTime]
    public StageRecords(LogPort port, LongSupplier nanos) {
        this.port = port;
        this.nanos = nanos;
    }

    private LogReadCache cache(TopicPartition id) {
        LogReadCache cache = caches.get(id);
        if (cache == null) {
            cache = new LogReadCache(port, nanos);
            cache.onChange(() -> version++);
            caches.put(id, cache);
            if (caches.size() > PARTITIONS_MAX) {
                caches.remove(caches.keySet().iterator().next());
            }
        }
        long before = cache.version();
        cache.selectPartition(id);
        version += cache.version() - before;
        return cache;
    }

    @Override
    public void request(PartitionView partition, ReplicaView log, boolean up, long from, long to) {
        if (up || port.isPast()) {
            boolean leads = partition.leader() == log.node();
            Request request = new Request(log, up, leads, from, to);
            if (!isKnown(request)) {
                requests.put(new Replica(log.id(), log.node()), request);
            }
        }
    }

    @Override
    public boolean sendRequests() {
        if (requests.isEmpty()) {
            return false;
        }
        requests.values().removeIf(this::isKnown);
        Set<TopicPartition> asked = new HashSet<>();
        for (Request request : List.copyOf(requests.values())) {
            if (request.leads) {
                asked.add(request.log.id());
                ask(request);
            }
        }
        // A follower is asked only for records that its leader does not have.
        for (Request request : List.copyOf(requests.values())) {
            if (!request.leads && !asked.contains(request.log.id())) {
                ask(request);
            }
        }
        // The next drawing tries again when a node does not answer.
        requests.values().removeIf(request -> !reading(request).answers());
        return !requests.isEmpty();
    }

    private void ask(Request request) {
        cache(request.log.id()).requestRecords(request.log, request.up, request.from, request.to);
    }

    private LogReadCache.Reading reading(Request request) {
        return cache(request.log.id()).of(request.log.node());
    }

    /// Whether all requested records were read, from this log or that of another replica.
    private boolean isKnown(Request request) {
        ReplicaView log = request.log;
        LogReadCache.Reading own = reading(request);
        if (own.knows(log, request.from, request.to) && !own.isStale(log)) {
            return true;
        }
        if (log.compactedTo() > request.from) {
            return false;
        }
        long end = Math.min(request.to, log.logEndOffset());
        for (long at = Math.max(request.from, log.logStartOffset()); at < end; at++) {
            if (row(log, at) == null) {
                return false;
            }
        }
        return true;
    }

    @Override
    public @Nullable RecordRow row(ReplicaView log, long offset) {
        LogReadCache cache = cache(log.id());
        RecordRow own = cache.of(log.node()).row(offset);
        int epoch = log.epochAt(offset);
        if (own != null && (own.leaderEpoch() == epoch || epoch < 0)) {
            return own;
        }
        // After a compaction the replicas differ in which records they still have.
        return log.compactedTo() > offset ? null : cache.row(offset, epoch);
    }

    @Override
    public @Nullable RecordRow truncatedRow(ReplicaView log, Ghost ghost, long offset) {
        return cache(log.id()).truncatedRow(log, ghost, offset);
    }

    @Override
    public boolean isGap(ReplicaView log, long offset) {
        return cache(log.id()).isGap(log, offset);
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return port.fate(id);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return port.readsSince(consumer, count);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return port.position(group, partition);
    }

    @Override
    public long version() {
        return version;
    }
}
