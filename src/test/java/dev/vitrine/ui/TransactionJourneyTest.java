package dev.vitrine.ui;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TransactionView;

import javafx.scene.control.Spinner;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// A person starts a producer with a transactional id, and commits and aborts by hand.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class TransactionJourneyTest {
    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.withOrders();
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void transactionsBeginAndEndByHand() {
        open.click("#addProducer");
        open.click("#add-producer-transactional-id").write("shop");
        open.robot.interact(() ->
                open.robot
                        .lookup("#add-producer-rate")
                        .queryAs(Spinner.class)
                        .getEditor()
                        .setText("0"));
        open.submit("#add-producer");
        Await.until("its card", () -> open.hasElement("client-checkout"));
        open.robot.interact(() ->
                open.window().model().selectionProperty().set(new Subject.OfClient("checkout")));

        beginAndSend();
        Await.until("an open transaction", () -> is(TransactionState.ONGOING));
        open.side().act("abort");
        Await.until("an aborted transaction", () -> is(TransactionState.COMPLETE_ABORT));

        beginAndSend();
        Await.until("the next transaction", () -> is(TransactionState.ONGOING));
        open.side().act("commit");
        Await.until("a committed transaction", () -> is(TransactionState.COMPLETE_COMMIT));
    }

    private static void beginAndSend() {
        open.side().act("begin");
        Await.until(
                "the producer has begun",
                () ->
                        open.session().run().workload().lastCall("checkout")
                                == TransactionCall.BEGIN);
        open.side().act("send-1");
    }

    private static boolean is(TransactionState state) {
        List<TransactionView> all = open.window().shown().transactions();
        return all.size() == 1
                && all.getFirst().transactionalId().equals("shop")
                && all.getFirst().state() == state;
    }
}
