package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LingeringBatch;

import java.util.List;

/// How a producer of the app collects its records in batches, and the cost in requests, bytes and
/// latency.
///
/// @param lingering the batches that wait in the producer for more records, the oldest first
/// @param costs the costs since the producer's newest start
/// @param before the costs of its last earlier run that had an acknowledged record
public record Batching(List<LingeringBatch> lingering, Costs costs, Costs before) {
    public static final Batching NONE = new Batching(List.of(), Costs.NONE, Costs.NONE);

    /// @param records the number of acknowledged records
    /// @param requests the number of Produce requests up to the newest acknowledgement
    /// @param bytes the total size of these requests
    /// @param waitMs the mean time from sending a record to its acknowledgement
    public record Costs(long records, long requests, long bytes, long waitMs) {
        public static final Costs NONE = new Costs(0, 0, 0, 0);

        public boolean isKnown() {
            return records > 0 && requests > 0;
        }
    }

    /// The number of pending records that are not sent yet, because their batch waits for more
    /// records.
    public long lingeringRecords() {
        return lingering.stream().mapToLong(LingeringBatch::records).sum();
    }

    /// Computes the batching of one run of a producer.
    public static final class Fold implements Copyable {
        private long acknowledgedBefore;
        private long acknowledged;
        private long requests;
        private long bytes;
        private Batching view = NONE;

        /// Takes over the totals and costs of the earlier run, after the producer has restarted.
        public void continueAfter(Fold earlier) {
            acknowledgedBefore = earlier.acknowledged;
            acknowledged = earlier.acknowledged;
            Batching was = earlier.view;
            view =
                    new Batching(
                            List.of(), Costs.NONE, was.costs.isKnown() ? was.costs : was.before);
        }

        public void requested(Event.RequestReceived produce) {
            requests++;
            bytes += produce.bytes();
        }

        public void progressed(Event.ProducerProgressed event) {
            Costs costs = view.costs;
            if (event.acknowledged() > acknowledged) {
                acknowledged = event.acknowledged();
                costs =
                        new Costs(
                                acknowledged - acknowledgedBefore, requests, bytes, event.waitMs());
            }
            view = new Batching(event.lingering(), costs, view.before);
        }

        public Batching view() {
            return view;
        }
    }
}
