package dev.vitrine.ui.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.paint.Theme;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.Forms;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// The fields of the forms take a typed number, or say which numbers they take.
@Tag("slow")
final class NumberFieldTest {
    private static final String PARTITIONS = "#add-topic-partitions";
    private static final String EXPLANATION = "Partitions: Enter a whole number from 1 to 200.";

    private final Projector projector = new Projector();
    private final List<Object> added = new ArrayList<>();
    private final Button anchor = Fx.on(() -> new Button("Add"));
    private final StackPane over = Fx.on(() -> new StackPane(anchor));
    private final Stage stage = Fx.on(Stage::new);
    private final AddPopovers forms =
            new AddPopovers(
                    over,
                    projector::snapshot,
                    (AddPopovers.Actions)
                            Proxy.newProxyInstance(
                                    getClass().getClassLoader(),
                                    new Class<?>[] {AddPopovers.Actions.class},
                                    (_, _, values) -> {
                                        added.add(values[0]);
                                        return new CompletableFuture<>();
                                    }));

    NumberFieldTest() {
        projector.apply(new Event.NodeStarted(1, 1, true, true, 9_091, 0, ""));
        projector.apply(new Event.TopicCreated(1, 1, "orders", "id", Map.of()));
        run(() -> {
            stage.setScene(new Scene(over, 800, 600));
            Theme.LIGHT.applyTo(stage.getScene());
            stage.show();
            stage.requestFocus();
        });
    }

    @AfterEach
    void close() {
        run(stage::close);
    }

    private static void run(Runnable work) {
        Fx.on(() -> {
            work.run();
            return true;
        });
    }

    private Node node(String id) {
        over.applyCss();
        over.layout();
        return Objects.requireNonNull(over.lookup(id), id);
    }

    private TextField editor(String id) {
        return node(id) instanceof NumberField field ? field.getEditor() : (TextField) node(id);
    }

    private void type(String id, String text) {
        node(id).requestFocus();
        editor(id).setText(text);
    }

    private void press(KeyCode code) {
        over.getScene()
                .getFocusOwner()
                .fireEvent(
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false));
    }

    private String rejection(String form) {
        return ((Label) node(form + "-refusal")).getText();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "0,5", "400ms", "", "abc", "0", "-1", "201", "99999999999999"})
    void otherTextsAreExplainedAfterEnterTabAndTheButton(String text) {
        for (Runnable confirm :
                List.<Runnable>of(
                        () -> press(KeyCode.ENTER),
                        () -> press(KeyCode.TAB),
                        () -> ((Button) node("#add-topic-submit")).fire())) {
            run(() -> {
                forms.topic(anchor);
                type(PARTITIONS, text);
                confirm.run();

                assertThat(rejection("#add-topic")).isEqualTo(EXPLANATION);
                assertThat(editor(PARTITIONS).getText()).isEqualTo(text);
                assertThat(added).isEmpty();

                type(PARTITIONS, "12");
                assertThat(rejection("#add-topic")).isEmpty();
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "7, UP, 8",
        "7, DOWN, 6",
        "200, UP, 200",
        "abc, UP, 4",
        "1.5, DOWN, 2",
        "'', UP, 4"
    })
    void arrowsStepFromTheLastValidNumber(String text, KeyCode arrow, String shown) {
        run(() -> {
            forms.topic(anchor);
            type(PARTITIONS, text);
            press(arrow);

            assertThat(editor(PARTITIONS).getText()).isEqualTo(shown);
        });
    }

    @Test
    void theCommandIsNotShownWithAnotherNumber() {
        run(() -> {
            forms.topic(anchor);
            type(PARTITIONS, "1.5");
            ((Hyperlink) node("#add-topic-show-command")).fire();

            assertThat(node("#add-topic-command").lookup(".button").isDisabled()).isTrue();
        });
    }

    @Test
    void producerTakesAFractionAndUnits() {
        run(() -> {
            forms.producer(anchor);
            type("#add-producer-rate", "0,5");
            type("#add-producer-bytes", "1.5 kB");
            type("#add-producer-linger-ms", "2s");
            ((Button) node("#add-producer-submit")).fire();
        });

        Forms.Producer producer = (Forms.Producer) added.getFirst();
        assertThat(producer.plan().recordsPerSecond()).isEqualTo(0.5);
        assertThat(producer.recordBytes()).isEqualTo(1_500);
        assertThat(producer.settings()).containsEntry("linger.ms", "2000");
    }

    @Test
    void settingsOfASlowProducerKeepItsRate() {
        Forms.Producer usual = Forms.Producer.suggested(projector.snapshot());
        run(() -> {
            forms.change(Forms.Producer.of(usual.plan().withRecordsPerSecond(0.25)), anchor);
            ((Button) node("#change-producer-submit")).fire();
        });

        assertThat(((Forms.Producer) added.getFirst()).plan().recordsPerSecond()).isEqualTo(0.25);
    }

    @ParameterizedTest
    @CsvSource({"400ms, 400", "1.5 s, 1500", "'0,5s', 500"})
    void consumerTakesATimeWithItsUnit(String text, int ms) {
        run(() -> {
            forms.consumer(anchor);
            type("#add-consumer-processing", text);
            press(KeyCode.ENTER);
        });

        assertThat(((Forms.Consumer) added.getFirst()).processingMs()).isEqualTo(ms);
    }

    @Test
    void aConfirmedNumberIsShownSoThatTheFieldTakesItAgain() {
        List<Long> skews = new ArrayList<>();
        run(() -> {
            forms.show(anchor, new ClockForm("Clock", true, skews::add));
            type("#clock-seconds", "1234 ms");
            press(KeyCode.ENTER);
        });

        assertThat(skews).containsExactly(1_234L);
    }

    @Test
    void aRightClockIsNotSetAheadByNothing() {
        List<Long> skews = new ArrayList<>();
        run(() -> {
            forms.show(anchor, new ClockForm("Clock", true, skews::add));
            type("#clock-seconds", "0");
            press(KeyCode.ENTER);

            assertThat(rejection("#clock")).isEqualTo("It already shows the cluster's time.");
        });

        assertThat(skews).isEmpty();
    }

    @Test
    void aButtonThatNeedsNoNumberIgnoresTheField() {
        List<Long> skews = new ArrayList<>();
        run(() -> {
            forms.show(anchor, new ClockForm("Clock", false, skews::add));
            type("#clock-seconds", "400ms");
            ((Button) node("#clock-behind")).fire();
            type("#clock-seconds", "soon");
            ((Button) node("#clock-behind")).fire();
            ((Button) node("#clock-right")).fire();
        });

        assertThat(skews).containsExactly(-400L, 0L);
    }
}
