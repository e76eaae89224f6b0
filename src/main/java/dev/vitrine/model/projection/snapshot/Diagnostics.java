package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The diagnostic part of a snapshot: the quorum, changes with their causes, invariants, metrics
/// and incidents.
///
/// @param changes changes with their causes, oldest first, at most [SnapshotLimits#CHANGES_MAX]
/// @param episodes oldest first, at most [Episode#EPISODES_MAX]
/// @param checks the invariants, in a fixed order
/// @param incidents ordered by start: all open incidents, and the newest [Incident#INCIDENTS_MAX]
///   ended incidents
/// @param tables the tables in the clients' databases, in the order of their creation
/// @param observation null unless the cluster is watched from outside
/// @param lastAction null before the user's first action, while an action runs, and after an action
///   has failed
public record Diagnostics(
        QuorumStatus quorum,
        List<ClusterChange> changes,
        List<Episode> episodes,
        List<InvariantResult> checks,
        Metrics metrics,
        List<Incident> incidents,
        Rights rights,
        Obstacles obstacles,
        TopicCreation topicCreation,
        List<Event.TableChanged> tables,
        Usage usage,
        @Nullable Observation observation,
        RecordTotals totals,
        @Nullable LastAction lastAction) {
    public static final Diagnostics EMPTY =
            new Diagnostics(
                    QuorumStatus.EMPTY,
                    List.of(),
                    List.of(),
                    List.of(),
                    Metrics.EMPTY,
                    List.of(),
                    Rights.NONE,
                    Obstacles.NONE,
                    TopicCreation.NONE,
                    List.of(),
                    Usage.NONE,
                    null,
                    RecordTotals.NONE,
                    null);

    public Diagnostics with(List<Event.TableChanged> otherTables, RecordTotals otherTotals) {
        return new Diagnostics(
                quorum,
                changes,
                episodes,
                checks,
                metrics,
                incidents,
                rights,
                obstacles,
                topicCreation,
                otherTables,
                usage,
                observation,
                otherTotals,
                lastAction);
    }

    /// How many invariants are violated.
    public long violated() {
        return checks.stream().filter(result -> !result.holds()).count();
    }
}
