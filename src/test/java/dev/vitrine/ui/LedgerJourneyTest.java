package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.side.Place;

import javafx.scene.input.KeyCode;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Lessons S6 and S10 by hand: records acknowledged by one broker are lost with it, the ledger says
/// so, and a click shows them on the lanes and in the picture of the replicas.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LedgerJourneyTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);

    private OpenWindow open;
    private String picture = "ledger";

    @Test
    void clickOnWhatIsLostMarksItEverywhere() {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            int old = loseFive();

            open.side().show(Place.LEDGER);
            Await.until("the ledger says so", () -> lens().element("fate/checkout/LOST") != null);
            DrawnElement lost =
                    Fx.on(() -> Objects.requireNonNull(lens().element("fate/checkout/LOST")));
            assertThat(lost.text()).isEqualTo("5 acknowledged, LOST");
            String totals =
                    Fx.on(() -> Objects.requireNonNull(lens().element("totals-checkout")).text());
            assertThat(totals).isEqualTo("sent 15 = acknowledged 15 + failed 0 + pending 0");

            open.click(open.side().picture("ledger"), "fate/checkout/LOST");
            open.side().awaitText("#search-state", "5 acknowledged, LOST from checkout");
            Await.until(
                    "they are marked",
                    () -> !open.window().model().marksProperty().get().isEmpty());
            var highlight = Fx.on(() -> open.window().model().marksProperty().get());
            assertThat(highlight.ranges()).containsEntry(ID, List.of(new Range(10, 15)));

            Await.until("frames on the dead broker's lane", () -> frames(stage(), old) == 5);

            picture = "replicas";
            open.side().widen();
            open.side().show(Place.REPLICAS);
            Await.until("the replicas with frames", () -> frames(lens()) == 5);
            List<DrawnElement> cells =
                    Fx.on(() ->
                            lens().elements().stream()
                                    .filter(element -> element.id().startsWith("cell-" + old + "-"))
                                    .filter(element -> element.state().equals("LOST"))
                                    .toList());
            assertThat(cells)
                    .extracting(DrawnElement::id)
                    .containsExactly(
                            "cell-" + old + "-10",
                            "cell-" + old + "-11",
                            "cell-" + old + "-12",
                            "cell-" + old + "-13",
                            "cell-" + old + "-14");
            assertThat(Fx.on(() -> open.side().texts("#details-remarks")))
                    .anyMatch(text ->
                            text.startsWith(
                                    "5 records were acknowledged with acks=1 and then lost: offsets"
                                            + " 10–14 of epoch 0."));

            open.session().cluster().apply(new Fault.Release(Route.ALL)).join();
            open.session().cluster().restart(old);
            Await.until("ghosts, still marked", () -> ghosts(old) == 5 && frames(lens()) == 5);

            open.clickBroker(old);
            open.robot.type(KeyCode.ESCAPE);
            Await.until("no marks", () -> open.window().model().marksProperty().get().isEmpty());
        }
    }

    /// @return the old leader, which is down
    private int loseFive() {
        Session session = open.session();
        createTopic(session);
        Await.until("orders on the stage", () -> open.hasElement("replica-orders-0@3"));
        session.start(new Forms.Producer("checkout", "orders", "1", 0, "k3, k7", 0));
        session.send("checkout", 10);
        Await.until("ten are committed everywhere", () -> everyHighWatermarkIs(10));

        int old = open.partition("orders", 0).leader();
        session.cluster().apply(Fault.parse("hold FETCH any->" + old)).join();
        session.send("checkout", 5);
        Await.until("fifteen are acknowledged", () -> acknowledged() == 15);
        open.clickBroker(old);
        Await.until("it is selected", () -> open.window().model().selectedNode() == old);
        open.robot.type(KeyCode.K);
        Await.until("it is dead", () -> open.window().shown().brokersDown() == 1);
        Await.until("another leads", () -> leader() > 0 && leader() != old);
        Await.until(
                "five are found lost",
                () -> view().lost().stream().mapToLong(Range::size).sum() == 5);
        return old;
    }

    /// However long the window takes: who is out of sync by then may lead all the same.
    private static void createTopic(Session session) {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", session.cluster().bootstrap()))) {
            admin.createTopics(
                            List.of(
                                    new NewTopic("orders", 1, (short) 3)
                                            .configs(
                                                    Map.of(
                                                            "min.insync.replicas",
                                                            "1",
                                                            "unclean.leader.election.enable",
                                                            "true"))))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private PartitionView view() {
        return Objects.requireNonNull(open.window().shown().partition("orders", 0));
    }

    private int leader() {
        return view().leader();
    }

    private boolean everyHighWatermarkIs(long offset) {
        List<ReplicaView> logs = view().logs();
        return logs.size() == 3 && logs.stream().allMatch(log -> log.highWatermark() == offset);
    }

    private long acknowledged() {
        var client = open.window().shown().client("checkout");
        return client == null || client.produced() == null ? 0 : client.produced().acknowledged();
    }

    private Drawing lens() {
        return open.side().drawing(picture);
    }

    private Drawing stage() {
        return open.window().stage().drawing();
    }

    private long ghosts(int node) {
        return lens().elements().stream()
                .filter(element -> element.id().startsWith("ghost-" + node + "-"))
                .filter(element -> element.state().equals("LOST"))
                .count();
    }

    /// Frames around single records.
    private static long frames(Drawing drawing) {
        return frames(drawing, 0, Double.MAX_VALUE);
    }

    private static long frames(Drawing stage, int broker) {
        DrawnElement card = stage.element("broker-" + broker);
        return card == null ? 0 : frames(stage, card.bounds().y(), card.bounds().bottom());
    }

    private static long frames(Drawing drawing, double top, double bottom) {
        return drawing.shapes().stream()
                .filter(Shape.Plate.class::isInstance)
                .map(Shape.Plate.class::cast)
                .filter(plate -> plate.fill() == null && plate.edge() != null)
                .filter(plate -> plate.edge().colour() == Colour.ACCENT && plate.box().width() < 60)
                .filter(plate -> plate.box().y() >= top && plate.box().bottom() <= bottom)
                .count();
    }
}
