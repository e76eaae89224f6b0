/// The folds that compute a snapshot from events. Each fold keeps the state of the subject that it
/// is named after: [NodesFold], [TopicsFold] with [PartitionFold] and [ReplicaFold], [ClientsFold],
/// [GroupsFold] with [GroupHistoryFold] and [OwnershipFold], [MessagesFold], [FrameTrafficFold],
/// [QuorumFold]. [ClientNames] gives unique names to outside clients with the same client id,
/// before any fold sees an event.
///
/// Recordings store the client id, not the unique name.
package dev.vitrine.model.projection.fold;
