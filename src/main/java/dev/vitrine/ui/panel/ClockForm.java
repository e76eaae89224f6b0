package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.ui.model.NumberInput.Unit;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.LongConsumer;

/// The form that sets a node's clock ahead or behind.
@SuppressWarnings("NullAway.Init")
final class ClockForm extends AddForm {
    private static final int SKEW_S = 5;
    private static final long SECOND_MS = 1_000;

    @FXML private NumberField seconds;
    @FXML private Button behind;
    @FXML private Button reset;

    /// @param isRight whether the clock shows the cluster's time
    /// @param skew receives how many milliseconds the clock should be ahead
    ClockForm(String title, boolean isRight, LongConsumer skew) {
        super("clock", title, say("Set ahead"));
        Fxml.load("clock-form.fxml", this);
        arrange();
        seconds.offer(Unit.SECONDS, 0, Fault.SKEW_MS_MAX / SECOND_MS, SKEW_S);
        onSubmit(() -> rejection(isRight, ms()), () -> skew.accept(ms()));
        onPress(behind, () -> rejection(isRight, ms()), () -> skew.accept(-ms()));
        onPress(reset, () -> rejection(isRight, 0), () -> skew.accept(0));
    }

    private static Optional<String> rejection(boolean isRight, long skewMs) {
        return isRight && skewMs == 0
                ? Optional.of(say("It already shows the cluster's time."))
                : Optional.empty();
    }

    long ms() {
        return seconds.number().multiply(BigDecimal.valueOf(SECOND_MS)).longValueExact();
    }
}
