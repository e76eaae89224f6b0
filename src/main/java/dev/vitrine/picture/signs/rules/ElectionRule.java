package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.PartitionPast.FormerLeader;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Creates the notes on leader elections: which replicas may lead, how the leader was elected, and
/// which changes wait for a majority of the controllers.
final class ElectionRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        PartitionView partition = replica.partition();
        if (replica.isLeader() && notes.scene().lacksMajority()) {
            withoutMajority(replica, notes);
        }
        if (partition.replicas().size() < 2 || !partition.replicas().contains(replica.node())) {
            return;
        }
        FormerLeader former = partition.past().formerLeader();
        boolean hasJustLed = notes.scene().traces().hasJustLed(replica.node(), replica.id());
        if (!replica.isUp() || hasJustLed) {
            boolean led =
                    hasJustLed
                            || (former != null
                                    && former.node() == replica.node()
                                    && !former.hasRestarted());
            if (led
                    && !replica.isLeader()
                    && !replica.replication().thinksItLeads(replica.node())
                    && notes.scene().partitions().size() > 1) {
                notes.add(
                        replica.note(
                                "was-leader",
                                SignMeaning.of(Sign.TOOK_OVER, Colour.DEAD_TEXT, replica.subject()),
                                Look.QUIET,
                                say("was the leader")));
            }
            return;
        }
        if (notes.scene().episode().isChoosingLeader(replica.id())
                && partition.isr().contains(replica.node())
                && !replica.isLeader()
                && !notes.scene().episode().isAbout(replica.node())) {
            notes.add(
                    replica.note(
                            "candidate",
                            SignMeaning.ofWords(Colour.GOOD_TEXT, replica.subject()),
                            Look.STRONG,
                            say("in sync")));
        }
        if (!replica.replication().awaited().isEmpty()
                && !partition.elr().contains(replica.node())) {
            notes.add(
                    replica.note(
                            Sign.MAY_NOT_LEAD,
                            Colour.WARNING_TEXT,
                            Look.PILL,
                            say("not in sync: cannot lead"),
                            say("cannot lead")));
        }
        if (cameBackEmpty(replica)) {
            notes.addIfReferenced(
                    replica.note(
                            Sign.EMPTY_DISK,
                            Colour.DANGER_TEXT,
                            replica.isLeader() ? Look.FILLED_PILL : Look.PILL,
                            say("came back with an empty disk"),
                            say("came empty")));
        }
        if (replica.isLeader()) {
            ofLeader(replica, former, notes);
        }
    }

    private static void ofLeader(ShownReplica replica, @Nullable FormerLeader former, Notes notes) {
        PartitionView partition = replica.partition();
        StageScene scene = notes.scene();
        if (partition.past().hasUncleanLeader()) {
            notes.add(
                    replica.note(
                            Sign.UNCLEAN_LEADER,
                            Colour.WARNING_TEXT,
                            Look.FILLED_PILL,
                            say("was not in sync when elected"),
                            say("unclean")));
        }
        if (former != null) {
            notes.add(
                    former.hasHandedOver()
                            ? replica.note(
                                    Sign.HANDOVER,
                                    Colour.GOOD_TEXT,
                                    Look.FILLED_PILL,
                                    say("no gap: broker %s handed over first", former.node()),
                                    say("no gap: handed over"),
                                    say("no gap"))
                            : replica.note(
                                    Sign.HANDOVER,
                                    Colour.WARNING_TEXT,
                                    Look.FILLED_PILL,
                                    say("no handover: nobody could write for a while"),
                                    say("after a gap")));
        }
        if (scene.coloursEpochs()
                || scene.shows(SignMeaning.of(Sign.LEADER_EPOCH, Colour.TEXT, replica.subject()))) {
            int epoch = partition.leaderEpoch();
            notes.addAnyway(
                    replica.note(
                            Sign.LEADER_EPOCH,
                            Colour.hueText(Colour.hueOfEpoch(epoch)),
                            Look.FILLED_PILL,
                            say("leads with epoch %s", epoch),
                            say("epoch %s", epoch)));
        }
        boolean tookOver = former != null && !former.hasRestarted() && !scene.isUp(former.node());
        Note note = replica.note(Sign.TOOK_OVER, Colour.TEXT, Look.FILLED_PILL, say("took over"));
        if (scene.traces().hasNewLeader(replica.id())) {
            notes.addAnyway(
                    replica.note(
                            Sign.TOOK_OVER,
                            Colour.ACCENT,
                            Look.FILLED_PILL,
                            say("just took over"),
                            say("took over"),
                            say("new")));
        } else if (tookOver && scene.shows(note.meaning()) && !scene.refersTo(Sign.HANDOVER)) {
            notes.add(note);
        } else if (former != null) {
            notes.addIfReferenced(note);
        }
    }

    private static boolean cameBackEmpty(ShownReplica replica) {
        ReplicaView log = replica.log();
        Range copied = replica.partition().past().caughtUp().get(replica.node());
        return replica.partition().past().wiped().contains(replica.node())
                && log != null
                && (log.logEndOffset() == 0
                        || (copied != null && copied.from() <= log.logStartOffset()));
    }

    private static void withoutMajority(ShownReplica replica, Notes notes) {
        PartitionView partition = replica.partition();
        List<Integer> down =
                partition.isr().stream()
                        .filter(node -> !notes.scene().isUp(node))
                        .sorted()
                        .toList();
        if (!replica.isUp()) {
            notes.add(
                    replica.note(
                            Sign.WAITING_CHANGE,
                            Colour.DANGER_TEXT,
                            Look.FILLED_PILL,
                            say("too few controllers: %s gets no new leader", replica.id()),
                            say("no new leader")));
        } else if (!down.isEmpty() && partition.logEnd() > partition.highWatermark()) {
            int node = down.getFirst();
            notes.add(
                    replica.note(
                            Sign.WAITING_CHANGE,
                            Colour.DANGER_TEXT,
                            Look.FILLED_PILL,
                            say("%s waits for broker %s: still “in sync”", replica.id(), node),
                            say("waits for broker %s", node)));
        } else if (down.isEmpty() && !replica.replication().hasTooFew()) {
            notes.add(
                    replica.note(
                            Sign.WITHOUT_CONTROLLER,
                            Colour.GOOD_TEXT,
                            Look.FILLED_PILL,
                            say("stores new records without a controller"),
                            say("still stores")));
        }
    }
}
