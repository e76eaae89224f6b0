package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.logs.StoredBatch;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates a bracket for each stored batch that a text refers to. Once the lesson has explained
/// idempotence, the bracket can show the sequence numbers, and a note says whether a resent batch
/// was stored again. Where batches are the theme, each batch gets a bracket with its record count.
final class BatchRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        BatchSigns signs = new BatchSigns(notes.scene());
        boolean areTheSubject = signs.isLessonAboutBatches();
        // When batch sizes are shown, their bars occupy the line.
        if (areTheSubject ? signs.showsBytes() : !notes.scene().refersTo(Sign.BATCH)) {
            return;
        }
        for (StoredBatch stored : StoredBatch.of(replica.cells())) {
            Batch batch = new Batch(replica, stored, notes.scene());
            if (areTheSubject) {
                notes.add(batch.counted());
            } else if (batch.isReferenced()) {
                notes.add(batch.numbered());
                if (stored.to() == replica.partition().logEnd()
                        && notes.explains(Term.IDEMPOTENCE)) {
                    batch.repeat().ifPresent(notes::add);
                }
            }
        }
    }

    private record Batch(ShownReplica replica, StoredBatch stored, StageScene scene) {
        private RecordRow record(long offset) {
            return replica.cells().stream()
                    .filter(cell -> cell.offset() == offset)
                    .map(cell -> Objects.requireNonNull(cell.record()))
                    .findFirst()
                    .orElseThrow();
        }

        private @Nullable ClientView producer() {
            RecordId id = record(stored.from()).id();
            return id == null ? null : scene.snapshot().client(id.producer());
        }

        private SignMeaning meaning(Colour colour) {
            List<Subject> about = new ArrayList<>(List.of(replica.subject()));
            Stream.ofNullable(producer()).forEach(it -> about.add(new Subject.OfClient(it.name())));
            return SignMeaning.of(Sign.BATCH, colour, about).at(stored.from(), stored.to());
        }

        boolean isReferenced() {
            return scene.refersTo(meaning(Colour.TEXT));
        }

        private Note bracket(String... forms) {
            // The row may begin in the middle of the batch.
            boolean beginsEarlier =
                    stored.from() == replica.cells().getFirst().offset() && isPart();
            return replica.note(
                            "batch",
                            meaning(Colour.hueText(scene.hue(replica.id()))),
                            Look.BRACKET,
                            forms)
                    .over(beginsEarlier ? stored.first() : stored.from(), stored.to());
        }

        private boolean isPart() {
            return stored.records() > stored.to() - stored.from();
        }

        Note counted() {
            if (isReferenced() && wasFull()) {
                return bracket(say("full batch: left at once"), say("full batch"), say("batch"));
            }
            String records = grouped(stored.records());
            if (isPart()) {
                return bracket(
                        say("part of a batch of %s", records), say("batch of %s", records), "…");
            }
            return bracket(
                    say("one batch of %s", records),
                    say("batch of %s", records),
                    say("batch"),
                    records);
        }

        /// Whether the batch was sent because a further record would have exceeded the producer's
        /// batch size.
        private boolean wasFull() {
            ClientView producer = producer();
            if (producer == null || stored.records() < 2 || stored.isCompressed()) {
                return false;
            }
            boolean hasNext =
                    stored.to() < replica.partition().logEnd()
                            || producer.delivery().batching().lingeringRecords() > 0;
            return hasNext
                    && stored.plainBytes() + stored.size().recordBytes()
                            > new BatchSettings(producer.settings()).size();
        }

        Note numbered() {
            ClientView producer = producer();
            if (!scene.has(Feature.IDEMPOTENCE_WORDS) || !isNumberingTheSubject()) {
                boolean isOneOfSeveral =
                        scene.left().stream()
                                        .filter(each ->
                                                each.topics().contains(replica.id().topic()))
                                        .count()
                                > 1;
                return bracket(
                        producer != null && isOneOfSeveral
                                ? say("batch from %s", scene.nameOf(producer.name()))
                                : say("one batch"),
                        say("batch"));
            }
            String numbers = numbers();
            return numbers.isEmpty()
                    ? bracket(say("batch, no number"), say("no number"), say("none"))
                    : bracket(say("batch no. %s", numbers), say("no. %s", numbers), numbers);
        }

        /// The batch's sequence numbers: `4`, or `0–1`; empty if it has none.
        private String numbers() {
            int first = Objects.requireNonNull(record(stored.from()).place()).sequence();
            int last = Objects.requireNonNull(record(stored.to() - 1).place()).sequence();
            return first < 0
                    ? ""
                    : first == last ? grouped(first) : grouped(first) + "–" + grouped(last);
        }

        /// Whether any producer has idempotence off. Sequence numbers are the default, so they are
        /// worth showing only in contrast to such a producer.
        private boolean isNumberingTheSubject() {
            return scene.snapshot().clients().stream()
                    .anyMatch(each -> "off".equals(each.settings().get("idempotence")));
        }

        /// A note on whether the batch was stored again when it arrived a second time; empty if it
        /// is no repeat.
        Optional<Note> repeat() {
            RecordRow first = record(stored.from());
            List<RecordRow> same =
                    replica.cells().stream()
                            .filter(cell -> cell.offset() < stored.from())
                            .flatMap(cell -> Stream.ofNullable(cell.record()))
                            .filter(each -> RecordText.haveSameContent(each, first))
                            .toList();
            boolean cameAgain =
                    scene.left().stream()
                            .flatMap(each -> each.delivery().attempts().stream())
                            .anyMatch(each ->
                                    each.node() == replica.node()
                                            && each.partitions().contains(replica.id())
                                            && each.storedAt() == stored.first());
            if (cameAgain) {
                return after(
                        Colour.GOOD_TEXT,
                        say("no. %s came again: not stored again", numbers()),
                        say("not stored again"));
            } else if (numbers().isEmpty()) {
                return first.id() != null
                                && same.stream()
                                        .anyMatch(each -> Objects.equals(each.id(), first.id()))
                        ? after(Colour.WARNING_TEXT, say("no number: stored again"))
                        : Optional.empty();
            }
            return !same.isEmpty() && isNumberingTheSubject()
                    ? after(
                            Colour.WARNING_TEXT,
                            say("the program sent it again: new number, stored again"),
                            say("new number: stored again"))
                    : Optional.empty();
        }

        private Optional<Note> after(Colour colour, String... forms) {
            return Optional.of(
                    replica.note("batch-again", meaning(colour), Look.FILLED_PILL, forms)
                            .after(new Range(stored.from(), stored.to())));
        }
    }
}
