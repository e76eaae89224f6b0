package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.run.RecordRow;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Creates the notes on records that are lost, truncated, or stored on only one broker.
final class LossRule implements SignRule {
    /// The maximum number of record names in a label. With more lost records, the label shows their
    /// count.
    private static final int NAMES_MAX = 4;

    /// How many of the leader's records are searched for those that a producer has sent again.
    private static final int SEARCHED_MAX = 100;

    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        ReplicaView log = replica.log();
        if (log == null) {
            return;
        }
        Truncation cut =
                replica.row() == null
                        ? Truncation.newest(replica.partition(), log, notes.scene().nowMs())
                        : replica.row().truncations().stream().findFirst().orElse(null);
        if (!log.lost().isEmpty()) {
            notes.add(lost(replica, log.lost()).after(span(log.lost())));
        }
        if (cut != null) {
            if (!cut.ghost().lost().isEmpty()) {
                notes.add(lost(replica, cut.ghost().lost()).atTruncated(span(cut.ghost().lost())));
            }
            truncated(replica, log, cut, notes);
        }
        Range nowhere = replica.replication().lostEverywhere();
        if (replica.isLeader() && nowhere.size() > 0) {
            String count = grouped(nowhere.size());
            notes.add(
                    replica.note(
                                    "lost-places",
                                    meaning(replica),
                                    Look.FILLED_PILL,
                                    say("%s lost: on no disk", count),
                                    say("%s lost", count))
                            .after(nowhere));
        }
        Range only =
                new Range(
                        Math.min(log.logEndOffset(), replica.replication().onlyCopyFrom(log)),
                        log.logEndOffset());
        Note onlyHere =
                replica.note(
                                Sign.ONLY_COPY,
                                Colour.WARNING_TEXT,
                                Look.FRAME,
                                say("only on this broker"),
                                say("only here"))
                        .over(only.from(), only.to());
        if (only.size() > 0 && notes.scene().shows(onlyHere.meaning())) {
            notes.add(onlyHere);
        } else if (replica.row() != null
                && !replica.isUp()
                && log.lost().isEmpty()
                && replica.row().committedTo() < log.logEndOffset()) {
            notes.add(
                    replica.note(
                                    "not-copied",
                                    SignMeaning.ofWords(Colour.WARNING_TEXT, replica.subject()),
                                    Look.STRONG,
                                    say("not copied"))
                            .after(new Range(replica.row().committedTo(), log.logEndOffset())));
        }
        notes.scene().left().stream()
                .filter(ClientView::asksForNoAnswer)
                .forEach(producer -> neverStored(replica, producer, notes));
    }

    private static SignMeaning meaning(ShownReplica replica) {
        return SignMeaning.of(Sign.LOST, Colour.DANGER_TEXT, replica.subject());
    }

    private static Range span(List<Range> all) {
        return new Range(all.getFirst().from(), all.getLast().to());
    }

    /// One note counts all lost ranges, although several audits may have found them.
    private static Note lost(ShownReplica replica, List<Range> offsets) {
        return replica.note(
                "lost-" + offsets.getFirst().from(),
                meaning(replica),
                Look.FILLED_PILL,
                say("%s lost", grouped(offsets.stream().mapToLong(Range::size).sum())),
                say("lost"));
    }

    private static void truncated(
            ShownReplica replica, ReplicaView log, Truncation cut, Notes notes) {
        Ghost ghost = cut.ghost();
        Range range = ghost.range();
        String count = say("%s deleted", grouped(range.size()));
        boolean isReferenced = replica.replication().isReferenced(Sign.DELETED, replica.node());
        if (ghost.lost().isEmpty()
                && replica.replication().isReferenced(Sign.UNACKNOWLEDGED, replica.node())) {
            Note note =
                    replica.note(
                                    Sign.UNACKNOWLEDGED,
                                    Colour.TEXT,
                                    Look.STRONG,
                                    say("deleted, but never acknowledged"),
                                    count)
                            .atTruncated(range);
            notes.addAnyway(note);
            notes.addIfReferenced(
                    replica.note(Sign.DELETED, Colour.TEXT, Look.STRONG, "").atTruncated(range));
            return;
        }
        Colour colour = ghost.lost().isEmpty() && !isReferenced ? Colour.MUTED : Colour.DANGER_TEXT;
        // A text about epochs needs the label that names them.
        boolean isBack =
                !(isReferenced && notes.scene().coloursEpochs())
                        && areStoredAgain(replica, range, notes.contents());
        String why = isBack ? say("old copies: sent again, not lost") : reason(log, cut, notes);
        notes.add(
                replica.note(
                                Sign.DELETED,
                                colour,
                                Look.STRONG,
                                why,
                                isBack ? say("old copies") : count)
                        .atTruncated(range));
        if (cut.isBelowOffsets()
                && isReferenced
                && range.to() == log.logEndOffset()
                && replica.isUp()) {
            notes.add(
                    replica.note(
                                    "copied",
                                    SignMeaning.ofWords(Colour.TEXT, replica.subject()),
                                    Look.STRONG,
                                    say("copied from the new leader"))
                            .after(range));
        }
    }

    /// Whether each of the truncated records is stored again: in this log, or so far only on the
    /// leader.
    private static boolean areStoredAgain(
            ShownReplica replica, Range range, RecordContents contents) {
        Set<RecordId> truncated = new HashSet<>();
        Set<RecordId> stored = new HashSet<>();
        for (Cell cell : replica.all()) {
            RecordRow record = cell.record();
            RecordId id = record == null ? null : record.id();
            if (id != null) {
                (cell.ghost() == null ? stored : truncated).add(id);
            } else if (cell.ghost() != null) {
                return false;
            }
        }
        ReplicaView leader = replica.partition().log(replica.partition().leader());
        if (leader != null && !truncated.isEmpty()) {
            LongStream.range(
                            range.from(),
                            Math.min(leader.logEndOffset(), range.from() + SEARCHED_MAX))
                    .mapToObj(offset -> contents.row(leader, offset))
                    .flatMap(record -> Stream.ofNullable(record == null ? null : record.id()))
                    .forEach(stored::add);
        }
        return !truncated.isEmpty() && stored.containsAll(truncated);
    }

    private static String reason(ReplicaView log, Truncation cut, Notes notes) {
        long from = cut.ghost().range().from();
        int epoch = notes.scene().coloursEpochs() ? cut.ghost().epochAt(from) : -1;
        if (epoch >= 0 && log.epochAt(from - 1) == epoch) {
            return say(
                    "deleted: on the leader, epoch %s ends before offset %s", epoch, grouped(from));
        }
        int later = from < log.logEndOffset() ? log.epochAt(from) : -1;
        if (epoch >= 0 && later > epoch) {
            return say("deleted: epoch %s wins over epoch %s", later, epoch);
        }
        if (cut.ghost().lost().isEmpty() && log.logEndOffset() > from) {
            return say(
                    cut.isBelowOffsets()
                            ? "deleted: only this broker had them"
                            : "deleted: the new leader's records replace them");
        }
        // From offset 0, the leader may have had the records before it lost its disk.
        return say(
                from == 0
                        ? "deleted: the leader does not have them"
                        : "deleted: the new leader never had them");
    }

    /// Adds a note on records that were sent with acks=0 and never stored. They have no cell, so
    /// the note stands in the gap where they belong.
    private static void neverStored(ShownReplica replica, ClientView producer, Notes notes) {
        TopicView topic = notes.scene().snapshot().topic(replica.id().topic());
        if (topic == null
                || topic.partitions().size() != 1
                || !producer.topic().equals(topic.name())) {
            return;
        }
        Predicate<SentRecord> isLost =
                record -> {
                    RecordFate fate =
                            notes.contents().fate(new RecordId(producer.name(), record.number()));
                    return fate != null && fate.state() == RecordFate.State.LOST;
                };
        List<SentRecord> lost =
                producer.delivery().newest().reversed().stream()
                        .dropWhile(isLost.negate())
                        .takeWhile(isLost)
                        .toList()
                        .reversed();
        for (Cell cell : lost.isEmpty() ? List.<Cell>of() : replica.cells()) {
            if (cell.record() != null
                    && new RecordId(producer.name(), lost.getFirst().number() - 1)
                            .equals(cell.record().id())) {
                String names = String.join(", ", lost.stream().map(RecordText::onCell).toList());
                String text =
                        lost.size() <= NAMES_MAX
                                ? say("lost: %s", names)
                                : say("%s lost", grouped(lost.size()));
                SignMeaning meaning =
                        SignMeaning.of(
                                Sign.LOST,
                                Colour.DANGER_TEXT,
                                replica.subject(),
                                new Subject.OfClient(producer.name()));
                notes.add(
                        replica.note(
                                        "never-stored-" + producer.name(),
                                        meaning,
                                        Look.FILLED_PILL,
                                        text)
                                .withTip(text)
                                .before(cell.offset() + 1));
            }
        }
    }

    /// Adds a producer's count of lost records. The note says "in no log" only if all brokers run
    /// and no log holds lost records: a broker that is down or cut off may still have them.
    @Override
    public void ofClient(ClientView client, Notes notes) {
        Produced totals = client.produced();
        if (totals != null && totals.lost() > 0) {
            String count = grouped(totals.lost());
            boolean isInNoLog =
                    notes.explains(Term.LOG)
                            && notes.scene().snapshot().brokersDown() == 0
                            && notes.scene().snapshot().partitionsOfUsers().stream()
                                    .flatMap(each -> each.logs().stream())
                                    .allMatch(log -> log.lost().isEmpty());
            SignMeaning meaning =
                    SignMeaning.of(
                            Sign.LOST, Colour.DANGER_TEXT, new Subject.OfClient(client.name()));
            notes.add(
                    Note.of(
                            "lost-" + client.name(),
                            Look.FILLED_PILL,
                            meaning,
                            say(isInNoLog ? "%s lost: in no log" : "%s lost, unnoticed", count),
                            say("%s lost", count)));
        }
    }
}
