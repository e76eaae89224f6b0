package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ProducerPlan;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The small forms below the buttons that add or change something. One is open at a time.
public final class AddPopovers {
    /// Adds and changes things. The result completes on the JavaFX thread; the message of a failure
    /// is a sentence.
    public interface Actions {
        CompletableFuture<?> add(Forms.Topic topic);

        CompletableFuture<?> add(Forms.Producer producer);

        CompletableFuture<?> add(Forms.Consumer consumer);

        CompletableFuture<?> change(Forms.Producer producer);

        CompletableFuture<?> change(Forms.Consumer consumer);

        /// An action failed after its form was closed.
        void failed(String sentence);
    }

    private final Supplier<Snapshot> snapshot;
    private final Actions actions;
    private final Popover flyout;

    /// @param over the whole window, which the forms cover
    public AddPopovers(StackPane over, Supplier<Snapshot> snapshot, Actions actions) {
        this.flyout = new Popover(over);
        this.snapshot = snapshot;
        this.actions = actions;
    }

    public void topic(Node button) {
        Forms.Topic suggested = Forms.Topic.suggested(snapshot.get());
        AddForm form = new AddForm("add-topic", say("New topic"), say("Create topic"));
        TextField name = form.text("name", say("Name"), suggested.name());
        Spinner<Integer> partitions =
                form.number(
                        "partitions",
                        say("Partitions"),
                        1,
                        Forms.PARTITIONS_MAX,
                        suggested.partitions());
        Spinner<Integer> replicas =
                form.number("replicas", say("Replicas"), 1, 16, suggested.replicas());
        Spinner<Integer> inSync =
                form.number("in-sync", say("Min in-sync"), 1, 16, suggested.minInSync());
        Supplier<Forms.Topic> entered =
                () ->
                        new Forms.Topic(
                                name.getText().strip(),
                                partitions.getValue(),
                                replicas.getValue(),
                                inSync.getValue());
        onSubmit(
                form,
                () -> entered.get().rejection(snapshot.get()),
                () -> actions.add(entered.get()));
        show(button, form);
    }

    public void producer(Node button) {
        Forms.Producer suggested = Forms.Producer.suggested(snapshot.get());
        AddForm form = new AddForm("add-producer", say("New producer"), say("Start producer"));
        TextField name = form.text("name", say("Name"), suggested.name());
        ComboBox<String> topic =
                form.choice("topic", say("Topic"), this::topics, suggested.topic());
        ProducerFields fields = new ProducerFields(form, suggested);
        Supplier<Forms.Producer> entered =
                () -> fields.entered(name.getText().strip(), topicOf(topic));
        onSubmit(
                form,
                () -> entered.get().rejection(snapshot.get()),
                () -> actions.add(entered.get()));
        show(button, form);
    }

    private List<String> topics() {
        return Forms.topics(snapshot.get());
    }

    /// Changes a running producer.
    public void change(Forms.Producer now, Node button) {
        AddForm form =
                new AddForm("change-producer", now.name(), say("Restart with these settings"));
        ProducerFields fields = new ProducerFields(form, now);
        Supplier<Forms.Producer> entered = () -> fields.entered(now.name(), now.topic());
        onSubmit(form, () -> entered.get().rejection(), () -> actions.change(entered.get()));
        show(button, form);
    }

    /// The fields for a producer's settings.
    private static final class ProducerFields {
        private final ComboBox<String> acks;
        private final Spinner<Integer> rate;
        private final TextField keys;
        private final Spinner<Integer> bytes;
        private final TextField transactionalId;

        ProducerFields(AddForm form, Forms.Producer now) {
            acks = form.choice("acks", say("Acks"), Forms.ACKS, now.acks());
            rate =
                    form.number(
                            "rate",
                            say("Records per second"),
                            0,
                            Forms.RECORDS_PER_SECOND_MAX,
                            now.recordsPerSecond());
            keys = form.text("key", say("Keys, used in turn"), now.keys());
            keys.setPromptText(say("none: any partition"));
            bytes =
                    form.number(
                            "bytes",
                            say("Value size, bytes"),
                            0,
                            ProducerPlan.RECORD_BYTES_MAX,
                            now.recordBytes());
            transactionalId =
                    form.text("transactional-id", say("Transactional ID"), now.transactionalId());
            transactionalId.setPromptText(say("none: no transactions"));
        }

        Forms.Producer entered(String name, String topic) {
            return new Forms.Producer(
                    name,
                    topic,
                    chosen(acks),
                    rate.getValue(),
                    keys.getText(),
                    bytes.getValue(),
                    transactionalId.getText().strip());
        }
    }

