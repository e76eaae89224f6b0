package dev.vitrine.model.projection.snapshot;

import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Map;

/// The cluster's metrics under Kafka's own names, computed from the events.
///
/// @param now the current values for the metrics strip, in a fixed order
/// @param seconds the newest completed seconds, oldest first, at most [SnapshotLimits#SECONDS_MAX]
/// @param spans a longer history in spans of [SnapshotLimits#SPAN_SECONDS] seconds, at most
///   [SnapshotLimits#SPANS_MAX]
public record Metrics(List<Metric> now, List<Second> seconds, List<Second> spans) {
    public static final Metrics EMPTY = new Metrics(List.of(), List.of(), List.of());

    /// @param name Kafka's short name
    /// @param mbean Kafka's full MBean name, which a monitoring tool queries
    /// @param says explains how the value is computed here
    /// @param value [#UNKNOWN] while there is none
    /// @param unit empty for a count
    /// @param severity whether the value is healthy
    /// @param change the sequence number of the cluster change that last changed the value;
    ///   [ClusterChange#UNKNOWN] if that is not known
    public record Metric(
            String name,
            String mbean,
            Message says,
            double value,
            String unit,
            Snapshot.Severity severity,
            long change) {
        public static final double UNKNOWN = -1;
    }

    /// The statistics of a second, or of a longer span: sums over the interval, and gauge values at
    /// its end.
    ///
    /// Internal topics are not counted.
    ///
    /// @param startMs engine time, on a whole second
    /// @param millis the length of the interval
    /// @param recordsIn appended on leaders
    /// @param recordsOut read by the app's consumers, and sent to outside consumers
    /// @param bytesIn appended on leaders
    /// @param bytesOut the bytes of the records in responses to clients' fetches
    /// @param produce the latency of Produce requests
    /// @param fetch the latency of clients' Fetch requests, including the wait for records
    /// @param inSync replicas that are in sync
    /// @param replicas the assigned replicas
    /// @param lag by group; [Snapshot.Lag#UNKNOWN] for a group that has committed nothing
    public record Second(
            long startMs,
            long millis,
            long recordsIn,
            long recordsOut,
            long bytesIn,
            long bytesOut,
            Latency produce,
            Latency fetch,
            int underReplicated,
            int offline,
            int inSync,
            int replicas,
            Map<String, Long> lag) {
        public double perSecond(long sum) {
            return sum * 1_000.0 / millis;
        }
    }

    /// Latency percentiles in milliseconds. Above 32 ms, a value is accurate to a sixteenth of
    /// itself.
    ///
    /// @param p50 -1 when there were no requests
    public record Latency(int requests, int p50, int p99) {
        public static final Latency NONE = new Latency(0, -1, -1);
    }
}
