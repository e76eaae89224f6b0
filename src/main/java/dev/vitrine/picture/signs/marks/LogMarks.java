package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.rules.SignRules;

import java.util.List;
import java.util.Set;

/// Queues all signs of a log with the placer. Every layout uses this class.
///
/// @param drawnElsewhere the signs to skip, because the layout shows them on its wires or in a
///   column
public record LogMarks(
        StageScene scene, RecordContents contents, Placer placer, Set<Sign> drawnElsewhere) {
    /// @param title the lines that hold the replica's name
    /// @return the log's lines, to which the caller can add further notes
    public LinesAroundLog add(
            PartitionView partition, LogDrawing drawn, List<Box> title, LogLines heights) {
        return add(partition, drawn, title, heights, scene.shownGroups().shown(partition.id()));
    }

    /// @param marked the groups that get a flag and ticks. Only a lesson has notes about the other
    ///   groups
    public LinesAroundLog add(
            PartitionView partition,
            LogDrawing drawn,
            List<Box> title,
            LogLines heights,
            List<GroupView> marked) {
        List<Subject> others =
                scene.shownGroups().shown(partition.id()).stream()
                        .filter(group -> !marked.contains(group))
                        .<Subject>map(group -> new Subject.OfGroup(group.name()))
                        .toList();
        LogRow row = drawn.row();
        boolean leads = partition.leader() == row.log().node();
        List<GroupView> groups = leads ? marked : List.of();
        LinesAroundLog lines =
                new LinesAroundLog(drawn, title, heights, groups, scene.names(), placer);
        if (leads) {
            OffsetPlaces.draw(scene.answers(), lines);
        }
        new SignRules(scene, contents)
                        .ofReplica(
                                partition, row.log().node(), row, row.cells(drawn.track().window()))
                        .stream()
                        .filter(note ->
                                note.meaning().isWords()
                                        || !drawnElsewhere.contains(note.meaning().sign()))
                        .filter(note ->
                                !scene.has(Feature.MARKS_OF_ONE_GROUP)
                                        || others.stream().noneMatch(note.meaning()::isAbout))
                        .forEach(lines::add);
        new LogSigns(new Replication(scene, partition), lines, lines.all(!groups.isEmpty())).draw();
        if (leads) {
            new LeaderMarks(scene, contents, lines).add(partition, groups);
        }
        return lines;
    }
}
