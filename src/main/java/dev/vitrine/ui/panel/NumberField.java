package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.model.NumberInput.Unit;

import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.function.Consumer;

/// A spinner for a number. The typed text counts, even if it was not confirmed with Enter. An
/// invalid text stays in the field, so that the user can correct it. The spinner's value is the
/// last valid number, from which the arrows step.
public final class NumberField extends Spinner<BigDecimal> {
    private static final int STEP_LARGE = 10;

    private NumberInput input = NumberInput.ofCount(0, 0);
    private String name = "";

    /// Sets the range and the initial value, for a whole number without a unit.
    public void offer(int min, int max, int value) {
        offer(Unit.COUNT, min, max, value);
    }

    /// Sets the range and the first value. Call it once.
    public void offer(Unit unit, long min, long max, double value) {
        input = new NumberInput(unit, min, max);
        setEditable(true);
        setValueFactory(new Steps());
        getValueFactory().setValue(BigDecimal.valueOf(value).stripTrailingZeros());
    }

    /// Explains an invalid text when the user leaves the field.
    ///
    /// @param label begins each explanation
    /// @param show gets the explanation, and an empty text when the user types again
    public void explainWith(String label, Consumer<String> show) {
        name = label;
        getEditor().textProperty().subscribe(() -> show.accept(""));
        focusedProperty()
                .subscribe((_, isFocused) -> {
                    if (!isFocused && input.parse(getEditor().getText()).isEmpty()) {
                        show.accept(explanation());
                    }
                });
    }

    /// @throws InvalidInput if the text is not a number in the range
    public BigDecimal number() {
        return input.parse(getEditor().getText())
                .orElseThrow(() -> new InvalidInput(explanation()));
    }

    /// The [#number] of a field that takes only whole numbers.
    public int whole() {
        return number().intValueExact();
    }

    private String explanation() {
        return say("%s: %s", name, input.explanation(getEditor().getText()));
    }

    private final class Steps extends SpinnerValueFactory<BigDecimal> {
        Steps() {
            setConverter(
                    new StringConverter<>() {
                        @Override
                        public String toString(@Nullable BigDecimal number) {
                            return number == null ? "" : NumberInput.text(number);
                        }

                        @Override
                        public BigDecimal fromString(String text) {
                            return input.parse(text).orElseGet(Steps.this::getValue);
                        }
                    });
        }

        @Override
        public void increment(int steps) {
            long step = input.max() > 1_000 ? STEP_LARGE : 1;
            setValue(
                    getValue()
                            .add(BigDecimal.valueOf(steps * step))
                            .max(BigDecimal.valueOf(input.min()))
                            .min(BigDecimal.valueOf(input.max()))
                            .stripTrailingZeros());
            // At the end of the range the value does not change, but an invalid text must still be
            // replaced.
            cancelEdit();
        }

        @Override
        public void decrement(int steps) {
            increment(-steps);
        }
    }
}
