package dev.vitrine.ui.panel;

import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory.IntegerSpinnerValueFactory;

/// A field for a whole number. A typed number counts even if it was not confirmed with Enter.
public final class NumberField extends Spinner<Integer> {
    private static final int STEP_LARGE = 10;

    /// Sets the range and the first value. Call it once.
    public void offer(int min, int max, int value) {
        setValueFactory(
                new IntegerSpinnerValueFactory(min, max, value, max > 1_000 ? STEP_LARGE : 1));
        setEditable(true);
        getEditor()
                .textProperty()
                .subscribe(typed -> {
                    if (typed.matches("\\d{1,6}")) {
                        getValueFactory().setValue(Math.clamp(Integer.parseInt(typed), min, max));
                    }
                });
    }
}
