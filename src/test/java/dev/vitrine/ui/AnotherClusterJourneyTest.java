package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.function.BooleanSupplier;

/// Nothing of one cluster stays in the window when the next one starts.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class AnotherClusterJourneyTest {
    @AutoClose private final OpenWindow open = OpenWindow.withOrders();

    @Test
    void whyAndTheConsoleForgetTheEarlierCluster() {
        open.click("#tab-console");
        Fx.on(() -> {
            ((TextField) open.node("#console-input")).setText("kafka-topics --list | sort");
            return true;
        });
        open.robot.type(KeyCode.ENTER);
        Await.until("the refusal", () -> consoleHas("This is no shell"));
        open.session().apply(new Fault.Kill(open.partition("orders", 0).leader(), false));
        Await.until(
                "the election",
                () ->
                        open.window().shown().diagnostics().changes().stream()
                                .anyMatch(change -> change.kind() == ClusterChange.Kind.LEADER));
        Fx.on(() -> {
            open.window()
                    .tabs()
                    .askWhy(
                            open.window().shown().diagnostics().changes().reversed().stream()
                                    .filter(change -> change.kind() == ClusterChange.Kind.LEADER)
                                    .findFirst()
                                    .orElseThrow()
                                    .seq());
            return true;
        });
        Await.until("the cause", () -> whyHas("killed"));

        startFirstLesson();
        open.exploreFreely();
        open.click("#side-details");

        Await.until("Why? forgets it", () -> !whyHas("killed"));
        Await.until("the console forgets it", () -> !consoleHas("This is no shell"));
    }

    @Test
    void halfSpeedEndsWithItsCluster() {
        startFirstLesson();
        Await.until("a speed", () -> Menus.find(open.window().scene(), "time-pace-2").isPresent());
        BooleanSupplier isChecked =
                () ->
                        ((RadioMenuItem) Menus.item(open.window().scene(), "time-pace-2"))
                                .isSelected();
        open.click("#time-pace-2");
        Session slow = open.session();
        Await.until("half speed", () -> slow.cluster().clock().slowdown() == 2);
        assertThat(Fx.on(isChecked::getAsBoolean)).isTrue();

        open.click("#all-lessons");
        open.startFromCourse("kill-the-leader");
        Await.until(
                "the next cluster",
                () -> open.window().session() != null && !slow.equals(open.window().session()));

        assertThat(open.session().cluster().clock().slowdown()).isEqualTo(1);
        Await.until("the item is not checked", () -> !isChecked.getAsBoolean());
    }

    private void startFirstLesson() {
        open.click("#all-lessons");
        open.click("#lesson-first-record");
        open.agreeToDiscard();
        Await.until(
                "the button",
                () -> open.window().lesson().promptProperty().get() != LessonModel.Prompt.NONE);
    }

    private boolean consoleHas(String part) {
        return open.window().tabs().console().lookupAll("Text").stream()
                .anyMatch(text -> ((Text) text).getText().contains(part));
    }

    private boolean whyHas(String part) {
        return open.side().texts("#details-answer").stream().anyMatch(tip -> tip.contains(part));
    }
}
