package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.HandSender;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.Undo;

import javafx.scene.Node;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// Opens the form that sends a record by hand. On the JavaFX thread.
public final class RecordSender {
    private final WindowModel model;
    private final CurrentSession current;
    private final Notifications notifications;
    private final AddPopovers popovers;

    /// The record that was sent last, which prefills the form.
    private HandRecord sent = new HandRecord("", LessonProducer.AS_PLANNED, null, "", List.of());

    public RecordSender(
            WindowModel model,
            CurrentSession current,
            Notifications notifications,
            AddPopovers popovers) {
        this.model = model;
        this.current = current;
        this.notifications = notifications;
        this.popovers = popovers;
    }

    /// Opens the form for the topic that is selected, or that got the last record.
    ///
    /// @param button the form opens beside it
    public void send(Node button) {
        List<String> topics = Forms.topics(model.snapshot());
        String selected =
                switch (model.selectionProperty().get()) {
                    case Subject.OfTopic of -> of.topic();
                    case Subject.OfPartition of -> of.topic();
                    case Subject.OfReplica of -> of.topic();
                    case null, default -> sent.topic();
                };
        String topic =
                topics.contains(selected) ? selected : topics.stream().findFirst().orElse("");
        send(new TopicPartition(topic, LessonProducer.AS_PLANNED), button);
    }

    public void send(TopicPartition id, Node button) {
        String value = Objects.requireNonNullElse(sent.value(), "");
        popovers.record(
                new HandRecord(id.topic(), id.partition(), sent.key(), value, sent.headers()),
                button,
                this::submit);
    }

    private CompletableFuture<?> submit(HandRecord record) {
        sent = record;
        CompletableFuture<Session> done =
                current.attempt(
                        say("Send a record"),
                        now -> now.perform(new Action.SendRecord(record)),
                        Undo.Step.never(say("A record that was sent stays in its log.")));
        Futures.onSuccess(done, this::tellWhere);
        return done;
    }

    private void tellWhere(Session session) {
        HandSender.Stored stored = session.run().workload().hand().last();
        if (stored != null) {
            notifications.info(
                    say(
                            "The record is stored in %s at offset %s.",
                            stored.partition(), NumberFormats.grouped(stored.offset())));
        }
    }
}
