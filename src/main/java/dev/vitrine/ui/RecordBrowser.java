package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.HandSender;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.record.RecordPanel;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.Undo;
import dev.vitrine.ui.view.logs.RecordActions;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// Opens the panel with a record or the search, and the form that sends a record. On the JavaFX
/// thread.
final class RecordBrowser implements RecordActions, RecordPanel.Listener {
    private final RunView view;
    private final CurrentSession current;
    private final Commands commands;
    private final Notifications notifications;
    private final ViewTabs tabs;
    private final RunTools bar;
    private final AddPopovers popovers;
    private final ObjectProperty<@Nullable Region> shown = new SimpleObjectProperty<>();

    /// Created when it is first needed.
    private @Nullable RecordPanel panel;

    /// The id of the topic in the panel. A new topic may reuse the name, but not the id.
    private String topicId = "";

    private String topicName = "";

    /// The frame around the record on the stage.
    private RecordHighlight frame = RecordHighlight.NONE;

    /// The record that was sent last, which prefills the form.
    private HandRecord sent = new HandRecord("", ANY_PARTITION, null, "", List.of());

    RecordBrowser(
            RunView view,
            CurrentSession current,
            Commands commands,
            Notifications notifications,
            ViewTabs tabs,
            RunTools bar,
            AddPopovers popovers) {
        this.view = view;
        this.current = current;
        this.commands = commands;
        this.notifications = notifications;
        this.tabs = tabs;
        this.bar = bar;
        this.popovers = popovers;
    }

    /// The panel while it is open, otherwise null.
    ObservableValue<@Nullable Region> shownProperty() {
        return shown;
    }

    private RecordPanel open() {
        if (panel == null) {
            panel = new RecordPanel(view, current.logs(), commands, this);
        }
        shown.set(panel);
        return panel;
    }

    @Override
    public void show(RecordPlace place) {
        open().show(place);
    }

    /// Shows the record that a replica has at an offset.
    void show(Subject.OfReplica replica, long offset) {
        ReplicaView log = log(replica.topic(), replica.partition(), replica.node());
        if (log != null) {
            show(RecordLink.of(log, offset).place());
        }
    }

    @Override
    public void search(String topic) {
        topicId = "";
        open().search(topic);
    }

    @Override
    public void hide() {
        if (panel != null && shown.get() != null) {
            boolean hadFocus = panel.isFocusWithin();
            panel.stop();
            shown.set(null);
            tabs.logs().chooseNothing();
            setFrame(RecordHighlight.NONE);
            if (hadFocus) {
                view.stage().requestFocus();
            }
        }
    }

    /// Updates the open panel from the shown snapshot. Closes the panel if another topic has taken
    /// its topic's name.
    void follow(Snapshot snapshot) {
        if (panel == null || shown.get() == null) {
            return;
        }
        TopicView topic = snapshot.topic(topicName);
        if (!topicId.isEmpty() && topic != null && !topic.topicId().equals(topicId)) {
            hide();
        } else {
            panel.follow(snapshot);
        }
    }

    @Override
    public void onRecord(RecordPlace place) {
        topicName = place.id().topic();
        TopicView topic = view.model().snapshot().topic(topicName);
        topicId = topic == null ? "" : topic.topicId();
        view.model()
                .selectionProperty()
                .set(new Subject.OfReplica(topicName, place.id().partition(), place.node()));
        tabs.logs().choose(place);
        setFrame(frameOf(place));
    }

    /// The highlight for a record. A truncated record gets no highlight, because another record may
    /// have its offset.
    private RecordHighlight frameOf(RecordPlace place) {
        ReplicaView log = log(place.id().topic(), place.id().partition(), place.node());
        long offset = place.offset();
        if (log == null || offset >= log.logEndOffset() || !place.isOfEpoch(log.epochAt(offset))) {
            return RecordHighlight.NONE;
        }
        return new RecordHighlight(
                say("Offset %s", NumberFormats.grouped(offset)),
                false,
                Map.of(place.id(), List.of(new Range(offset, offset + 1))));
    }

    /// Records that the user has highlighted in the ledger stay highlighted.
    private void setFrame(RecordHighlight next) {
        ObjectProperty<RecordHighlight> marks = view.model().marksProperty();
        if (marks.get().isEmpty() || marks.get().equals(frame)) {
            marks.set(next);
        }
        frame = next;
    }

    private @Nullable ReplicaView log(String topic, int number, int node) {
        PartitionView partition = view.model().snapshot().partition(topic, number);
        return partition == null ? null : partition.log(node);
    }

    @Override
    public void onShowInLogs(RecordPlace place) {
        tabs.logs().chooseNothing();
        onRecord(place);
        tabs.open(tabs.logs().id());
    }

    /// Closes the panel, so that the whole stage can show the way.
    @Override
    public void onFollow(RecordPlace place) {
        hide();
        view.model().selectionProperty().set(null);
        Futures.whenDone(
                view.playback().follow(place),
                (isFound, failure) -> {
                    if (failure != null || !isFound) {
                        notifications.report(
                                say(
                                        "The recording of this run does not have the moment at"
                                                + " which this record was written."));
                    }
                });
    }

    @Override
    public void onCopied() {
        notifications.info(say("Copied to the clipboard."));
    }

    @Override
    public void onClose() {
        hide();
    }

    /// Opens the form for the topic that is selected, or that got the last record.
    void send() {
        List<String> topics = Forms.topics(view.model().snapshot());
        String selected =
                switch (view.model().selectionProperty().get()) {
                    case Subject.OfTopic of -> of.topic();
                    case Subject.OfPartition of -> of.topic();
                    case Subject.OfReplica of -> of.topic();
                    case null, default -> sent.topic();
                };
        String first = topics.stream().findFirst().orElse("");
        send(topics.contains(selected) ? selected : first, ANY_PARTITION);
    }

    @Override
    public void send(String topic, int partition) {
        send(topic, partition, bar.addButton());
    }

    /// @param button the form opens beside it
    void send(String topic, int partition, Node button) {
        String value = Objects.requireNonNullElse(sent.value(), "");
        HandRecord first = new HandRecord(topic, partition, sent.key(), value, sent.headers());
        popovers.record(first, button, this::submit);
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
