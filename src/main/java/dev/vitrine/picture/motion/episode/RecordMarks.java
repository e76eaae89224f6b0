package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Draws a frame around a followed record in each log that has it, and says while consumers must
/// wait for it.
record RecordMarks(
        MarkShapes shapes,
        Parties parties,
        PhaseDetail.OfRecord record,
        ShownPhase shown,
        DrawingInput input) {
    /// From a log to the lane of its messages, and from the record to the words above it.
    private static final double BELOW = 28;

    private static final double ABOVE = 16;

    /// The room of the leader's badge, which stands above the beginning of its log.
    private static final double BADGE = 56;

    /// The right part of a cell, at which its messages end. The offset stands below the middle.
    private static final double END = 14;

    /// From a chosen log to its frame, which leaves the badge of the leader whole.
    private static final double AROUND = 4;

    /// The messages of the record end at its cells, or at the logs that lack it, if these stand
    /// side by side.
    Stations stations(Stations ofBrokers) {
        Map<Integer, Box> logs = new TreeMap<>();
        for (DrawnElement each : parties.elements()) {
            if (each.role() == DrawnElement.Role.REPLICA && nodeOf(each) >= 0) {
                logs.put(nodeOf(each), each.bounds());
            }
        }
        boolean hasAll =
                shown.turn().arrows().stream().allMatch(each -> each.kind() != Arrow.Kind.COMMIT);
        if (logs.isEmpty() || !ofBrokers.isBelow() || (!hasAll && !ofBrokers.cards().isEmpty())) {
            return ofBrokers;
        }
        double lane = Box.union(List.copyOf(logs.values())).bottom() + BELOW;
        for (DrawnElement each : parties.elements()) {
            if (isRecord(each)) {
                Box cell = each.bounds();
                logs.put(nodeOf(each), new Box(cell.right() - END, cell.y(), END, cell.height()));
            }
        }
        return new Stations(logs, true, lane);
    }

    /// The node of an element in a log of the record's partition; otherwise -1.
    private int nodeOf(DrawnElement element) {
        return element.subject() instanceof Subject.OfReplica(String topic, int number, int node)
                        && new TopicPartition(topic, number).equals(record.id())
                ? node
                : -1;
    }

    private boolean isRecord(DrawnElement element) {
        return element.role() == DrawnElement.Role.RECORD
                && nodeOf(element) >= 0
                && switch (element.value()) {
                    case SignMeaning meaning ->
                            meaning.offsets() != null
                                    && meaning.offsets().contains(record.offset());
                    case RecordLink link -> link.place().offset() == record.offset();
                    case null, default -> false;
                };
    }

    void draw() {
        PartitionView partition = input.snapshot().partition(record.id());
        Optional<Box> log =
                partition == null
                        ? Optional.empty()
                        : parties.cardOf(
                                new Subject.OfReplica(
                                        record.id().topic(),
                                        record.id().partition(),
                                        partition.leader()));
        if (shown.step() == Step.RECORD_GETS_PARTITION) {
            shown.phase()
                    .actors()
                    .forEach(producer ->
                            parties.cardOf(producer)
                                    .ifPresent(card -> shapes.frame(card, Colour.ACCENT)));
            log.ifPresent(this::drawChoice);
        }
        for (DrawnElement each : parties.elements()) {
            if (isRecord(each)) {
                shapes.frame(each.bounds(), Colour.ACCENT);
                if (partition != null
                        && partition.leader() == nodeOf(each)
                        && partition.replicas().size() > 1
                        && waitsForCopies()) {
                    log.ifPresent(it ->
                            drawWait(
                                    it,
                                    each.bounds(),
                                    partition.highWatermark() > record.offset()));
                }
            }
        }
    }

    private void drawChoice(Box log) {
        shapes.frame(log.inset(-AROUND), Colour.ACCENT);
        if (record.keyFit() == PhaseDetail.KeyFit.FITS && record.partitions() > 1) {
            String text = say("key “%s” gives %s", record.key(), record.id());
            shapes.pill(
                    "choice",
                    shapes.take(new Point(log.centreX(), log.bottom() + BELOW), text),
                    text,
                    Colour.ACCENT);
        }
    }

    private void drawWait(Box log, Box cell, boolean isReadable) {
        String text = isReadable ? say("all have it: readable") : say("not readable yet");
        Point above = new Point(cell.centreX(), cell.y() - ABOVE);
        double xMin = log.x() + BADGE + shapes.pillAt(above, text).width() / 2;
        shapes.pill(
                "readable",
                shapes.take(new Point(Math.max(above.x(), xMin), above.y()), text),
                text,
                isReadable ? Colour.GOOD_TEXT : Colour.WARNING_TEXT);
    }

    private boolean waitsForCopies() {
        return shown.step() == Step.RECORD_IS_APPENDED
                || shown.step() == Step.RECORD_IS_COPIED
                || shown.step() == Step.RECORD_IS_ACKNOWLEDGED;
    }
}
