package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.PartitionPast.FormerLeader;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.theme.Ink;

import java.util.ArrayList;
import java.util.List;

/// The words for a broker's header about who may lead the only partition, and how its leader came
/// to lead.
record ElectionWords(Replication replication, int node) {
    /// @param brief for a header without room for the text
    record Word(Sign sign, String text, String brief, Ink ink, boolean isFilled) {}

    /// The most important first.
    List<Word> all() {
        PartitionView partition = replication.partition();
        StageContent content = replication.content();
        List<Word> words = new ArrayList<>();
        if (!content.isUp(node) || !partition.replicas().contains(node)) {
            return words;
        }
        boolean leads = partition.leader() == node;
        if (!replication.awaited().isEmpty()
                && !partition.elr().contains(node)
                && content.options().explains(Term.ISR)) {
            words.add(
                    new Word(
                            Sign.MAY_NOT_LEAD,
                            say("not in sync: cannot lead"),
                            say("cannot lead"),
                            Ink.WARNING_TEXT,
                            false));
        }
        if (leads
                && partition.past().hasUncleanLeader()
                && replication.isNamed(Sign.UNCLEAN_LEADER, node)) {
            String text = say("elected although not in sync");
            words.add(new Word(Sign.UNCLEAN_LEADER, text, say("unclean"), Ink.WARNING_TEXT, true));
        }
        FormerLeader former = partition.past().formerLeader();
        if (leads && former != null && replication.isNamed(Sign.HANDOVER, node)) {
            words.add(handover(former));
        }
        if (cameBackEmpty() && replication.isNamed(Sign.EMPTY_DISK, node)) {
            String text = say("came back with an empty disk");
            words.add(new Word(Sign.EMPTY_DISK, text, say("came empty"), Ink.DANGER_TEXT, leads));
        }
        if (leads && content.options().coloursEpochs()) {
            int epoch = partition.leaderEpoch();
            Ink ink = Ink.hueText(Ink.hueOfEpoch(epoch));
            words.add(
                    new Word(
                            Sign.LEADER_EPOCH,
                            say("leads with epoch %s", epoch),
                            say("epoch %s", epoch),
                            ink,
                            true));
        }
        return words;
    }

    private static Word handover(FormerLeader former) {
        if (former.hasHandedOver()) {
            String text = say("no gap: broker %s handed over first", former.node());
            return new Word(Sign.HANDOVER, text, say("no gap"), Ink.GOOD_TEXT, true);
        }
        String text = say("no handover: nobody could write for a while");
        return new Word(Sign.HANDOVER, text, say("after a gap"), Ink.DANGER_TEXT, true);
    }

    private boolean cameBackEmpty() {
        PartitionView partition = replication.partition();
        ReplicaView log = partition.log(node);
        Range copied = partition.past().caughtUp().get(node);
        return partition.past().wiped().contains(node)
                && log != null
                && (log.logEndOffset() == 0
                        || (copied != null && copied.from() <= log.logStartOffset()));
    }
}
