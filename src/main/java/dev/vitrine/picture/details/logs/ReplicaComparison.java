package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.LogRecords;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.Truncation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Compares the logs of a partition's replicas with the leader's log.
///
/// @param rows one for each replica, the preferred leader first
/// @param highWatermark the leader's high watermark; the highest known value while there is no
///   leader
/// @param flags committed offsets of groups, by name
record ReplicaComparison(
        PartitionView partition, List<Row> rows, long highWatermark, List<Flag> flags) {

    /// @param log null while it is unknown
    /// @param divergesFrom the first offset at which the log differs from the leader's; the log end
    ///   if there is none or no leader
    record Row(
            int node,
            @Nullable ReplicaView log,
            boolean up,
            boolean leads,
            boolean preferred,
            boolean inSync,
            long divergesFrom) {
        long end() {
            return log == null ? 0 : log.logEndOffset();
        }

        ReplicaRole role() {
            return ReplicaRole.of(up, leads, inSync);
        }

        String standing(int epoch) {
            return switch (role()) {
                case GONE -> leads ? say("down, led epoch %s", epoch) : say("down");
                case LEADER -> say("leader, epoch %s", epoch);
                case IN_SYNC -> say("follower");
                case OUT_OF_SYNC -> say("follower, out of sync");
            };
        }
    }

    record Flag(String group, long committed) {}

    @SuppressWarnings("ReferenceEquality") // The leader's log is one of the logs.
    static ReplicaComparison of(Snapshot snapshot, PartitionView partition) {
        ReplicaView leader = partition.log(partition.leader());
        List<Row> rows = new ArrayList<>();
        for (int node : partition.replicas()) {
            ReplicaView log = partition.log(node);
            NodeView nodeView = snapshot.node(node);
            long parts =
                    log == null
                            ? 0
                            : leader == null || leader == log
                                    ? log.logEndOffset()
                                    : Divergence.of(log, leader);
            rows.add(
                    new Row(
                            node,
                            log,
                            nodeView != null && nodeView.isUp(),
                            node == partition.leader(),
                            node == partition.preferredLeader(),
                            partition.isr().contains(node),
                            parts));
        }
        List<Flag> flags = new ArrayList<>();
        for (GroupView group : snapshot.groups()) {
            for (Lag lag : group.lags()) {
                if (lag.id().equals(partition.id()) && lag.committed() >= 0 && !group.isShared()) {
                    flags.add(new Flag(group.name(), lag.committed()));
                }
            }
        }
        return new ReplicaComparison(partition, rows, partition.highWatermark(), flags);
    }

    /// Converts a row for drawing. The records of a running replica count as committed up to the
    /// leader's high watermark, which has one line across all rows.
    ///
    /// @return null while the replica's log is unknown
    @Nullable LogRow logRow(Row row, @Nullable LogRecords records) {
        ReplicaView log = row.log();
        return log == null
                ? null
                : new LogRow(
                        log,
                        row.role(),
                        row.up() ? highWatermark : log.highWatermark(),
                        row.divergesFrom(),
                        LogRow.BY_EPOCH,
                        log.ghosts().stream().map(Truncation::atItsOffsets).toList(),
                        List.of(),
                        records);
    }

    long start() {
        return rows.stream()
                .map(Row::log)
                .filter(log -> log != null)
                .mapToLong(log -> log.logStartOffset())
                .min()
                .orElse(0);
    }

    /// One past the last offset that has something to show.
    long end() {
        return rows.stream()
                .map(row -> logRow(row, null))
                .mapToLong(row -> row == null ? 0 : row.end())
                .max()
                .orElse(0);
    }

    @Nullable Row row(int node) {
        for (Row row : rows) {
            if (row.node() == node) {
                return row;
            }
        }
        return null;
    }

    @Nullable Row leader() {
        return row(partition.leader());
    }
}
