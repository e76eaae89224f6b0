package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordId;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/// What the [Workload] runs for a [ConsumerPlan].

public abstract sealed class ReadingClient
        permits LessonConsumer, LessonShareConsumer, LessonStreams {
    ReadingClient() {}

    public abstract ConsumerPlan plan();

    abstract void start();

    /// See [ClusterTime#skipped].
    abstract void timeSkipped();

    abstract void setPaused(boolean paused);

    abstract boolean isPaused();

    /// Stops it normally. Blocks until it has stopped.
    abstract void stop();

    /// Stops it like a crash of its process. Blocks until it has stopped.
    abstract void crash();

    abstract boolean isStopped();

    /// Enters a processed record into the ledger and the history.
    final void countRead(
            ConsumerRecord<byte[], byte[]> record,
            String run,
            Ledger ledger,
            ConsumerHistory history) {
        ConsumerPlan plan = plan();
        RecordId id = RecordId.ofRun(record, run);
        long duplicates = ledger.consumed(plan.name()).duplicates();
        ledger.read(
                plan.name(), plan.group(), id, record.topic(), record.partition(), record.offset());
        Ledger.Consumed totals = ledger.consumed(plan.name());
        history.add(plan.name(), record, id, totals, totals.duplicates() > duplicates);
    }
}
