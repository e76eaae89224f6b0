package dev.vitrine.ui;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.LedgerPage;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.details.ledger.LedgerPort;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// The records and the ledger at a recorded moment of a lesson.
record RecordedAccess(LessonMoment moment, LedgerPage ledger)
        implements RecordContents.Fixed, LogPort, LedgerPort {
    @Override
    public @Nullable RecordRow row(ReplicaView log, long offset) {
        return moment.row(log, offset);
    }

    @Override
    public boolean isGap(ReplicaView log, long offset) {
        return moment.isGap(log, offset);
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return ledger.fates().get(id);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return ledger.readsSince(consumer, count);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return ledger.position(group, partition);
    }

    @Override
    public boolean isPast() {
        return false;
    }

    @Override
    public CompletableFuture<LogRange> read(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        return moment.logs().stream()
                .filter(each -> each.id().equals(id) && each.node() == node)
                .map(LessonMoment.Log::range)
                .findFirst()
                .map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new IllegalStateException("broker " + node + " was down")));
    }

    @Override
    public Ledger.Report report() {
        return ledger.report();
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return ledger.fates().values().stream().filter(condition).toList();
    }

    @Override
    public void audit() {}
}
