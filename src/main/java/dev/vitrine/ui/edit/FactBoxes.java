package dev.vitrine.ui.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

import dev.vitrine.lesson.edit.ProposedFacts;
import dev.vitrine.lesson.expression.ExpressionPrinter;

import javafx.scene.control.CheckBox;
import javafx.scene.layout.FlowPane;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A check box for each fact of a step, and for each one that its result suggests.
final class FactBoxes extends FlowPane {
    private final EditorModel model;
    private final int step;

    /// The check boxes, by the text of their fact. A removed fact keeps its box, so that the user
    /// can add it again.
    private final Map<String, CheckBox> boxes = new HashMap<>();

    FactBoxes(EditorModel model, int step) {
        this.model = model;
        this.step = step;
        getStyleClass().add("v-facts");
    }

    private List<String> places() {
        return model.document().items(model.document().steps().get(step) + "/expect");
    }

    private Optional<String> placeOf(String text) {
        return places().stream()
                .filter(each -> model.document().json().at(each + "/fact").asText().equals(text))
                .findFirst();
    }

    void update() {
        places().forEach(each -> offer(model.document().json().at(each)));
        model.played(step)
                .map(each -> each.results().get(step))
                .ifPresent(result ->
                        Stream.concat(
                                        ProposedFacts.of(
                                                result.before().left(), result.after().left())
                                                .stream(),
                                        ProposedFacts.ofRecords(
                                                result.before().left(), result.after().left())
                                                .stream())
                                .forEach(each ->
                                        offer(
                                                JsonNodeFactory.instance
                                                        .objectNode()
                                                        .put("fact", each.text())
                                                        .put(
                                                                "eventually",
                                                                ExpressionPrinter.of(
                                                                        each.condition())))));
        boxes.forEach((text, box) -> box.setSelected(placeOf(text).isPresent()));
    }

    private void offer(JsonNode fact) {
        boxes.computeIfAbsent(
                fact.path("fact").asText(),
                text -> {
                    CheckBox box = new CheckBox(text);
                    box.setMnemonicParsing(false);
                    box.setWrapText(true);
                    box.maxWidthProperty().bind(widthProperty());
                    box.setOnAction(_ ->
                            model.change(
                                    "",
                                    document ->
                                            placeOf(text)
                                                    .map(document::without)
                                                    .orElseGet(
                                                            () -> document.withFact(step, fact))));
                    getChildren().add(box);
                    return box;
                });
    }
}
