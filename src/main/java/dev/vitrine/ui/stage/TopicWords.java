package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.projection.snapshot.TopicCreation;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.stage.CardWords.Pill;
import dev.vitrine.ui.theme.Ink;

import java.util.List;

/// Says on the brokers' cards where a topic comes from, what it lacks, and how its records are
/// spread. These words would be true in many steps, so they appear only while a text refers to
/// them.
record TopicWords(CardWords words) {
    void draw() {
        for (TopicView topic : content().topics()) {
            if (!topic.partitions().isEmpty()) {
                ofTopic(topic, topic.partitions().getFirst());
            }
        }
        content().partitions().forEach(this::empty);
        content().partitions().forEach(this::tookOver);
        for (NodeView broker : content().brokers()) {
            Subject subject = new Subject.OfNode(broker.id());
            if (refersTo(Sign.NO_REPLICA, subject) && content().rowsOn(broker.id()).isEmpty()) {
                noReplica(broker, subject);
            }
            if (refersTo(Sign.AUTO_CREATE, subject) && broker.isUp()) {
                autoCreate(broker, subject);
            }
            if (refersTo(Sign.PORT, subject) && broker.brokerPort() > 0) {
                SignMeaning meaning = SignMeaning.of(Sign.PORT, Ink.ACCENT, subject);
                String text = say("port %s", broker.brokerPort());
                words.inHeader(
                        broker.id(), new Pill("listens-" + broker.id(), meaning, false, text));
            }
            if (refersTo(Sign.COORDINATOR, subject) && broker.isUp()) {
                coordinator(broker, subject);
            }
        }
    }

    private void ofTopic(TopicView topic, PartitionView first) {
        Subject subject = new Subject.OfTopic(topic.name());
        if (refersTo(Sign.NEW_TOPIC, subject)) {
            if (creation().automatic().contains(topic.name())) {
                String whole = say("Kafka created the topic “%s” by itself", topic.name());
                write(
                        first,
                        Sign.NEW_TOPIC,
                        Ink.WARNING_TEXT,
                        whole,
                        say("Kafka created “%s”", topic.name()));
            } else if (creation().requested().contains(topic.name())) {
                String whole = say("the topic “%s” is created", topic.name());
                write(
                        first,
                        Sign.NEW_TOPIC,
                        Ink.GOOD_TEXT,
                        whole,
                        say("new topic “%s”", topic.name()));
            }
        }
        if (refersTo(Sign.UNREAD_TOPIC, subject) && !isRead(topic)) {
            String whole = say("nobody reads the topic “%s”", topic.name());
            write(
                    first,
                    Sign.UNREAD_TOPIC,
                    Ink.DANGER_TEXT,
                    whole,
                    say("nobody reads “%s”", topic.name()));
        }
        if (refersTo(Sign.SHARE, subject)) {
            shares(topic);
        }
        if (refersTo(Sign.ONLY_REPLICA, subject) && first.replicas().size() == 1) {
            if (content().isUp(first.preferredLeader())) {
                String whole = say("the only replica of %s", first.id());
                write(first, Sign.ONLY_REPLICA, Ink.WARNING_TEXT, whole, say("only replica"));
            } else {
                String whole = say("the only replica: nobody can use %s", first.id());
                write(first, Sign.ONLY_REPLICA, Ink.DANGER_TEXT, whole, say("only replica"));
            }
        }
    }

    /// Warns at a partition that got clearly more records than all others together.
    private void shares(TopicView topic) {
        long all = topic.partitions().stream().mapToLong(PartitionView::logEnd).sum();
        if (all <= 0) {
            return;
        }
        for (PartitionView partition : topic.partitions()) {
            long own = partition.logEnd();
            boolean isHot = topic.partitions().size() > 1 && own > all - own + 1;
            write(
                    partition,
                    Sign.SHARE,
                    isHot ? Ink.DANGER_TEXT : Ink.ACCENT,
                    say("got %s of %s {record|records}", own, all),
                    say("%s of %s", own, all),
                    own + "/" + all);
        }
    }

