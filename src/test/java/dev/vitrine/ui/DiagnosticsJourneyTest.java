package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.side.Place;

import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// A person asks why a partition is led by another broker, and whether all that must hold holds.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class DiagnosticsJourneyTest {
    @Test
    void leaderChangeIsExplainedAndBreaksNothing() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.session().create(new Forms.Topic("orders", 3, 3, 2));
            Await.until("orders on the stage", () -> open.hasElement("replica-orders-2@3"));
            int leader = open.partition("orders", 1).leader();
            open.clickBroker(leader);
            open.robot.type(KeyCode.K);
            Await.until(
                    "another leads orders-1",
                    () -> {
                        var now = open.window().shown().partition("orders", 1);
                        return now != null && now.leader() >= 0 && now.leader() != leader;
                    });

            Fx.on(() -> {
                open.window().model().selectionProperty().set(new Subject.OfPartition("orders", 1));
                return true;
            });
            open.robot.type(KeyCode.W);
            String killed = "broker " + leader + " is killed";
            open.side().awaitText("#details-answer", killed);

            open.click("#side-history");
            open.click("#story-filter").write("orders-1 is led by");
            open.side().awaitText("#story-list", "epoch 1");
            open.robot.interact(() -> {
                ListView<?> story = (ListView<?>) open.node("#story-list");
                story.requestFocus();
                story.getSelectionModel().selectFirst();
            });
            open.robot.type(KeyCode.ENTER);
            open.side().awaitText("#details-answer", "broker.session.timeout.ms = 1500");
            open.side().awaitText("#details-answer", killed);

            open.side().show(Place.CHECKS);
            Await.until(
                    "the checks",
                    () -> open.side().rows("Rules that must always hold").size() == 12);
            assertThat(Fx.on(() -> open.side().rows("Rules that must always hold")))
                    .extracting(row -> row.get(1))
                    .isSubsetOf("holds", "no data");

            open.side().show(Place.QUORUM);
            Await.until(
                    "the voters, and who leads them",
                    () ->
                            open.side().rows("metadata log").stream()
                                    .map(row -> row.get(1))
                                    .sorted()
                                    .toList()
                                    .equals(List.of("down", "follower", "leader")));
            open.side().clickText("broker " + leader);
            Await.until(
                    "the voter is selected",
                    () ->
                            new Subject.OfNode(leader)
                                    .equals(open.window().model().selectionProperty().get()));

            open.click("#tab-console");
            open.click("#tab-charts");
            // However long that took, the kill is to be seen.
            open.click("#charts-five_minutes");
            Await.until(
                    "a second is over",
                    () ->
                            open.window().drawer().view().drawing().elements().stream()
                                    .anyMatch(element -> element.state().equals("PIN")));
            assertThat(elements(open, "pin-in-sync-"))
                    .extracting(DrawnElement::text)
                    .contains("broker " + leader + " is killed");
            clickThePinOfTheKill(open, leader);

            DrawingView strip = Fx.on(() -> (DrawingView) open.node("#metric-strip"));
            DrawnElement metric =
                    Fx.on(() -> strip.drawing().element("metric-UnderReplicatedPartitions"));
            assertThat(metric.state()).isEqualTo("WARNING");
            open.click(strip, metric.id());
            open.side().awaitText("#details-answer", "in sync");
            open.side().awaitText("#details-answer", killed);
            open.robot.type(KeyCode.M);
            assertThat(Fx.on(strip::isVisible)).isTrue();
            assertThat(Fx.on(() -> strip.getParent().isVisible())).isFalse();
        }
    }

    /// While the time stands still, so that the pin does not move away below the mouse.
    private static void clickThePinOfTheKill(OpenWindow open, int killed) {
        open.click("#time-pause");
        Await.until("time is paused", () -> open.window().shown().traffic().paused());
        DrawnElement pin =
                elements(open, "pin-records-").stream()
                        .filter(element -> element.text().equals("broker " + killed + " is killed"))
                        .findFirst()
                        .orElseThrow();
        clickInLens(open, pin.id());
        Await.until(
                "what it says of the kill",
                () ->
                        open.side()
                                .texts("#details-answer")
                                .getFirst()
                                .startsWith("broker " + killed + " is killed"));
        open.click("#time-pause");
        Await.until("the time goes on", () -> !open.window().shown().traffic().paused());
    }

    private static void clickInLens(OpenWindow open, String id) {
        open.click(open.window().drawer().view(), id);
    }

    private static List<DrawnElement> elements(OpenWindow open, String prefix) {
        return Fx.on(() ->
                open.window().drawer().view().drawing().elements().stream()
                        .filter(element -> element.id().startsWith(prefix))
                        .toList());
    }
}
