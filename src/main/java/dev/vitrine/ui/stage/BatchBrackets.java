package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.log.StoredBatch;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.BatchSettings;
import dev.vitrine.workload.RecordId;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Draws a bracket below each stored batch that a text refers to. Once idempotence is explained it
/// has the sequence numbers, and words after the last cell say what they did to a repeat. Where
/// batches are the subject, each has a bracket, with the number of its records or its size.
///
/// @param cells those of the log, without truncated ones
record BatchBrackets(SignLines lines, StageContent content, List<Cell> cells) {
    private static final double HOOK = 5;

    /// Keeps the brackets of neighbours apart.
    private static final double INSET = 2;

    /// From the last cell to the words after it.
    private static final double AIR = 12;

    void draw(Box line) {
        BatchSigns signs = new BatchSigns(content);
        if (signs.areTheSubject()) {
            boolean showsBytes = signs.showsBytes();
            for (StoredBatch batch : StoredBatch.of(cells)) {
                draw(line, batch, showsBytes ? List.of() : counts(batch));
            }
            return;
        }
        if (content.options().references().stream().noneMatch(each -> each.sign() == Sign.BATCH)) {
            return;
        }
        List<StoredBatch> batches = StoredBatch.of(cells).stream().filter(this::isWanted).toList();
        batches.forEach(batch -> draw(line, batch, texts(batch)));
        if (!batches.isEmpty()
                && batches.getLast().to() == lines.log().row().log().logEndOffset()
                && content.options().explains(Term.IDEMPOTENCE)) {
            repeat(batches.getLast());
        }
    }

    /// The longest first.
    private List<String> counts(StoredBatch batch) {
        String records = grouped(batch.records());
        if (isWanted(batch) && wasFull(batch)) {
            return List.of(say("full batch: left at once"), say("full batch"), say("batch"));
        }
        // Below fewer cells a bare number would look wrong.
        String least = batch.records() == batch.to() - batch.from() ? records : "…";
        return List.of(
                say("one batch of %s", records), say("batch of %s", records), say("batch"), least);
    }

    /// Whether a further record came, for which the batch had no room.
    private boolean wasFull(StoredBatch batch) {
        RecordId id = record(batch.from()).id();
        ClientView producer = id == null ? null : content.snapshot().client(id.producer());
        if (producer == null || batch.records() < 2 || batch.isCompressed()) {
            return false;
        }
        boolean hasNext =
                batch.to() < lines.log().row().log().logEndOffset()
                        || producer.delivery().batching().lingeringRecords() > 0;
        return hasNext
                && batch.plainBytes() + batch.size().recordBytes()
                        > new BatchSettings(producer.settings()).size();
    }

    private boolean isWanted(StoredBatch batch) {
        SignMeaning meaning = meaning(batch, Ink.TEXT);
        for (Reference each : content.options().references()) {
            Range offsets = each.offsets();
            if (each.sign() == Sign.BATCH
                    && each.subjects().stream().allMatch(meaning::isAbout)
                    && (offsets == null || offsets.overlaps(new Range(batch.from(), batch.to())))) {
                return true;
            }
        }
        return false;
    }

    private SignMeaning meaning(StoredBatch batch, Ink ink) {
        RecordId id = record(batch.from()).id();
        List<Subject> about = new ArrayList<>(List.of(lines.replica()));
        if (id != null) {
            about.add(new Subject.OfClient(id.producer()));
        }
        return new SignMeaning(Sign.BATCH, List.copyOf(about), null, ink)
                .at(batch.from(), batch.to());
    }

    /// Of a cell that belongs to a batch.
    private RecordRow record(long offset) {
        return cells.stream()
                .filter(cell -> cell.offset() == offset)
                .map(cell -> Objects.requireNonNull(cell.record()))
                .findFirst()
                .orElseThrow();
    }

    /// `4`, or `0–1`; empty for a batch without numbers.
    private String numbers(StoredBatch batch) {
        int first = Objects.requireNonNull(record(batch.from()).place()).sequence();
        int last = Objects.requireNonNull(record(batch.to() - 1).place()).sequence();
        return first < 0
                ? ""
                : first == last ? grouped(first) : grouped(first) + "–" + grouped(last);
    }

