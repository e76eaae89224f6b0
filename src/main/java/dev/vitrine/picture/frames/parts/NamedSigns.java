package dev.vitrine.picture.frames.parts;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.signs.Anchor;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.ProgressRule;
import dev.vitrine.picture.signs.rules.SignRules;

import java.util.List;
import java.util.stream.Stream;

/// Finds the signs at a leader's newest records that a text refers to, whether or not they are in
/// view.
public record NamedSigns(StageLogs logs) {
    /// The number of newest records to search. A log scrolls no further back to a sign.
    private static final int SEARCHED_RECORDS_MAX = 100;

    /// A fifth of the columns show the records before the sign.
    private static final int SHARE_BEFORE = 5;

    /// At this pitch a cell has all its signs.
    private static final double PITCH = 44;

    /// The signs in the leader's log that a text refers to.
    ///
    /// @param start the first offset that has a cell
    public List<Note> in(PartitionView partition, long start) {
        StageScene scene = logs.scene();
        ReplicaView log = partition.log(partition.leader());
        NodeView leader = scene.snapshot().node(partition.leader());
        if (log == null || leader == null || scene.stepReferences().isEmpty()) {
            return List.of();
        }
        OffsetWindow window =
                new OffsetWindow(
                        0,
                        PITCH,
                        Math.max(start, log.logEndOffset() - SEARCHED_RECORDS_MAX),
                        SEARCHED_RECORDS_MAX);
        LogRow row = logs.briefRow(leader, partition, log, window);
        List<Cell> cells = row.cells(window).stream().filter(cell -> cell.ghost() == null).toList();
        return Stream.concat(
                        new SignRules(scene, logs.contents())
                                .ofReplica(partition, leader.id(), row, cells).stream()
                                        .filter(Note::isReferenced),
                        scene.shownGroups().shown(partition.id()).stream()
                                .filter(group -> !group.isShared())
                                .flatMap(group ->
                                        ProgressRule.of(scene, logs.contents(), group, row, cells)
                                                .named()
                                                .stream()))
                .toList();
    }

    /// The first offset to show. That is `usual`, unless the verdict of a puzzle has a sign at
    /// earlier records. Lessons do not scroll back here, because their authors can keep the logs
    /// short.
    long firstColumn(PartitionView partition, long usual, int columns) {
        long start = LogScroll.start(partition);
        StepNeeds needs = logs.scene().needs();
        return usual <= start || needs == null || !needs.isPuzzle()
                ? usual
                : in(partition, start).stream()
                        .flatMap(note ->
                                note.at() instanceof Anchor.Cells cells
                                        ? Stream.of(cells.offsets().from())
                                        : Stream.empty())
                        .max(Long::compare)
                        .filter(from -> from < usual)
                        .map(from -> Math.max(start, from - columns / SHARE_BEFORE))
                        .orElse(usual);
    }
}
