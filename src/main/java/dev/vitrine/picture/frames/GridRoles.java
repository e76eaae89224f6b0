package dev.vitrine.picture.frames;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;

/// The words for what the cards show with frames, badges and lines: the ISR, the roles and the high
/// watermark. A usual state gets words only while a text refers to it.
record GridRoles(Replication replication) {
    private StageContent content() {
        return replication.content();
    }

    private Note note(String id, Look look, SignMeaning meaning, String... forms) {
        return content().marked(Note.of(id, look, meaning, forms));
    }

    /// The ISR is said once for a row.
    List<Note> ofPartition() {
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
        Note isr =
                note(
                        "isr-" + partition.id(),
                        Look.QUIET,
                        new SignMeaning(Sign.ISR, about, null, ink),
                        // Without a majority, nobody can take a dead broker out of the ISR.
                        content().lacksMajority() && !content().options().isLesson()
                                ? new String[] {say("ISR out of date"), say("outdated"), "?"}
                                : new String[] {
                                    say("%s of %s in sync", inSync, all),
                                    say("%s of %s", inSync, all),
                                    inSync + "/" + all
                                });
        boolean isShown =
                isr.isNamed()
                        || (inSync < all
                                && content().options().explains(Term.ISR)
                                && (content().chapterWants(Sign.ISR)
                                        || content().names(Sign.ANSWER)));
        if (!isShown) {
            return List.of();
        }
        // The minimum matters once the next failure can stop the writing, or a text names it.
        return replication.explainsMinimum()
                        && replication.minimum() > 1
                        && ((inSync < all && inSync <= replication.minimum())
                                || (isr.isNamed() && content().wantsSetting("min.insync.replicas")))
                ? List.of(
                        isr,
                        note(
                                        "minimum-" + partition.id(),
                                        Look.QUIET,
                                        SignMeaning.of(Sign.NOTE, ink, replication.subject()),
                                        say("needs %s", replication.minimum()))
                                .named(false))
                : List.of(isr);
    }

    /// @param hasCells whether the replica's records are shown
    List<Note> of(NodeView node, boolean hasCells) {
        PartitionView partition = replication.partition();
        StageOptions options = content().options();
        Subject replica = replication.replica(node.id());
        String at = "-" + partition.id() + "@" + node.id();
        List<Note> always = new ArrayList<>();
        List<Note> ifNamed = new ArrayList<>();
        if (partition.leader() == node.id()) {
            Ink hue = node.isUp() ? Ink.hueText(content().hue(partition.id())) : Ink.DEAD_TEXT;
            if (!content().joinsBrokers() && options.explains(Term.LEADER)) {
                // The only broker of a lesson leads everything.
                (content().isFocused() && content().brokers().size() == 1 ? ifNamed : always)
                        .add(
                                note(
                                        "role" + at,
                                        Look.STRONG,
                                        SignMeaning.of(Sign.LEADER, hue, replica),
                                        say("leader")));
            }
            String high = grouped(partition.highWatermark());
            ifNamed.add(
                    note(
                                    "line-high-watermark" + at,
                                    Look.STRONG,
                                    SignMeaning.of(Sign.HIGH_WATERMARK, Ink.TEXT, replica),
                                    say("high watermark %s", high),
                                    say(hasCells ? "watermark %s" : "end %s", high))
                            .before(partition.highWatermark()));
            ReplicaView log = partition.log(node.id());
            if (log != null && Reader.isHeldBack(log)) {
                String stable = grouped(log.lastStableOffset());
                ifNamed.add(
                        note(
                                        "last-stable-offset" + at,
                                        Look.FILLED_PILL,
                                        SignMeaning.of(
                                                Sign.LAST_STABLE_OFFSET, Ink.ACCENT, replica),
                                        say("last stable offset: %s", stable),
                                        say("last stable: %s", stable))
                                .before(log.lastStableOffset()));
            }
        } else if (node.isUp()) {
            boolean isOut = !partition.isr().contains(node.id()) && options.explains(Term.ISR);
            (isOut ? always : ifNamed)
                    .add(
                            note(
                                    "role" + at,
                                    isOut ? Look.STRONG : Look.QUIET,
                                    SignMeaning.of(
                                            Sign.FOLLOWER,
                                            isOut ? Ink.WARNING_TEXT : Ink.MUTED,
                                            replica),
                                    say(isOut ? "out of sync" : "follower")));
            if (replication.followers().contains(node.id())) {
                ifNamed.add(
                        note(
                                "copy-line" + at,
                                Look.PILL,
                                SignMeaning.of(
                                        Sign.COPY_LINE,
                                        Ink.hueText(content().hue(partition.id())),
                                        replica),
                                say("copies from broker %s", partition.leader()),
                                say("copies")));
            }
        }
        if (!node.isUp()
                && !partition.isr().contains(node.id())
                && content().names(Sign.REPLICA_LIST)
                && content().names(Sign.ISR)) {
            always.add(
                    note(
                            "not-in-sync" + at,
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.NOTE, Ink.WARNING_TEXT, replica),
                            say("a replica, but not in sync"),
                            say("out of sync")));
        }
        if (node.faults().wiped() && partition.log(node.id()) == null) {
            always.add(
                    note(
                            "empty-disk" + at,
                            Look.STRONG,
                            SignMeaning.of(Sign.EMPTY_DISK, Ink.DANGER_TEXT, replica),
                            say("empty disk")));
        }
        ifNamed.stream().filter(Note::isNamed).forEach(always::add);
        return always;
    }
}
