package dev.vitrine.ui.view.logs;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.Event.EpochStart;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.model.Divergence;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Compares the logs of a partition's replicas with the leader's log.
///
/// @param rows one for each replica, the preferred leader first
/// @param highWatermark the leader's; the highest known one while there is no leader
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

        /// One past the last offset that has a cell or a ghost.
        long shownEnd() {
            long end = end();
            if (log != null) {
                for (Ghost ghost : log.ghosts()) {
                    end = Math.max(end, ghost.range().to());
                }
            }
            return end;
        }

        Part part() {
            if (!up) {
                return Part.DOWN;
            }
            return leads ? Part.LEADER : inSync ? Part.FOLLOWER : Part.OUT_OF_SYNC;
        }

        String standing(int epoch) {
            return switch (part()) {
                case DOWN -> leads ? say("down, led epoch %s", epoch) : say("down");
                case LEADER -> say("leader, epoch %s", epoch);
                case FOLLOWER -> say("follower");
                case OUT_OF_SYNC -> say("follower, out of sync");
            };
        }
    }

    /// The role of a replica.
    enum Part {
        LEADER,
        /// In sync.
        FOLLOWER,
        OUT_OF_SYNC,
        DOWN
    }

    record Flag(String group, long committed) {}

    /// The state of a record in a log.
    enum State {
        COMMITTED,
        UNCOMMITTED,
        /// The leader does not have it; it will be cut off.
        DIVERGED,
        /// Like `DIVERGED`, but it was acknowledged to its producer.
        LOST
    }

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
                if (lag.id().equals(partition.id()) && lag.committed() >= 0) {
                    flags.add(new Flag(group.name(), lag.committed()));
                }
            }
        }
        return new ReplicaComparison(partition, rows, partition.highWatermark(), flags);
    }

    /// The state of the record at an offset of a row.
    State state(Row row, long offset) {
        if (row.log() != null && contains(row.log().lost(), offset)) {
            return State.LOST;
        }
        if (offset >= row.divergesFrom()) {
            return State.DIVERGED;
        }
        long high = row.up() || row.log() == null ? highWatermark : row.log().highWatermark();
        return offset < high ? State.COMMITTED : State.UNCOMMITTED;
    }

    static boolean contains(List<Range> ranges, long offset) {
        for (Range range : ranges) {
            if (range.contains(offset)) {
                return true;
            }
        }
        return false;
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
        return rows.stream().mapToLong(Row::shownEnd).max().orElse(0);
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

    /// The leader epochs of the records between two offsets, ghosts included, oldest first.
    List<Integer> epochs(long from, long to) {
        TreeSet<Integer> found = new TreeSet<>();
        for (Row row : rows) {
            ReplicaView log = row.log();
            if (log == null) {
                continue;
            }
            add(found, log.epochs(), Math.max(from, log.logStartOffset()), Math.min(to, row.end()));
            for (Ghost ghost : log.ghosts()) {
                Range range = ghost.range();
                add(found, ghost.epochs(), Math.max(from, range.from()), Math.min(to, range.to()));
            }
        }
        return List.copyOf(found);
    }

    private static void add(TreeSet<Integer> found, List<EpochStart> epochs, long from, long to) {
        for (int i = 0; i < epochs.size() && from < to; i++) {
            long end = i + 1 < epochs.size() ? epochs.get(i + 1).startOffset() : Long.MAX_VALUE;
            if (epochs.get(i).startOffset() < to && end > from) {
                found.add(epochs.get(i).leaderEpoch());
            }
        }
    }
}