    private void empty(PartitionView partition) {
        TopicPartition id = partition.id();
        Subject subject = new Subject.OfPartition(id.topic(), id.partition());
        if (partition.logEnd() == 0 && refersTo(Sign.NOTHING_MOVED, subject)) {
            String whole = say("empty: old records do not move here");
            write(partition, Sign.NOTHING_MOVED, Ink.ACCENT, whole, say("stays empty"));
        }
    }

    /// With only one partition, [ReplicaWords] says this in the header.
    private void tookOver(PartitionView partition) {
        if (!refersTo(Sign.TOOK_OVER, new Replication(content(), partition).subject())) {
            return;
        }
        int usual = partition.preferredLeader();
        if (content().partitions().size() > 1
                && content().isUp(partition.leader())
                && !content().isUp(usual)) {
            write(
                    partition,
                    Sign.TOOK_OVER,
                    Ink.ACCENT,
                    say("took over: broker %s usually leads", usual),
                    say("took over"));
            Subject replica = new Replication(content(), partition).replica(usual);
            words.inRow(
                    usual,
                    partition.id(),
                    new Pill(
                            "usual-leader-" + partition.id(),
                            SignMeaning.of(Sign.TOOK_OVER, Ink.GOOD_TEXT, replica),
                            true,
                            say("first of the replicas: the usual leader"),
                            say("usual leader")));
        }
    }

    private boolean isRead(TopicView topic) {
        Snapshot snapshot = content().snapshot();
        return snapshot.clients().stream()
                .filter(client -> client.isHere() && client.consumes())
                .anyMatch(client -> !client.inApp() || client.topics().contains(topic.name()));
    }

    private void write(PartitionView partition, Sign sign, Ink ink, String... forms) {
        TopicPartition id = partition.id();
        int node = partition.isOffline() ? partition.preferredLeader() : partition.leader();
        Subject replica = new Subject.OfReplica(id.topic(), id.partition(), node);
        SignMeaning meaning = SignMeaning.of(sign, ink, replica);
        Pill pill = new Pill(sign.word() + "-" + id, meaning, true, forms);
        if (sign == Sign.SHARE || sign == Sign.TOOK_OVER) {
            words.inRow(node, id, pill);
        } else {
            words.atRow(node, id, pill);
        }
    }

    private void noReplica(NodeView broker, Subject subject) {
        List<PartitionView> all = content().partitions();
        String brief = say("has no replica");
        String whole = all.size() == 1 ? noReplicaOf(all.getFirst()) : brief;
        SignMeaning meaning = SignMeaning.of(Sign.NO_REPLICA, Ink.WARNING_TEXT, subject);
        words.inHeader(
                broker.id(),
                new Pill("no-replica-" + broker.id(), meaning, true, whole, brief, say("empty")));
    }

    private String noReplicaOf(PartitionView partition) {
        List<Integer> down =
                partition.replicas().stream().filter(node -> !content().isUp(node)).toList();
        return down.size() == 1
                ? say("gets no replica: Kafka waits for broker %s", down.getFirst())
                : say("has no replica of %s", partition.id());
    }

    private void autoCreate(NodeView broker, Subject subject) {
        boolean isOff = creation().switchedOff().contains(broker.id());
        Ink ink = isOff ? Ink.GOOD_TEXT : Ink.WARNING_TEXT;
        String text = isOff ? say("creates no topics by itself") : say("creates topics by itself");
        SignMeaning meaning = SignMeaning.of(Sign.AUTO_CREATE, ink, subject);
        String brief = isOff ? say("creates no topics") : say("creates topics");
        words.inHeader(
                broker.id(), new Pill("auto-create-" + broker.id(), meaning, isOff, text, brief));
    }

    private void coordinator(NodeView broker, Subject subject) {
        if (content().snapshot().transactions().stream()
                .anyMatch(each -> each.coordinator() == broker.id())) {
            SignMeaning meaning = SignMeaning.of(Sign.COORDINATOR, Ink.ACCENT, subject);
            words.inHeader(
                    broker.id(),
                    new Pill(
                            "coordinator-" + broker.id(),
                            meaning,
                            true,
                            say("transaction coordinator")));
        }
    }

    private StageContent content() {
        return words.content();
    }

    private TopicCreation creation() {
        return content().snapshot().diagnostics().topicCreation();
    }

    private boolean refersTo(Sign sign, Subject thing) {
        return content().options().refersTo(sign, thing);
    }
}
