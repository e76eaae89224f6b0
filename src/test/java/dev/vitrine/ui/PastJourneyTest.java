package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.side.Place;

import javafx.scene.control.Labeled;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// A person looks back: the ledger, the records and the bytes are those of then, also when the run
/// is opened from a file and there is no cluster any more.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PastJourneyTest {
    private static final String THEN = "sent 6 = acknowledged 6 + failed 0 + pending 0";
    private static final String NOW = "sent 10 = acknowledged 10 + failed 0 + pending 0";

    private OpenWindow open;

    @Test
    void theWholeViewGoesBackAlsoInAFile(@TempDir Path folder) {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            Session session = open.session();
            Fx.on(() -> {
                open.window().tabs().sideWidthProperty().set(640);
                return true;
            });
            session.create(new Forms.Topic("orders", 1, 3, 2));
            Await.until("orders on the stage", () -> open.hasElement("replica-orders-0@3"));
            session.start(new Forms.Producer("checkout", "orders", "all", 0, "k3, k7", 0));
            long then = sends(6);
            sends(4);
            open.side().show(Place.LEDGER);
            Await.until("the ledger of now", () -> totals().equals(NOW));
            List<String> cells = readsNow();

            goesTo(then);
            isAsItWasThen(cells);
            Fx.on(() -> {
                open.window().travel().goLive();
                return true;
            });
            open.side().show(Place.LEDGER);
            Await.until("the ledger of now again", () -> totals().equals(NOW));

            keepsAndOpens(folder.resolve("run.vitrine"));
            goesTo(then);
            isAsItWasThen(cells);
            aClickInTheHistoryGoesThere();
        }
    }

    /// @return when all was committed
    private long sends(int records) {
        long before = end();
        open.session().send("checkout", records);
        Await.until(
                "they are committed everywhere",
                () -> logs().stream().allMatch(log -> log.highWatermark() == before + records));
        Await.until(
                "and acknowledged",
                () ->
                        open.session().ledger().produced("checkout").acknowledged()
                                == before + records);
        DilatableClock clock = open.session().cluster().clock();
        long then = clock.nowMs();
        Await.until("what comes next comes later", () -> clock.nowMs() > then);
        return then;
    }

    /// Zero before there is anything to see of a run.
    private long end() {
        PartitionView orders = open.window().shown().partition("orders", 0);
        return orders == null
                ? 0
                : orders.logs().stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0);
    }

    private List<ReplicaView> logs() {
        return Objects.requireNonNull(open.window().shown().partition("orders", 0)).logs();
    }

    /// @return the keys of the first six records
    private List<String> readsNow() {
        open.side().widen();
        open.side().show(Place.REPLICAS);
        Await.until("the records are read", () -> keys().size() == 10);
        return Fx.on(this::keys).subList(0, 6);
    }

    private void goesTo(long ms) {
        Fx.on(() -> {
            open.window().travel().goTo(ms);
            return true;
        });
        Await.until("the past", () -> state().equals("PAST") && end() == 6);
    }

    private void isAsItWasThen(List<String> cells) {
        open.side().show(Place.LEDGER);
        Await.until("the ledger of then", () -> totals().equals(THEN));
        open.side().show(Place.REPLICAS);
        Await.until("the records of then", () -> keys().equals(cells));
        Message produce =
                open.shown().messages().stream()
                        .filter(message -> message.api().equals("Produce"))
                        .findFirst()
                        .orElseThrow();
        open.click("#side-messages");
        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfMessage(produce.seq()));
            return true;
        });
        open.click("#message-all");
        Await.until("its bytes", () -> open.side().fields().contains("requestApiKey 0"));
    }

    private void keepsAndOpens(Path run) {
        open.means(run);
        open.choose("time-save");
        Await.until("it is saved", () -> said().equals("Saved: " + run));
        open.choose("open");
        open.agreeToDiscard();
        Await.until("it is open", () -> said().equals("Opened: " + run));
        Await.until("its end", () -> end() == 10);
        assertThat(Fx.on(() -> open.window().session())).isNull();
        assertThat(Fx.on(() -> open.window().model().selectionProperty().get()))
                .as("what was selected in another run")
                .isNull();
    }

    private void aClickInTheHistoryGoesThere() {
        long before = Fx.on(this::shownMs);
        open.click("#side-history");
        open.click(".v-history-time");
        Await.until("an earlier moment", () -> shownMs() < before);
    }

    private long shownMs() {
        return Objects.requireNonNull(open.window().travel().shown()).ms();
    }

    private String totals() {
        DrawnElement totals = open.side().drawing("ledger").element("totals-checkout");
        return totals == null ? "" : totals.text();
    }

    /// Of the records in broker 1's log, as far as they are known.
    private List<String> keys() {
        return open.side().drawing("replicas").elements().stream()
                .filter(element ->
                        element.id().startsWith("cell-1-") && element.text().startsWith("k"))
                .map(DrawnElement::text)
                .toList();
    }

    private String said() {
        return open.window().notifications().shown();
    }

    private String state() {
        return ((Labeled) open.window().scene().lookup("#time-state")).getText();
    }
}
