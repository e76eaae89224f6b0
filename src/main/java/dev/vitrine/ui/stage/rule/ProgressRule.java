package dev.vitrine.ui.stage.rule;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.LogRow;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.sign.Note.Look;
import dev.vitrine.ui.stage.content.Reader;
import dev.vitrine.ui.stage.content.Readings;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ledger.GroupPosition.Read;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// Where in a log a group began, which records it has read, and which ones are its lag.
final class ProgressRule implements SignRule {

    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageContent content = notes.content();
        if (!content.isFocused()) {
            return;
        }
        boolean hasTopics = content.picture() == Lesson.Picture.TOPICS;
        List<Readings> groups = replica.readings(notes.contents());
        for (Readings group : groups) {
            if (isNamed(replica, group, notes, Sign.START)) {
                began(replica, group, notes);
            }
            // The cards have a line of their own for each group, with these marks. Elsewhere the
            // groups share one.
            if ((content.joinsBrokers() || hasTopics) && isNamed(replica, group, notes, Sign.LAG)) {
                waiting(replica, group, hasTopics ? Look.FRAME : Look.BRACKET, notes);
            } else if (content.joinsBrokers()
                    && groups.size() == 1
                    && isNamed(replica, group, notes, Sign.COMMITTED)) {
                committed(replica, group.reader(), notes);
            }
            if (hasTopics) {
                continued(replica, group, notes);
            }
            boolean explainsStep =
                    content.joinsBrokers()
                            && groups.size() == 1
                            && content.isAbout(group.reader().group())
                            && content.names(
                                    Sign.CONTINUED,
                                    Sign.ISOLATION,
                                    Sign.SKIPPED,
                                    Sign.COMMIT_RULE,
                                    Sign.START,
                                    Sign.ABORTED,
                                    Sign.RECORDS);
            if (explainsStep
                    || ((content.isGrid() || hasTopics)
                            && isNamed(replica, group, notes, Sign.READ, Sign.POSITION))) {
                Notes.runs(group.cells(), cell -> read(replica, group, cell, notes))
                        .forEach(notes::addIfRoom);
            }
        }
    }

    private static void waiting(ShownReplica replica, Readings group, Look look, Notes notes) {
        Reader reader = group.reader();
        long end = replica.partition().highWatermark();
        if (reader.committed() >= 0 && reader.committed() < end) {
            notes.addIfRoom(
                    replica.note(
                                    "waiting-" + reader.group().name(),
                                    reader.meaning(Sign.LAG, reader.textInk(), replica.subject()),
                                    look,
                                    say("lag %s", grouped(end - reader.committed())))
                            .over(reader.committed(), end));
        }
    }

    /// The group's column has the number. This shows its place in the log, unless the bracket of
    /// the lag begins there.
    private static void committed(ShownReplica replica, Reader reader, Notes notes) {
        if (reader.committed() >= 0) {
            notes.addIfRoom(
                    replica.note(
                                    "committed-here-" + reader.group().name(),
                                    reader.meaning(
                                            Sign.COMMITTED, reader.textInk(), replica.subject()),
                                    Look.PILL,
                                    say("committed %s", grouped(reader.committed())))
                            .before(reader.committed()));
        }
    }

    private static void continued(ShownReplica replica, Readings group, Notes notes) {
        LogRow row = replica.row();
        Continuation last = row == null ? null : Continuation.of(group, row, notes.content());
        if (last != null) {
            Reader reader = group.reader();
            notes.addIfNamed(
                    replica.note(
                                    "continued-" + reader.group().name(),
                                    reader.meaning(
                                                    Sign.CONTINUED,
                                                    reader.textInk(),
                                                    replica.subject())
                                            .at(last.offset(), last.offset() + 1),
                                    Look.PILL,
                                    last.forms().toArray(String[]::new))
                            .before(last.offset()));
        }
    }

    private static boolean isNamed(
            ShownReplica replica, Readings group, Notes notes, Sign... signs) {
        return Stream.of(signs)
                .map(sign -> group.reader().meaning(sign, Ink.TEXT, replica.subject()))
                .anyMatch(notes.content().options()::refersTo);
    }

    /// Null unless the group has read the record once.
    private static @Nullable Note read(
            ShownReplica replica, Readings group, Cell cell, Notes notes) {
        List<Read> reads = group.of(cell);
        if (reads.size() != 1) {
            return null;
        }
        Reader reader = group.reader();
        String name = notes.content().nameOf(reads.getFirst().consumer());
        return replica.note(
                "read-by-" + reader.group().name(),
                reader.meaning(Sign.READ, reader.textInk(), replica.subject()),
                Look.BRACKET,
                say("read by %s", name),
                "✓ " + name,
                say("read"),
                "✓");
    }

    /// Only for a group's only consumer, where an earlier run has left no reads.
    private static void began(ShownReplica replica, Readings group, Notes notes) {
        Reader reader = group.reader();
        List<Read> reads = reader.reads();
        if (reader.clients().size() != 1 || reader.knownFrom() != 0) {
            return;
        }
        ClientView consumer = reader.clients().getFirst();
        if (reads.isEmpty() ? reader.passed() <= 0 : consumer.run().recordsBefore() > 0) {
            return;
        }
        notes.addIfRoom(
                replica.note(
                                "began-" + reader.group().name(),
                                SignMeaning.of(Sign.NOTE, reader.textInk(), replica.subject()),
                                Look.PILL,
                                say("%s began here", notes.content().nameOf(consumer.name())),
                                say("began here"))
                        .before(reads.isEmpty() ? reader.passed() : reads.getFirst().offset()));
    }
}
