package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.event.Event;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Denial;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.PartitionPast;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.Truncation;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.sign.Note.Look;
import dev.vitrine.ui.theme.Ink;

import java.util.ArrayList;
import java.util.List;

/// Says what is true and worth saying in the grid about partitions, replicas and stopped requests.
/// A usual state gets words only while a text refers to it.
record GridNotes(StageContent content, RecordContents contents) {

    /// @param forms the longest first
    Note note(String id, Look look, SignMeaning meaning, List<String> forms) {
        return new Note(id, forms, look, meaning, content.options().refersTo(meaning), "");
    }

    Note note(String id, Look look, SignMeaning meaning, String... forms) {
        return note(id, look, meaning, List.of(forms));
    }

    /// Whether a sign is shown: in a step with references only if a text names one of its kind.
    private boolean isWanted(Sign sign) {
        List<Reference> references = content.options().references();
        return references.isEmpty() || references.stream().anyMatch(each -> each.sign() == sign);
    }

    private boolean explains(Term term) {
        return content.options().explains(term);
    }

    /// The ISR is said once for a row.
    List<Note> ofPartition(PartitionView partition) {
        Replication replication = new Replication(content, partition);
        TopicPartition id = partition.id();
        if (partition.isOffline()) {
            SignMeaning meaning =
                    SignMeaning.of(Sign.NO_LEADER, Ink.DANGER_TEXT, replication.subject());
            return List.of(
                    note("no-leader-" + id, Look.STRONG, meaning, say("no leader"), say("none")));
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
                        "isr-" + id,
                        Look.QUIET,
                        new SignMeaning(Sign.ISR, about, null, ink),
                        say("%s of %s in sync", inSync, all),
                        say("%s of %s", inSync, all),
                        inSync + "/" + all);
        return isr.isNamed() || (inSync < all && explains(Term.ISR) && isWanted(Sign.ISR))
                ? List.of(isr)
                : List.of();
    }

    List<Note> ofReplica(NodeView node, PartitionView partition, List<Cell> cells) {
        Replication replication = new Replication(content, partition);
        Subject replica = replication.replica(node.id());
        String at = "-" + partition.id() + "@" + node.id();
        List<Note> notes = new ArrayList<>();
        long lost = lost(partition, node.id());
        if (lost > 0) {
            SignMeaning meaning = SignMeaning.of(Sign.LOST, Ink.DANGER_TEXT, replica);
            notes.add(note("lost" + at, Look.FILLED_PILL, meaning, say("%s lost", grouped(lost))));
        }
        if (partition.leader() == node.id()) {
            Ink hue = node.isUp() ? Ink.hueText(content.hue(partition.id())) : Ink.DEAD_TEXT;
            if (explains(Term.LEADER)) {
                notes.add(
                        note(
                                "role" + at,
                                Look.STRONG,
                                SignMeaning.of(Sign.LEADER, hue, replica),
                                say("leader")));
            }
            if (explains(Term.LEADER)
                    && isWanted(Sign.TOOK_OVER)
                    && node.isUp()
                    && isFormerDown(partition)) {
                SignMeaning meaning = SignMeaning.of(Sign.TOOK_OVER, Ink.TEXT, replica);
                notes.add(note("took-over" + at, Look.FILLED_PILL, meaning, say("took over")));
            }
            notes.addAll(twice(partition, cells, replica, at));
        } else if (node.isUp()) {
            notes.addAll(ofFollower(replication, node.id(), at));
        } else if (explains(Term.LEADER)
                && isWanted(Sign.TOOK_OVER)
                && node.id() == former(partition)) {
            SignMeaning meaning = SignMeaning.of(Sign.STATE, Ink.DEAD_TEXT, replica);
            notes.add(
                    new Note(
                            "was-leader" + at,
                            List.of(say("was the leader")),
                            Look.QUIET,
                            meaning,
                            false,
                            ""));
        }
        return notes;
    }

    /// The acknowledged records that a log has, or has lately dropped, and the leader lacks.
    private long lost(PartitionView partition, int node) {
        ReplicaView log = partition.log(node);
        if (log == null) {
            return 0;
        }
        Truncation cut = Truncation.newest(partition, log, content.nowMs());
        return (cut == null || !log.lost().isEmpty() ? log.lost() : cut.ghost().lost())
                .stream().mapToLong(Range::size).sum();
    }

    private boolean isFormerDown(PartitionView partition) {
        return (former(partition) >= 0 && !content.isUp(former(partition)))
                || !content.isUp(partition.preferredLeader());
    }

    /// The leader that the last election has replaced; -1 for none.
    private static int former(PartitionView partition) {
        PartitionPast.FormerLeader former = partition.past().formerLeader();
        return former == null ? -1 : former.node();
    }

