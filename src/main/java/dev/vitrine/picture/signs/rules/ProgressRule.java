package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.workload.ledger.GroupPosition.Read;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
            boolean hasLine = content.joinsBrokers() && groups.size() == 1;
            boolean showsLag =
                    (content.joinsBrokers() || hasTopics)
                            && isNamed(replica, group, notes, Sign.LAG);
            if (hasTopics || (hasLine && !Continuation.isOld(group, replica.id(), content))) {
                continued(replica, group, notes);
            }
            if (hasLine
                    && content.chapterNames(
                            Sign.COMMITTED, Sign.LAG, Sign.FAILURE, Sign.COMMIT_RULE)) {
                committed(replica, group, showsLag, notes);
            }
            if (showsLag) {
                waiting(replica, group, hasTopics ? Look.FRAME : Look.BRACKET, notes);
            }
            if (content.isGrid()) {
                unread(replica, group, notes);
                heldBack(replica, group.reader(), notes);
            }
            if (hasLine && isNamed(replica, group, notes, Sign.RESET)) {
                reset(replica, group.reader(), notes);
            }

            boolean explainsStep =
                    content.implies(Sign.ISOLATION)
                            || (hasLine && content.isAbout(group.reader().group()));
            if ((content.joinsBrokers() && content.implies(Sign.READ) && explainsStep)
                    || ((content.isGrid() || hasTopics)
                            && isNamed(replica, group, notes, Sign.READ, Sign.POSITION))) {
                Notes.runs(group.cells(), cell -> read(replica, group, cell, notes))
                        .forEach(hasLine ? notes::add : notes::addIfRoom);
            }
        }
    }

    private static void waiting(ShownReplica replica, Readings group, Look look, Notes notes) {
        Reader reader = group.reader();
        long end = replica.partition().highWatermark();
        if (reader.committed() < 0 || reader.committed() >= end) {
            return;
        }
        String lag = grouped(end - reader.committed());
        String sum =
                say(
                        "end %s − committed %s = lag %s",
                        grouped(end), grouped(reader.committed()), lag);
        String words = say("lag %s", lag);
        boolean hasSum = look == Look.BRACKET && isNamed(replica, group, notes, Sign.COMMITTED);
        SignMeaning meaning = reader.meaning(Sign.LAG, reader.textInk(), replica.subject());
        notes.addIfRoom(
                replica.note(
                                "waiting-" + reader.group().name(),
                                meaning,
                                look,
                                hasSum ? sum : words,
                                words)
                        .withTip(sum)
                        .over(reader.committed(), end));
    }

    /// The group's column has the number. This line shows its place in the log through the whole
    /// chapter. It has words in the steps that need them.
    private static void committed(
            ShownReplica replica, Readings group, boolean showsLag, Notes notes) {
        Reader reader = group.reader();
        if (reader.committed() < 0) {
            return;
        }
        StageContent content = notes.content();
        boolean isNamed = isNamed(replica, group, notes, Sign.COMMITTED);
        boolean failsHere =
                group.cells().stream()
                        .anyMatch(cell ->
                                reader.clients().stream()
                                        .anyMatch(client -> Readings.failsOn(client, cell)));
        String offset = grouped(reader.committed());
        List<String> forms = new ArrayList<>();
        if (content.names(Sign.COMMIT_RULE) && reader.commitsLast()) {
            forms.add(say("then committed %s", offset));
        } else if (isNamed
                && !showsLag
                && reader.committed() == replica.partition().logEnd()
                && content.isFirstWithRecords(replica.id())) {
            forms.add(say("committed %s: the next to read", offset));
        }
        boolean hasWords =
                content.names(Sign.FAILURE)
                        ? failsHere
                        : isNamed || content.implies(Sign.COMMITTED);
        forms.add(say("committed %s", offset));
        notes.addIfRoom(
                replica.note(
                                "committed-here-" + reader.group().name(),
                                reader.meaning(Sign.COMMITTED, reader.textInk(), replica.subject()),
                                Look.PILL,
                                hasWords && !showsLag
                                        ? forms.toArray(String[]::new)
                                        : new String[] {""})
                        .before(reader.committed()));
    }

    private static void unread(ShownReplica replica, Readings group, Notes notes) {
        Reader reader = group.reader();
        Note words =
                replica.note(
                        "unread-" + reader.group().name(),
                        reader.meaning(Sign.UNREAD, Ink.WARNING_TEXT, replica.subject()),
                        Look.BRACKET,
                        say("committed, but not done"),
                        say("not done"));
        Notes.runs(group.cells(), cell -> group.isOnlyCommitted(cell) ? words : null)
                .forEach(notes::addIfNamed);
    }

    /// What an open transaction keeps from a group with `read_committed`.
    private static void heldBack(ShownReplica replica, Reader reader, Notes notes) {
        ReplicaView log = Objects.requireNonNull(replica.log());
        if (notes.content().names(Sign.LAST_STABLE_OFFSET)
                && reader.skipsAborted()
                && Reader.isHeldBack(log)) {
            notes.addIfRoom(
                    replica.note(
                                    "held-back-" + reader.group().name(),
                                    reader.meaning(Sign.NOTE, reader.textInk(), replica.subject()),
                                    Look.BRACKET,
                                    say(
                                            "held back from %s",
                                            notes.content().nameOf(reader.group().name())),
                                    say("held back"))
                            .over(log.lastStableOffset(), log.highWatermark()));
        }
    }

    private static void reset(ShownReplica replica, Reader reader, Notes notes) {
        for (Rewind rewind : reader.group().past().resets().rewinds()) {
            if (rewind.id().equals(replica.id())
                    && 0 <= reader.committed()
                    && reader.committed() < rewind.from()) {
                notes.add(
                        replica.note(
                                        "reset-here-" + reader.group().name(),
                                        reader.meaning(
                                                Sign.RESET, reader.textInk(), replica.subject()),
                                        Look.ARROW_BACK,
                                        say(
                                                "reset from %s to %s",
                                                grouped(rewind.from()),
                                                grouped(reader.committed())),
                                        say("reset"))
                                .over(reader.committed(), rewind.from()));
            }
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
        boolean isWork = notes.content().names(Sign.COMMIT_RULE) && reader.commitsLast();
        return replica.note(
                "read-by-" + reader.group().name(),
                reader.meaning(Sign.READ, reader.textInk(), replica.subject()),
                Look.ARROW,
                isWork ? say("first processed by %s", name) : say("read by %s", name),
                isWork ? say("first processed") : "✓ " + name,
                isWork ? say("processed") : say("read"),
                "✓");
    }

    /// Only for a group's only consumer while it runs, and if an earlier run has left no reads.
    private static void began(ShownReplica replica, Readings group, Notes notes) {
        Reader reader = group.reader();
        List<Read> reads = reader.reads();
        if (reader.clients().size() != 1 || reader.knownFrom() != 0) {
            return;
        }
        ClientView consumer = reader.clients().getFirst();
        if (!consumer.isHere()
                || (reads.isEmpty() ? reader.passed() <= 0 : consumer.run().recordsBefore() > 0)) {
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
