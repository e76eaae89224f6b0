package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Draws the changes that wait while the controllers have no majority: a new topic, a new leader,
/// and a smaller ISR.
record WaitingChanges(CardWords words) {
    private static final Ink INK = Ink.DANGER_TEXT;
    private static final double RADIUS = 9;
    private static final double PADDING = 8;
    private static final double LINE = 17;
    private static final double HEIGHT = 44;

    /// From the request to the frame. The barrier is in the middle.
    private static final double WAY = 26;

    private static final double BAR_WIDTH = 6;
    private static final double BAR_HEIGHT = 26;

    private static boolean areShown(StageContent content) {
        return content.options().explains(Term.QUORUM) && Majority.of(content.snapshot()).isLost();
    }

    void draw() {
        StageContent content = words.content();
        if (!areShown(content)) {
            return;
        }
        for (PartitionView partition : content.partitions()) {
            if (partition.isOffline()) {
                continue;
            }
            List<Integer> down =
                    partition.isr().stream().filter(node -> !content.isUp(node)).toList();
            if (!content.isUp(partition.leader())) {
                write(
                        partition,
                        say("no majority: %s gets no new leader", partition.id()),
                        say("no new leader"));
            } else if (!down.isEmpty() && partition.logEnd() > partition.highWatermark()) {
                int node = down.getFirst();
                write(
                        partition,
                        say("%s waits for broker %s: still “in sync”", partition.id(), node),
                        say("waits for broker %s", node));
            } else if (down.isEmpty() && !new Replication(content, partition).hasTooFew()) {
                goesOn(partition);
            }
        }
    }

    /// Says that a partition needs no change, if a text refers to that.
    private void goesOn(PartitionView partition) {
        TopicPartition id = partition.id();
        Subject replica = new Subject.OfReplica(id.topic(), id.partition(), partition.leader());
        SignMeaning meaning = SignMeaning.of(Sign.WITHOUT_CONTROLLER, Ink.GOOD_TEXT, replica);
        if (words.content().options().refersTo(meaning)) {
            words.atRow(
                    partition.leader(),
                    id,
                    new CardWords.Pill(
                            "goes-on-" + id,
                            meaning,
                            true,
                            say("stores new records without a controller"),
                            say("still stores")));
        }
    }

    private void write(PartitionView partition, String... forms) {
        TopicPartition id = partition.id();
        Subject replica = new Subject.OfReplica(id.topic(), id.partition(), partition.leader());
        SignMeaning meaning = SignMeaning.of(Sign.WAITING_CHANGE, INK, replica);
        words.atRow(
                partition.leader(), id, new CardWords.Pill("waiting-" + id, meaning, true, forms));
    }

    /// The newest request for a topic, with a barrier between it and the controllers.
    ///
    /// @param room ends at the frame of the controllers
    static void request(DrawingBuilder drawing, StageContent content, Box room) {
        Snapshot snapshot = content.snapshot();
        List<String> topics =
                snapshot.diagnostics().topicCreation().requested().stream()
                        .filter(topic -> snapshot.topic(topic) == null)
                        .toList();
        if (topics.isEmpty() || !areShown(content) || room.width() <= WAY) {
            return;
        }
        double y = Math.round(room.centreY());
        Box box = new Box(room.x(), y - HEIGHT / 2, room.width() - WAY, HEIGHT);
        Tint red = Tint.of(Ink.DANGER);
        Tint on = Tint.of(Ink.CARD);
        double barrier = box.right() + WAY / 2;
        drawing.add(new Shape.Line(box.right(), y, barrier, y, 2, red));
        Box bar = new Box(barrier - BAR_WIDTH / 2, y - BAR_HEIGHT / 2, BAR_WIDTH, BAR_HEIGHT);
        drawing.add(new Shape.Plate(bar, BAR_WIDTH / 2, red, null, 0, Shape.Dash.SOLID));
        drawing.add(new Shape.Plate(box, RADIUS, on, red, 1.5, Shape.Dash.DASHED));
        double x = box.x() + PADDING;
        double width = box.width() - 2 * PADDING;
        String what = drawing.fit(say("new topic “%s”", topics.getLast()), width, TextStyle.NAME);
        String why = drawing.fit(say("waits: not created"), width, TextStyle.STRONG);
        drawing.label(x, y - LINE / 2, what, TextStyle.NAME, Ink.TEXT, on);
        drawing.label(x, y + LINE / 2, why, TextStyle.STRONG, INK, on);
        Subject topic = new Subject.OfTopic(topics.getLast());
        drawing.sign(
                "waiting-topic",
                what,
                box.union(bar),
                SignMeaning.of(Sign.WAITING_CHANGE, INK, topic));
    }
}