    private List<Note> ofFollower(Replication replication, int node, String at) {
        PartitionView partition = replication.partition();
        Subject replica = replication.replica(node);
        List<Note> notes = new ArrayList<>();
        if (replication.isStopped(node) && explains(Term.FOLLOWER)) {
            SignMeaning meaning = SignMeaning.of(Sign.BARRIER, Ink.DANGER_TEXT, replica);
            notes.add(
                    note(
                            "barrier" + at,
                            Look.FILLED_PILL,
                            meaning,
                            CopyLines.stopped(),
                            say("stopped")));
        }
        ReplicaView log = partition.log(node);
        long behind =
                log == null || partition.isOffline() ? 0 : partition.logEnd() - log.logEndOffset();
        boolean isOut = !partition.isr().contains(node) && explains(Term.ISR);
        SignMeaning lacks = SignMeaning.of(Sign.BEHIND, Ink.WARNING_TEXT, replica);
        if (behind > 0 && (isOut || content.options().refersTo(lacks))) {
            notes.add(note("behind" + at, Look.STRONG, lacks, say("%s behind", grouped(behind))));
        }
        SignMeaning follows =
                SignMeaning.of(Sign.FOLLOWER, isOut ? Ink.WARNING_TEXT : Ink.MUTED, replica);
        if (isOut || content.options().refersTo(follows)) {
            notes.add(
                    note(
                            "role" + at,
                            isOut ? Look.STRONG : Look.QUIET,
                            follows,
                            say(isOut ? "out of sync" : "follower")));
        }
        return notes;
    }

    /// One note for the records in view that are stored twice, and one for each group that has read
    /// some twice.
    private List<Note> twice(
            PartitionView partition, List<Cell> cells, Subject replica, String at) {
        List<Note> notes = new ArrayList<>();
        List<Cell> stored = cells.stream().filter(Cell::isDuplicate).toList();
        if (!stored.isEmpty()) {
            SignMeaning meaning =
                    over(stored, SignMeaning.of(Sign.TWICE, Ink.WARNING_TEXT, replica));
            notes.add(note("copies" + at, Look.PILL, meaning, say("stored twice"), say("twice")));
        }
        if (content.options().references().stream().anyMatch(each -> each.sign() == Sign.TWICE)) {
            for (GroupView group : content.readingGroups().shown(partition.id())) {
                Readings readings =
                        new ReaderMarks(content, contents).readings(group, partition.id(), cells);
                List<Cell> again =
                        cells.stream().filter(cell -> readings.of(cell).size() > 1).toList();
                if (!again.isEmpty()) {
                    SignMeaning meaning =
                            over(
                                    again,
                                    readings.reader()
                                            .meaning(Sign.TWICE, Ink.WARNING_TEXT, replica));
                    String id = "twice-" + group.name() + at;
                    notes.add(note(id, Look.PILL, meaning, say("read twice"), say("twice")));
                }
            }
        }
        return notes;
    }

    private static SignMeaning over(List<Cell> cells, SignMeaning meaning) {
        return meaning.at(cells.getFirst().offset(), cells.getLast().offset() + 1);
    }

    /// What keeps a client's requests from a broker: a missing right, or a fault.
    List<Note> obstacles(ClientView client) {
        Subject subject = new Subject.OfClient(client.name());
        List<Note> notes = new ArrayList<>();
        Denial denial = content.snapshot().rights().denials().get(client.name());
        if (denial != null) {
            SignMeaning meaning = SignMeaning.of(Sign.REFUSED, Ink.DANGER_TEXT, subject);
            String whole = say(denial.message());
            notes.add(
                    note(
                                    "refused-" + client.name(),
                                    Look.FILLED_PILL,
                                    meaning,
                                    whole,
                                    say("refused"))
                            .withTip(whole));
        }
        List<Subject> about = new ArrayList<>(List.of(subject));
        List<String> forms = List.of();
        for (NodeView node : content.brokers()) {
            if (client.isHere() && Exchange.isCut(content, client.name(), node.id())) {
                about.add(new Subject.OfNode(node.id()));
                forms = List.of(say("no connection"), say("cut off"));
            }
        }
        for (Held frame : content.snapshot().traffic().heldByFaults()) {
            if (frame.client().equals(client.name())) {
                about.add(
                        new Subject.OfNode(
                                frame.to() == Event.OUTSIDE ? frame.from() : frame.to()));
                boolean commits = RequestApi.of(frame.apiKey()) == RequestApi.OFFSET_COMMIT;
                forms = List.of(say(commits ? "commit held" : "request held"), say("held"));
            }
        }
        if (!forms.isEmpty()) {
            about.add(new Subject.OfGroup(client.group()));
            SignMeaning meaning = new SignMeaning(Sign.BARRIER, about, null, Ink.DANGER_TEXT);
            notes.add(note("barrier-requests-" + client.name(), Look.FILLED_PILL, meaning, forms));
        }
        return notes;
    }
}
