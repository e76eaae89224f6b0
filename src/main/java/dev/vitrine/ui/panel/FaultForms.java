package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.ui.model.NumberInput.Unit;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.offer.Offers;

import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The small forms for faults that need input.
public final class FaultForms {
    private static final int FRAME_DELAY_MS = 1_000;

    private final AddPopovers popovers;
    private final WindowModel model;
    private final Consumer<Fault> action;
    private final Consumer<Fault> end;

    /// @param popovers show the forms, one at a time
    /// @param action applies a fault
    /// @param end ends a fault that is in effect
    public FaultForms(
            AddPopovers popovers, WindowModel model, Consumer<Fault> action, Consumer<Fault> end) {
        this.popovers = popovers;
        this.model = model;
        this.action = action;
        this.end = end;
    }

    /// Opens the form for faults of links. It starts with the link of the selected frame.
    public void links(Node button) {
        LinksForm form = new LinksForm(preset(), model, action, end);
        form.onError(route -> error(route, button));
        show(button, form, form::faults);
    }

    private void error(Route route, Node button) {
        ErrorForm form = new ErrorForm(route, model, this::submit);
        popovers.hide();
        show(button, form, form::faults);
    }

    private Route preset() {
        if (model.selectionProperty().get() instanceof Subject.OfFrame(long number)) {
            Held frame = model.snapshot().traffic().frame(number);
            if (frame != null && Fault.isApi(Fault.apiName(frame.apiKey()))) {
                return new Route(
                        Fault.apiName(frame.apiKey()), frame.asker(), frame.asked(), false);
            }
        }
        return Route.ALL;
    }

    /// Opens the form that delays a frame.
    public void delayFrame(Held frame, Node button) {
        AddForm form = new AddForm("delay-frame", FrameText.title(frame), say("Delay"));
        NumberField ms = new NumberField();
        ms.offer(Unit.MILLISECONDS, 1, Fault.DELAY_MS_MAX, FRAME_DELAY_MS);
        form.add("ms", say("Delay, ms"), ms);
        ask(button, form, () -> new Fault.DelayFrame(frame.frame(), ms.whole()));
    }

    /// Opens the form that slows down a node's disk.
    public void slowDisk(NodeView node, Node button) {
        int now = node.faults().slowDiskMs();
        AddForm form = new AddForm("slow-disk", say("Disk of %s", nameOf(node)), say("Slow down"));
        NumberField ms = new NumberField();
        ms.offer(Unit.MILLISECONDS, 1, Fault.DELAY_MS_MAX, now > 0 ? now : Offers.SLOW_DISK_MS);
        form.add("ms", say("Time per write, ms"), ms);
        ask(button, form, () -> new Fault.SlowDisk(node.id(), ms.whole()));
    }

    /// Opens the form that sets a node's clock ahead or behind.
    public void clock(NodeView node, Node button) {
        String title = say("Clock of %s", nameOf(node));
        boolean isRight = node.faults().skewMs() == 0;
        ClockForm form = new ClockForm(title, isRight, ms -> submit(new Fault.Skew(node.id(), ms)));
        show(
                button,
                form,
                () ->
                        List.of(
                                new Fault.Skew(node.id(), form.ms()),
                                new Fault.Skew(node.id(), -form.ms())));
    }

    /// Opens the form that corrupts the newest batch in one of a node's logs. Does nothing if no
    /// log has records.
    public void corrupt(NodeView node, Node button) {
        List<TopicPartition> logs = logsWithRecords(node);
        if (logs.isEmpty()) {
            return;
        }
        AddForm form =
                new AddForm(
                        "corrupt",
                        say("Disk of %s", nameOf(node)),
                        say("Corrupt the newest batch"));
        ChoiceField log = new ChoiceField();
        log.offer(logs.stream().map(TopicPartition::toString).toList(), logs.getFirst().toString());
        form.add("log", say("Partition"), log);
        ask(
                button,
                form,
                () -> {
                    TopicPartition id = logs.get(log.getItems().indexOf(log.getValue()));
                    return new Fault.Corrupt(node.id(), id.topic(), id.partition());
                });
    }

    private static boolean hasRecords(@Nullable ReplicaView log) {
        return log != null && log.logEndOffset() > log.logStartOffset();
    }

    /// Internal topics come last.
    private List<TopicPartition> logsWithRecords(NodeView node) {
        return model.snapshot().topics().stream()
                .sorted(Comparator.comparing(TopicView::internal))
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> hasRecords(partition.log(node.id())))
                .map(PartitionView::id)
                .toList();
    }

    /// Shows a form whose button applies one fault.
    private void ask(Node button, AddForm form, Supplier<Fault> fault) {
        form.onSubmit(Optional::empty, () -> submit(fault.get()));
        show(button, form, () -> List.of(fault.get()));
    }

    /// @param faults supplies the faults that the form's buttons would apply
    private void show(Node button, AddForm form, Supplier<List<Fault>> faults) {
        form.offerCommand(() -> faults.get().stream().map(Action::of).toList(), model::snapshot);
        popovers.show(button, form);
    }

    private static String nameOf(NodeView node) {
        return say(node.broker() ? "broker %s" : "controller %s", node.id());
    }

    private void submit(Fault fault) {
        popovers.hide();
        action.accept(fault);
    }
}
