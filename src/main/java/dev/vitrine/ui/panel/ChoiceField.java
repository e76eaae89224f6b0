package dev.vitrine.ui.panel;

import javafx.scene.control.ComboBox;

import java.util.List;
import java.util.function.Supplier;

/// A field for one of several texts.
public final class ChoiceField extends ComboBox<String> {
    void offer(List<String> choices, String value) {
        getItems().setAll(choices);
        setValue(value);
    }

    /// @param choices asked again whenever the list opens
    public void offer(Supplier<List<String>> choices, String value) {
        offer(choices.get(), value);
        setOnShowing(event -> {
            List<String> now = choices.get();
            if (!now.equals(getItems())) {
                offer(now, chosen());
            }
        });
    }

    /// The chosen text; empty for none.
    public String chosen() {
        return getValue() == null ? "" : getValue();
    }

    /// Chooses the first text if none is chosen: there may have been none when the form opened.
    String chosenOrFirst(List<String> choices) {
        if (chosen().isEmpty() && !choices.isEmpty()) {
            setValue(choices.getFirst());
        }
        return chosen();
    }
}
