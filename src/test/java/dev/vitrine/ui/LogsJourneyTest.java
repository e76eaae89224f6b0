package dev.vitrine.ui;

import dev.vitrine.Sweep;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.side.Place;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A person at the picture of the replicas: goes along a log, looks closer, picks a record, and
/// sees the log of a broker that is down as it was.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LogsJourneyTest {
    private static final int RECORDS = 200;

    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.ofThreeBrokers();
        open.side().widen();
        open.session().create(new Forms.Topic("orders", 1, 3, 1));
        Await.until("orders on the stage", () -> open.hasElement("replica-orders-0@3"));
        open.session().start(new Forms.Producer("checkout", "orders", "all", 0, "k3, k7", 0));
        open.session().send("checkout", RECORDS);
        Await.until(
                "all are committed",
                () -> {
                    var partition = open.window().shown().partition("orders", 0);
                    return partition != null && partition.highWatermark() == RECORDS;
                });
    }

    @BeforeEach
    void showsTheEnd() {
        open.side().show(Place.REPLICAS);
        open.click("#replicas-end");
        Await.until("the newest record", () -> has("cell-1-" + (RECORDS - 1)));
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void oneGoesToEitherEndByButtonAndByKey() {
        open.click("#replicas-start");
        Await.until("the first record", () -> has("cell-1-0") && !has("cell-1-" + (RECORDS - 1)));
        open.click("#replicas-end");
        Await.until("the newest record", () -> has("cell-1-" + (RECORDS - 1)));
        open.click(lens(), "high-watermark");
        open.robot.type(KeyCode.HOME);
        Await.until("the first record again", () -> has("cell-1-0"));
        open.robot.type(KeyCode.END);
        Await.until("the newest record again", () -> has("cell-1-" + (RECORDS - 1)));
    }

    @Test
    void oneLooksCloser() {
        Await.until("the newest record", () -> has("cell-1-" + (RECORDS - 1)));
        double before = width("cell-1-" + (RECORDS - 1));
        open.click("#replicas-closer");
        Await.until("wider cells", () -> widthNow("cell-1-" + (RECORDS - 1)) > before);
        double closer = width("cell-1-" + (RECORDS - 1));
        open.click("#replicas-farther");
        Await.until(
                "narrower cells",
                () ->
                        has("cell-1-" + (RECORDS - 1))
                                && widthNow("cell-1-" + (RECORDS - 1)) < closer);
    }

    @Test
    void aRecordThatIsClickedOpensInTheTableOfItsReplica() {
        open.click("#replicas-start");
        Await.until("a record with its key", () -> "k7".equals(text("cell-2-5")));
        clickOn("cell-2-5");
        open.side().awaitText("#record-title", "orders-0, offset 5");
        open.side().awaitText("#search-state", "log of broker 2");
        Await.until("its row", () -> open.side().selectedOffset() == 5);
        open.click("#record-close");
    }

    @Test
    void theLogOfADeadBrokerStaysAsItWas() {
        int follower = open.partition("orders", 0).leader() % 3 + 1;
        open.clickBroker(follower);
        Await.until("selected", () -> open.window().model().selectedNode() == follower);
        open.robot.type(KeyCode.K);
        Await.until("it is dead", () -> open.window().shown().brokersDown() == 1);
        open.side().show(Place.REPLICAS);
        Await.until("its log is there", () -> has("cell-" + follower + "-" + (RECORDS - 1)));
        open.clickBroker(follower);
        open.robot.type(KeyCode.R);
        Await.until(
                "it is back, in sync",
                () ->
                        open.window().shown().brokersDown() == 0
                                && open.window().shown().underReplicated() == 0);
    }

    private static DrawingView lens() {
        return open.side().picture("replicas");
    }

    private static DrawnElement element(String id) {
        return open.side().drawing("replicas").element(id);
    }

    private static boolean has(String id) {
        return element(id) != null;
    }

    private static String text(String id) {
        DrawnElement element = element(id);
        return element == null ? "" : element.text();
    }

    private static double width(String id) {
        return Fx.on(() -> widthNow(id));
    }

    private static double widthNow(String id) {
        DrawnElement element = element(id);
        return element == null ? 0 : element.bounds().width();
    }

    private static void clickOn(String id) {
        open.click(lens(), id);
    }
}
