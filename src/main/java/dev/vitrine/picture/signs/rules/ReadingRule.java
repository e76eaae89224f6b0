package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.KeyedRecords;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Creates the notes on records that a group failed on, skipped, missed, or read twice.
final class ReadingRule implements SignRule {
    /// The maximum number of records at the end of a dead-letter partition that are searched for a
    /// copy.
    private static final int COPIES_MAX = 20;

    /// The maximum length of a value that a note quotes.
    private static final int QUOTED_MAX = 28;

    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageScene scene = notes.scene();
        List<GroupView> groups = replica.groupsOfStep();
        for (GroupView group : replica.groups()) {
            ReadCells readings = replica.readings(group, notes.contents());
            boolean matters = groups.contains(group) || scene.chapterNeeds().comparesGroups();
            if (matters) {
                ofGroup(replica, readings, notes);
            }
            boolean isNews =
                    matters
                            && (groups.size() == 1
                                    || scene.isAbout(group)
                                    || scene.chapterNeeds().comparesGroups());
            boolean isOneOfSeveral = scene.shownGroups().shown(replica.id()).size() > 1;
            Notes.runs(
                            readings.cells(),
                            cell -> noteForCell(replica, notes, cell, readings, isOneOfSeveral))
                    .forEach(isNews ? notes::add : notes::addIfReferenced);
        }
        if (scene.refersTo(Sign.DEAD_LETTER) && origin(replica, notes)) {
            return;
        }
        if (replica.isLeader()
                && (groups.isEmpty() || notes.scene().refersTo(Sign.DEAD_LETTER))
                && standsForTopic(replica, notes)
                && scene.shows(Sign.DEAD_LETTER)) {
            notes.scene().snapshot().clients().stream()
                    .filter(client ->
                            new ShownConsumer(client.settings())
                                    .deadLetterTopic()
                                    .equals(replica.id().topic()))
                    .limit(1)
                    .map(client ->
                            say(
                                    "copies of what %s cannot process",
                                    notes.scene().nameOf(client.name())))
                    .forEach(text ->
                            notes.add(
                                    replica.note(
                                            Sign.DEAD_LETTER,
                                            Colour.WARNING_TEXT,
                                            Look.PILL,
                                            text,
                                            say("dead letters"))));
        }
    }

    /// Adds a note at the last record of a dead-letter topic that names the original's partition
    /// and offset.
    ///
    /// @return whether the original is known
    private static boolean origin(ShownReplica replica, Notes notes) {
        StageScene scene = notes.scene();
        RecordRow copy = replica.cells().isEmpty() ? null : replica.cells().getLast().record();
        boolean hasDeadLetters =
                scene.snapshot().clients().stream()
                        .anyMatch(client ->
                                new ShownConsumer(client.settings())
                                        .deadLetterTopic()
                                        .equals(replica.id().topic()));
        RecordId id = copy == null || !hasDeadLetters ? null : RecordText.originalOf(copy);
        RecordFate original = id == null ? null : notes.contents().fate(id);
        if (copy == null || original == null || original.offset() < 0) {
            return false;
        }
        TopicPartition source = new TopicPartition(original.topic(), original.partition());
        String words = say("copy of %s, offset %s", source, grouped(original.offset()));
        String value = RecordText.belowKey(copy);
        long offset = replica.cells().getLast().offset();
        notes.addAnyway(
                replica.note(
                                Sign.DEAD_LETTER,
                                Colour.WARNING_TEXT,
                                Look.FRAME,
                                value.isEmpty() || value.length() > QUOTED_MAX
                                        ? words
                                        : say(
                                                "copy of %s, offset %s: “%s”",
                                                source, grouped(original.offset()), value),
                                words,
                                say("dead letter"))
                        .over(offset, offset + 1));
        return true;
    }

    private static void ofGroup(ShownReplica replica, ReadCells group, Notes notes) {
        GroupProgress progress = group.progress();
        failure(replica, group, notes);
        if (notes.scene().refersTo(progress.meaning(Sign.START, Colour.TEXT, replica.subject()))) {
            began(replica, group, notes);
        }
        // If records are waiting, their bracket already shows that nobody reads.
        if (!progress.hasOwner()
                && Math.max(0, progress.committed()) >= replica.partition().logEnd()) {
            notes.addIfReferenced(
                    replica.note(
                            "unowned-" + progress.group().name(),
                            progress.meaning(
                                    Sign.NOBODY_READS, Colour.WARNING_TEXT, replica.subject()),
                            Look.FILLED_PILL,
                            say("nobody reads")));
        }
        Notes.runs(group.cells(), cell -> copied(replica, progress, cell, notes))
                .forEach(notes::addAnyway);
        CellRun.of(group.cells(), cell -> isMissed(replica, cell, progress, notes) ? true : null)
                .forEach(run -> missed(replica, progress, run.from(), run.to(), notes));
        if (group.cells().stream().noneMatch(cell -> isMissed(replica, cell, progress, notes))) {
            missedOutOfView(replica, progress, notes);
        }
    }

    private static void missedOutOfView(ShownReplica replica, GroupProgress progress, Notes notes) {
        long start = Objects.requireNonNull(replica.log()).logStartOffset();
        long read =
                progress.reads().stream()
                        .mapToLong(Read::offset)
                        .filter(offset -> progress.knownFrom() <= offset && offset < start)
                        .distinct()
                        .count();
        if (progress.knownFrom() < start - read) {
            notes.addIfReferenced(
                    replica.note(
                                    "missed-" + progress.group().name(),
                                    progress.meaning(
                                            Sign.MISSED, Colour.DANGER_TEXT, replica.subject()),
                                    Look.FILLED_PILL,
                                    say("%s never read", start - read - progress.knownFrom()),
                                    say("missed"))
                            .before(start));
        }
    }

    /// Whether the partition gets the topic's note: it has records, or is the first partition of an
    /// empty topic.
    private static boolean standsForTopic(ShownReplica replica, Notes notes) {
        return replica.partition().logEnd() > 0
                || (replica.id().partition() == 0
                        && notes.scene().partitions().stream()
                                .noneMatch(each ->
                                        each.id().topic().equals(replica.id().topic())
                                                && each.logEnd() > 0));
    }

    private static @Nullable Note noteForCell(
            ShownReplica replica,
            Notes notes,
            Cell cell,
            ReadCells readings,
            boolean isOneOfSeveral) {
        StageScene scene = notes.scene();
        GroupProgress progress = readings.progress();
        String group = progress.group().name();
        int times = readings.of(cell).size();
        if (times > 1) {
            SignMeaning meaning =
                    progress.meaning(Sign.TWICE, Colour.WARNING_TEXT, replica.subject());
            String whole = times == 2 ? say("read twice") : say("read %s times", times);
            String longest =
                    times == 2 && isOneOfSeveral
                            ? say("read twice by %s", scene.nameOf(group))
                            : whole;
            return replica.note("twice-" + group, meaning, Look.BAR, longest, whole, "×" + times)
                    .withTip(say("Read more than once by %s", scene.nameOf(group)));
        }
        if (cell.part() == TransactionPart.ABORTED
                && progress.skipsAborted()
                && cell.offset() < readings.next()) {
            SignMeaning meaning =
                    progress.meaning(Sign.SKIPPED, progress.textColour(), replica.subject());
            return replica.note(
                            "left-out-" + group,
                            meaning,
                            Look.BAR,
                            isOneOfSeveral
                                    ? say("not read by %s", scene.nameOf(group))
                                    : say("not read"),
                            say("not read"),
                            scene.refersTo(meaning) ? say("not read") : "–")
                    .withTip(cell.part().text());
        }
        return readings.hasSkipped(cell) && copied(replica, progress, cell, notes) == null
                ? replica.note(
                                "skipped-" + group,
                                progress.meaning(
                                        Sign.SKIPPED, Colour.DANGER_TEXT, replica.subject()),
                                Look.BAR,
                                isOneOfSeveral
                                        ? say("skipped by %s", scene.nameOf(group))
                                        : say("skipped"),
                                say("skipped"))
                        .withTip(say("Skipped by %s: it was never read", scene.nameOf(group)))
                : null;
    }

    /// Marks the record on which the group's most recently started consumers failed.
    private static void failure(ShownReplica replica, ReadCells readings, Notes notes) {
        GroupProgress progress = readings.progress();
        List<ClientView> failed =
                progress.clients().stream()
                        .sorted(Comparator.comparingLong(client -> -client.run().startedAtMs()))
                        .takeWhile(client ->
                                Objects.equals(client.exception(), ReadCells.PROCESSING_EXCEPTION))
                        .toList();
        SignMeaning meaning = progress.meaning(Sign.FAILURE, Colour.DANGER_TEXT, replica.subject());
        readings.cells().stream()
                .filter(cell -> cell.offset() >= progress.committed())
                .filter(cell -> failed.stream().anyMatch(client -> ReadCells.failsOn(client, cell)))
                .limit(1)
                .forEach(cell ->
                        notes.add(
                                replica.note(
                                                "failure-" + progress.group().name(),
                                                meaning,
                                                Look.FRAME,
                                                failures(failed, cell, notes.scene()))
                                        .withTip(
                                                say(
                                                        "%s could not process this record",
                                                        failed.getFirst().name()))
                                        .over(cell.offset(), cell.offset() + 1)));
    }

    /// The alternative texts for a failure. The label shares its line, so it is only "failed" if
    /// the step refers only to other signs.
    private static String[] failures(List<ClientView> failed, Cell cell, StageScene scene) {
        int consumers = failed.size();
        if (!scene.has(Feature.UNNAMED_SIGNS) && !scene.refersTo(Sign.FAILURE)) {
            return new String[] {say("failed")};
        }
        String value = RecordText.withoutFilling(Objects.requireNonNull(cell.record()));
        List<String> forms = new ArrayList<>();
        if (consumers == 1 && failed.getFirst().run().recordsBefore() > 0) {
            forms.add(say("restarted, and failed here"));
        }
        if (!value.isEmpty()
                && !value.equals(cell.text())
                && !scene.refersTo(Sign.VALUE)
                && value.length() <= QUOTED_MAX) {
            forms.add(
                    consumers == 1
                            ? say("failed on the value “%s”", value)
                            : say("%s consumers failed on the value “%s”", consumers, value));
        }
        if (consumers > 1) {
            forms.add(say("%s consumers failed here in turn", consumers));
            forms.add(say("%s consumers failed here", consumers));
        }
        forms.addAll(List.of(say("failed here"), say("failed")));
        return forms.toArray(String[]::new);
    }

    private static @Nullable Note copied(
            ShownReplica replica, GroupProgress progress, Cell cell, Notes notes) {
        RecordRow row = cell.record();
        for (ClientView client : progress.clients()) {
            TopicView topic =
                    notes.scene()
                            .snapshot()
                            .topic(new ShownConsumer(client.settings()).deadLetterTopic());
            if (row != null
                    && topic != null
                    && ReadCells.failsOn(client, cell)
                    && containsRecentValue(topic, row.value(), notes)) {
                SignMeaning meaning =
                        progress.meaning(Sign.DEAD_LETTER, Colour.WARNING_TEXT, replica.subject());
                return replica.note(
                                "copied-" + progress.group().name(),
                                meaning,
                                Look.FRAME,
                                say("copied"))
                        .withTip(say("Copied to the topic %s", topic.name()));
            }
        }
        return null;
    }

    private static boolean containsRecentValue(TopicView topic, String value, Notes notes) {
        return topic.partitions().stream()
                .flatMap(partition -> Stream.ofNullable(partition.log(partition.leader())))
                .flatMap(log ->
                        LongStream.range(
                                        Math.max(
                                                log.logStartOffset(),
                                                log.logEndOffset() - COPIES_MAX),
                                        log.logEndOffset())
                                .mapToObj(offset -> notes.contents().row(log, offset)))
                .anyMatch(row -> row != null && row.value().equals(value));
    }

    private static boolean isMissed(
            ShownReplica replica, Cell cell, GroupProgress progress, Notes notes) {
        return cell.state() == RecordState.DELETED
                && new ProgressFinder(notes.scene(), notes.contents())
                        .isShownAsMissed(progress.group(), replica.id(), cell.offset());
    }

    private static void missed(
            ShownReplica replica, GroupProgress progress, long from, long to, Notes notes) {
        String group = progress.group().name();
        SignMeaning meaning = progress.meaning(Sign.MISSED, Colour.DANGER_TEXT, replica.subject());
        String key = to - from == 1 ? deletedKey(replica, from, notes) : null;
        Note note =
                to - from > 1
                        ? replica.note(
                                "missed-" + group,
                                meaning,
                                Look.BAR,
                                say(
                                        "%s never read these %s",
                                        notes.scene().nameOf(group), to - from),
                                say("%s never read", to - from),
                                say("missed"))
                        : replica.note(
                                "missed-" + group,
                                meaning,
                                Look.FRAME,
                                key == null
                                        ? say("missed")
                                        : say(
                                                "missed at %s: the tombstone of %s, too old",
                                                from, key),
                                say("missed"));
        notes.add(
                note.withTip(say("Deleted before %s read it", notes.scene().nameOf(group)))
                        .over(from, to));
    }

    /// The key of a deleted record that was a tombstone; null if that is not certain. Compaction
    /// deletes the last record of a key only if it is a tombstone.
    private static @Nullable String deletedKey(ShownReplica replica, long offset, Notes notes) {
        Snapshot snapshot = notes.scene().snapshot();
        TopicView topic = snapshot.topic(replica.id().topic());
        if (topic == null || !"compact".equals(topic.configs().get("cleanup.policy"))) {
            return null;
        }
        KeyedRecords keyed = new KeyedRecords(notes.scene(), notes.contents());
        List<RecordFate> since =
                snapshot.clients().stream()
                        .flatMap(client -> keyed.of(client.name()).stream())
                        .filter(each ->
                                replica.id()
                                                .equals(
                                                        new TopicPartition(
                                                                each.topic(), each.partition()))
                                        && each.offset() >= offset)
                        .sorted(Comparator.comparingLong(RecordFate::offset))
                        .toList();
        if (since.size() != replica.partition().logEnd() - offset) {
            return null;
        }
        String key = since.getFirst().key();
        return since.stream().skip(1).anyMatch(each -> Objects.equals(each.key(), key))
                ? null
                : key;
    }

    /// Marks where a consumer began to read. Only for a group's single, running consumer, and only
    /// if the reads include none of an earlier run.
    private static void began(ShownReplica replica, ReadCells group, Notes notes) {
        GroupProgress progress = group.progress();
        List<Read> reads = progress.reads();
        if (progress.clients().size() != 1 || progress.knownFrom() != 0) {
            return;
        }
        ClientView consumer = progress.clients().getFirst();
        if (!consumer.isHere()
                || (reads.isEmpty()
                        ? progress.passed() <= 0
                        : consumer.run().recordsBefore() > 0)) {
            return;
        }
        long first = reads.isEmpty() ? progress.passed() : reads.getFirst().offset();
        notes.addIfRoom(
                replica.note(
                                "began-" + progress.group().name(),
                                SignMeaning.ofWords(progress.textColour(), replica.subject())
                                        .at(first, first + 1),
                                Look.PILL,
                                say("%s began here", notes.scene().nameOf(consumer.name())),
                                say("began here"))
                        .before(first));
    }
}
