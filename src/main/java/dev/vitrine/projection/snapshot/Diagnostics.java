package dev.vitrine.projection.snapshot;

import java.util.List;

/// What an engineer looks at: the quorum, why something changed, invariants, metrics and incidents.
///
/// @param changes changes with their causes, oldest first, at most [SnapshotLimits#CHANGES_MAX]
/// @param checks the invariants, in a fixed order
/// @param incidents ordered by start: all open ones, and the newest [Incident#INCIDENTS_MAX] that
///   are over
public record Diagnostics(
        QuorumStatus quorum,
        List<ClusterChange> changes,
        List<InvariantResult> checks,
        Metrics metrics,
        List<Incident> incidents,
        Rights rights,
        Obstacles obstacles,
        TopicCreation topicCreation) {
    public static final Diagnostics EMPTY =
            new Diagnostics(
                    QuorumStatus.EMPTY,
                    List.of(),
                    List.of(),
                    Metrics.EMPTY,
                    List.of(),
                    Rights.NONE,
                    Obstacles.NONE,
                    TopicCreation.NONE);

    /// How many invariants are violated.
    public long violated() {
        return checks.stream().filter(result -> !result.holds()).count();
    }
}
