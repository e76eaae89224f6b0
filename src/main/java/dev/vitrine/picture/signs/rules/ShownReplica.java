package dev.vitrine.picture.signs.rules;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A replica as the stage shows it, for a [SignRule].
///
/// @param row null if no records are shown
/// @param all the visible cells, including truncated records
record ShownReplica(Replication replication, int node, @Nullable LogRow row, List<Cell> all) {
    PartitionView partition() {
        return replication.partition();
    }

    TopicPartition id() {
        return partition().id();
    }

    /// Null if the broker has no log for the partition yet.
    @Nullable ReplicaView log() {
        return partition().log(node);
    }

    boolean isUp() {
        return replication.scene().isUp(node);
    }

    boolean isLeader() {
        return partition().leader() == node;
    }

    /// Whether notes about the whole partition go to this replica: the leader, or the preferred
    /// leader if the partition is offline.
    boolean standsForPartition() {
        return node
                == (partition().isOffline() ? partition().preferredLeader() : partition().leader());
    }

    Subject subject() {
        return replication.replica(node);
    }

    /// The visible cells that consumers can fetch, without truncated records. Empty on a follower.
    List<Cell> cells() {
        return isLeader() ? all.stream().filter(cell -> cell.ghost() == null).toList() : List.of();
    }

    /// @param forms the longest first
    Note note(Sign sign, Colour colour, Look look, String... forms) {
        return note(sign.word(), SignMeaning.of(sign, colour, subject()), look, forms);
    }

    /// @param what the prefix of the note's id
    Note note(String what, SignMeaning meaning, Look look, String... forms) {
        return Note.of(what + "-" + id() + "@" + node, look, meaning, forms);
    }

    /// The reads of these cells, for each group that matters in the step.
    List<ReadCells> readings(RecordContents contents) {
        return groupsOfStep().stream().map(group -> readings(group, contents)).toList();
    }

    /// The subset of [#groups] that matters in the step.
    List<GroupView> groupsOfStep() {
        return groups().stream()
                .filter(group -> !replication.scene().isAboutOtherGroups(group, id()))
                .toList();
    }

    /// The consumer groups that read the cells.
    List<GroupView> groups() {
        return cells().isEmpty()
                ? List.of()
                : replication.scene().shownGroups().shown(id()).stream()
                        .filter(group -> !group.isShared())
                        .toList();
    }

    ReadCells readings(GroupView group, RecordContents contents) {
        return new ReadCells(
                new ProgressFinder(replication.scene(), contents).of(group, id()), cells());
    }
}
