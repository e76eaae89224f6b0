package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.workload.UtcTime;

import java.util.List;

/// How a log is stored: its segments, what was deleted, its size limit, and the times of its
/// records. The cards have shapes of their own for these, so this is for the grid.
final class StorageRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageContent content = notes.content();
        LogRow row = replica.row();
        if (!content.isGrid() || !content.isFocused() || row == null || !replica.isLeader()) {
            return;
        }
        deleted(replica, row.log(), notes);
        if (content.names(Sign.SEGMENT, Sign.ACTIVE_SEGMENT)) {
            segments(replica, row.log(), notes);
        }
        sizeLimit(replica, notes);
        if (content.names(Sign.TIMES)) {
            for (Cell cell : replica.cells()) {
                RecordRow record = cell.record();
                if (record != null && record.timestampMs() >= 0) {
                    String time = new UtcTime(record.timestampMs()).timeOfDay();
                    notes.addIfNamed(
                            replica.note(Sign.TIMES, Ink.ACCENT, Look.STRONG, time)
                                    .over(cell.offset(), cell.offset() + 1));
                }
            }
        }
    }

    private static void deleted(ShownReplica replica, ReplicaView log, Notes notes) {
        Note word =
                replica.note(
                        "removed",
                        SignMeaning.of(Sign.DELETED, Ink.TEXT, replica.subject()),
                        Look.BRACKET,
                        say("deleted"));
        List<Note> runs =
                Notes.runs(
                                replica.cells(),
                                cell -> cell.state() == RecordState.DELETED ? word : null)
                        .toList();
        runs.forEach(notes::addIfNamed);
        if (runs.isEmpty() && log.logStartOffset() > 0) {
            notes.addIfNamed(
                    replica.note(
                                    "removed",
                                    word.meaning().at(0, log.logStartOffset()),
                                    Look.PILL,
                                    say("%s deleted", grouped(log.logStartOffset())))
                            .before(log.logStartOffset()));
        }
    }

    /// Both kinds are shown, because each explains the other.
    private static void segments(ShownReplica replica, ReplicaView log, Notes notes) {
        List<Long> bases = log.segments();
        for (int i = 0; i + 1 < bases.size(); i++) {
            notes.add(
                    replica.note(
                                    Sign.SEGMENT,
                                    Ink.MUTED,
                                    Look.BRACKET,
                                    say("full segment"),
                                    say("full"))
                            .over(bases.get(i), bases.get(i + 1)));
        }
        if (!bases.isEmpty() && bases.getLast() < log.logEndOffset()) {
            notes.add(
                    replica.note(
                                    Sign.ACTIVE_SEGMENT,
                                    Ink.ACCENT,
                                    Look.BRACKET,
                                    say("active segment"),
                                    say("active"))
                            .over(bases.getLast(), log.logEndOffset()));
        } else if (!bases.isEmpty() && (log.logEndOffset() > 0 || replica.id().partition() == 0)) {
            notes.add(
                    replica.note(
                                    Sign.ACTIVE_SEGMENT,
                                    Ink.ACCENT,
                                    Look.PILL,
                                    say("new active segment"),
                                    say("active"))
                            .before(log.logEndOffset()));
        }
    }

    private static void sizeLimit(ShownReplica replica, Notes notes) {
        TopicView topic = notes.content().snapshot().topic(replica.id().topic());
        long limit = topic == null ? 0 : topic.limit("retention.bytes");
        if (limit > 0) {
            String size = NumberFormats.kilobytes(limit);
            notes.addIfNamed(
                    replica.note(
                            Sign.SIZE_LIMIT,
                            Ink.WARNING_TEXT,
                            Look.FILLED_PILL,
                            say("size limit: %s (retention.bytes)", size),
                            say("size limit: %s", size)));
        }
    }
}
