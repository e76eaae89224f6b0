package dev.vitrine.ui.edit;

import com.fasterxml.jackson.databind.JsonNode;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.FlowPane;
import javafx.util.converter.IntegerStringConverter;

/// A field for each number of records that a step sends. A number counts after Enter, or when its
/// field loses the focus.
final class RecordCounts extends FlowPane {
    private static final int DIGITS_MAX = 6;

    RecordCounts(EditorModel model, int step, Runnable onChange) {
        getStyleClass().add("v-facts");
        for (String send : model.document().sends(step)) {
            JsonNode action = model.document().json().at(send);
            TextFormatter<Integer> number =
                    new TextFormatter<>(
                            new IntegerStringConverter(),
                            action.path("records").asInt(1),
                            change ->
                                    change.getControlNewText().matches("\\d{0," + DIGITS_MAX + "}")
                                            ? change
                                            : null);
            number.valueProperty()
                    .subscribe((_, records) -> {
                        if (records != null
                                && model.change(
                                        "",
                                        document -> document.withRecords(step, send, records))) {
                            onChange.run();
                        }
                    });
            TextField field = new TextField();
            field.setId("edit-records");
            field.setPrefColumnCount(DIGITS_MAX);
            field.setTextFormatter(number);
            Label producer = new Label(action.path("producer").asText());
            producer.setLabelFor(field);
            getChildren().addAll(producer, field);
        }
    }
}
