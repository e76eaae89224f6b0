package dev.vitrine.engine.broker;

import dev.vitrine.engine.coordinator.Coordinator;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.log.StepBudget;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.Replicas;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Connects a coordinator with the partitions of its topic that this broker leads. It loads a
/// partition when this broker becomes its leader, and appends the coordinator's records.
///
/// It loads as much in one step as a [StepBudget] allows. Meanwhile the coordinator answers
/// COORDINATOR_LOAD_IN_PROGRESS.
final class CoordinatorPartitions {
    /// No timeout: an appended record is either committed, or another broker becomes the leader. If
    /// a coordinator treated a record as missing that is in the log, its state would differ from
    /// its log.
    private static final long COMMIT_TIMEOUT_MS = Long.MAX_VALUE / 2;

    /// How many bytes of a partition are read at a time while it is loaded.
    private static final int LOAD_BYTES = 1 << 20;

    private final String topic;
    private final BelowMinIsr belowMinIsr;
    private final Environment env;
    private final Replicas replicas;
    private final ArrayDeque<Runnable> outcomes = new ArrayDeque<>();

    /// The partitions that this broker leads, with their leader epochs.
    private final TreeMap<Integer, Integer> leaderEpochs = new TreeMap<>();

    /// The partitions that are not completely loaded. They wait until the high watermark has
    /// reached the start of the epoch, because before that records of the previous leader may still
    /// turn out not to be committed.
    private final TreeMap<Integer, Load> loading = new TreeMap<>();

    /// @param next the first offset that is not loaded
    private record Load(int epoch, long next) {}

    private final StepBudget budget = new StepBudget();

    private @Nullable Coordinator coordinator;

    CoordinatorPartitions(
            String topic, BelowMinIsr belowMinIsr, Environment env, Replicas replicas) {
        this.topic = topic;
        this.belowMinIsr = belowMinIsr;
        this.env = env;
        this.replicas = replicas;
    }

    String topic() {
        return topic;
    }

    void coordinate(Coordinator of) {
        coordinator = of;
    }

    private Coordinator coordinator() {
        Coordinator present = coordinator;
        Invariant.check(present != null, "the coordinator is wired before the first input");
        return java.util.Objects.requireNonNull(present);
    }

    /// The topic has that many partitions; 0 before it exists.
    void onPartitionCount(int count) {
        if (count > 0) {
            coordinator().setPartitionCount(count);
        }
    }

    /// A partition of the topic has a new role on this broker.
    void onAssigned(Partition partition) {
        int index = partition.assignment().partition();
        int epoch = partition.assignment().leaderEpoch();
        Integer before = leaderEpochs.get(index);
        if (before != null && partition.isLeader() && (epoch == before || epoch == before + 1)) {
            // There was no other leader since, so the coordinator's state is still valid.
            leaderEpochs.put(index, epoch);
            return;
        }
        if (before != null) {
            resign(index, before);
        }
        if (partition.isLeader()) {
            leaderEpochs.put(index, epoch);
            loading.put(index, new Load(epoch, 0));
            coordinator().onElected(index, epoch);
        }
    }

    /// This broker no longer has a replica of the partition.
    void onDeleted(int index) {
        Integer epoch = leaderEpochs.get(index);
        if (epoch != null) {
            resign(index, epoch);
        }
    }

    private void resign(int index, int epoch) {
        leaderEpochs.remove(index);
        loading.remove(index);
        coordinator().onResigned(index, epoch);
    }

