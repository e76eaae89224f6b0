package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.log.Signs;
import dev.vitrine.ui.theme.Ink;

import java.util.Comparator;
import java.util.List;

/// What is wrong with a partition, seen from one of its replicas; worst first.
enum PartitionHealth {
    /// It has no leader, or the leader is not running.
    NO_LEADER,
    /// This replica is not in sync.
    OUT_OF_SYNC,
    /// Another replica is not in sync.
    UNDER_REPLICATED,
    /// Its leader is not the preferred one.
    NOT_PREFERRED,
    NONE;

    static PartitionHealth of(StageContent content, NodeView node, PartitionView partition) {
        if (!content.isUp(partition.leader())) {
            return NO_LEADER;
        }
        if (!partition.isr().contains(node.id())) {
            return OUT_OF_SYNC;
        }
        if (partition.isUnderReplicated()) {
            return UNDER_REPLICATED;
        }
        return partition.leader() == partition.preferredLeader() ? NONE : NOT_PREFERRED;
    }

    /// The partitions on a node, unhealthy ones first, otherwise in their usual order.
    static List<PartitionView> first(StageContent content, NodeView node) {
        return content.rowsOn(node.id()).stream()
                .sorted(Comparator.comparing(partition -> of(content, node, partition)))
                .toList();
    }

    /// Whether the problem concerns the replica on this node.
    boolean isOf(NodeView node, PartitionView partition) {
        return switch (this) {
            case NO_LEADER, OUT_OF_SYNC -> true;
            case NOT_PREFERRED -> partition.leader() == node.id();
            case UNDER_REPLICATED, NONE -> false;
        };
    }

    /// A short text behind the partition's name.
    String text(NodeView node, PartitionView partition) {
        return switch (this) {
            case NO_LEADER -> Signs.NO_LEADER;
            case OUT_OF_SYNC -> Signs.OUT_OF_SYNC + behind(node, partition);
            case UNDER_REPLICATED -> "under-replicated";
            case NOT_PREFERRED -> say("leads instead of %s", partition.preferredLeader());
            case NONE -> "";
        };
    }

    private static String behind(NodeView node, PartitionView partition) {
        ReplicaView mine = partition.log(node.id());
        ReplicaView leaders = partition.log(partition.leader());
        long behind =
                mine == null || leaders == null ? 0 : leaders.logEndOffset() - mine.logEndOffset();
        return behind > 0 ? ", " + say("%s behind", NumberFormats.grouped(behind)) : "";
    }

    Ink ink() {
        return switch (this) {
            case NO_LEADER -> Ink.DANGER_TEXT;
            case OUT_OF_SYNC, UNDER_REPLICATED -> Ink.WARNING_TEXT;
            case NOT_PREFERRED, NONE -> Ink.MUTED;
        };
    }

    /// The text that counts the partitions that do not fit.
    static String rest(long troubled, long healthy) {
        String well = say("%s healthy {partition|partitions}", NumberFormats.grouped(healthy));
        if (troubled == 0) {
            return "+ " + well;
        }
        return say("+ %s unhealthy", NumberFormats.grouped(troubled))
                + (healthy == 0 ? "" : " · " + well);
    }
}
