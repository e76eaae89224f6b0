package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.fault.LinkEnd;
import dev.vitrine.fault.Links;
import dev.vitrine.fault.NodeFaults;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.view.logs.RecordActions;
import dev.vitrine.workload.TransactionCall;

import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The actions for the selected item: a row of buttons, and for a node rows of smaller ones.
/// Buttons are only replaced when they change. An action that is not possible now is disabled, and
/// its tooltip says why.
final class ActionButtons extends VBox {
    private static final double GAP = 8;
    private static final double ROW_GAP = 6;
    private static final double NAME_WIDTH = 62;
    private static final double SMALL_WIDTH = 190;
    private static final double SMALL_GAP = 5;

    private final WindowModel model;
    private final InspectorPanel.Actions actions;
    private final FaultForms forms;
    private final String id;
    private List<String> shown = List.of();

    /// @param forms for actions that need input
    /// @param id prefix of the buttons' ids
    ActionButtons(WindowModel model, InspectorPanel.Actions actions, FaultForms forms, String id) {
        super(ROW_GAP);
        this.model = model;
        this.actions = actions;
        this.forms = forms;
        this.id = id;
    }

    /// The buttons that are being created.
    private final class Rows {
        /// Identifies the buttons, to find changes.
        private final List<String> wanted = new ArrayList<>();

        private final List<Node> made = new ArrayList<>();
        private FlowPane row = new FlowPane(GAP, GAP);
        private boolean small;

        /// Starts a row of smaller buttons with a name before it.
        void begin(String name) {
            small = true;
            row = new FlowPane(SMALL_GAP, SMALL_GAP);
            row.setPrefWrapLength(SMALL_WIDTH);
            Label label = new Label(name);
            label.getStyleClass().add(PanelStyles.DETAIL_NAME);
            label.setMinWidth(NAME_WIDTH);
            label.setPadding(new Insets(3, SMALL_GAP, 0, 0));
            made.add(new HBox(label, row));
        }

        void add(String text, Object target, Runnable action) {
            add(text, target, "", button -> action.run());
        }

        /// @param rejection why the action is not possible now; empty when it is
        void add(String text, Object target, String rejection, Fault fault) {
            add(text, target, rejection, button -> actions.apply(fault));
        }

        /// @param rejection why the action is not possible now; empty when it is
        /// @param action receives the button, to open a form below it
        void add(String text, Object target, String rejection, Consumer<Node> action) {
            if (made.isEmpty()) {
                made.add(row);
            }
            Button button = PanelParts.button(say(text));
            button.setId(id + "-" + idOf(text));
            button.setAccessibleText(say(text) + " " + target);
            button.setOnAction(event -> action.accept(button));
            if (small) {
                button.getStyleClass().add(PanelStyles.SMALL);
            }
            wanted.add(say(text) + " " + target + rejection);
            if (rejection.isEmpty()) {
                row.getChildren().add(button);
            } else {
                button.setDisable(true);
                button.setAccessibleHelp(rejection);
                // A disabled button gets no mouse events, so the pane around it has the tooltip.
                StackPane place = new StackPane(button);
                Tooltip.install(place, new Tooltip(rejection));
                row.getChildren().add(place);
            }
        }

        private static String idOf(String text) {
            return text.toLowerCase(Locale.ROOT).replaceAll("[?…]", "").replace(' ', '-');
        }
    }

