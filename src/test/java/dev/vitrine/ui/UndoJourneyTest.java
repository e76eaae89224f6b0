package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.side.Place;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;

/// What a person did is taken back with Ctrl+Z, the newest first; not while the past is shown.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class UndoJourneyTest {
    @Test
    void aSettingAndAKilledBrokerAreTakenBack() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.session().create(new Forms.Topic("orders", 1, 3, 2));
            Await.until("orders on the stage", () -> open.hasElement("replica-orders-0@3"));
            setMinInSync(open, "1");
            Await.until("it is set", () -> "1".equals(configs(open).get("min.insync.replicas")));

            open.clickBroker(2);
            open.robot.type(KeyCode.K);
            Await.until("broker 2 is dead", () -> !open.window().shown().node(2).isUp());

            nothingIsDoneToThePast(open);
            open.robot.press(KeyCode.SHORTCUT).type(KeyCode.Z).release(KeyCode.SHORTCUT);
            Await.until("it runs again", () -> open.window().shown().node(2).isUp());
            assertThat(Fx.on(() -> configs(open).get("min.insync.replicas"))).isEqualTo("1");

            open.robot.press(KeyCode.SHORTCUT).type(KeyCode.Z).release(KeyCode.SHORTCUT);
            Await.until("it is 2", () -> "2".equals(configs(open).get("min.insync.replicas")));
        }
    }

    @Test
    void aClickAndItsUndoAreOneRequestEach() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            ActionLog log = open.session().run().executor().actionLog();

            open.offer("broker-1", "network", "cut-from-brokers");
            open.click("#undo");

            Await.until("two cuts and their ends", () -> log.newest().size() == 4);
            assertThat(log.newest())
                    .extracting(ActionLog.Done::follows)
                    .containsExactly(false, true, false, true);
        }
    }

    /// What cannot be taken back now can be later.
    private static void nothingIsDoneToThePast(OpenWindow open) {
        Fx.on(() -> {
            open.window().playback().goBy(0);
            return true;
        });
        Await.until("the past", () -> open.window().travel().shown() != null);
        open.robot.press(KeyCode.SHORTCUT).type(KeyCode.Z).release(KeyCode.SHORTCUT);
        Await.until(
                "it says so",
                () -> open.window().notifications().shown().startsWith("This is the past"));
        setMinInSync(open, "3");
        Await.until("the refusal", () -> rejection(open).startsWith("This is the past"));
        Fx.on(() -> {
            open.window().travel().goLive();
            return true;
        });
    }

    private static void setMinInSync(OpenWindow open, String value) {
        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfTopic("orders"));
            return true;
        });
        open.side().show(Place.SETTINGS);
        Await.until("its settings", () -> field(open) != null);
        open.robot.interact(() -> {
            field(open).requestFocus();
            field(open).setText(value);
        });
        open.robot.type(KeyCode.ENTER);
    }

    private static String rejection(OpenWindow open) {
        return ((Label) open.window().scene().lookup("#settings-refusal")).getText();
    }

    private static TextField field(OpenWindow open) {
        return (TextField) open.window().scene().lookup("#setting-min-insync-replicas");
    }

    private static Map<String, String> configs(OpenWindow open) {
        TopicView topic = open.window().shown().topic("orders");
        return topic == null ? Map.of() : topic.configs();
    }
}
