package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.model.FormSetting;
import dev.vitrine.ui.model.NumberInput;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The second page of a form: a field for each offered Kafka setting.
final class SettingFields extends GridPane {
    private static final double FIELD_WIDTH = 120;

    /// Suppliers of the entered values, by setting name. An empty value stands for the default.
    private final Map<String, Supplier<String>> values = new LinkedHashMap<>();

    /// @param id prefix of the fields' ids
    /// @param first the values that are set already
    SettingFields(String id, List<FormSetting> offered, Map<String, String> first) {
        for (FormSetting setting : offered) {
            String given = first.getOrDefault(setting.name(), "");
            Region field =
                    setting.choices().isEmpty() ? typed(setting, given) : chosen(setting, given);
            field.setId(id + "-" + setting.name().replace('.', '-'));
            field.setPrefWidth(FIELD_WIDTH);
            field.setMaxWidth(Double.MAX_VALUE);
            GridPane.setHgrow(field, Priority.ALWAYS);
            Label name = PanelParts.label(setting.name(), PanelStyles.DETAIL_NAME);
            name.setLabelFor(field);
            addRow(getRowCount(), name, field);
        }
    }

    private Region typed(FormSetting setting, String given) {
        TextField field = new TextField(given);
        field.setPromptText(say("default"));
        values.put(setting.name(), () -> NumberInput.ofSetting(setting.name(), field.getText()));
        return field;
    }

    private Region chosen(FormSetting setting, String given) {
        String usual = setting.choices().getFirst();
        ChoiceField field = new ChoiceField();
        field.offer(setting.choices(), given.isEmpty() ? usual : given);
        values.put(
                setting.name(),
                () -> given.isEmpty() && field.chosen().equals(usual) ? "" : field.chosen());
        return field;
    }

    /// The settings that have a value.
    Map<String, String> entered() {
        Map<String, String> entered = new TreeMap<>();
        values.forEach((name, value) -> entered.put(name, value.get()));
        entered.values().removeIf(String::isEmpty);
        return entered;
    }
}