    /// @param title of the selected item
    void show(String title) {
        Snapshot snapshot = model.snapshot();
        Rows rows = new Rows();
        Subject selected = model.selectionProperty().get();
        switch (selected) {
            case Subject.OfNode(int node) -> addOfNode(rows, snapshot.node(node));
            case Subject.OfClient(String name) -> addOfClient(rows, name);
            case Subject.OfMember(String group, String member) ->
                    addOfClient(rows, clientOf(snapshot.group(group), member));
            case Subject.OfFrame(long number) -> addOfFrame(rows, snapshot.traffic().frame(number));
            case Subject.OfTopic(String topic) ->
                    addOfTopic(rows, topic, RecordActions.ANY_PARTITION);
            case Subject.OfPartition(String topic, int partition) ->
                    addOfTopic(rows, topic, partition);
            case Subject.OfReplica(String topic, int partition, int _) ->
                    addOfTopic(rows, topic, partition);
            case null -> {}
            case Subject.OfGroup(String name) -> addOfGroup(rows, snapshot.group(name));
            case Subject.OfMessage _, Subject.OfCluster _ -> {}
        }
        // Nodes have this button in their own row; a frame's inspector already shows the reason.
        boolean asks =
                selected != null
                        && !(selected instanceof Subject.OfNode)
                        && !(selected instanceof Subject.OfFrame);
        if (asks) {
            rows.add(english("Why?"), title, actions::why);
        }
        if (selected instanceof Subject.OfClient(String name)) {
            addTransaction(rows, snapshot.client(name));
        }
        if (!rows.wanted.equals(shown)) {
            shown = rows.wanted;
            getChildren().setAll(rows.made);
        }
    }

    private void addOfTopic(Rows rows, String name, int partition) {
        TopicView topic = model.snapshot().topic(name);
        if (topic == null) {
            return;
        }
        if (!topic.internal()) {
            String target =
                    partition == RecordActions.ANY_PARTITION ? name : name + "-" + partition;
            rows.add(
                    english("Send a record…"),
                    target,
                    () -> actions.records().send(name, partition));
        }
        rows.add(english("Search…"), name, () -> actions.records().search(name));
        if (!topic.internal()) {
            rows.add(
                    english("Delete topic…"),
                    name,
                    "",
                    button -> forms.deleteTopic(name, button, () -> actions.deleteTopic(name)));
        }
    }

    private void addOfGroup(Rows rows, @Nullable GroupView group) {
        if (group != null) {
            rows.add(
                    english("Delete"),
                    group.name(),
                    group.members().isEmpty() ? "" : say("It has members. Stop them first."),
                    _ -> actions.deleteGroup(group.name()));
        }
    }

    // ---- nodes ---------------------------------------------------------------------------------

    private void addOfNode(Rows rows, @Nullable NodeView node) {
        if (node == null) {
            return;
        }
        int number = node.id();
        NodeState state = node.state();
        boolean stopping = state == NodeState.STOPPING;
        String ending = stopping ? say("It is already stopping.") : "";
        if (node.isUp()) {
            rows.add(english("Kill"), number, "", new Fault.Kill(number, false));
            boolean paused = state == NodeState.PAUSED;
            String deaf =
                    paused
                            ? say("A paused broker can't react to a stop request. Resume it first.")
                            : ending;
            rows.add(english("Stop"), number, deaf, new Fault.Stop(number));
            if (paused) {
                rows.add(english("Resume"), number, "", new Fault.Resume(number));
            } else {
                rows.add(english("Pause"), number, ending, new Fault.Pause(number));
            }
        } else {
            rows.add(english("Restart"), number, "", new Fault.Restart(number));
        }
        Fault.Heal heal = new Fault.Heal(LinkEnd.of(number), LinkEnd.ANY);
        if (model.snapshot().diagnostics().obstacles().linkFaults().stream()
                .anyMatch(each -> Links.CLEAR.with(each.fault()).with(heal).equals(Links.CLEAR))) {
            rows.add(english("Heal its links"), number, "", heal);
        }
        rows.add(english("Why?"), number, actions::why);
        if (node.broker()) {
            rows.add(
                    english("Remove…"),
                    number,
                    node.controller()
                            ? say(
                                    "This broker is also a controller, and the controllers"
                                            + " cannot change. You can remove a broker that you"
                                            + " have added.")
                            : "",
                    button ->
                            forms.removeBroker(number, button, () -> actions.removeBroker(number)));
        }
        addOfMachine(rows, node);
    }