    /// Appends records as one batch. Calls `done` when they are committed or have failed, but never
    /// at once. Committed batches of a partition are reported in the order of the appends.
    ///
    /// @param producer of the transaction that they belong to, null for none
    void append(
            int index,
            @Nullable TransactionalProducer producer,
            List<StoredRecord> records,
            Consumer<Errors> done) {
        Partition partition = replicas.find(topic, index);
        if (partition == null) {
            outcomes.add(() -> done.accept(Errors.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        SimpleRecord[] stored = new SimpleRecord[records.size()];
        for (int i = 0; i < stored.length; i++) {
            StoredRecord record = records.get(i);
            stored[i] = new SimpleRecord(env.clock().dateMs(), record.key(), record.value());
        }
        partition.appendAsCoordinator(
                producer == null
                        ? MemoryRecords.withRecords(Compression.NONE, stored)
                        : MemoryRecords.withTransactionalRecords(
                                Compression.NONE, producer.id(), producer.epoch(), 0, stored),
                belowMinIsr,
                leaderEpochs.getOrDefault(index, -1),
                COMMIT_TIMEOUT_MS,
                result -> outcomes.add(() -> done.accept(outcome(result.error()))));
    }

    /// The marker of a transaction is committed in a partition of the topic. A partition that is
    /// being loaded gets it from the log, after the records before it.
    void onMarker(int index, long producerId, boolean commit) {
        outcomes.add(() -> {
            if (!loading.containsKey(index)) {
                coordinator().onTransactionEnded(index, producerId, commit);
            }
        });
    }

    /// The records are committed even if fewer than `min.insync.replicas` replicas are in sync.
    private static Errors outcome(Errors error) {
        return error == Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND ? Errors.NONE : error;
    }

    /// Runs the coordinator's due timers.
    ///
    /// @return when to call this again
    long onTime() {
        budget.renew();
        settle();
        coordinator().onTime();
        // The timers may have appended records, whose results can have deadlines too.
        settle();
        return outcomes.isEmpty() && budget.hasRoom()
                ? coordinator().nextMs()
                : env.clock().nowMs();
    }

    /// Passes the results of appends to the coordinator, and loads partitions that are ready.
    private void settle() {
        while (!outcomes.isEmpty()) {
            outcomes.remove().run();
        }
        new TreeMap<>(loading)
                .forEach((index, load) -> {
                    Partition partition = replicas.find(topic, index);
                    if (partition != null
                            && partition.isLeader()
                            && partition.hasReachedEpochStart()) {
                        load(partition, load.epoch, load.next);
                    }
                });
    }

    /// As in Kafka, a broker does not coordinate with a damaged log: its state would return to an
    /// older one, or to none. The next leader may have an undamaged log.
    private void load(Partition partition, int epoch, long fromOffset) {
        int index = partition.assignment().partition();
        long next = Math.max(fromOffset, partition.log().logStartOffset());
        while (next < partition.highWatermark()) {
            if (!budget.hasRoom()) {
                loading.put(index, new Load(epoch, next));
                return;
            }
            MemoryRecords read =
                    partition.log().read(next, LOAD_BYTES, true, partition.highWatermark());
            budget.countBytes(read.sizeInBytes());
            List<StoredRecord> records = new ArrayList<>();
            long before = next;
            for (MutableRecordBatch batch : read.batches()) {
                if (!batch.isValid()) {
                    resign(index, epoch);
                    return;
                }
                next = batch.nextOffset();
                if (batch.isControlBatch()) {
                    coordinator().load(index, epoch, records);
                    records.clear();
                    endTransaction(index, batch);
                    continue;
                }
                long producerId = batch.isTransactional() ? batch.producerId() : -1;
                for (Record record : batch) {
                    records.add(new StoredRecord(key(record), record.value(), producerId));
                }
            }
            coordinator().load(index, epoch, records);
            if (next == before) {
                break;
            }
        }
        loading.remove(index);
        coordinator().loadComplete(index, epoch);
    }

    private void endTransaction(int index, MutableRecordBatch marker) {
        for (Record record : marker) {
            boolean commit = ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT;
            coordinator().onTransactionEnded(index, marker.producerId(), commit);
        }
    }

    private static @Nullable ByteBuffer key(Record record) {
        return record.hasKey() ? record.key() : null;
    }
}
