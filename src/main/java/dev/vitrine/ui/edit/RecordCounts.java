package dev.vitrine.ui.edit;

import com.fasterxml.jackson.databind.JsonNode;

import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.FlowPane;

/// A number field for each action of a step that sends records. A new number is applied on Enter,
/// or when its field loses the focus.
final class RecordCounts extends FlowPane {
    private static final int COLUMNS = 6;
    private static final NumberInput RECORDS = NumberInput.ofCount(1, LessonProducer.SEND_MAX);

    RecordCounts(EditorModel model, int step, Runnable onChange) {
        getStyleClass().add("v-facts");
        for (String send : model.document().sends(step)) {
            JsonNode action = model.document().json().at(send);
            Label rejection = PanelParts.label("", PanelStyles.REJECTION);
            rejection.setId("edit-records-refusal");
            rejection.managedProperty().bind(rejection.textProperty().isNotEmpty());
            TextFormatter<String> confirmed =
                    new TextFormatter<>(
                            TextFormatter.IDENTITY_STRING_CONVERTER,
                            Integer.toString(action.path("records").asInt(1)));
            confirmed
                    .valueProperty()
                    .subscribe((_, text) -> {
                        try {
                            int records = RECORDS.read(text).intValueExact();
                            rejection.setText("");
                            if (model.change("", now -> now.withRecords(step, send, records))) {
                                onChange.run();
                            }
                        } catch (InvalidInput e) {
                            rejection.setText(e.getMessage());
                        }
                    });
            TextField field = new TextField();
            field.setId("edit-records");
            field.setPrefColumnCount(COLUMNS);
            field.setTextFormatter(confirmed);
            Label producer = new Label(action.path("producer").asText());
            producer.setLabelFor(field);
            getChildren().addAll(producer, field, rejection);
        }
    }
}
