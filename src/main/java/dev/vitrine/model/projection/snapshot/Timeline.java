package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;

import java.util.List;

/// The data that the space-time timeline shows besides requests and activity lines. Each list has
/// the newest items, oldest first.
///
/// @param beats at most [SnapshotLimits#BEATS_MAX]
/// @param flow at most [SnapshotLimits#FLOWS_MAX]
/// @param lives at most [SnapshotLimits#LIVES_MAX]
public record Timeline(List<Beats> beats, List<Flow> flow, List<LifeChange> lives) {
    public static final Timeline EMPTY = new Timeline(List.of(), List.of(), List.of());

    /// A run of heartbeats or empty fetches. They are merged so that they do not displace other
    /// requests. Requests with an error are not merged.
    ///
    /// @param from as in [Snapshot.Message#from]
    /// @param fromMs when the first was received
    /// @param toMs when the last was answered, at most [SnapshotLimits#BEAT_RUN_MS] later
    public record Beats(
            String from, int fromNode, int to, String api, long fromMs, long toMs, int count) {}

    /// How many requests a node received in the [SnapshotLimits#FLOW_MS] from `fromMs` on. Those of
    /// hidden clients are not counted.
    ///
    /// @param errors answers with an error, and requests whose connection closed
    public record Flow(long fromMs, int node, int ofClients, int ofNodes, int errors) {
        public int requests() {
            return ofClients + ofNodes;
        }
    }

    /// From `atMs` on, a node's process was in that state.
    public record LifeChange(int node, long atMs, NodeState state) {}
}
