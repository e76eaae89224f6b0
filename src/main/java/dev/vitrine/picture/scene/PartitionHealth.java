package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.shapes.NumberFormats;

import java.util.Comparator;
import java.util.List;

/// The health of a partition, seen from one of its replicas; worst first.
public enum PartitionHealth {
    /// It has no leader, or the leader is not running.
    NO_LEADER,
    /// This replica is not in sync.
    OUT_OF_SYNC,
    /// Another replica is not in sync.
    UNDER_REPLICATED,
    /// Its leader is not the preferred one.
    NOT_PREFERRED,
    NONE;

    public static PartitionHealth of(StageScene scene, NodeView node, PartitionView partition) {
        if (!scene.isUp(partition.leader())) {
            return NO_LEADER;
        }
        if (!partition.isr().contains(node.id()) && !partition.adding().contains(node.id())) {
            return OUT_OF_SYNC;
        }
        if (partition.isUnderReplicated()) {
            return UNDER_REPLICATED;
        }
        return partition.leader() == partition.preferredLeader() ? NONE : NOT_PREFERRED;
    }

    /// The partitions on a node, unhealthy ones first, otherwise in their usual order.
    public static List<PartitionView> unhealthyFirst(StageScene scene, NodeView node) {
        return scene.rowsOn(node.id()).stream()
                .sorted(Comparator.comparing(partition -> of(scene, node, partition)))
                .toList();
    }

    /// The text that counts the partitions that do not fit.
    public static String overflowText(long troubled, long healthy) {
        String well = say("%s healthy {partition|partitions}", NumberFormats.grouped(healthy));
        if (troubled == 0) {
            return "+ " + well;
        }
        return say("+ %s unhealthy", NumberFormats.grouped(troubled))
                + (healthy == 0 ? "" : " · " + well);
    }
}
