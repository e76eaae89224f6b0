package dev.vitrine.ui.panel;

import javafx.scene.control.ComboBox;

import java.util.List;
import java.util.function.Supplier;

/// A combo box of strings, for forms.
public final class ChoiceField extends ComboBox<String> {
    void offer(List<String> choices, String value) {
        getItems().setAll(choices);
        setValue(value);
    }

    /// @param choices called again whenever the list opens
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

    /// The chosen text, after selecting the first choice if none is selected. The list may have
    /// been empty when the form opened.
    String chosenOrFirst(List<String> choices) {
        if (chosen().isEmpty() && !choices.isEmpty()) {
            setValue(choices.getFirst());
        }
        return chosen();
    }
}
