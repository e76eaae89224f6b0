package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;

import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Faults of links by hand: begun, listed, ended, taken back.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LinksJourneyTest {
    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.ofThreeBrokers();
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void aBrokerThatIsCutOffOffersItsRepair() {
        Fault cut = Fault.parse("cut 3 any");
        open.session().apply(cut);
        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfNode(3));
            return true;
        });

        open.side().act("reconnect");

        Await.until("the offer goes", () -> !open.side().offers("reconnect"));
        assertThat(faults()).doesNotContain(cut);
    }

    @Test
    void aLinkIsHeldAndDelayedListedEndedAndTakenBack() {
        Fault hold = Fault.parse("hold PRODUCE clients->any");
        Fault delay = Fault.parse("delay PRODUCE clients->any 200");
        open.click("#addFault");
        Await.until("nothing is in effect", () -> says("No fault is active."));
        // The closed boxes take the next choice: clients, and PRODUCE.
        focus("#links-from");
        open.robot.type(KeyCode.DOWN);
        focus("#links-api");
        open.robot.type(KeyCode.DOWN);
        open.click("#links-submit");
        Await.until("the hold is listed", () -> says("PRODUCE from clients is held"));
        assertThat(faults()).containsExactly(hold);

        open.click("#links-delay");
        Await.until("the delay is listed", () -> says("PRODUCE from clients is delayed by 200 ms"));
        assertThat(faults()).containsExactly(hold, delay);

        open.click("#links-cut");
        Await.until(
                "a cut of one API is refused",
                () -> says("A cut blocks all APIs. Choose “any”, or use Drop."));

        open.click("#links-end-0");
        Await.until("the hold has ended", () -> !says("PRODUCE from clients is held"));
        assertThat(faults()).containsExactly(delay);

        open.robot.type(KeyCode.ESCAPE);
        open.robot.push(KeyCode.SHORTCUT, KeyCode.Z);
        Await.until("it holds again", () -> open.session().cluster().faults().contains(hold));
        Await.until(
                "what is so again",
                () ->
                        open.window()
                                .notifications()
                                .shown()
                                .equals("Undone: the network faults are as before."));
        assertThat(faults()).containsExactly(hold, delay);
    }

    @Test
    void aClientThatIsHereCanBeCutOffByItself() {
        Fault cut = Fault.parse("cut checkout any");
        open.addOrdersAndAProducer();
        open.click("#addFault");
        // Behind any and clients.
        focus("#links-from");
        open.robot.type(KeyCode.DOWN, KeyCode.DOWN);
        open.click("#links-cut");
        Await.until("it is listed", () -> says("nothing passes between checkout and anyone"));
        assertThat(faults()).contains(cut);

        open.click("#links-end-" + faults().indexOf(cut));
        Await.until("it has ended", () -> !faults().contains(cut));
        open.robot.type(KeyCode.ESCAPE);
    }

    @Test
    void anErrorIsChosenAndTakenBack() {
        Fault fail = Fault.parse("fail PRODUCE clients->any NOT_ENOUGH_REPLICAS");
        open.click("#addFault");
        open.click("#links-error");
        open.click("#fail-always");
        Await.until("it is in effect", () -> faults().contains(fail));

        open.robot.push(KeyCode.SHORTCUT, KeyCode.Z);
        Await.until("it has ended", () -> !faults().contains(fail));
    }

    private static void focus(String id) {
        Fx.on(() -> {
            open.window().scene().lookup(id).requestFocus();
            return true;
        });
    }

    private static List<Fault> faults() {
        return open.session().cluster().faults();
    }

    /// Whether the form says so: the story has the words of faults, too.
    private static boolean says(String text) {
        return open.window().scene().getRoot().lookupAll("#links .label").stream()
                .anyMatch(node -> node instanceof Label label && text.equals(label.getText()));
    }
}
