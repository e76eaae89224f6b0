package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.ui.action.AddActions;
import dev.vitrine.ui.action.StageMenu;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.MenuItems;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.course.Watching;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.FaultForms;
import dev.vitrine.ui.run.CurrentSession;

import javafx.scene.Node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The effects of the commands that start a cluster, add to it, or act on its selected item.
public record ClusterCommands(
        CommandSet commands,
        WindowModel model,
        CurrentSession current,
        StageMenu stage,
        Overlays overlays,
        Notifications notifications) {

    /// @param anchor the node below which a form or a menu opens
    public void bindClusters(
            FreePlay freePlay, MyClusters clusters, Watching watching, Node anchor) {
        commands.on(Command.NEW_CLUSTER)
                .offers(() ->
                        Stream.of(StartingPoint.values())
                                .map(each ->
                                        Choice.of(
                                                "new-cluster-" + each.id(),
                                                each.title(),
                                                () -> freePlay.start(each, () -> {})))
                                .toList())
                .runs(() -> MenuItems.showChoices(commands, Command.NEW_CLUSTER, anchor));
        offerKept(Command.CONTINUE_CLUSTER, clusters, clusters::continueWith);
        offerKept(
                Command.DELETE_CLUSTER,
                clusters,
                folder -> overlays.askToDiscard(() -> clusters.delete(folder)));
        commands.on(Command.WATCH).runs(() -> watching.ask(anchor));
        commands.on(Command.TIMINGS)
                .runs(overlays::showTimings)
                .when(() -> current.session() != null)
                .named(() ->
                        Optional.ofNullable(current.session())
                                .map(now -> say("Timings: %s…", now.run().timings().word()))
                                .orElse(Command.TIMINGS.text()));
    }

    private void offerKept(Command command, MyClusters clusters, Consumer<Path> action) {
        commands.on(command)
                .offers(() -> {
                    // Another window may have kept a cluster. The menu has it the next time.
                    clusters.list();
                    List<Choice> choices = new ArrayList<>();
                    for (KeptClusters.Entry each : clusters.others()) {
                        choices.add(
                                Choice.of(
                                        command.id() + "-" + (choices.size() + 1),
                                        MyClusters.title(each),
                                        () -> action.accept(each.folder())));
                    }
                    return choices;
                });
    }

    /// @param button the node below which a form opens
    public void bindAdding(
            AddActions adding,
            AddPopovers popovers,
            RecordSender records,
            FaultForms faults,
            Node button) {
        changing(Command.ADD_BROKER, adding::addBroker);
        changing(Command.ADD_TOPIC, () -> popovers.topic(button));
        changing(Command.ADD_PRODUCER, () -> popovers.producer(button));
        changing(Command.ADD_CONSUMER, () -> popovers.consumer(button));
        changing(Command.ADD_RECORD, () -> records.send(button));
        changing(Command.ADD_FAULT, () -> faults.links(button));
    }

    private void changing(Command command, Runnable effect) {
        commands.on(command).runs(effect).when(current::isReady);
    }

    public void bindSelection(ViewTabs tabs) {
        offering(Command.KILL, () -> List.of(Offer.KILL));
        offering(Command.LOSE_POWER, () -> List.of("lose-power"));
        offering(Command.STOP, () -> List.of("stop"));
        offering(Command.RESTART, () -> List.of(Offer.RESTART));
        offering(Command.PAUSE_BROKER, () -> List.of(Offer.PAUSE, Offer.RESUME));
        offering(Command.CUT_OFF, this::cutOrReconnect);
        offering(Command.SLOW_DISK, this::slowDiskOrRepair);
        offering(Command.REMOVE, this::removal);
        commands.on(Command.SHOW_OFFERS)
                .runs(stage::open)
                .when(stage::hasSubject)
                .explainsRefusal();
        commands.on(Command.WHY).runs(tabs::askWhy);
        commands.on(Command.DELIVER)
                .runs(this::deliver)
                .when(() -> current.isReady() && model.frameToDeliver() != null)
                .explainsRefusal();
        commands.on(Command.SELECT_BROKER).offers(this::brokers).onDigit(this::select);
        commands.on(Command.PREVIOUS_BROKER)
                .runs(() -> model.selectBroker(-1))
                .when(this::hasNodes);
        commands.on(Command.NEXT_BROKER).runs(() -> model.selectBroker(1)).when(this::hasNodes);
    }

    /// @param offers the ids of offers. The command runs the first one that the selection has
    private void offering(Command command, Supplier<List<String>> offers) {
        commands.on(command)
                .runs(() -> stage.runOnSelected(offers.get()))
                .when(() -> stage.canRunOnSelected(offers.get()))
                .explainsRefusal();
    }

    private List<String> cutOrReconnect() {
        boolean isCut = model.snapshot().hasOwnCut(model.selectedNode());
        return List.of(isCut ? "reconnect" : "cut-from-brokers");
    }

    private List<String> slowDiskOrRepair() {
        NodeView node = model.snapshot().node(model.selectedNode());
        return List.of(node == null || node.faults().diskNeedsMending() ? "repair" : "slow-writes");
    }

    private List<String> removal() {
        return model.selectionProperty().get() instanceof Subject.OfNode
                ? List.of("remove")
                : List.of("delete", "delete-topic", "stop");
    }

    private void deliver() {
        Held frame = model.frameToDeliver();
        if (frame == null) {
            notifications.info(say("No frame is held."));
        } else {
            stage.run(new Subject.OfFrame(frame.frame()), "deliver");
        }
    }

    private boolean hasNodes() {
        return !model.snapshot().nodes().isEmpty();
    }

    private List<Choice> brokers() {
        return model.snapshot().nodes().stream()
                .map(node ->
                        Choice.value(
                                "select-broker-" + node.id(),
                                say(node.broker() ? "Broker %s" : "Controller %s", node.id()),
                                new Subject.OfNode(node.id())
                                        .equals(model.selectionProperty().get()),
                                () -> select(node.id())))
                .toList();
    }

    private boolean select(int node) {
        if (model.snapshot().node(node) != null) {
            model.selectionProperty().set(new Subject.OfNode(node));
        }
        return node > 0;
    }
}
