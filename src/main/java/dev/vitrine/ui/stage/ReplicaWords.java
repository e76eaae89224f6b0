package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.projection.snapshot.Throttling;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.theme.Ink;

import java.util.List;
import java.util.Optional;

/// Writes in the header of a broker's card what a lesson says about its replicas: that it cannot
/// copy, that it arrives or leaves, and its place in the list of replicas. Words that do not fit
/// are left out.
final class ReplicaWords {
    private static final double GAP = 3;

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final int node;
    private final FreeRoom room;
    private final double y;

    /// @param y the middle of the line with the broker's name
    ReplicaWords(DrawingBuilder drawing, StageContent content, int node, Box card, double y) {
        this.drawing = drawing;
        this.content = content;
        this.node = node;
        this.room = new FreeRoom(drawing, card.inset(CardRows.BAND_INSET));
        this.y = y;
    }

    /// @param hasCopyLines whether a line shows already that the broker cannot copy
    void draw(boolean hasCopyLines) {
        if (!hasCopyLines && content.options().explains(Term.FOLLOWER)) {
            barrier();
        }
        Replication.ofOnly(content).ifPresent(this::election);
        Replication.ofOnly(content).ifPresent(this::placeInList);
        Replication.ofOnly(content).ifPresent(this::tookOver);
        throttled();
    }

    /// Says that a limit for replication slows down one of the broker's replicas.
    private void throttled() {
        Throttling throttling = content.snapshot().throttling();
        if (throttling.followers().isEmpty() || !content.isUp(node)) {
            return;
        }
        List<Subject> slow =
                content.rowsOn(node).stream()
                        .filter(partition -> !throttling.of(partition, node).isEmpty())
                        .<Subject>map(
                                partition -> new Replication(content, partition).replica(node))
                        .toList();
        if (!slow.isEmpty()) {
            String whole = say("copies slowly: throttled");
            write(
                    "throttled",
                    place(whole).isPresent() ? whole : say("throttled"),
                    new SignMeaning(Sign.THROTTLED, slow, null, Ink.WARNING_TEXT),
                    true);
        }
    }

    /// Marks a leader while the broker that usually leads is down.
    private void tookOver(Replication only) {
        PartitionView partition = only.partition();
        if (partition.leader() == node
                && content.isUp(node)
                && !content.isUp(partition.preferredLeader())
                && !only.isNamed(Sign.HANDOVER, node)
                && content.options().explains(Term.LEADER)
                && !content.options().explains(Term.PREFERRED_LEADER)) {
            SignMeaning meaning = SignMeaning.of(Sign.TOOK_OVER, Ink.ACCENT, only.replica(node));
            write("took-over", say("took over"), meaning, false);
        }
    }

    private void election(Replication only) {
        for (ElectionWords.Word word : new ElectionWords(only, node).all()) {
            SignMeaning meaning = SignMeaning.of(word.sign(), word.ink(), only.replica(node));
            String text = place(word.text()).isPresent() ? word.text() : word.brief();
            write(word.sign().word(), text, meaning, word.isFilled());
        }
    }

    private void barrier() {
        List<Subject> stopped =
                content.rowsOn(node).stream()
                        .map(partition -> new Replication(content, partition))
                        .filter(each -> each.isStopped(node))
                        .<Subject>map(each -> each.replica(node))
                        .toList();
        if (!stopped.isEmpty()) {
            SignMeaning meaning = new SignMeaning(Sign.BARRIER, stopped, null, Ink.DANGER_TEXT);
            write("barrier", CopyLines.stopped(), meaning, true);
        }
    }

    private void placeInList(Replication only) {
        PartitionView partition = only.partition();
        boolean knowsMoves = content.options().explains(Term.REASSIGNMENT);
        if (knowsMoves && partition.adding().contains(node)) {
            write("arriving", say("arriving"), listed(only, Ink.GOOD_TEXT), true);
        }
        if (knowsMoves && partition.removing().contains(node)) {
            write("leaving", say("leaving"), listed(only, Ink.WARNING_TEXT), true);
        }
        boolean hasList = !ReplicaList.shown(content).isEmpty();
        if (partition.preferredLeader() == node
                && content.options().explains(Term.PREFERRED_LEADER)
                && (content.options().references().isEmpty()
                        || (hasList && !content.options().explains(Term.RACK)))) {
            write("preferred", say("preferred leader"), listed(only, Ink.ACCENT), false);
        }
    }

    private SignMeaning listed(Replication only, Ink ink) {
        return SignMeaning.of(Sign.REPLICA_LIST, ink, only.replica(node));
    }

    private Optional<Box> place(String text) {
        double height = DrawingBuilder.PILL_HEIGHT;
        double width = drawing.pillWidth(text) + 2 * GAP;
        return room.rightOf(new Box(room.area().x(), y - height / 2, width, height));
    }

    private void write(String what, String text, SignMeaning meaning, boolean isFilled) {
        place(text)
                .ifPresent(at -> {
                    Box box = drawing.pill(at.centreX(), y, text, meaning.ink(), isFilled);
                    drawing.sign(what + "-" + node, text, box, meaning);
                });
    }
}
