package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.signs.LogSite;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.rules.SignRules;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;

import java.util.List;
import java.util.Map;

/// Asks the placer for all signs at a log on a broker's card.
///
/// @param hasCopyLines whether a line shows already that a follower cannot copy
public record RowNotes(
        StageContent content, RecordContents contents, Placer placer, boolean hasCopyLines) {
    /// For a row with lines above and below its cells.
    ///
    /// @param names the lines in which the replica has its name
    public void addWithLines(PartitionView partition, LogDrawing drawn, List<Box> names) {
        SignLines lines = new SignLines(drawn, content, placer.taken());
        if (partition.leader() != drawn.row().log().node()) {
            add(partition, new LogSite(drawn, names, lines.all(false), Map.of()));
            return;
        }
        ReaderMarks marks = new ReaderMarks(content, contents, lines, placer);
        Map<String, Box> groups = marks.groupLines();
        OffsetPlaces.draw(content.options().answers(), drawn, placer.taken());
        add(
                partition,
                new LogSite(
                        drawn,
                        names,
                        lines.all(!content.readingGroups().shown(partition.id()).isEmpty()),
                        groups));
        marks.add(groups);
    }

    /// For a row of one line. The squares of free play have no room for words.
    public void add(PartitionView partition, LogDrawing drawn, List<Box> names) {
        if (content.options().isLesson() || drawn.track().window().detail() == Detail.NAMED) {
            add(partition, new LogSite(drawn, names, List.of(), Map.of()));
        }
    }

    private void add(PartitionView partition, LogSite site) {
        LogRow row = site.log().row();
        new SignRules(content, contents)
                        .ofReplica(
                                partition,
                                row.log().node(),
                                row,
                                row.cells(site.log().track().window()))
                        .stream()
                        .filter(note -> !hasCopyLines || note.meaning().sign() != Sign.BARRIER)
                        .forEach(note -> site.add(placer, note));
        new LogSigns(new Replication(content, partition), site.log(), placer, site.lines()).draw();
    }
}
