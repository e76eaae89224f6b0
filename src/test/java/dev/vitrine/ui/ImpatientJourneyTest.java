package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.ui.action.AddActions;
import dev.vitrine.ui.action.FaultActions;
import dev.vitrine.ui.model.Forms;

import javafx.scene.control.Button;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A user who does not wait for the cluster.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ImpatientJourneyTest {
    private final OpenWindow open = OpenWindow.ofThreeBrokers();

    @AfterEach
    void close() {
        open.close();
    }

    private void press(String id, int times) {
        Fx.on(() -> {
            for (int i = 0; i < times; i++) {
                ((Button) open.node(id)).fire();
            }
            return true;
        });
    }

    private void togglePause(boolean pauses) {
        press("#time-pause", 1);
        Await.until("the time", () -> open.session().cluster().clock().isPaused() == pauses);
    }

    private void addTopic() {
        open.click("#addTopic");
        open.click("#add-topic-name").eraseText(20).write("orders");
    }

    @Test
    void aRefusedUndoWorksWhenTimeGoesOn() {
        addTopic();
        open.submit("#add-topic");
        togglePause(true);

        press("#undo", 1);
        Await.until("the refusal", () -> open.hadNotice("while time is paused"));
        assertThat(Fx.on(() -> open.node("#undo").getAccessibleText()))
                .isEqualTo("Undo: Add orders");

        togglePause(false);
        press("#undo", 1);
        Await.until("no topic", () -> open.window().shown().partitionsOfUsers().isEmpty());
        Await.until("nothing to undo", () -> open.node("#undo").isDisabled());
    }

    @Test
    void quickUndosRunOneAfterTheOther() {
        open.session().create(new Forms.Topic("orders", 1, 3, 2));
        open.session()
                .perform(
                        new Action.StartProducer(
                                ProducerPlan.of("shop", "orders").withRecordsPerSecond(1)));
        List<Double> rates = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            rates.addFirst(rate());
            open.offer("client-shop", "faster");
            Await.until("a higher rate", () -> rate() > rates.getFirst());
        }
        ActionLog log = open.session().run().executor().actionLog();
        int before = 2 + 3 * 2;
        Await.until("the last start", () -> log.newest().size() == before);

        press("#undo", 3);

        Await.until(
                "three undos",
                () -> log.newest().size() == before + 3 * 2 || open.hadNotice("not running"));
        assertThat(log.newest().stream().skip(before).map(ActionLog.Done::action))
                .map(each ->
                        each instanceof Action.StartProducer(var plan)
                                ? plan.recordsPerSecond()
                                : 0.0)
                .containsExactly(0.0, rates.get(0), 0.0, rates.get(1), 0.0, rates.get(2));
    }

    /// 0 while the producer does not run.
    private double rate() {
        ProducerPlan plan = open.session().run().workload().producerPlan("shop");
        return plan == null ? 0 : plan.recordsPerSecond();
    }

    @Test
    void timeGoesOnAlthoughAnEarlierCommandWaitsForIt() {
        togglePause(true);
        Fx.on(() -> {
            new FaultActions(open.window().current()).apply(new Fault.Stop(2));
            return true;
        });

        togglePause(false);

        Await.until("broker 2 is down", () -> !open.window().shown().isUp(2));
    }

    @Test
    void aRequestThatWaitsForTheClusterStopsNeitherTheWindowNorARepair() {
        open.session().apply(new Fault.Kill(2, false));
        open.session().apply(new Fault.Kill(3, false));
        Await.until("no controller", () -> !open.window().shown().controller().isKnown());
        CompletableFuture<?> added =
                Fx.on(() ->
                        new AddActions(open.window().current(), open.window().notifications())
                                .add(new Forms.Topic("orders", 1, 1, 1)));
        // While time stands still, the request never gives up.
        togglePause(true);

        open.choose("new-cluster-empty");
        open.click("#keep-cluster");
        Fx.on(() -> {
            new FaultActions(open.window().current()).apply(new Fault.Restart(2));
            return true;
        });
        togglePause(false);

        Await.until("the answer", added::isDone);
        assertThat(added).isCompleted();
    }

    @Test
    void aRunWithoutEventsHasNoPast() {
        open.choose("time-share");
        Fx.on(() -> {
            Menus.item(open.window().scene(), "new-cluster-orders").fire();
            open.window().playback().goBy(1_000);
            assertThat(open.window().travel().isPast()).isFalse();
            assertThat(open.node("#film").isVisible()).isFalse();
            return true;
        });
        Await.until("the new cluster", () -> open.hasElement("client-shop"));
    }
}
