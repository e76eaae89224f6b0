/// The cluster at one moment, as immutable values. Read [Snapshot] first: it holds all other
/// values. [SnapshotLimits] says how much of each is kept. The package `projection.fold` computes
/// them.
package dev.vitrine.projection.snapshot;
