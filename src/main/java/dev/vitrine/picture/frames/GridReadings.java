package dev.vitrine.picture.frames;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.frames.clients.GroupHead;
import dev.vitrine.picture.frames.grid.Readers.Member;
import dev.vitrine.picture.frames.grid.Readers.Reading;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.GroupReaders;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.signs.rules.Continuation;
import dev.vitrine.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.workload.ledger.GroupPosition;
import dev.vitrine.workload.ledger.GroupPosition.Read;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Says how far a group has read the partition of a row in the grid.
record GridReadings(StageContent content, RecordContents contents) {

    /// @param formerOwner null unless the partition has just changed its owner
    Reading of(
            GroupHead head,
            List<Subject> readers,
            PartitionView partition,
            @Nullable Member owner,
            @Nullable Lag lag,
            @Nullable String formerOwner) {
        TopicPartition id = partition.id();
        List<Subject> about = new ArrayList<>(readers);
        about.add(new Subject.OfReplica(id.topic(), id.partition(), partition.leader()));
        String at = "-" + id + "-" + head.name();
        GroupView group = head.group();
        boolean knowsCommits = content.options().explains(Term.COMMITTED_OFFSET);
        SignMeaning flag = new SignMeaning(Sign.COMMITTED, about, null, head.ink());
        Note committed = null;
        Note waiting = null;
        if (lag != null && lag.lag() != Lag.UNKNOWN) {
            String offset = grouped(lag.committed());
            committed =
                    content.note(
                                    "committed" + at,
                                    Look.STRONG,
                                    flag.at(lag.committed(), lag.committed() + 1),
                                    say(
                                            group != null && group.isShared()
                                                    ? "done up to %s"
                                                    : "committed %s",
                                            offset),
                                    offset)
                            .withTip(Tooltips.of(lag));
            waiting =
                    waiting(
                            head.name(),
                            partition,
                            lag,
                            new SignMeaning(Sign.LAG, about, null, head.ink()),
                            at);
        } else if (partition.highWatermark() > 0 || content.options().refersTo(flag)) {
            committed =
                    content.note("committed" + at, Look.QUIET, flag, say("nothing committed"), "–")
                            .withTip(lag == null ? "" : Tooltips.of(lag));
            waiting =
                    content.note(
                                    "lag" + at,
                                    Look.QUIET,
                                    SignMeaning.of(Sign.NOTE, Ink.MUTED, about.getFirst()),
                                    "–")
                            .withTip(lag == null ? "" : Tooltips.of(lag));
        }
        List<Note> others =
                new ArrayList<>(group == null ? List.of() : progress(group, partition, about, at));
        // Where an earlier reader continued would look like the answer of the next one.
        others.removeIf(note ->
                note.meaning().sign() == Sign.CONTINUED && (owner == null || !owner.isHere()));
        if (committed != null
                && !content.options().isLesson()
                && (lag == null || lag.lag() == Lag.UNKNOWN)) {
            // Without a commit, only its fetches show where a group is.
            long position =
                    content.snapshot().usage().position(head.name(), id, content.snapshot().atMs());
            if (position >= 0) {
                committed =
                        content.note(
                                "committed" + at,
                                Look.QUIET,
                                new SignMeaning(Sign.POSITION, about, null, head.ink()),
                                say("fetches at %s, no commit", grouped(position)),
                                say("fetches at %s", grouped(position)),
                                "–");
            }
        }
        if (formerOwner != null) {
            others.add(
                    content.note(
                            "moved" + at,
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.NOTE, Ink.ACCENT, about.getFirst()),
                            say("taken from %s", content.nameOf(formerOwner)),
                            say("took over")));
        }
        return new Reading(
                owner,
                lag == null
                        ? Lag.UNKNOWN
                        : partition.hasOnlyMarkersFrom(lag.committed()) ? 0 : lag.lag(),
                knowsCommits ? committed : null,
                knowsCommits || content.options().explains(Term.LAG) ? waiting : null,
                unowned(readers.getFirst(), id, at),
                others,
                others.stream()
                        .filter(note -> group == null || !isInLog(note, group, id))
                        .toList());
    }

    private Note waiting(
            String group, PartitionView partition, Lag lag, SignMeaning meaning, String at) {
        String count = grouped(lag.lag());
        if (lag.committed() > partition.logEnd() && !content.options().isLesson()) {
            return content.note(
                    "lag" + at,
                    Look.STRONG,
                    SignMeaning.of(
                            Sign.NOTE, Ink.WARNING_TEXT, meaning.about().toArray(Subject[]::new)),
                    say("beyond the end"),
                    "!");
        }
        if (lag.lag() == 0) {
            return content.note(
                    "lag" + at, Look.QUIET, SignMeaning.of(Sign.NOTE, Ink.MUTED), count);
        }
        // The lag also counts markers and deleted records, which wait for nobody.
        ReplicaView log = partition.log(partition.leader());
        boolean areRecords =
                log != null
                        && log.transactions().isEmpty()
                        && Math.max(log.logStartOffset(), log.compactedTo()) <= lag.committed();
        // Records that the group has read and not committed are lag, and do not wait.
        GroupPosition read = contents.position(group, partition.id());
        boolean areUnread =
                content.options().isLesson()
                        && (read == null
                                || read.next() <= lag.committed()
                                || !content.snapshot().hasMembers(group));
        String text = say(areRecords && areUnread ? "%s waiting" : "lag %s", count);
        return content.note(
                        "lag" + at,
                        Look.STRONG,
                        meaning.at(lag.committed(), lag.highWatermark()),
                        text,
                        count)
                .withTip(Tooltips.of(lag));
    }

    Note unowned(Subject readers, TopicPartition id, String at) {
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        SignMeaning meaning =
                SignMeaning.of(Sign.NOBODY_READS, Ink.WARNING_TEXT, readers, partition);
        return content.note(
                "nobody-reads" + at, Look.STRONG, meaning, say("nobody reads"), say("nobody"));
    }

    /// What the texts ask about how far a group has come.
    private List<Note> progress(
            GroupView group, PartitionView partition, List<Subject> about, String at) {
        if (!content.names(Sign.CONTINUED, Sign.POSITION, Sign.READ, Sign.RESET)
                && !content.implies(Sign.CONTINUED)) {
            return List.of();
        }
        TopicPartition id = partition.id();
        Readings readings =
                new Readings(
                        new GroupReaders(content, contents).of(group, id), newestCells(partition));
        Ink ink = ClientColours.ink(group);
        List<Note> all =
                new ArrayList<>(
                        continued(
                                readings,
                                id,
                                new SignMeaning(Sign.CONTINUED, about, null, ink),
                                at));
        for (Rewind rewind : group.past().resets().rewinds()) {
            if (rewind.id().equals(id)) {
                String from = grouped(rewind.from());
                all.add(
                        content.note(
                                "reset" + at,
                                Look.PILL,
                                new SignMeaning(Sign.RESET, about, null, ink),
                                say(
                                        "reset from %s to %s",
                                        from, grouped(readings.reader().committed())),
                                say("before: %s", from)));
            }
        }
        long next = readings.next();
        if (next >= 0) {
            all.add(
                    content.note(
                            "reads" + at,
                            Look.STRONG,
                            new SignMeaning(Sign.POSITION, about, null, ink).at(next, next + 1),
                            say("next: %s", grouped(next))));
        }
        long read = readings.reader().reads().stream().mapToLong(Read::offset).distinct().count();
        if (read > 0) {
            all.add(
                    content.note(
                            "read" + at,
                            Look.STRONG,
                            new SignMeaning(Sign.READ, about, null, ink)
                                    .at(0, readings.reader().passed()),
                            // Earlier owners count too.
                            "✓ " + say("%s read here", grouped(read)),
                            "✓"));
        }
        return all.stream()
                .filter(note ->
                        note.isNamed()
                                || (note.meaning().sign() == Sign.CONTINUED
                                        && content.implies(Sign.CONTINUED)))
                .toList();
    }

    /// A new member may have begun at a record that it could not process.
    private List<Cell> newestCells(PartitionView partition) {
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return List.of();
        }
        long from =
                Math.max(
                        log.logStartOffset(), log.logEndOffset() - StageScene.SEARCHED_RECORDS_MAX);
        return new LogRow(
                        log,
                        ReplicaRole.LEADER,
                        LogRow.NEVER,
                        LogRow.NEVER,
                        0,
                        List.of(),
                        List.of(),
                        contents)
                .cells(new OffsetWindow(0, 1, from, StageScene.SEARCHED_RECORDS_MAX));
    }

    /// Whether the brokers' shared column has the same sign at the records.
    private boolean isInLog(Note note, GroupView group, TopicPartition id) {
        List<GroupView> ofStep =
                content.readingGroups().shown(id).stream()
                        .filter(each -> !content.isBesideThePoint(each, id))
                        .toList();
        if (!content.joinsBrokers() || group.isShared() || !ofStep.equals(List.of(group))) {
            return false;
        }
        Reader reader = new GroupReaders(content, contents).of(group, id);
        Sign sign = note.meaning().sign();
        return sign == Sign.CONTINUED
                || (sign == Sign.RESET
                        && group.past().resets().rewinds().stream()
                                .anyMatch(each ->
                                        each.id().equals(id) && reader.committed() < each.from()))
                || (sign == Sign.READ
                        && reader.reads().stream().map(Read::offset).distinct().count()
                                == reader.reads().size());
    }

    private List<Note> continued(
            Readings readings, TopicPartition id, SignMeaning meaning, String at) {
        if (Continuation.isOld(readings, id, content)) {
            return List.of();
        }
        return Stream.ofNullable(Continuation.of(readings, id, false, content))
                .map(it ->
                        content.note(
                                "continued" + at,
                                Look.PILL,
                                meaning.at(it.offset(), it.offset() + 1),
                                it.forms().toArray(String[]::new)))
                .toList();
    }
}
