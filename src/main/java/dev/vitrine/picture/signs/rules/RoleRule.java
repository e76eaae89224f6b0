package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Creates the notes on a partition's leader, followers and in-sync replicas.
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
            Colour hue =
                    node.isUp() ? Colour.hueText(scene().hue(partition.id())) : Colour.DEAD_TEXT;
            return note(id, Look.BADGE, SignMeaning.of(Sign.LEADER, hue, replica), say("leader"));
        }
        // The only replica of a partition has nobody to follow.
        boolean isAlone = partition.isOffline() && partition.replicas().size() == 1;
        return note(
                id,
                Look.QUIET,
                SignMeaning.of(Sign.FOLLOWER, Colour.MUTED, replica),
                say(isAlone ? "no leader" : "follower"));
    }

    /// Whether the replica's role gets a label, in addition to the colour of its cells. A lesson
    /// labels a leader that has followers, and the roles that its chapter refers to.
    public boolean hasLabel(NodeView node) {
        PartitionView partition = replication.partition();
        if (partition.leader() == node.id()) {
            return partition.replicas().size() > 1
                    ? scene().allows(Sign.LEADER)
                    : scene().shows(Sign.LEADER);
        }
        return scene().allows(Sign.FOLLOWER)
                && (partition.isOffline()
                        || scene().shows(Sign.FOLLOWER)
                        || (node.isUp() && scene().chapterRefersTo(SignTrait.BRINGS_FOLLOWERS)));
    }

    /// The role's note if it is worth showing: for the leader, a stale leader, a follower that is
    /// out of sync, or a role that a text refers to.
    public Optional<Note> notableRole(NodeView node) {
        Note role = role(node);
        PartitionView partition = replication.partition();
        if (partition.leader() == node.id()) {
            return Optional.of(role)
                    .filter(_ ->
                            hasLabel(node)
                                    || (scene().brokers().size() > 1
                                            && scene().allows(Sign.LEADER)));
        }
        if (replication.thinksItLeads(node.id()) && scene().allows(Sign.LEADER)) {
            return Optional.of(
                    note(
                            role.id(),
                            Look.STRONG,
                            SignMeaning.of(
                                    Sign.FOLLOWER,
                                    Colour.WARNING_TEXT,
                                    replication.replica(node.id())),
                            say("thinks it is the leader"),
                            say("thinks it leads"),
                            say("old leader")));
        }
        if ((node.isUp() || scene().refersTo(Sign.ISR))
                && !partition.isr().contains(node.id())
                && scene().allows(Sign.ISR)) {
            return Optional.of(
                    note(
                            role.id(),
                            Look.STRONG,
                            SignMeaning.of(
                                    Sign.FOLLOWER,
                                    Colour.WARNING_TEXT,
                                    replication.replica(node.id())),
                            say("out of sync")));
        }
        return Optional.of(role).filter(_ -> node.isUp() && role.isReferenced());
    }

    /// The note on the partition's ISR, or on its missing leader. A full ISR usually gets a note
    /// only while a text refers to it.
    public List<Note> ofPartition() {
        PartitionView partition = replication.partition();
        if (partition.isOffline()) {
            return List.of(
                    note(
                            "no-leader-" + partition.id(),
                            Look.STRONG,
                            SignMeaning.of(
                                    Sign.NO_LEADER, Colour.DANGER_TEXT, replication.subject()),
                            say("no leader"),
                            say("none")));
        }
        int inSync = partition.isr().size();
        int all = partition.replicas().size();
        List<Subject> about = new ArrayList<>(List.of(replication.subject()));
        partition.isr().forEach(node -> about.add(replication.replica(node)));
        Colour colour =
                replication.hasTooFew()
                        ? Colour.DANGER_TEXT
                        : inSync < all ? Colour.WARNING_TEXT : Colour.MUTED;
        SignMeaning meaning = SignMeaning.of(Sign.ISR, colour, about);
        boolean isReferenced = scene().refersTo(meaning);
        boolean isShown =
                isReferenced
                        || (scene().episode().isInSyncAgain(partition.id())
                                && scene().allows(Sign.ISR))
                        || scene().snapshot().isInDoubt()
                        || (inSync < all
                                && scene().allows(Sign.ISR)
                                && (scene().shows(Sign.ISR) || scene().refersTo(Sign.ANSWER)));
        return isShown
                ? List.of(
                        note(
                                "isr-" + partition.id(),
                                Look.QUIET,
                                meaning,
                                forms(inSync, all, isReferenced)))
                : List.of();
    }

    private String[] forms(int inSync, int all, boolean isReferenced) {
        if (scene().snapshot().isInDoubt()) {
            return new String[] {say("ISR not certain"), "?"};
        }
        // Without a majority of controllers, a dead broker cannot be removed from the ISR.
        if (scene().lacksMajority() && !scene().has(Feature.PLAIN_WORDS)) {
            return new String[] {say("ISR out of date"), say("outdated"), "?"};
        }
        String brief = inSync + "/" + all;
        // The minimum matters once the next failure can stop writes.
        int minimum = replication.explainsMinimum() ? replication.minimum() : 1;
        return minimum > 1 && (isReferenced || inSync <= minimum)
                ? new String[] {
                    replication.inSyncText(),
                    isReferenced || inSync < minimum
                            ? brief + ", " + say("needs %s", minimum)
                            : say("%s of %s in sync", inSync, all),
                    brief
                }
                : new String[] {
                    say("%s of %s in sync", inSync, all), say("%s of %s", inSync, all), brief
                };
    }
}
