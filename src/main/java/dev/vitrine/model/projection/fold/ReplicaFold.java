package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.LostRecords.Written;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Tracks the log of one replica: its offsets, leader epochs, transactions, segments and truncated
/// ranges.
final class ReplicaFold implements Copyable {
    private final TopicPartition id;
    private final int node;
    private final LostRecords lost;
    private long logStart;
    private long highWatermark;
    private long logEnd;
    private List<EpochStart> epochs = List.of();
    private List<Ghost> ghosts = List.of();
    private long compactedTo;
    private List<LogTransaction> transactions = List.of();
    private List<Long> segments = List.of();
    private @Nullable ReplicaView view;

    /// @param lost the partition's lost records, shared by all its replicas
    ReplicaFold(TopicPartition id, int node, LostRecords lost) {
        this.lost = lost;
        this.id = id;
        this.node = node;
    }

    void opened(Event.ReplicaOpened event) {
        logStart = event.logStartOffset();
        highWatermark = event.highWatermark();
        logEnd = event.logEndOffset();
        epochs = List.copyOf(event.epochs());
        transactions = List.copyOf(event.transactions());
        segments = List.of();
        records().forEach(lost::stored);
        view = null;
    }

    void appended(Event.RecordsAppended event) {
        if (epochs.isEmpty() || epochs.getLast().leaderEpoch() < event.leaderEpoch()) {
            List<EpochStart> more = new ArrayList<>(epochs);
            more.add(new EpochStart(event.leaderEpoch(), event.baseOffset()));
            epochs = List.copyOf(more);
        }
        logEnd = event.lastOffset() + 1;
        lost.stored(new Written(event.leaderEpoch(), new Range(event.baseOffset(), logEnd)));
        view = null;
    }

    void transactionChanged(LogTransaction now) {
        List<LogTransaction> next = new ArrayList<>(transactions);
        next.removeIf(each ->
                each.producerId() == now.producerId() && each.firstOffset() == now.firstOffset());
        next.add(now);
        next.sort(Comparator.comparingLong(LogTransaction::firstOffset));
        if (next.size() > SnapshotLimits.LOG_TRANSACTIONS_MAX) {
            removeOldestEnded(next);
        }
        transactions = List.copyOf(next);
        view = null;
    }

    private static void removeOldestEnded(List<LogTransaction> from) {
        for (int i = 0; i < from.size(); i++) {
            if (!from.get(i).isOpen()) {
                from.remove(i);
                return;
            }
        }
    }

    /// The transactions that remain after a truncation. A transaction whose marker was truncated is
    /// open again.
    private static List<LogTransaction> cut(
            List<LogTransaction> transactions, Event.LogTruncated event) {
        // The log was emptied and starts at a later offset: it has no transactions.
        boolean isEmptied = event.toOffset() > event.oldEndOffset();
        return isEmptied
                ? List.of()
                : transactions.stream()
                        .filter(each -> each.firstOffset() < event.toOffset())
                        .map(each ->
                                each.markerOffset() < event.toOffset() ? each : each.reopened())
                        .toList();
    }

    void highWatermarkMoved(long to) {
        highWatermark = to;
        view = null;
    }

    void logStartMoved(long to) {
        logStart = to;
        logEnd = Math.max(logEnd, to);
        view = null;
    }

    void segmentsChanged(List<Long> baseOffsets) {
        segments = List.copyOf(baseOffsets);
        view = null;
    }

    void compacted(long to) {
        compactedTo = Math.max(compactedTo, to);
        view = null;
    }

    void truncated(Event.LogTruncated event) {
        Range cut = new Range(event.toOffset(), event.oldEndOffset());
        List<EpochStart> before = epochs;
        logEnd = event.toOffset();
        highWatermark = Math.min(highWatermark, logEnd);
        compactedTo = Math.min(compactedTo, logEnd);
        transactions = cut(transactions, event);
        epochs = epochs.stream().filter(start -> start.startOffset() < event.toOffset()).toList();
        if (cut.size() > 0) {
            List<Ghost> more = new ArrayList<>(ghosts);
            more.add(new Ghost(cut, event.atMs(), lost.among(before, cut), spanning(before, cut)));
            ghosts =
                    List.copyOf(
                            more.subList(
                                    Math.max(0, more.size() - SnapshotLimits.GHOSTS_MAX),
                                    more.size()));
        }
        view = null;
    }

    /// The records of this log by leader epoch, including records that retention has deleted.
    List<Written> records() {
        return LostRecords.byEpoch(epochs, new Range(0, logEnd));
    }

    /// Recomputes which truncated records are lost, after the partition's lost records have
    /// changed.
    void lostChanged() {
        ghosts =
                ghosts.stream()
                        .map(ghost ->
                                new Ghost(
                                        ghost.range(),
                                        ghost.atMs(),
                                        lost.among(ghost.epochs(), ghost.range()),
                                        ghost.epochs()))
                        .toList();
        view = null;
    }

    /// The leader epochs that have records within the offset range.
    private static List<EpochStart> spanning(List<EpochStart> epochs, Range bounds) {
        List<EpochStart> found = new ArrayList<>();
        for (int i = 0; i < epochs.size(); i++) {
            boolean begins = epochs.get(i).startOffset() < bounds.to();
            boolean ends =
                    i + 1 < epochs.size() && epochs.get(i + 1).startOffset() <= bounds.from();
            if (begins && !ends) {
                found.add(epochs.get(i));
            }
        }
        return List.copyOf(found);
    }

    ReplicaView view() {
        ReplicaView made = view;
        if (made == null) {
            made =
                    new ReplicaView(
                            id,
                            node,
                            logStart,
                            highWatermark,
                            logEnd,
                            epochs,
                            ghosts,
                            lost.among(epochs, new Range(logStart, logEnd)),
                            compactedTo,
                            transactions,
                            segments);
            view = made;
        }
        return made;
    }
}
