package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Delivery.Attempt;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Creates the note on a produce request that met no obstacle: "stored", "no answer yet", or with
/// acks=0 "wants no answer". A producer with a rate gets no such note, because it would flicker.
public final class UsualAnswer {
    private UsualAnswer() {}

    /// A chapter with references shows "stored" only while a text refers to it.
    public static Optional<Note> of(StageScene scene, ClientView producer) {
        Delivery delivery = producer.delivery();
        Produced totals = producer.produced();

        if (totals == null || producer.settings().containsKey("rate")) {
            return Optional.empty();
        }
        long lingering = delivery.batching().lingeringRecords();
        boolean waits = totals.pending() > lingering;
        if (!waits && lingering > 0) {
            // The last answer was for other records.
            return Optional.empty();
        }
        Delivery.Result wanted = waits ? Delivery.Result.WAITING : Delivery.Result.STORED;
        List<Subject> about = new ArrayList<>();
        for (Attempt each : delivery.attempts()) {
            if (each.result() == wanted) {
                each.partitions().stream()
                        .filter(id -> stillLeads(scene, each.node(), id))
                        .map(id -> new Subject.OfReplica(id.topic(), id.partition(), each.node()))
                        .forEach(about::add);
            }
        }
        boolean getsNone = producer.asksForNoAnswer();
        if (getsNone ? totals.sent() == 0 : (about.isEmpty() || (!waits && delivery.hasFailed()))) {
            return Optional.empty();
        }
        about.add(new Subject.OfClient(producer.name()));

        boolean isStored = !waits && !getsNone;
        if (isStored
                && wouldBeRefused(scene, producer)
                && !scene.refersTo(Sign.ANSWER, about.getLast())) {
            return Optional.empty();
        }
        String text =
                getsNone ? say("wants no answer") : waits ? say("no answer yet") : say("stored");
        Colour colour = getsNone ? Colour.MUTED : waits ? Colour.WARNING_TEXT : Colour.GOOD_TEXT;
        Note note =
                Note.of(
                        "answer-" + producer.name(),
                        isStored ? Note.Look.FILLED_PILL : Note.Look.PILL,
                        SignMeaning.of(Sign.ANSWER, colour, List.copyOf(about)),
                        text,
                        isStored ? say("OK") : text);
        return Optional.of(scene.marked(note))
                .filter(it ->
                        (waits || it.isReferenced() || scene.has(Feature.UNNAMED_SIGNS))
                                && !scene.isOnItsWay(producer.name()));
    }

    /// Whether too few replicas are in sync for the producer's next write. An old "stored" would
    /// then look like the current answer.
    private static boolean wouldBeRefused(StageScene scene, ClientView producer) {
        return !"1".equals(producer.settings().get("acks"))
                && scene.partitions().stream()
                        .filter(each -> each.id().topic().equals(producer.topic()))
                        .anyMatch(each -> new Replication(scene, each).hasTooFew());
    }

    /// The wire leads to the current leader, so it must not show the answer of another broker.
    private static boolean stillLeads(StageScene scene, int node, TopicPartition id) {
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        return partition != null && partition.leader() == node;
    }
}
