package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Creates the notes on the records of a log: their values, transactions, duplicates and order.
final class RecordRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        List<Cell> cells = replica.cells();
        Notes.runs(cells, cell -> noteForCell(replica, cell, cells, notes))
                .forEach(notes::addAnyway);
        frameReferencedRecords(replica, notes);
        boolean isBrokerNamed =
                notes.scene().stepReferences().stream()
                        .anyMatch(each ->
                                each.sign() == Sign.VALUE
                                        && each.subjects()
                                                .contains(new Subject.OfNode(replica.node())));
        for (Cell cell :
                isBrokerNamed
                        ? replica.all().stream().filter(each -> each.ghost() == null).toList()
                        : cells) {
            RecordRow record = cell.record();
            if (record != null && notes.scene().shows(Sign.VALUE, replica.id(), cell.offset())) {
                notes.add(
                        replica.note(
                                        Sign.VALUE,
                                        Colour.TEXT,
                                        Look.FRAME,
                                        RecordText.withoutFilling(record))
                                .over(cell.offset(), cell.offset() + 1));
            }
        }
    }

    /// Frames the records that a text refers to: on the broker that the text names, or else on the
    /// leader.
    private static void frameReferencedRecords(ShownReplica replica, Notes notes) {
        Note frame =
                replica.note(
                        "named",
                        SignMeaning.of(Sign.RECORDS, Colour.TEXT, replica.subject()),
                        Look.FRAME,
                        "");
        // A text may also mean the records of a follower, or of a former leader.
        List<Cell> cells = replica.all().stream().filter(cell -> cell.ghost() == null).toList();
        List<Reference> all = notes.scene().stepReferences();
        // An explanation of a result replaces the sentence before it, so only its references count.
        boolean isResult = all.stream().anyMatch(Reference::isResult);
        for (Reference each : all) {
            Range offsets = each.offsets();
            boolean isHere =
                    each.subjects().stream().allMatch(frame.meaning()::isAbout)
                            && (replica.standsForPartition()
                                    || each.subjects().stream()
                                            .anyMatch(thing ->
                                                    thing instanceof Subject.OfNode
                                                            || thing instanceof Subject.OfReplica));
            if (each.sign() == Sign.RECORDS
                    && each.isResult() == isResult
                    && offsets != null
                    && isHere
                    && cells.stream().anyMatch(cell -> cell.offset() >= offsets.to() - 1)
                    && (offsets.size() < cells.size() || notes.scene().partitions().size() > 1)) {
                notes.add(frame.over(offsets.from(), offsets.to()));
            }
        }
    }

    private static @Nullable Note noteForCell(
            ShownReplica replica, Cell cell, List<Cell> cells, Notes notes) {
        StageScene scene = notes.scene();
        Note word = scene.allows(Sign.TRANSACTION) ? ofTransaction(replica, cell.part()) : null;
        // Committed records and markers are the normal case, so label them only if a text refers to
        // them.
        if (word != null && (cell.part().isWithheld() || scene.refersTo(word.meaning()))) {
            return word.withTip(cell.part().text());
        }
        RecordId id = id(cell);
        if (id == null) {
            return null;
        }
        if (scene.shows(SignMeaning.of(Sign.OVERTAKEN, Colour.TEXT, replica.subject()))) {
            // Skip the label for duplicates, which would take the space of the labels for the
            // order.
            return overtaken(replica, cell, id, cells);
        }
        // An audit also finds copies outside the visible cells, but its result arrives later.
        RecordFate fate = notes.contents().fate(id);
        long copies =
                Math.max(
                        cells.stream().filter(other -> id.equals(id(other))).count(),
                        fate == null ? 0 : fate.copies());
        if (copies > 1) {
            String text = copies == 2 ? say("stored twice") : say("stored %s times", copies);
            SignMeaning meaning =
                    SignMeaning.of(Sign.TWICE, Colour.WARNING_TEXT, replica.subject());
            return replica.note(
                            "copies",
                            meaning,
                            Look.BAR,
                            text,
                            copies == 2 ? say("twice") : say("%s times", copies))
                    .withTip(text);
        }
        // A pipeline that repeats its work writes a new record with the same content. Equal records
        // can also be intended, so label them only if a text refers to them.
        return scene.shows(Sign.REPEATED, replica.id(), cell.offset())
                        && cells.stream().anyMatch(other -> repeats(cell, other))
                ? replica.note(Sign.REPEATED, Colour.WARNING_TEXT, Look.BAR, say("duplicate"))
                        .withTip(say("duplicate"))
                : null;
    }

    private static boolean repeats(Cell cell, Cell earlier) {
        RecordRow record = cell.record();
        RecordRow first = earlier.record();
        return record != null
                && first != null
                && earlier.offset() < cell.offset()
                && id(earlier) != null
                && RecordText.haveSameContent(record, first);
    }

    private static @Nullable Note ofTransaction(ShownReplica replica, TransactionPart part) {
        return switch (part) {
            case NONE -> null;
            case ABORTED -> replica.note(Sign.ABORTED, Colour.MUTED, Look.BAR, say("aborted"));
            case OPEN ->
                    replica.note(
                            Sign.TRANSACTION,
                            Colour.ACCENT,
                            Look.BAR,
                            say("open transaction"),
                            say("open"));
            case COMMITTED ->
                    replica.note(
                            Sign.TRANSACTION,
                            Colour.GOOD_TEXT,
                            Look.BAR,
                            say("successful transaction"),
                            say("succeeded"));
            case COMMIT_MARKER, ABORT_MARKER ->
                    replica.note(Sign.MARKER, Colour.TEXT, Look.BAR, say("marker"));
        };
    }

    /// The note for a record that is stored out of order with another record of its producer;
    /// otherwise null.
    private static @Nullable Note overtaken(
            ShownReplica replica, Cell cell, RecordId id, List<Cell> cells) {
        for (Cell other : cells) {
            RecordId its = id(other);
            boolean isAhead = cell.offset() < other.offset();
            if (its != null
                    && its.producer().equals(id.producer())
                    && (isAhead ? its.number() < id.number() : its.number() > id.number())) {
                String text = say(isAhead ? "sent later" : "sent earlier");
                return replica.note(
                                Sign.OVERTAKEN,
                                Colour.WARNING_TEXT,
                                Look.BAR,
                                text,
                                say(isAhead ? "later" : "earlier"))
                        .withTip(text);
            }
        }
        return null;
    }

    private static @Nullable RecordId id(Cell cell) {
        RecordRow record = cell.record();
        return record == null || cell.part() == TransactionPart.ABORTED ? null : record.id();
    }
}
