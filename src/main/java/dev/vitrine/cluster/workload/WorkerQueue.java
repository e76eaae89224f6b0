package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/// The records that a consumer has handed to its worker thread. The worker needs the planned time
/// for each record. The poll thread asks which records are finished, so that all counting stays on
/// one thread.
final class WorkerQueue {
    /// With this many records in the queue, the consumer pauses its partitions.
    private static final int RECORDS_MAX = 10_000;

    private final Deque<ConsumerRecord<byte[], byte[]>> waiting = new ArrayDeque<>();
    private final long processingMs;

    /// When the worker began the first record in the queue.
    private long beganAtMs;

    WorkerQueue(long processingMs) {
        this.processingMs = processingMs;
    }

    void add(ConsumerRecord<byte[], byte[]> record, long nowMs) {
        if (waiting.isEmpty()) {
            beganAtMs = nowMs;
        }
        waiting.add(record);
    }

    /// Removes the first record if the worker has finished it; otherwise returns null.
    @Nullable ConsumerRecord<byte[], byte[]> takeFinished(long nowMs) {
        if (waiting.isEmpty() || nowMs - beganAtMs < processingMs) {
            return null;
        }
        beganAtMs += processingMs;
        return waiting.remove();
    }

    boolean isFull() {
        return waiting.size() >= RECORDS_MAX;
    }
}