    public void consumer(Node button) {
        Forms.Consumer suggested = Forms.Consumer.suggested(snapshot.get());
        AddForm form = new AddForm("add-consumer", say("New consumer"), say("Start consumer"));
        TextField name = form.text("name", say("Name"), suggested.name());
        TextField group = form.text("group", say("Group"), suggested.group());
        ComboBox<String> topic =
                form.choice("topic", say("Topic"), this::topics, suggested.topic());
        ConsumerFields fields = new ConsumerFields(form, suggested);
        Supplier<Forms.Consumer> entered =
                () ->
                        fields.entered(
                                name.getText().strip(), group.getText().strip(), topicOf(topic));
        onSubmit(
                form,
                () -> entered.get().rejection(snapshot.get()),
                () -> actions.add(entered.get()));
        show(button, form);
    }

    /// Changes a running consumer.
    public void change(Forms.Consumer now, Node button) {
        AddForm form =
                new AddForm("change-consumer", now.name(), say("Restart with these settings"));
        ConsumerFields fields = new ConsumerFields(form, now);
        Supplier<Forms.Consumer> entered =
                () -> fields.entered(now.name(), now.group(), now.topic());
        onSubmit(form, () -> entered.get().rejection(), () -> actions.change(entered.get()));
        show(button, form);
    }

    /// The fields for a consumer's settings.
    private static final class ConsumerFields {
        private final ComboBox<String> protocol;
        private final ComboBox<String> assignor;
        private final ComboBox<String> isolation;
        private final ComboBox<String> commit;
        private final Spinner<Integer> processing;

        ConsumerFields(AddForm form, Forms.Consumer now) {
            protocol = form.choice("protocol", say("Protocol"), Forms.PROTOCOLS, now.protocol());
            assignor = form.choice("assignor", say("Assignor"), Forms.ASSIGNORS, now.assignor());
            isolation =
                    form.choice("isolation", say("Isolation"), Forms.ISOLATIONS, now.isolation());
            commit = form.choice("commit", say("Commits"), Forms.Consumer.commits(), now.commit());
            processing =
                    form.number(
                            "processing",
                            say("Time per record, ms"),
                            0,
                            (int) ConsumerPlan.PROCESSING_MS_MAX,
                            now.processingMs());
        }

        Forms.Consumer entered(String name, String group, String topic) {
            return new Forms.Consumer(
                    name,
                    group,
                    topic,
                    chosen(protocol),
                    chosen(assignor),
                    chosen(isolation),
                    chosen(commit),
                    processing.getValue());
        }
    }

    /// The chosen topic; the first one if there was none when the form opened.
    private String topicOf(ComboBox<String> field) {
        if (chosen(field).isEmpty()) {
            topics().stream().findFirst().ifPresent(field::setValue);
        }
        return chosen(field);
    }

    private static String chosen(ComboBox<String> field) {
        String value = field.getValue();
        return value == null ? "" : value;
    }

    void show(Node button, AddForm form) {
        show(button, form, form.firstField());
    }

    /// @param first gets the focus
    void show(Node button, Region form, Node first) {
        flyout.show(button, form);
        first.requestFocus();
    }

    /// @param place the form is shown above or below it, within `from`
    void show(Node from, Bounds place, Region form) {
        flyout.show(from, place, form);
    }

    /// Closes this form, unless another one has replaced it.
    void hide(Region form) {
        if (flyout.shows(form)) {
            hide();
        }
    }

    /// The form stays open until the action is complete. That may take long, for example without a
    /// controller.
    private void onSubmit(
            AddForm form, Supplier<Optional<String>> check, Supplier<CompletableFuture<?>> action) {
        form.onSubmit(
                check,
                () -> {
                    form.showWaiting(this::waitsFor);
                    Futures.whenDone(
                            action.get(),
                            (done, failure) -> {
                                if (failure == null) {
                                    hide(form);
                                } else if (flyout.shows(form)) {
                                    form.reject(String.valueOf(failure.getMessage()));
                                } else {
                                    actions.failed(String.valueOf(failure.getMessage()));
                                }
                            });
                });
    }

    private String waitsFor() {
        return say(
                snapshot.get().controller().isKnown()
                        ? "Waiting for an answer …"
                        : "Waiting for a controller …");
    }

    public boolean isOpen() {
        return flyout.isOpen();
    }

    /// @return whether one was open
    public boolean hide() {
        return flyout.hide();
    }
}