    /// Faults of the machine that the process runs on.
    private void addOfMachine(Rows rows, NodeView node) {
        int number = node.id();
        NodeFaults faults = node.faults();
        String down = node.isUp() ? "" : say("It is already down.");
        String up = node.isUp() ? say("It is running. Kill or stop it first.") : "";
        rows.begin(say("Machine"));
        rows.add(english("Lose power"), number, down, new Fault.Kill(number, true));
        rows.add(english("Clock…"), number, "", form(number, forms::clock));
        rows.begin(say("Disk"));
        rows.add(english("Slow…"), number, "", form(number, forms::slowDisk));
        rows.add(
                english("Fill"),
                number,
                faults.diskFull() ? say("It is already full.") : "",
                new Fault.FullDisk(number));
        rows.add(
                english("Repair"),
                number,
                faults.diskNeedsMending() ? "" : say("The disk is neither slow nor full."),
                new Fault.MendDisk(number));
        rows.add(
                english("Corrupt…"),
                number,
                forms.hasRecords(node) ? "" : say("It has no records."),
                form(number, forms::corrupt));
        rows.add(
                english("Wipe…"),
                number,
                faults.wiped() ? say("It is already empty.") : up,
                form(number, forms::wipe));
    }

    /// Opens a form with the node's current state. The buttons stay while that changes.
    private Consumer<Node> form(int number, BiConsumer<NodeView, Node> form) {
        return button -> {
            NodeView now = model.snapshot().node(number);
            if (now != null) {
                form.accept(now, button);
            }
        };
    }

    // ---- frames and clients --------------------------------------------------------------------

    private void addOfFrame(Rows rows, @Nullable Held frame) {
        if (frame == null) {
            return;
        }
        long number = frame.frame();
        String target = say("frame #%s", number);
        String behind = FrameText.waitsBehind(frame, model.snapshot().traffic());
        rows.add(english("Show bytes"), target, actions::readBytes);
        rows.add(english("Deliver"), target, behind, new Fault.DeliverFrame(number));
        rows.add(english("Delay…"), target, behind, button -> forms.delayFrame(frame, button));
        rows.add(english("Drop"), target, behind, new Fault.SwallowFrame(number));
    }

    private void addOfClient(Rows rows, String name) {
        Snapshot snapshot = model.snapshot();
        ClientView client = snapshot.client(name);
        if (client == null || !client.inApp() || !client.isHere()) {
            return;
        }
        if (client.produces()) {
            rows.add(english("Send 1"), name, () -> actions.send(name, 1));
            rows.add(english("Send 10"), name, () -> actions.send(name, 10));
        } else if (!client.group().isEmpty()) {
            boolean paused = snapshot.isPaused(client);
            String text = english(paused ? "Resume" : "Pause");
            rows.add(text, name, () -> actions.pauseClient(name, !paused));
        }
        rows.add(english("Stop"), name, () -> actions.stopClient(name));
        rows.add(english("Kill"), name, () -> actions.crashClient(name));
        rows.add(english("Change"), name, () -> actions.change(name, this));
    }

    private void addTransaction(Rows rows, @Nullable ClientView client) {
        if (client == null
                || !client.isHere()
                || !client.settings().containsKey(Forms.TRANSACTIONAL_ID)) {
            return;
        }
        String name = client.name();
        rows.begin(say("Transaction"));
        rows.add(english("Begin"), name, () -> actions.transact(name, TransactionCall.BEGIN));
        rows.add(english("Commit"), name, () -> actions.transact(name, TransactionCall.COMMIT));
        rows.add(english("Abort"), name, () -> actions.transact(name, TransactionCall.ABORT));
    }

    private static String clientOf(@Nullable GroupView group, String memberId) {
        if (group != null) {
            for (MemberView member : group.members()) {
                if (member.memberId().equals(memberId)) {
                    return member.clientId();
                }
            }
        }
        return "";
    }
}