    /// The longest first.
    private List<String> texts(StoredBatch batch) {
        if (!content.options().explains(Term.IDEMPOTENCE) || !isNumberingTheSubject()) {
            RecordId id = record(batch.from()).id();
            return id != null && hasSeveralProducers()
                    ? List.of(say("batch from %s", TurnControl.nameOf(id.producer())), say("batch"))
                    : List.of(say("one batch"), say("batch"));
        }
        String numbers = numbers(batch);
        return numbers.isEmpty()
                ? List.of(say("batch, no number"), say("no number"), "–")
                : List.of(say("batch no. %s", numbers), say("no. %s", numbers), numbers);
    }

    private boolean hasSeveralProducers() {
        String topic = lines.log().row().log().id().topic();
        return content.left().stream().filter(each -> each.topics().contains(topic)).count() > 1;
    }

    /// Numbers are the default. They tell something only beside a producer that has none.
    private boolean isNumberingTheSubject() {
        return content.snapshot().clients().stream()
                .anyMatch(each -> "off".equals(each.settings().get("idempotence")));
    }

    /// @param texts the longest first; none for the bar of its size
    private void draw(Box line, StoredBatch batch, List<String> texts) {
        DrawingBuilder drawing = lines.drawing();
        Box cellsOfIt = lines.at(line, batch.from(), batch.to());
        Box span = SignLines.in(line, cellsOfIt.x() + INSET, cellsOfIt.width() - 2 * INSET);
        if (!lines.take(span)) {
            return;
        }
        Ink ink = Ink.hueText(content.hue(lines.log().row().log().id()));
        double y = span.y();
        drawing.add(StoredBatch.bracket(span.x(), span.right(), y, HOOK, Tint.of(ink)));
        if (texts.isEmpty()) {
            new BatchBytes(lines, batch, ink).draw(span, meaning(batch, ink).about());
        }
        // Where each batch has a bracket, the words of neighbours must not run together.
        double room = cellsOfIt.width() - (new BatchSigns(content).areTheSubject() ? AIR : 0);
        texts.stream()
                .filter(text -> drawing.width(text, TextStyle.STRONG) <= room)
                .findFirst()
                .ifPresent(text ->
                        drawing.labelCentred(
                                span.centreX(),
                                span.centreY() + 1,
                                text,
                                TextStyle.STRONG,
                                Tint.of(ink),
                                lines.track().on()));
        Box box = span.union(lines.track().cell(batch.from()));
        drawing.sign(
                lines.log().row().id("batch") + "-" + batch.from(),
                texts.isEmpty() ? say("one batch") : texts.getFirst(),
                box,
                meaning(batch, ink));
    }

    /// Says what became of the last batch, if it came a second time.
    private void repeat(StoredBatch batch) {
        String numbers = numbers(batch);
        RecordRow first = record(batch.from());
        List<RecordRow> same =
                cells.stream()
                        .filter(cell -> cell.offset() < batch.from())
                        .map(Cell::record)
                        .filter(each -> each != null && RecordText.saySame(each, first))
                        .toList();
        if (cameAgain(batch)) {
            write(batch, say("no. %s came again: not stored again", numbers), Ink.GOOD_TEXT);
        } else if (numbers.isEmpty()) {
            if (first.id() != null
                    && same.stream().anyMatch(each -> Objects.equals(each.id(), first.id()))) {
                write(batch, say("no number: stored again"), Ink.WARNING_TEXT);
            }
        } else if (!same.isEmpty() && isNumberingTheSubject()) {
            write(
                    batch,
                    say("the program sent it again: new number, stored again"),
                    Ink.WARNING_TEXT);
        }
    }

    private boolean cameAgain(StoredBatch batch) {
        ReplicaView log = lines.log().row().log();
        return content.left().stream()
                .flatMap(each -> each.delivery().attempts().stream())
                .anyMatch(each ->
                        each.node() == log.node()
                                && each.partitions().contains(log.id())
                                && each.storedAt() == batch.first());
    }

    private void write(StoredBatch batch, String text, Ink ink) {
        Box last = lines.track().cell(batch.to() - 1);
        double x = last.right() + AIR;
        WrappedPill pill = WrappedPill.of(lines.drawing(), text, lines.track().box().right() - x);
        if (pill.isShown() && pill.height() <= last.height() + AIR) {
            Box box = pill.at(x, last.centreY() - pill.height() / 2);
            pill.draw(lines.drawing(), box, ink, true);
            lines.drawing()
                    .sign(lines.log().row().id("batch-again"), text, box, meaning(batch, ink));
        }
    }
}
