/// The cluster at one moment, as immutable values, and the folds that compute them from events.
///
/// Read [Snapshot] first: it holds all other values. Each `…Fold` keeps the state of its noun:
/// [NodesFold], [TopicsFold] with [PartitionFold] and [ReplicaFold], [ClientsFold], [GroupsFold]
/// with [GroupHistoryFold] and [OwnershipFold], [MessagesFold], [FrameTrafficFold], [QuorumFold].
/// [ClientNames] tells outside clients with the same id apart, before any fold sees an event.
/// [SnapshotLimits] says how much each of them keeps.
package dev.vitrine.projection.snapshot;
