package dev.vitrine.picture.gallery;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.cluster.workload.ledger.LedgerState;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The orders of a shop in all logs. Partition 0 has the orders 1, 2, 3 and so on.
public final class CannedRecords implements RecordContents.Fixed {
    private static final List<String> ORDERS =
            List.of(
                    "Ann: 2 pizzas",
                    "Ben: 1 soup",
                    "Cem: 3 salads",
                    "Dora: 1 pizza",
                    "Eve: 2 soups",
                    "Ann: 1 cake",
                    "Fay: 1 pizza",
                    "Ben: 2 cakes",
                    "Gil: 1 salad",
                    "Ann: 1 soup",
                    "Hal: 4 pizzas",
                    "Ida: 1 cake",
                    "Ann: 3 soups",
                    "Jo: 1 pizza",
                    "Ben: 1 salad");

    private final Map<String, List<GroupPosition.Read>> reads = new LinkedHashMap<>();
    private final Map<Long, Long> copies = new LinkedHashMap<>();
    private final Set<Long> gaps = new TreeSet<>();
    private final Set<Long> tombstones = new TreeSet<>();
    private final Map<Long, LogTransaction> transactions = new LinkedHashMap<>();
    private boolean hasKeys;
    private boolean areSentAgain;

    /// These offsets belong to a transaction, or are its marker.
    CannedRecords in(LogTransaction transaction, long... offsets) {
        for (long offset : offsets) {
            transactions.put(offset, transaction);
        }
        return this;
    }

    /// A consumer of a group has read up to an offset.
    CannedRecords reads(String group, String consumer, long next) {
        return reads(group, consumer, 0, next);
    }

    /// A consumer of a group reads some more offsets.
    ///
    /// @param to exclusive
    CannedRecords reads(String group, String consumer, long from, long to) {
        for (long offset = from; offset < to; offset++) {
            reads.computeIfAbsent(group, _ -> new ArrayList<>())
                    .add(new GroupPosition.Read(consumer, offset, id(offset)));
        }
        return this;
    }

    /// An offset has the same record as an earlier one.
    CannedRecords copy(long offset, long original) {
        copies.put(offset, original);
        return this;
    }

    /// Truncated records are known, and the leader has them again at the same offsets.
    CannedRecords sentAgain() {
        areSentAgain = true;
        return this;
    }

    @Override
    public @Nullable RecordRow truncatedRow(ReplicaView log, Snapshot.Ghost ghost, long offset) {
        return areSentAgain ? row(log, offset, ghost.epochAt(offset)) : null;
    }

    private RecordId id(long offset) {
        return new RecordId("shop", copies.getOrDefault(offset, offset) + 1);
    }

    /// Keys instead of names in the content, some offsets without a record, and tombstones.
    CannedRecords compacted(Set<Long> gone, Set<Long> deleting) {
        hasKeys = true;
        gaps.addAll(gone);
        tombstones.addAll(deleting);
        return this;
    }

    @Override
    public @Nullable RecordRow row(ReplicaView log, long offset) {
        return row(log, offset, log.epochAt(offset));
    }

    private @Nullable RecordRow row(ReplicaView log, long offset, int epoch) {
        if (gaps.contains(offset)) {
            return null;
        }
        RecordId id = id(offset);
        int shift = log.id().partition() * 4;
        String order = ORDERS.get((int) ((offset + shift) % ORDERS.size()));
        int colon = order.indexOf(':');
        String content = hasKeys ? order.substring(colon + 2) : order;
        return new RecordRow(
                offset,
                epoch,
                ClusterScript.START_MS,
                hasKeys ? order.substring(0, colon) : "–",
                tombstones.contains(offset) ? "(tombstone)" : id + " " + content,
                "",
                "",
                producerId(offset),
                control(offset),
                control(offset) == null && !tombstones.contains(offset) ? id : null);
    }

    private long producerId(long offset) {
        LogTransaction in = transactions.get(offset);
        return in == null ? -1 : in.producerId();
    }

    private RecordRow.@Nullable Control control(long offset) {
        LogTransaction in = transactions.get(offset);
        if (in == null || in.markerOffset() != offset) {
            return null;
        }
        return in.committed() ? RecordRow.Control.COMMIT : RecordRow.Control.ABORT;
    }

    @Override
    public boolean isGap(ReplicaView log, long offset) {
        return gaps.contains(offset);
    }

    @Override
    public RecordFate fate(RecordId id) {
        return new RecordFate(
                id,
                "orders",
                null,
                0,
                id.number() - 1,
                RecordFate.State.ACKNOWLEDGED,
                "",
                1,
                (int)
                        reads.values().stream()
                                .flatMap(List::stream)
                                .filter(read -> id.equals(read.id()))
                                .count(),
                true,
                RecordFate.Trace.NONE);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        List<GroupPosition.Read> own = reads.get(group);
        return own == null ? null : new GroupPosition(own, 0);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        TopicPartition id = new TopicPartition("orders", 0);
        List<GroupPosition.Read> own =
                reads.values().stream()
                        .flatMap(List::stream)
                        .filter(read -> read.consumer().equals(consumer))
                        .toList();
        LedgerState ledger = new LedgerState();
        for (GroupPosition.Read read : own) {
            ledger.apply(
                    new LedgerEntry.Read(
                            consumer, "", null, id.topic(), id.partition(), read.offset()));
        }
        return ledger.page().readsSince(consumer, count);
    }
}
