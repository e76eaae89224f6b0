package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.List;
import java.util.stream.Stream;

/// Creates the notes on the progress of followers, on which records are readable, and on the
/// replica list.
final class ReplicationRule implements SignRule {
    /// The number of stopped replicas from which their broker gets one mark for all of them.
    private static final int STOPPED_MANY = 3;

    /// The broker's replicas that have stopped copying and share one mark. Empty if there are only
    /// a few, or if a text refers to a single log.
    private static List<Subject> stoppedTogether(StageScene scene, int node) {
        if (scene.snapshot().diagnostics().obstacles().linkFaults().isEmpty()) {
            return List.of();
        }
        List<Subject> all =
                scene.rowsOn(node).stream()
                        .map(each -> new Replication(scene, each))
                        .filter(each -> each.isStopped(node))
                        .<Subject>map(each -> each.replica(node))
                        .toList();
        return all.size() < STOPPED_MANY || scene.refersToOneLog(Sign.BARRIER) ? List.of() : all;
    }

    @Override
    public void ofBroker(NodeView broker, Notes notes) {
        List<Subject> stopped = stoppedTogether(notes.scene(), broker.id());
        if (!stopped.isEmpty() && notes.explains(Term.FOLLOWER)) {
            notes.add(
                    Note.of(
                            "copying-stopped-" + broker.id(),
                            Look.FILLED_PILL,
                            SignMeaning.of(
                                    Sign.BARRIER,
                                    Colour.WARNING_TEXT,
                                    Stream.concat(
                                                    Stream.of(new Subject.OfNode(broker.id())),
                                                    stopped.stream())
                                            .toList()),
                            say("copying stopped"),
                            say("no copying")));
        }
    }

    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        ReplicaView log = replica.log();
        Replication replication = replica.replication();
        PartitionView partition = replica.partition();
        if (replication.isStopped(replica.node())
                && notes.explains(Term.FOLLOWER)
                && stoppedTogether(notes.scene(), replica.node()).isEmpty()) {
            notes.add(
                    replica.note(
                            Sign.BARRIER,
                            Colour.WARNING_TEXT,
                            Look.FILLED_PILL,
                            say("copying stopped"),
                            say("no copying")));
        }
        if (replica.isUp()
                && !notes.scene().snapshot().throttling().of(partition, replica.node()).isEmpty()) {
            notes.add(
                    replica.note(
                            Sign.THROTTLED,
                            Colour.WARNING_TEXT,
                            Look.FILLED_PILL,
                            say("copies slowly: throttled"),
                            say("throttled")));
        }
        if (notes.scene().refersTo(Sign.COPY_LINE)
                && replication.followers().contains(replica.node())) {
            notes.addIfReferenced(
                    replica.note(
                            Sign.COPY_LINE,
                            Colour.hueText(notes.scene().hue(replica.id())),
                            Look.PILL,
                            say("copies from broker %s", partition.leader()),
                            say("copies")));
        }
        placeInList(replica, notes);
        if (log == null) {
            return;
        }
        Range missing = replication.missing(log);
        if (missing.size() > 0) {
            notes.add(
                    replica.note(
                                    Sign.BEHIND,
                                    Colour.WARNING_TEXT,
                                    Look.STRONG,
                                    say("%s behind", grouped(missing.size())))
                            .after(missing));
        }
        if (replica.isLeader() && replica.isUp()) {
            frame(
                    replica,
                    notes,
                    Sign.COMMITTED_RECORDS,
                    Colour.GOOD_TEXT,
                    new Range(log.logStartOffset(), log.highWatermark()),
                    say("can be read"),
                    say("readable"));
            frame(
                    replica,
                    notes,
                    Sign.UNCOMMITTED_RECORDS,
                    Colour.WARNING_TEXT,
                    new Range(log.highWatermark(), log.logEndOffset()),
                    say("written, but nobody can read yet"),
                    say("not readable"));
        }
        Range copied = partition.past().caughtUp().get(replica.node());
        if (copied != null
                && copied.to() <= log.logEndOffset()
                && partition.isr().contains(replica.node())) {
            frame(
                    replica,
                    notes,
                    Sign.CAUGHT_UP,
                    Colour.GOOD_TEXT,
                    copied,
                    say("copied: in sync again"),
                    say("copied"));
        }
    }

    private static void frame(
            ShownReplica replica,
            Notes notes,
            Sign sign,
            Colour colour,
            Range offsets,
            String... forms) {
        if (offsets.size() > 0) {
            notes.add(
                    replica.note(sign, colour, Look.FRAME, forms)
                            .over(offsets.from(), offsets.to()));
        }
    }

    private static void placeInList(ShownReplica replica, Notes notes) {
        PartitionView partition = replica.partition();
        StageScene scene = notes.scene();
        SignMeaning listed = SignMeaning.of(Sign.REPLICA_LIST, Colour.ACCENT, replica.subject());
        if (notes.explains(Term.REASSIGNMENT) && partition.adding().contains(replica.node())) {
            notes.addAnyway(replica.note("arriving", listed, Look.FILLED_PILL, say("arriving")));
        }
        if (notes.explains(Term.REASSIGNMENT) && partition.removing().contains(replica.node())) {
            notes.addAnyway(replica.note("leaving", listed, Look.PILL, say("leaving")));
        }
        boolean isAboutOrder =
                !scene.has(Feature.UNNAMED_SIGNS)
                        ? scene.refersTo(listed) && !replica.replication().hasRacks()
                        : scene.has(Feature.SIGNS_AT_EACH_LOG) && scene.partitions().size() == 1;
        if (partition.preferredLeader() == replica.node()
                && partition.replicas().size() > 1
                && notes.explains(Term.PREFERRED_LEADER)
                && isAboutOrder) {
            notes.addAnyway(
                    replica.note(
                            "preferred",
                            listed,
                            Look.PILL,
                            say("preferred leader"),
                            say("preferred")));
        }
    }
}
