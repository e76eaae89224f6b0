package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TopicCreation;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.List;

/// Creates the notes on how a topic was created, on its missing readers or replicas, and on how its
/// records are spread. These facts hold in many steps, so each note appears only if a text refers
/// to it.
final class TopicRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageScene scene = notes.scene();
        TopicView topic = scene.snapshot().topic(replica.id().topic());
        if (topic == null || !replica.standsForPartition() || scene.stepReferences().isEmpty()) {
            return;
        }
        if (replica.id().partition() == 0) {
            ofTopic(replica, topic.name(), notes);
        }
        long own = replica.partition().logEnd();
        long all = topic.partitions().stream().mapToLong(PartitionView::logEnd).sum();
        if (all > 0) {
            // A hot partition has clearly more records than all other partitions together.
            boolean isHot = topic.partitions().size() > 1 && own > all - own + 1;
            notes.add(
                    replica.note(
                            Sign.SHARE,
                            isHot ? Colour.WARNING_TEXT : Colour.ACCENT,
                            isHot ? Look.FILLED_PILL : Look.PILL,
                            say("got %s of %s {record|records}", own, all),
                            say("%s of %s", own, all),
                            own + "/" + all));
        }
        // Partitions are added at the end, so an empty partition before one with records is not
        // new.
        if (topic.partitions().stream()
                .skip(replica.id().partition())
                .allMatch(each -> each.logEnd() == 0)) {
            pill(
                    replica,
                    notes,
                    Sign.NOTHING_MOVED,
                    Colour.ACCENT,
                    say("empty: old records do not move here"),
                    say("nothing moved"),
                    say("empty"));
        }
    }

    private static void ofTopic(ShownReplica replica, String topic, Notes notes) {
        Snapshot snapshot = notes.scene().snapshot();
        TopicCreation creation = snapshot.diagnostics().topicCreation();
        if (creation.automatic().contains(topic)) {
            pill(
                    replica,
                    notes,
                    Sign.NEW_TOPIC,
                    Colour.WARNING_TEXT,
                    say("Kafka created the topic “%s” by itself", topic),
                    say("Kafka created “%s”", topic),
                    say("created"));
        } else if (creation.requested().contains(topic)) {
            pill(
                    replica,
                    notes,
                    Sign.NEW_TOPIC,
                    Colour.GOOD_TEXT,
                    say("the topic “%s” is created", topic),
                    say("new topic “%s”", topic),
                    say("created"));
        }
        boolean isRead =
                snapshot.clients().stream()
                        .filter(client -> client.isHere() && client.consumes())
                        .anyMatch(client -> !client.inApp() || client.topics().contains(topic));
        if (!isRead) {
            pill(
                    replica,
                    notes,
                    Sign.UNREAD_TOPIC,
                    Colour.WARNING_TEXT,
                    say("nobody reads the topic “%s”", topic),
                    say("nobody reads “%s”", topic),
                    say("nobody reads"),
                    say("unread"));
        }
        if (replica.partition().replicas().size() == 1 && replica.isUp()) {
            pill(
                    replica,
                    notes,
                    Sign.ONLY_REPLICA,
                    Colour.WARNING_TEXT,
                    say("the only replica of %s", replica.id()),
                    say("only replica"),
                    say("1 replica"));
        } else if (replica.partition().replicas().size() == 1) {
            pill(
                    replica,
                    notes,
                    Sign.ONLY_REPLICA,
                    Colour.DANGER_TEXT,
                    say("the only replica: nobody can use %s", replica.id()),
                    say("only replica"),
                    say("1 replica"));
        }
    }

    private static void pill(
            ShownReplica replica, Notes notes, Sign sign, Colour colour, String... forms) {
        notes.add(replica.note(sign, colour, Look.FILLED_PILL, forms));
    }

    @Override
    public void ofBroker(NodeView broker, Notes notes) {
        StageScene scene = notes.scene();
        if (scene.rowsOn(broker.id()).isEmpty()) {
            pill(
                    broker,
                    notes,
                    Sign.NO_REPLICA,
                    Colour.WARNING_TEXT,
                    noReplica(scene),
                    say("has no replica"),
                    say("empty"));
        } else if (scene.partitions().size() > 1) {
            scene.partitions().stream()
                    .filter(each -> !each.replicas().contains(broker.id()))
                    .limit(1)
                    .forEach(each ->
                            pill(
                                    broker,
                                    notes,
                                    Sign.NO_REPLICA,
                                    Colour.WARNING_TEXT,
                                    say("has no replica of %s", each.id()),
                                    say("has no replica")));
        }
        if (!broker.isUp()) {
            return;
        }
        if (scene.snapshot().diagnostics().topicCreation().switchedOff().contains(broker.id())) {
            pill(
                    broker,
                    notes,
                    Sign.AUTO_CREATE,
                    Colour.GOOD_TEXT,
                    say("creates no topics by itself"),
                    say("creates no topics"),
                    say("creates none"));
        } else {
            pill(
                    broker,
                    notes,
                    Sign.AUTO_CREATE,
                    Colour.WARNING_TEXT,
                    say("creates topics by itself"),
                    say("creates topics"),
                    say("creates"));
        }
        if (scene.snapshot().transactions().stream()
                .anyMatch(each -> each.coordinator() == broker.id())) {
            pill(broker, notes, Sign.COORDINATOR, Colour.ACCENT, say("transaction coordinator"));
        }
    }

    private static String noReplica(StageScene scene) {
        if (scene.partitions().size() != 1) {
            return say("has no replica");
        }
        PartitionView only = scene.partitions().getFirst();
        List<Integer> down = only.replicas().stream().filter(node -> !scene.isUp(node)).toList();
        return down.size() == 1
                ? say("gets no replica: Kafka waits for broker %s", down.getFirst())
                : say("has no replica of %s", only.id());
    }

    private static void pill(
            NodeView broker, Notes notes, Sign sign, Colour colour, String... forms) {
        SignMeaning meaning = SignMeaning.of(sign, colour, new Subject.OfNode(broker.id()));
        notes.add(Note.of(sign.word() + "-" + broker.id(), Look.FILLED_PILL, meaning, forms));
    }
}
