package dev.vitrine.run;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.support.failure.Failures;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// Finds one record with all its bytes: in its log, else in that of another replica, else in the
/// recording. So it also finds records that were truncated, or whose broker is down.
///
/// @param snapshot of the same moment as `data`
public record RecordLookup(RunData data, Snapshot snapshot, Recording recording) {
    /// @param isRemoved whether compaction has removed the record from its log
    public record Found(LoggedRecord record, RecordRow row, boolean isRemoved) {}

    /// Blocks while it reads the logs.
    ///
    /// @return null if neither a log nor the recording has the record
    public @Nullable Found find(RecordPlace place) {
        TopicView topic = snapshot.topic(place.id().topic());
        PartitionView partition = snapshot.partition(place.id().topic(), place.id().partition());
        if (topic == null || partition == null) {
            return null;
        }
        long offset = place.offset();
        boolean isRemoved = false;
        for (ReplicaView log : readable(data, snapshot, partition, place.node())) {
            try {
                for (LoggedRecord record :
                        data.wholeRecords(place.id(), log.node(), offset, 1).records()) {
                    if (record.offset() == offset && place.isOfEpoch(record.leaderEpoch())) {
                        return new Found(record, data.row(record), isRemoved);
                    }
                }
                isRemoved |= log.node() == place.node() && offset < log.compactedTo();
            } catch (RuntimeException e) {
                Failures.reportIfBug(e);
            }
        }
        LoggedRecord recorded =
                recording
                        .wholeRecords(
                                topic.topicId(),
                                place.id().partition(),
                                offset,
                                offset + 1,
                                _ -> place.leaderEpoch())
                        .get(offset);
        return recorded == null ? null : new Found(recorded, data.row(recorded), isRemoved);
    }

    /// The logs of a partition that can be read. In a recording that includes the logs of nodes
    /// that are down.
    ///
    /// @param first the node whose log comes first, if that log is readable
    static List<ReplicaView> readable(
            RunData data, Snapshot snapshot, PartitionView partition, int first) {
        return partition.logs().stream()
                .filter(log -> {
                    NodeView node = snapshot.node(log.node());
                    return data.run() instanceof RecordedRun || (node != null && node.isUp());
                })
                .sorted(Comparator.comparing(log -> log.node() != first))
                .toList();
    }
}
