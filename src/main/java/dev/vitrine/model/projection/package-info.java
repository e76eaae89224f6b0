/// Folds a cluster's events into what the window, lessons and checks show.
///
/// [Projector] takes every event and gives a [dev.vitrine.model.projection.snapshot.Snapshot]; the
/// same events give the same snapshot, so the live view and any moment of the past use the same
/// code. The packages below it, in reading order: `snapshot` (the cluster's state), `incident`
/// (trouble that a person should look at), `cause` (why something changed), `outcome` (what came of
/// an action), `invariant` (what must always hold), `metric` (Kafka's metrics) and `refusal` (what
/// outside clients are refused).
package dev.vitrine.model.projection;
