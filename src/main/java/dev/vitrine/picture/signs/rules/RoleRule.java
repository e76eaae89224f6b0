package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Who leads, who follows, and who is in sync.
public record RoleRule(Replication replication) {
    private StageScene scene() {
        return replication.scene();
    }

    private Note note(String id, Look look, SignMeaning meaning, String... forms) {
        return scene().note(id, look, meaning, forms);
    }

    /// A node that is down keeps its role until the controller elects another leader.
    public Note role(NodeView node) {
        PartitionView partition = replication.partition();
        String id = "role-" + partition.id() + "@" + node.id();
        Subject replica = replication.replica(node.id());
        if (partition.leader() == node.id()) {
            Ink hue = node.isUp() ? Ink.hueText(scene().hue(partition.id())) : Ink.DEAD_TEXT;
            return note(id, Look.STRONG, SignMeaning.of(Sign.LEADER, hue, replica), say("leader"));
        }
        // The only replica of a partition has nobody to follow.
        boolean isAlone = partition.isOffline() && partition.replicas().size() == 1;
        return note(
                id,
                Look.QUIET,
                SignMeaning.of(Sign.FOLLOWER, Ink.MUTED, replica),
                say(isAlone ? "no leader" : "follower"));
    }

    /// The colours of the cells tell the roles. A lesson has words for a leader that has followers,
    /// and for what its chapter refers to.
    public boolean hasWord(NodeView node) {
        PartitionView partition = replication.partition();
        if (partition.leader() == node.id()) {
            return scene().options().explains(Term.LEADER)
                    && (partition.replicas().size() > 1 || scene().chapterWants(Sign.LEADER));
        }
        return scene().options().explains(Term.FOLLOWER)
                && (partition.isOffline()
                        || scene().chapterWants(Sign.FOLLOWER)
                        || (node.isUp()
                                && scene().chapterWants(Sign.LEADER, Sign.BARRIER, Sign.ISR)));
    }

    /// The role where it is news: of the leader, of a follower that is out of sync, or as a text
    /// refers to it.
    public Optional<Note> news(NodeView node) {
        Note role = role(node);
        PartitionView partition = replication.partition();
        if (partition.leader() == node.id()) {
            return Optional.of(role)
                    .filter(_ ->
                            hasWord(node)
                                    || (scene().brokers().size() > 1
                                            && scene().options().explains(Term.LEADER)));
        }
        if (replication.thinksItLeads(node.id()) && scene().options().explains(Term.LEADER)) {
            return Optional.of(
                    note(
                            role.id(),
                            Look.STRONG,
                            SignMeaning.of(
                                    Sign.FOLLOWER,
                                    Ink.WARNING_TEXT,
                                    replication.replica(node.id())),
                            say("thinks it is the leader"),
                            say("thinks it leads"),
                            say("old leader")));
        }
        if ((node.isUp() || scene().names(Sign.ISR))
                && !partition.isr().contains(node.id())
                && scene().options().explains(Term.ISR)) {
            return Optional.of(
                    note(
                            role.id(),
                            Look.STRONG,
                            SignMeaning.of(
                                    Sign.FOLLOWER,
                                    Ink.WARNING_TEXT,
                                    replication.replica(node.id())),
                            say("out of sync")));
        }
        return Optional.of(role).filter(_ -> node.isUp() && role.isNamed());
    }

    /// The ISR in a few words. A full one gets words only while a text refers to it.
    public List<Note> ofPartition() {
        PartitionView partition = replication.partition();
        if (partition.isOffline()) {
            return List.of(
                    note(
                            "no-leader-" + partition.id(),
                            Look.STRONG,
                            SignMeaning.of(Sign.NO_LEADER, Ink.DANGER_TEXT, replication.subject()),
                            say("no leader"),
                            say("none")));
        }
        int inSync = partition.isr().size();
        int all = partition.replicas().size();
        List<Subject> about = new ArrayList<>(List.of(replication.subject()));
        partition.isr().forEach(node -> about.add(replication.replica(node)));
        Ink ink =
                replication.hasTooFew()
                        ? Ink.DANGER_TEXT
                        : inSync < all ? Ink.WARNING_TEXT : Ink.MUTED;
        SignMeaning meaning = new SignMeaning(Sign.ISR, about, null, ink);
        boolean isNamed = scene().options().refersTo(meaning);
        boolean isShown =
                isNamed
                        || scene().snapshot().isInDoubt()
                        || (inSync < all
                                && scene().options().explains(Term.ISR)
                                && (scene().chapterWants(Sign.ISR) || scene().names(Sign.ANSWER)));
        return isShown
                ? List.of(
                        note(
                                "isr-" + partition.id(),
                                Look.QUIET,
                                meaning,
                                forms(inSync, all, isNamed)))
                : List.of();
    }

    private String[] forms(int inSync, int all, boolean isNamed) {
        if (scene().snapshot().isInDoubt()) {
            return new String[] {say("ISR not certain"), "?"};
        }
        // Without a majority, nobody can take a dead broker out of the ISR.
        if (scene().lacksMajority() && !scene().options().isLesson()) {
            return new String[] {say("ISR out of date"), say("outdated"), "?"};
        }
        String brief = inSync + "/" + all;
        // The minimum matters once the next failure can stop the writing.
        int minimum = replication.explainsMinimum() ? replication.minimum() : 1;
        return minimum > 1 && (isNamed || inSync <= minimum)
                ? new String[] {
                    replication.inSyncText(), brief + ", " + say("needs %s", minimum), brief
                }
                : new String[] {
                    say("%s of %s in sync", inSync, all), say("%s of %s", inSync, all), brief
                };
    }
}
