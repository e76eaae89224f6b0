package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Delivery;
import dev.vitrine.projection.snapshot.Delivery.Attempt;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.theme.Ink;

import java.util.ArrayList;
import java.util.List;

/// Draws the usual answer where it arrives, beside the producer's card: "stored", "no answer yet",
/// or with acks=0 "wants no answer". It stays until the next send. A producer with a rate has none,
/// because it would flicker.
final class AnswerNote {
    private static final double AIR = 2;

    /// Between the line and the words.
    private static final double CLEAR = 6;

    private AnswerNote() {}

    /// @param taken the places of other signs; gets that of this one
    static void draw(
            DrawingBuilder drawing,
            StageContent content,
            ClientView producer,
            LinkLines lines,
            List<Box> taken) {
        Delivery delivery = producer.delivery();
        Produced totals = producer.produced();
        List<Shape.Wire> wires = lines.ofProducer(producer.name());
        if (totals == null || wires.isEmpty() || producer.settings().containsKey("rate")) {
            return;
        }
        long lingering = delivery.batching().lingeringRecords();
        boolean waits = totals.pending() > lingering;
        if (!waits && lingering > 0) {
            // The last answer was for other records.
            return;
        }
        Delivery.Result wanted = waits ? Delivery.Result.WAITING : Delivery.Result.STORED;
        List<Subject> about = new ArrayList<>();
        for (Attempt each : delivery.attempts()) {
            if (each.result() == wanted) {
                each.partitions().stream()
                        .filter(id -> stillLeads(content, each.node(), id))
                        .map(id -> new Subject.OfReplica(id.topic(), id.partition(), each.node()))
                        .forEach(about::add);
            }
        }
        boolean getsNone = producer.asksForNoAnswer();
        if (getsNone ? totals.sent() == 0 : (about.isEmpty() || (!waits && delivery.hasFailed()))) {
            return;
        }
        about.add(new Subject.OfClient(producer.name()));
        Shape.Wire first = wires.getFirst();
        boolean isStored = !waits && !getsNone;
        if (isStored
                && wouldBeRefused(content, producer)
                && !content.options().refersTo(Sign.ANSWER, about.getLast())) {
            return;
        }
        String text =
                getsNone ? say("wants no answer") : waits ? say("no answer yet") : say("stored");
        double room = lines.leftGap() - 2 * AIR;
        WrappedPill pill = WrappedPill.of(drawing, text, room);
        if (isStored && !pill.isShown()) {
            pill = WrappedPill.of(drawing, say("OK"), room);
        }
        double fall = wires.stream().mapToDouble(wire -> wire.y2() - wire.y1()).sum();
        Box above = pill.at(first.x1() + AIR, first.y1() - CLEAR - pill.height());
        Box below = pill.at(first.x1() + AIR, first.y1() + CLEAR);
        List<Box> places = fall > CLEAR ? List.of(above, below) : List.of(below, above);
        List<Box> tried = new ArrayList<>(places);
        tried.removeIf(box -> coversWire(box, content, lines));
        if (waits || content.options().refersTo(Sign.ANSWER, about.getLast())) {
            tried.addAll(places);
        }
        for (Box box : tried) {
            if (pill.isShown() && box.y() >= 0 && taken.stream().noneMatch(box::overlaps)) {
                Ink ink = getsNone ? Ink.MUTED : waits ? Ink.WARNING_TEXT : Ink.GOOD_TEXT;
                pill.draw(drawing, box, ink, isStored);
                SignMeaning meaning = new SignMeaning(Sign.ANSWER, List.copyOf(about), null, ink);
                drawing.sign("answer-" + producer.name(), text, box, meaning);
                taken.add(box);
                return;
            }
        }
    }

    /// Beside too few in-sync replicas an old "stored" would look like the answer of now.
    private static boolean wouldBeRefused(StageContent content, ClientView producer) {
        return !"1".equals(producer.settings().get("acks"))
                && content.partitions().stream()
                        .filter(each -> each.id().topic().equals(producer.topic()))
                        .anyMatch(each -> new Replication(content, each).hasTooFew());
    }

    /// The line goes to the leader, so it must not show the answer of another broker.
    private static boolean stillLeads(StageContent content, int node, TopicPartition id) {
        PartitionView partition = content.snapshot().partition(id.topic(), id.partition());
        return partition != null && partition.leader() == node;
    }

    private static boolean coversWire(Box box, StageContent content, LinkLines lines) {
        return content.left().stream()
                .flatMap(client -> lines.ofProducer(client.name()).stream())
                .anyMatch(wire -> wire.reaches(box.inset(AIR)));
    }
}
