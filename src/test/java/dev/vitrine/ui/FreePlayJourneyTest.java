package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Forms;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A new user explores freely on a laptop, and opens the panels by clicks on things.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class FreePlayJourneyTest {
    private static final double WIDTH = 1_366;
    private static final double HEIGHT = 768;

    @Test
    void theStageFillsTheWindowUntilPanelsAreAskedFor() {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(WIDTH, HEIGHT);
        try (OpenWindow open = OpenWindow.asAtFirst(preferences)) {
            DrawingView stage = open.window().stage();
            assertThat(Fx.on(() -> stage.getWidth() * stage.getHeight()))
                    .isGreaterThan(0.75 * WIDTH * HEIGHT);

            open.session().create(new Forms.Topic("orders", 1, 3, 2));
            Await.until(
                    "the line to a follower",
                    () ->
                            open.hasElement("copy-line-orders-0@" + follower(open))
                                    && !stage.isMoving());
            open.click(stage, "first-producer");
            open.click("#add-producer-more");
            open.click("#add-producer-linger-ms").write("7");
            open.submit("#add-producer");
            assertThat(open.session().producer("checkout").orElseThrow().settings())
                    .containsEntry("linger.ms", "7");
            open.session().change(new Forms.Producer("checkout", "orders", "all", 0, "Ann", 0));
            open.session().send("checkout", 1);

            Await.until("a record with its name", () -> !cellOfAnn(stage).isEmpty());
            open.click(stage, Fx.on(() -> cellOfAnn(stage)));
            open.click("#record-in-logs");
            Await.until(
                    "the replicas",
                    () -> open.side().drawing("replicas").element("offset-0") != null);
            open.click("#side-close");
            open.click("#tab-charts");
            Await.until("the charts", () -> open.enabled("#lens").isPresent());
            assertThat(Fx.on(() -> open.enabled("#inspector"))).isEmpty();
            Await.until("the stage rests", () -> !stage.isMoving());
            open.clickBroker(1);
            Await.until("the inspector", () -> open.enabled("#inspector").isPresent());
            assertThat(Fx.on(() -> preferences.isOpen("right"))).isFalse();
            open.robot.type(KeyCode.ESCAPE);
            Await.until("no inspector", () -> open.enabled("#inspector").isEmpty());
            open.click("#show-inspector");
            open.side().clickText("orders");
            Await.until(
                    "the topic",
                    () ->
                            new Subject.OfTopic("orders")
                                    .equals(open.window().model().selectionProperty().get()));

            assertThat(Fx.on(() -> preferences.isOpen("bottom"))).isTrue();
        }
    }

    private static int follower(OpenWindow open) {
        var partition = open.window().shown().partition("orders", 0);
        return partition != null && partition.leader() == 1 ? 2 : 1;
    }

    /// Its id; empty while there is none.
    private static String cellOfAnn(DrawingView stage) {
        return stage.drawing().elements().stream()
                .filter(element -> element.id().startsWith("cell-") && element.text().equals("Ann"))
                .map(DrawnElement::id)
                .findFirst()
                .orElse("");
    }
}
