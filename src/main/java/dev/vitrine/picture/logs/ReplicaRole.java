package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

/// The role of a replica in its partition. The role decides how strong the colour of the log is.
public enum ReplicaRole {
    LEADER,
    IN_SYNC,
    OUT_OF_SYNC,
    /// Its node is down.
    GONE;

    public static ReplicaRole of(NodeView node, PartitionView partition) {
        return of(
                node.isUp(), partition.leader() == node.id(), partition.isr().contains(node.id()));
    }

    public static ReplicaRole of(boolean up, boolean leads, boolean inSync) {
        if (!up) {
            return GONE;
        }
        return leads ? LEADER : inSync ? IN_SYNC : OUT_OF_SYNC;
    }
}
