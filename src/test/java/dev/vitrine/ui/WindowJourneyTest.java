package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.shapes.DrawnElement;

import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A person at the real window, with mouse and keys, over a real cluster.
final class WindowJourneyTest {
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
    @Tag("slow")
    void producerGoesOnWhenItsLeaderIsKilled() {
        open.addOrdersAndAProducer();
        Await.until("records acknowledged", () -> acknowledged() >= 10);

        int leader = open.partition("orders", 0).leader();
        open.awaitElement(
                "replica-orders-0@" + leader, element -> element.state().equals("LEADER"));

        open.clickBroker(leader);
        Await.until("the inspector shows it", () -> titleIs("Broker " + leader));
        open.robot.type(KeyCode.K);
        Await.until(
                "another leads orders-0",
                () -> {
                    DrawnElement dead = open.window().stage().drawing().element("broker-" + leader);
                    return dead != null && dead.state().equals("KILLED") && leads(leader) > 0;
                });
        int next = Fx.on(() -> leads(leader));
        assertThat(next).isPositive().isNotEqualTo(leader);
        assertThat(open.element("replica-orders-0@" + leader).state()).isEqualTo("GONE");
        Await.until("the chip says so", () -> problems().matches("1 (of 3 brokers )?down.*"));

        long before = Fx.on(WindowJourneyTest::acknowledged);
        Await.until("the producer goes on", () -> acknowledged() > before + 10);

        open.robot.type(KeyCode.R);
        Await.until(
                "it is back, in sync everywhere",
                () ->
                        open.window().shown().brokersDown() == 0
                                && open.window().shown().underReplicated() == 0);
        Await.until("the chip is gone", () -> problems().isEmpty());
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void formSaysWhatIsWrongAndStaysOpen() {
        open.click("#addTopic");
        open.click("#add-topic-name").eraseText(20).write("two words");
        open.click("#add-topic-submit");
        String words = Fx.on(() -> ((Label) open.node("#add-topic-refusal")).getText());
        assertThat(words).contains("letters, digits, dots");
        open.robot.type(KeyCode.ESCAPE);
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void keysAreLettersWhereOneTypes() {
        open.clickBroker(2);
        open.robot.type(KeyCode.DIGIT1);
        Await.until("broker 1 is selected", () -> titleIs("Broker 1"));
        open.click("#side-history");
        open.click("#story-filter").write("k?");
        String typed = Fx.on(() -> ((TextInputControl) open.node("#story-filter")).getText());
        assertThat(typed).isEqualTo("k?");
        assertThat(open.element("broker-1").state()).isEqualTo("RUNNING");
        open.robot.eraseText(2);
        open.click("#side-details");
        open.clickBroker(2);
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void keysSheetComesAndGoesWhereverTheFocusIs() {
        Fx.on(() -> {
            open.robot.lookup("#tab-charts").query().requestFocus();
            return true;
        });
        open.robot.type(KeyCode.F1);
        Await.until("the sheet", () -> sheetIsOpen());
        open.robot.type(KeyCode.ESCAPE);
        Await.until("no sheet", () -> !sheetIsOpen());
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void panelsFoldAndTheStageGetsTheRoom() {
        double before = Fx.on(() -> open.window().stage().getWidth());
        open.robot.type(KeyCode.F9);
        Await.until("a wider stage", () -> open.window().stage().getWidth() > before + 200);
        open.click("#show-inspector");
        Await.until("as before", () -> open.window().stage().getWidth() == before);
    }

    private static boolean sheetIsOpen() {
        return open.window().scene().lookup("#keys-sheet") != null;
    }

    private static boolean titleIs(String title) {
        return labelIs("#inspector-title", title);
    }

    private static boolean labelIs(String id, String text) {
        return open.window().scene().lookup(id) instanceof Label label
                && label.getText().equals(text);
    }

    private static long acknowledged() {
        ClientView client = open.window().shown().client("checkout");
        return client == null || client.produced() == null ? 0 : client.produced().acknowledged();
    }

    /// Who leads orders-0 in the picture, other than `but`; 0 for nobody.
    private static int leads(int but) {
        for (int node = 1; node <= 3; node++) {
            DrawnElement lane = open.window().stage().drawing().element("replica-orders-0@" + node);
            if (node != but && lane != null && lane.state().equals("LEADER")) {
                return node;
            }
        }
        return 0;
    }

    private static String problems() {
        return ((Labeled) open.window().scene().lookup("#problems")).getText();
    }
}
