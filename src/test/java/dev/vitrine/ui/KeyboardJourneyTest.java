package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.ui.side.SideTab;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A whole session without a mouse: from an empty window to a killed broker, every lens, and a
/// record that is read under the microscope.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class KeyboardJourneyTest {
    /// More than there are stops in any part of the window.
    private static final int STOPS_MAX = 200;

    private OpenWindow open;

    @Test
    void aWholeSessionNeedsNoMouse() {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            seesTheKeys();
            addsATopicAndAProducer();
            killsAndRestartsABroker();
            opensEveryLens();
            readsARecord();
        }
    }

    private void seesTheKeys() {
        open.robot.type(KeyCode.F1);
        Await.until("the sheet", () -> open.has("#keys-sheet"));
        open.robot.type(KeyCode.ESCAPE);
        Await.until("no sheet", () -> !open.has("#keys-sheet"));
    }

    private void addsATopicAndAProducer() {
        goTo("#add");
        open.robot.type(KeyCode.SPACE).type(KeyCode.DOWN, 2).type(KeyCode.ENTER);
        Await.until("the form has the focus", () -> isFocused("#add-topic-name"));
        open.robot.type(KeyCode.ENTER);
        Await.until("orders on the stage", () -> open.hasElement("replica-orders-2@3"));

        goTo("#add");
        open.robot.type(KeyCode.SPACE).type(KeyCode.DOWN, 3).type(KeyCode.ENTER);
        Await.until("the form has the focus", () -> isFocused("#add-producer-name"));
        open.robot.type(KeyCode.ENTER);
        Await.until("records are acknowledged", () -> acknowledged() >= 10);
    }

    private void killsAndRestartsABroker() {
        int leader = open.partition("orders", 0).leader();
        open.robot.type(KeyCode.getKeyCode(Integer.toString(leader)));
        Await.until("it is selected", () -> titleIs("Broker " + leader));
        open.robot.type(KeyCode.K);
        Await.until("it is dead", () -> !Objects.requireNonNull(node(leader)).isUp());
        Await.until("another leads", () -> anotherLeads(leader));
        open.robot.type(KeyCode.R);
        Await.until("it is back", () -> Objects.requireNonNull(node(leader)).isUp());
    }

    /// To a part of the window with F6, then from stop to stop within it.
    private void goTo(String id) {
        for (int part = 0; part < STOPS_MAX && !Fx.on(() -> isFocused(id)); part++) {
            open.robot.type(isInFocusedPart(id) ? KeyCode.TAB : KeyCode.F6);
        }
        assertThat(Fx.on(() -> isFocused(id))).as(id + " has the focus").isTrue();
    }

    private boolean isInFocusedPart(String id) {
        return Fx.on(() -> {
            Node wanted = scene(id);
            Node owner = open.window().scene().getFocusOwner();
            Node side = open.window().side();
            List<Node> part =
                    RandomInputs.shown(side.lookup(id) == null ? wanted.getParent() : side)
                            .toList();
            return part.contains(owner) && part.indexOf(owner) < part.indexOf(wanted);
        });
    }

    private boolean isFocused(String id) {
        Node owner = open.window().scene().getFocusOwner();
        return owner != null && id.equals("#" + owner.getId());
    }

    private Node scene(String id) {
        return Objects.requireNonNull(open.window().scene().lookup(id), id);
    }

    private NodeView node(int id) {
        return open.window().shown().node(id);
    }

    private boolean anotherLeads(int but) {
        var partition = Objects.requireNonNull(open.window().shown().partition("orders", 0));
        return partition.leader() > 0 && partition.leader() != but;
    }

    private boolean titleIs(String title) {
        return ((Label) scene("#inspector-title")).getText().equals(title);
    }

    private long acknowledged() {
        ClientView client = open.window().shown().client("checkout");
        return client == null || client.produced() == null ? 0 : client.produced().acknowledged();
    }

    private void opensEveryLens() {
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < SideTab.values().length + 2; i++) {
            seen.add(turnTab("]"));
        }
        assertThat(seen)
                .containsExactlyInAnyOrder(
                        "details", "messages", "records", "history", "charts", "console");
    }

    private String turnTab(String key) {
        String before = Fx.on(this::shown);
        open.robot.write(key);
        Await.until("another tab than " + before, () -> !shown().equals(before));
        return Fx.on(this::shown);
    }

    private void readsARecord() {
        while (!Fx.on(this::shown).equals("records")) {
            turnTab("[");
        }
        Await.until("some records", () -> open.side().records().size() > 2);
        goTo("#records-table");
        open.robot.type(KeyCode.DOWN);
        Await.until("a selected row", () -> open.side().selectedOffset() >= 0);
        open.side().awaitText("#record-title", "offset " + Fx.on(open.side()::selectedOffset));
        open.robot.type(KeyCode.ESCAPE);
    }

    private String shown() {
        return open.window().drawer().openProperty().get()
                ? open.window().drawer().shownProperty().getValue()
                : open.window().side().tabProperty().getValue().id();
    }
}
