package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.panel.OfferMenu;

import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/// Every fault of a broker by hand: with a key, on its card or in the inspector. Each is in effect
/// in the engine and seen on the stage.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class BrokerFaultsJourneyTest {
    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.ofThreeBrokers();
        open.addOrdersAndAProducer();
        Await.until("records on all brokers", () -> hasLog(1) && hasLog(2) && hasLog(3));
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void brokerOneIsPausedAndItsClockAndDiskGoWrong() {
        select(1);
        open.robot.type(KeyCode.F);
        awaitState(1, NodeState.PAUSED);
        open.awaitElement("state-1", element -> element.state().equals("PAUSED"));
        assertThat(Fx.on(() -> open.side().offers("stop"))).isFalse();
        open.robot.type(KeyCode.F);
        awaitState(1, NodeState.RUNNING);
        undo();
        awaitState(1, NodeState.PAUSED);

        open.click(open.window().stage(), "more-1");
        Await.until(
                "what can be done",
                () -> Window.getWindows().stream().anyMatch(OfferMenu.class::isInstance));
        open.click("#offered-resume");
        awaitState(1, NodeState.RUNNING);
        assertThat(Fx.on(() -> List.copyOf(Window.getWindows())))
                .noneMatch(OfferMenu.class::isInstance);

        open.side().act("slow");
        open.robot.interact(() -> number("#slow-disk-ms").getEditor().setText("70"));
        open.click("#slow-disk-submit");
        Await.until("a slow disk", () -> node(1).faults().slowDiskMs() == 70);
        assertThat(faults()).containsExactly(new Fault.SlowDisk(1, 70));
        open.awaitElement("broker-1", element -> element.tip().contains("slow disk 70 ms"));
        open.robot.type(KeyCode.D);
        Await.until("a mended disk", () -> !node(1).faults().diskNeedsMending());

        open.side().act("clock");
        open.click("#clock-submit");
        Await.until("a wrong clock", () -> node(1).faults().skewMs() == 5_000);
        assertThat(faults()).containsExactly(new Fault.Skew(1, 5_000));
        open.awaitElement("broker-1", element -> element.tip().contains("clock +5 s"));
        open.side().act("clock");
        open.click("#clock-right");
        Await.until("it is set right", () -> node(1).faults().skewMs() == 0);
        undo();
        Await.until("it is wrong again", () -> node(1).faults().skewMs() == 5_000);
        undo();
        Await.until("the right time", () -> node(1).faults().skewMs() == 0);
        assertThat(faults()).isEmpty();
    }

    @Test
    void brokerTwoLosesPowerAndItsDisk() {
        select(2);
        assertThat(Fx.on(() -> open.side().offers("wipe"))).isFalse();
        open.side().act("corrupt");
        open.click("#corrupt-submit");
        Await.until("the story tells of it", () -> isTold("is damaged on the disk of broker 2"));

        open.robot.press(KeyCode.SHIFT).type(KeyCode.K).release(KeyCode.SHIFT);
        awaitState(2, NodeState.POWER_LOST);
        open.awaitElement("state-2", element -> element.state().equals("POWER_LOST"));

        Await.until("it can be wiped", () -> open.side().offers("wipe"));
        open.side().act("wipe");
        assertThat(node(2).faults().wiped()).as("before one says yes").isFalse();
        open.click("#ask-wipe-submit");
        Await.until("an empty disk", () -> node(2).faults().wiped());
        assertThat(Fx.on(() -> hasLog(2))).isFalse();

        open.robot.type(KeyCode.R);
        awaitState(2, NodeState.RUNNING);
        Await.until("its log is copied anew", () -> hasLog(2));
    }

    @Test
    void brokerThreeEndsWithItsDiskFullAndRunsAgainWhenThatIsTakenBack() {
        select(3);
        open.side().act("fill");
        awaitState(3, NodeState.DISK_FAILED);
        open.awaitElement("state-3", element -> element.state().equals("DISK_FAILED"));
        assertThat(faults()).containsExactly(new Fault.FullDisk(3));
        undo();
        awaitState(3, NodeState.RUNNING);
        assertThat(faults()).isEmpty();
    }

    // ---- eyes and hands ------------------------------------------------------------------------

    private static void select(int node) {
        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfNode(node));
            open.window().stage().requestFocus();
            return true;
        });
        Await.until("its buttons", () -> open.window().scene().lookup("#inspector-kill") != null);
    }

    private static void undo() {
        open.robot.press(KeyCode.SHORTCUT).type(KeyCode.Z).release(KeyCode.SHORTCUT);
    }

    /// The selected broker is so, and the inspector has buttons for that.
    private static void awaitState(int node, NodeState state) {
        String button =
                switch (state) {
                    case RUNNING -> "#inspector-pause";
                    case PAUSED -> "#inspector-resume";
                    default -> "#inspector-restart";
                };
        Await.until(
                "broker " + node + " " + state,
                () -> node(node).state() == state && open.window().scene().lookup(button) != null);
    }

    private static NodeView node(int id) {
        return Objects.requireNonNull(open.window().shown().node(id));
    }

    private static boolean hasLog(int node) {
        PartitionView orders = open.window().shown().partition("orders", 0);
        ReplicaView log = orders == null ? null : orders.log(node);
        return log != null && log.logEndOffset() > 0;
    }

    private static boolean isTold(String text) {
        return open.window().shown().activity().stream()
                .anyMatch(line -> line.text().contains(text));
    }

    private static List<Fault> faults() {
        return open.session().cluster().faults();
    }

    private static Spinner<?> number(String id) {
        return (Spinner<?>) open.node(id);
    }
}
