package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.watch.Target;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.offer.Offer;

import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Opens the small forms that add or change a topic, a client or another item, as popovers below
/// their buttons. Only one form is open at a time.
public final class AddPopovers {
    /// Callbacks that run the forms' actions. Each future completes on the JavaFX thread; the
    /// message of a failure is a sentence.
    public interface Actions {
        CompletableFuture<?> add(Forms.Topic topic);

        CompletableFuture<?> add(Forms.Producer producer);

        CompletableFuture<?> add(Forms.Consumer consumer);

        CompletableFuture<?> change(Forms.Producer producer);

        CompletableFuture<?> change(Forms.Consumer consumer);

        /// Reports an action that failed after its form was closed.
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
        TopicForm form = new TopicForm(Forms.Topic.suggested(snapshot.get()));
        form.offerCommand(() -> List.of(new Action.CreateTopic(form.entered().plan())), snapshot);
        show(
                button,
                form,
                () -> form.entered().rejection(snapshot.get()),
                () -> actions.add(form.entered()));
    }

    public void producer(Node button) {
        ProducerForm form =
                new ProducerForm(Forms.Producer.suggested(snapshot.get()), true, this::topics);
        form.offerCommand(form::actions, snapshot);
        show(
                button,
                form,
                () -> form.entered().rejection(snapshot.get()),
                () -> actions.add(form.entered()));
    }

    public void consumer(Node button) {
        ConsumerForm form =
                new ConsumerForm(Forms.Consumer.suggested(snapshot.get()), true, this::topics);
        form.offerCommand(form::actions, snapshot);
        show(
                button,
                form,
                () -> form.entered().rejection(snapshot.get()),
                () -> actions.add(form.entered()));
    }

    /// Opens the form that sends a record.
    ///
    /// @param send returns a future that follows the rules of [Actions]
    public void record(
            HandRecord first, Node button, Function<HandRecord, CompletableFuture<?>> send) {
        RecordForm form = new RecordForm(first, snapshot);
        form.offerCommand(() -> List.of(new Action.SendRecord(form.entered())), snapshot);
        show(button, form, form::rejection, () -> send.apply(form.entered()));
    }

    /// Opens the form that connects to a cluster to watch.
    ///
    /// @param start returns a future that follows the rules of [Actions]
    public void watch(
            Target first,
            Node button,
            Supplier<Optional<Path>> chooser,
            Function<Target, CompletableFuture<?>> start) {
        WatchForm form = new WatchForm(first, chooser);
        show(button, form, form::rejection, () -> start.apply(form.entered()));
    }

    /// Opens the form that changes a running producer.
    public void change(Forms.Producer now, Node button) {
        ProducerForm form = new ProducerForm(now, false, List::of);
        form.offerCommand(form::actions, snapshot);
        show(button, form, () -> form.entered().rejection(), () -> actions.change(form.entered()));
    }

    /// Opens the form that changes a running consumer.
    public void change(Forms.Consumer now, Node button) {
        ConsumerForm form = new ConsumerForm(now, false, List::of);
        form.offerCommand(form::actions, snapshot);
        show(button, form, () -> form.entered().rejection(), () -> actions.change(form.entered()));
    }

    /// Asks in which setting two clusters differ.
    ///
    /// @param replay has the topics and clients of the run
    /// @param now null while there is one cluster
    public void sides(
            Lesson replay, @Nullable SideBySide now, Node button, Consumer<SideBySide> start) {
        show(
                button,
                new SidesForm(
                        replay,
                        now,
                        chosen -> {
                            hide();
                            start.accept(chosen);
                        }));
    }

    private List<String> topics() {
        return Forms.topics(snapshot.get());
    }

    void show(Node button, AddForm form) {
        flyout.show(button, form);
        form.firstField().requestFocus();
    }

    /// Opens the form that confirms an offer, or asks for its input value.
    ///
    /// @param then receives the effect to run
    public void ask(Offer offer, String title, Node button, Consumer<Offer.Effect> then) {
        show(button, new OfferForm(offer, title, snapshot, this::hide, then));
    }

    /// Closes this form, unless another one has replaced it.
    void hide(Region form) {
        if (flyout.shows(form)) {
            hide();
        }
    }

    /// The form stays open until the action is complete. That may take long, for example without a
    /// controller.
    private void show(
            Node button,
            AddForm form,
            Supplier<Optional<String>> check,
            Supplier<CompletableFuture<?>> action) {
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
        show(button, form);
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

    /// Closes the open form.
    ///
    /// @return whether a form was open
    public boolean hide() {
        return flyout.hide();
    }
}
