package dev.vitrine.ui.stage.row;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.LogRow;
import dev.vitrine.ui.sign.LogSite;
import dev.vitrine.ui.sign.Placer;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.content.Replication;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.rule.SignRules;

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
