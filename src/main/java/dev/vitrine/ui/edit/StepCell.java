package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// A line in the list of steps.
final class StepCell extends ListCell<Integer> {
    private final EditorModel model;
    private final Label title = new Label();
    private final Label details = new Label();
    private final VBox lines = new VBox(title, details);

    StepCell(EditorModel model) {
        this.model = model;
        title.getStyleClass().add(Styles.STRONG);
        for (Label each : List.of(title, details)) {
            each.setTooltip(new Tooltip());
            each.getTooltip().textProperty().bind(each.textProperty());
        }
        // The cell is as wide as the list, whatever its text.
        setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable Integer index, boolean isEmpty) {
        super.updateItem(index, isEmpty);
        update();
    }

    /// Refreshes the texts. The cell keeps its nodes, so that no click is lost.
    void update() {
        Integer index = getItem();
        Lesson lesson = model.document().lesson();
        if (index == null || isEmpty() || index >= lesson.steps()) {
            setGraphic(null);
            setId(null);
            return;
        }
        boolean fails = index >= 0 && !model.check().failure(index).isEmpty();
        details.getStyleClass().setAll("label", fails ? "v-tone-bad" : "v-muted");
        if (index < 0) {
            title.setText(say("About the lesson"));
            details.setText(lesson.title());
        } else {
            Step step = lesson.allSteps().get(index);
            String text =
                    Stream.of(
                                    step.narration(),
                                    step.question() == null ? "" : step.question().text(),
                                    step.guidance().turn(),
                                    step.explanation())
                            .filter(each -> !each.isEmpty())
                            .findFirst()
                            .orElse("");
            title.setText(
                    lesson.stepNumbers().get(index)
                            + "  "
                            + model.played(index)
                                    .map(run -> run.results().get(index).before().filled(text))
                                    .orElse(TextWithValues.unescaped(text)));
            int facts = step.expectations().size();
            details.setText(
                    fails
                            ? say("This step fails")
                            : step.question() == null
                                    ? say("%s {fact|facts}", facts)
                                    : say("a question, %s {fact|facts}", facts));
            if (!fails
                    && model.played(index)
                            .filter(run -> run.results().get(index).isNeedless())
                            .isPresent()) {
                details.setText(say("An action has no effect"));
                details.getStyleClass().setAll("label", "v-tone-warning");
            }
        }
        setId("edit-step-" + (index + 1));
        setAccessibleText(title.getText() + " " + details.getText());
        setGraphic(lines);
    }
}
