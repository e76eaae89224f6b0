package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson.Step;

import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The fields of one step, or those of the whole lesson.
final class StepForm extends GridPane {
    private final EditorModel model;
    private final Consumer<TextRow> onUse;
    private final List<Runnable> updates = new ArrayList<>();
    private final TextRow first;

    /// @param index of the step; -1 for the lesson
    /// @param onUse receives a text row when it gains the focus, and when its selection changes
    StepForm(EditorModel model, int index, Consumer<TextRow> onUse) {
        this.model = model;
        this.onUse = onUse;
        getStyleClass().add("v-step-form");
        first = index < 0 ? addLesson() : addStep(index);
    }

    private TextRow addLesson() {
        TextRow title = addText(say("Title"), "/title", null);
        addText(say("Subtitle"), "/subtitle", null);
        addText(say("Summary"), "/summary", null);
        addText(say("Watch for"), "/watchFor", null);
        model.document()
                .items("/chapters")
                .forEach(each -> addText(say("Chapter"), each + "/title", null));
        model.document().items("/learnt").forEach(each -> addText(say("Last page"), each, null));
        addIfThere(say("Before"), "/diagnosis/narrate", null);
        addIfThere(say("Question"), "/diagnosis/question", null);
        return title;
    }

    private TextRow addStep(int index) {
        String place = model.document().steps().get(index);
        Step step = model.document().lesson().allSteps().get(index);
        TextRow before = addText(say("Before"), place + "/narrate", step);
        before.field().setPromptText(say("What students read before the step acts"));
        QuestionFields question =
                new QuestionFields(
                        model,
                        index,
                        at -> row(at, model.document().lesson().allSteps().get(index)));
        addField(say("Question"), question);
        addIfThere(say("Your turn"), place + "/yourTurn", step);
        TextRow after = addText(say("After"), place + "/explain", step);
        after.field().setPromptText(say("What students read beside the result"));
        addIfThere(say("Try this"), place + "/tryThis", step);
        addText(say("Note"), place + "/notes", step)
                .field()
                .setPromptText(say("Only the speaker sees this"));
        addIfThere(say("On paper"), place + "/onPaper", step);
        FactBoxes facts = new FactBoxes(model, index);
        addField(say("Facts"), facts);
        if (!model.document().sends(index).isEmpty()) {
            addField(
                    say("Records"),
                    new RecordCounts(
                            model,
                            index,
                            () -> before.reload(model.document().lesson().allSteps().get(index))));
        }
        updates.addAll(List.of(question::update, facts::update));
        return after;
    }

    private void addIfThere(String name, String place, @Nullable Step step) {
        if (model.document().json().has(place)) {
            addText(name, place, step);
        }
    }

    private TextRow addText(String name, String place, @Nullable Step step) {
        TextRow row = row(place, step);
        addField(name, row.field());
        return row;
    }

    private TextRow row(String place, @Nullable Step step) {
        TextRow row = new TextRow(model, place, step);
        Runnable used =
                () -> {
                    if (row.field().isFocused()) {
                        onUse.accept(row);
                    }
                };
        row.field().focusedProperty().subscribe((_, _) -> used.run());
        row.field().selectedTextProperty().subscribe((_, _) -> used.run());
        return row;
    }

    private void addField(String name, Node field) {
        Label label = new Label(name);
        label.getStyleClass().add("v-field-name");
        label.setMinWidth(USE_PREF_SIZE);
        label.setLabelFor(field);
        setValignment(label, VPos.TOP);
        setHgrow(field, Priority.ALWAYS);
        addRow(getRowCount(), label, field);
    }

    /// The text row that the preview shows until another row gets the focus.
    TextRow first() {
        return first;
    }

    /// Shows the results of the check. The text fields stay unchanged.
    void update() {
        updates.forEach(Runnable::run);
    }
}
