package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.KeyedRecords;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.PartitionPicks;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Creates the notes on record keys. They show where a key has moved to another partition, and in
/// which order a group has read records from several partitions: records of one key, or records
/// that a text names. For records without keys, they show which records went to a partition
/// together.
final class KeyRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        picks(replica, notes);
        boolean hasMovedKeys = notes.scene().hasMovedKeys(replica.id().topic());
        if (!hasMovedKeys
                && !notes.scene().shows(Sign.MOVED)
                && !notes.scene().shows(Sign.KEY_ORDER)) {
            return;
        }
        KeyedRecords keyed = new KeyedRecords(notes.scene(), notes.contents());
        Notes.runs(
                        replica.cells(),
                        cell ->
                                hasMovedKeys
                                                || notes.scene()
                                                        .shows(
                                                                Sign.MOVED,
                                                                replica.id(),
                                                                cell.offset())
                                        ? moved(replica, keyed.in(cell), keyed)
                                        : null)
                .forEach(notes::addAnyway);
        replica.readings(notes.contents()).stream()
                .limit(1)
                .flatMap(group ->
                        Notes.runs(
                                replica.cells(),
                                cell -> order(replica, cell, group.progress(), notes)))
                .forEach(notes::addAnyway);
    }

    private static void picks(ShownReplica replica, Notes notes) {
        StageScene scene = notes.scene();
        for (ClientView producer : scene.left()) {
            if (!replica.cells().isEmpty()
                    && notes.explains(Term.KEY)
                    && scene.snapshot().partition(replica.id().topic(), 1) != null
                    && scene.refersTo(Sign.NOTE, new Subject.OfClient(producer.name()))) {
                for (PartitionPicks.Pick pick :
                        new PartitionPicks(notes.contents(), producer).all()) {
                    if (pick.id().equals(replica.id())) {
                        String size = PartitionPicks.kilobytes(pick.bytes());
                        notes.addIfRoom(
                                replica.note(
                                                "note",
                                                SignMeaning.ofWords(
                                                        Colour.hueText(scene.hue(pick.id())),
                                                        replica.subject()),
                                                Look.BRACKET,
                                                say("one pick: %s", size),
                                                size)
                                        .over(pick.from(), pick.to()));
                    }
                }
            }
        }
    }

    /// The note that the record's key has moved; null unless the previous record with that key is
    /// in another partition.
    private static @Nullable Note moved(
            ShownReplica replica, @Nullable RecordFate record, KeyedRecords keyed) {
        List<RecordFate> all = record == null ? List.of() : keyed.withKeyOf(record);
        int place = record == null ? -1 : all.indexOf(record);
        if (place < 1 || all.get(place - 1).partition() == replica.id().partition()) {
            return null;
        }
        TopicPartition former =
                new TopicPartition(replica.id().topic(), all.get(place - 1).partition());
        String words = say("this key was in %s", former);
        return replica.note(
                        Sign.MOVED,
                        Colour.WARNING_TEXT,
                        Look.FRAME,
                        words,
                        say("key moved"),
                        say("moved"))
                .withTip(words);
    }

    /// The note on the record's order of sending and reading; null unless a text compares it with a
    /// record in another partition.
    private static @Nullable Note order(
            ShownReplica replica, Cell cell, GroupProgress progress, Notes notes) {
        KeyedRecords keyed = new KeyedRecords(notes.scene(), notes.contents());
        StageScene scene = notes.scene();
        RecordFate record = keyed.in(cell);
        if (record == null || !notes.scene().shows(Sign.KEY_ORDER, replica.id(), cell.offset())) {
            return null;
        }
        List<RecordFate> compared = keyed.comparedWith(record);
        Order order =
                new Order(
                        notes.contents(),
                        scene.names(),
                        progress,
                        isAboutAllKeys(scene) ? untilMoved(compared) : compared);
        if (!order.spansPartitions()
                || !order.all.contains(record)
                || (isAboutAllKeys(scene) && !isExample(record, keyed, progress, notes))) {
            return null;
        }
        boolean isNewest = order.all.getLast().equals(record);
        String age = say(isNewest ? "newer" : "older");
        String which = say(isNewest ? "%s's newer one" : "%s's older one", cell.text());
        if (order.all.stream().anyMatch(each -> !Objects.equals(each.key(), record.key()))) {
            which = say(isNewest ? "sent last" : "sent earlier");
        }
        String fate = order.fate(record, replica.id());
        String suffix = fate.isEmpty() ? "" : ": " + fate;
        SignMeaning meaning =
                order.progress.meaning(Sign.KEY_ORDER, Colour.TEXT, replica.subject());
        return replica.note(
                        "key-order-" + order.progress.group().name(),
                        meaning,
                        Look.FRAME,
                        which + suffix,
                        age + suffix,
                        age)
                .withTip(age + suffix);
    }

    /// Cuts the list after the first record in the key's last partition. Only that record was
    /// surely read before a late record.
    private static List<RecordFate> untilMoved(List<RecordFate> all) {
        int end = all.size();
        while (end > 1 && all.get(end - 1).partition() == all.get(end - 2).partition()) {
            end--;
        }
        return all.subList(0, end);
    }

    private static boolean isAboutAllKeys(StageScene scene) {
        return scene.stepReferences().stream()
                .anyMatch(each -> each.sign() == Sign.KEY_ORDER && each.offsets() == null);
    }

    /// Whether the record has the one key that is labelled, because labels at all keys would fill
    /// the stage. That is the first key that was read out of order, or else the first key in
    /// several partitions.
    private static boolean isExample(
            RecordFate record, KeyedRecords keyed, GroupProgress progress, Notes notes) {
        Map<String, List<RecordFate>> byKey =
                keyed.of(record.id().producer()).stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> Objects.requireNonNull(each.key()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return byKey.values().stream()
                .map(all -> new Order(notes.contents(), notes.scene().names(), progress, all))
                .filter(Order::spansPartitions)
                .min(Comparator.comparing(order -> order.all.stream().noneMatch(order::isLate)))
                .filter(order -> order.all.contains(record))
                .isPresent();
    }

    /// @param all the compared records, in the order in which they were sent
    private record Order(
            RecordContents contents,
            ShownNames names,
            GroupProgress progress,
            List<RecordFate> all) {
        boolean spansPartitions() {
            return all.stream().map(RecordFate::partition).distinct().count() > 1;
        }

        String fate(RecordFate record, TopicPartition id) {
            Read read = read(record);
            if (read != null && isLate(record)) {
                return say("read after the newer one");
            } else if (read != null) {
                boolean hasOvertaken =
                        record.equals(all.getLast())
                                && all.stream()
                                        .anyMatch(each -> read(each) == null || isLate(each));
                if (hasOvertaken) {
                    return say("read first");
                }
                return record.equals(all.getLast()) ? say("read last") : "";
            } else if (read(all.getLast()) != null) {
                return say("still waits");
            }
            return progress.group().members().stream()
                    .filter(member -> member.assignment().contains(id))
                    .map(member ->
                            say(
                                    "%s gets it",
                                    names.of(Membership.clientOf(progress.group(), member))))
                    .findFirst()
                    .orElse("");
        }

        /// Whether the group read the record after a newer record of its key, or after the newest
        /// compared record.
        private boolean isLate(RecordFate record) {
            Read read = read(record);
            Read ofNewest = read(all.getLast());
            return read != null
                    && (read.isLate()
                            || (ofNewest != null && ofNewest.sequence() < read.sequence()));
        }

        /// The group's first read of a record; null for none.
        private @Nullable Read read(RecordFate record) {
            GroupPosition position =
                    contents.position(
                            progress.group().name(),
                            new TopicPartition(record.topic(), record.partition()));
            return position == null
                    ? null
                    : position.reads().stream()
                            .filter(read -> record.id().equals(read.id()))
                            .findFirst()
                            .orElse(null);
        }
    }
}
