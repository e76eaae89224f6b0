/// Folds a cluster's events into what the window, lessons and checks show.
///
/// [Projector] takes every event and gives a [dev.vitrine.model.projection.snapshot.Snapshot]; the
/// same events give the same snapshot, so the live view and any moment of the past use the same
/// code. The packages below it, in reading order: `snapshot` (the cluster's state), `fold` (how
/// events change it), `incident` (what the time bar marks), `cause` (why something changed),
/// `episode` (the phases of failovers and rebalances), `news` (the plain sentences on it),
/// `finding` (what is wrong or surprising now), `wait` (the causes of findings), `outcome` (what an
/// action has achieved), `account` (what a client has declared, done and got), `invariant` (what
/// must always hold), `metric` (Kafka's metrics) and `refusal` (what outside clients are refused).
package dev.vitrine.model.projection;
