package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;

import dev.vitrine.export.slide.PlayedSteps;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.lesson.edit.ProposedQuestions;
import dev.vitrine.lesson.file.LessonSchema;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioButton;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The question of a step: its text, its choices, and the menu of the questions that the step
/// allows.
final class QuestionFields extends VBox {
    private final EditorModel model;
    private final int step;
    private final String place;
    private final Function<String, TextRow> rows;
    private final MenuButton menu = new MenuButton();
    private final Label answer = new Label();

    /// @param rows creates the text field for a JSON pointer into the lesson file
    QuestionFields(EditorModel model, int step, Function<String, TextRow> rows) {
        this.model = model;
        this.step = step;
        this.place = model.document().steps().get(step) + "/ask";
        this.rows = rows;
        getStyleClass().add("v-fields");
        answer.setId("edit-right");
        menu.setId("choose-question");
        // JavaFX does not open a menu without items.
        menu.getItems().add(new MenuItem());
        menu.setOnShowing(_ -> fillMenu());
        fill();
    }

    private JsonNode question() {
        return model.document().json().at(place);
    }

    private void fill() {
        if (question().isMissingNode()) {
            getChildren().setAll(menu);
            return;
        }
        getChildren().setAll(line(place + "/question", say("Question"), answer, menu));
        List<String> choices = model.document().items(place + "/choices");
        int right = ProposedQuestions.rightOf(question());
        ToggleGroup group = new ToggleGroup();
        for (int i = 0; i < choices.size(); i++) {
            HBox line = line(choices.get(i) + "/answer", say("Choice %s", i + 1));
            line.getChildren().getFirst().setId("edit-answer-" + (i + 1));
            line.getChildren().addFirst(new Label(Integer.toString(i + 1)));
            line.getChildren().add(reply(choices.get(i), i + 1));
            if (right >= 0) {
                addControls(line, i, right, group);
            }
            getChildren().add(line);
        }
    }

    private TextInputControl reply(String choice, int number) {
        TextInputControl field = rows.apply(choice + "/reply").field();
        field.setId("edit-reply-" + number);
        field.setPromptText(say("Reply, if choice %s is wrong", number));
        field.setAccessibleText(field.getPromptText());
        HBox.setHgrow(field, Priority.ALWAYS);
        return field;
    }

    private HBox line(String text, String name, Node... beside) {
        TextInputControl field = rows.apply(text).field();
        field.setAccessibleText(name);
        HBox.setHgrow(field, Priority.ALWAYS);
        HBox line = new HBox(field);
        line.getChildren().addAll(beside);
        line.getStyleClass().add("v-fields");
        return line;
    }

    private void addControls(HBox line, int index, int right, ToggleGroup group) {
        int count = question().path("choices").size();
        RadioButton isRight = new RadioButton(say("is right"));
        isRight.setId("right-" + (index + 1));
        isRight.setToggleGroup(group);
        isRight.setSelected(index == right);
        isRight.selectedProperty()
                .subscribe((_, now) -> {
                    if (now) {
                        rewrite(_ -> {}, index);
                    }
                });
        Button add =
                button(
                        "+",
                        say("Add a choice"),
                        () ->
                                rewrite(
                                        all ->
                                                all.insertObject(index + 1)
                                                        .put("answer", say("Choice %s", count + 1)),
                                        right > index ? right + 1 : right));
        add.setDisable(count == LessonSchema.CHOICES_MAX);
        Button remove =
                button(
                        "−",
                        say("Remove this choice"),
                        () -> rewrite(all -> all.remove(index), right > index ? right - 1 : right));
        remove.setDisable(count == 2 || index == right);
        line.getChildren().addAll(isRight, add, remove);
    }

    private static Button button(String sign, String name, Runnable action) {
        Button button = new Button(sign);
        button.setTooltip(new Tooltip(name));
        button.setAccessibleText(name);
        button.setOnAction(_ -> action.run());
        return button;
    }

    private void rewrite(Consumer<ArrayNode> change, int right) {
        ask(ProposedQuestions.rewritten(question(), change, right));
    }

    private void ask(JsonNode question) {
        change(document -> document.withQuestion(step, question));
    }

    private void change(UnaryOperator<LessonDocument> change) {
        model.change("", change);
        fill();
        menu.requestFocus();
    }

    private void fillMenu() {
        menu.getItems().clear();
        model.played(step)
                .map(each -> each.results().get(step))
                .ifPresent(result -> {
                    ProposedQuestions.of(result.before().left(), result.after().left())
                            .forEach(each ->
                                    addItem(each.path("question").asText(), () -> ask(each)));
                    menu.getItems().add(new SeparatorMenuItem());
                });
        addItem(
                say("Write my own choices"),
                () ->
                        ask(
                                ProposedQuestions.written(
                                        say("What will happen?"),
                                        List.of(say("Choice %s", 1), say("Choice %s", 2)),
                                        0)));
        if (!question().isMissingNode()) {
            addItem(say("No question"), () -> change(document -> document.without(place)));
        }
    }

    private void addItem(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        menu.getItems().add(item);
    }

    void update() {
        List<PlayedSteps.Result> results = model.check().played().results();
        menu.setText(question().isMissingNode() ? say("Add a question") : say("Another question"));
        answer.setText("");
        if (step < results.size()) {
            long right = results.get(step).answer().orElse(-1);
            answer.setText(
                    say(
                            "Right answer: %s",
                            question().has("choices")
                                    ? say("Choice %s", right + 1)
                                    : question().has("broker") ? say("Broker %s", right) : right));
        }
    }
}
