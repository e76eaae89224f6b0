package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;

import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.function.Predicate;

/// One request in the hand: held, read, delivered, its answer too; another one swallowed.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class HeldFramesJourneyTest {
    private static final int PRODUCE = 0;
    private static final int CLICKS_MAX = 10;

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
    void aHeldRequestIsReadDeliveredAndAcknowledgedAndAnotherIsSwallowed() {
        addOrdersAndAProducerThatWaits();
        open.session().cluster().apply(Fault.parse("hold PRODUCE clients->any")).join();

        sendOne();
        Held request = parked("a request", each -> !each.isAnswer());
        assertThat(open.element("frame-" + request.frame()).state()).isEqualTo("HELD");
        select(request);
        open.side().act("show-bytes");
        Await.until("its bytes", () -> open.side().fields().contains("requestApiKey 0"));
        open.click("#side-details");
        open.side().act("deliver");

        Held answer = parked("its answer", Held::isAnswer);
        assertThat(answer.correlationId()).isEqualTo(request.correlationId());
        assertThat(Fx.on(HeldFramesJourneyTest::acknowledged)).isZero();
        select(answer);
        open.robot.type(KeyCode.F10);
        Await.until("it is acknowledged", () -> acknowledged() == 1);

        sendOne();
        Held second = parked("another request", each -> !each.isAnswer());
        select(second);
        open.side().act("drop");
        String swallowed =
                "the user dropped PRODUCE #"
                        + second.frame()
                        + " of checkout to broker "
                        + second.to()
                        + ", and its connection with it";
        Await.until(
                "the story says who swallowed it",
                () ->
                        open.window().model().snapshot().activity().stream()
                                .anyMatch(line -> line.text().equals(swallowed)));
        open.awaitElement(
                "swallowed-" + second.frame(),
                element -> element.tip().contains("dropped on request"));
        open.session().cluster().apply(Fault.parse("release")).join();
        Await.until("the retry is acknowledged", () -> acknowledged() == 2);
    }

    /// It sends when one tells it to.
    private static void addOrdersAndAProducerThatWaits() {
        open.click("#addTopic");
        open.click("#add-topic-name").eraseText(20).write("orders");
        open.submit("#add-topic");
        Await.until("orders on the stage", () -> open.hasElement("replica-orders-2@3"));
        open.click("#addProducer");
        open.click("#add-producer-rate");
        open.robot.push(KeyCode.SHORTCUT, KeyCode.A).write("0");
        open.submit("#add-producer");
        Await.until("the producer's card", () -> open.hasElement("client-checkout"));
        // The picture of one partition has a wire for each held request.
        open.offer("row-orders-0", "show-replicas");
        Await.until(
                "one partition",
                () -> open.hasElement("all-partitions") && !open.window().stage().isMoving());
    }

    private static void sendOne() {
        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfClient("checkout"));
            return true;
        });
        open.side().act("send-1");
    }

    private static Held parked(String what, Predicate<Held> which) {
        Predicate<Held> wanted = each -> each.apiKey() == PRODUCE && which.test(each);
        Await.until(
                what,
                () -> {
                    for (Held each : open.window().model().snapshot().traffic().waiting()) {
                        if (wanted.test(each) && open.hasElement("frame-" + each.frame())) {
                            return true;
                        }
                    }
                    return false;
                });
        return Fx.on(() ->
                open.window().model().snapshot().traffic().waiting().stream()
                        .filter(wanted)
                        .findFirst()
                        .orElseThrow());
    }

    /// With the mouse; a wire that gets another place takes what waits on it along, also while the
    /// button is pressed.
    private static void select(Held frame) {
        Subject wanted = new Subject.OfFrame(frame.frame());
        for (int i = 0; i < CLICKS_MAX && !wanted.equals(selected()); i++) {
            open.click(open.window().stage(), "frame-" + frame.frame());
        }
        assertThat(selected()).isEqualTo(wanted);
        Await.until(
                "the inspector tells of it",
                () ->
                        open.window().scene().lookup("#inspector-title") instanceof Label title
                                && title.getText().endsWith("PRODUCE #" + frame.frame()));
    }

    private static Subject selected() {
        return Fx.on(() -> open.window().model().selectionProperty().get());
    }

    private static long acknowledged() {
        ClientView client = open.window().model().snapshot().client("checkout");
        return client == null || client.produced() == null ? 0 : client.produced().acknowledged();
    }
}
