package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.Styles;

import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A form with a few fields, a button and an error message.
final class AddForm extends VBox {
    private static final double FIELD_WIDTH = 190;
    private static final int STEP_LARGE = 10;

    /// How long it waits before it says so: most actions are faster.
    private static final Duration PATIENCE = Duration.millis(400);

    private final GridPane fields = new GridPane();
    private final Label rejection = new Label();
    private final Label waiting = new Label();
    private final PauseTransition patience = new PauseTransition(PATIENCE);
    private final HBox foot = new HBox(6);
    private final Button submit;
    private final String id;
    private int rows;

    /// @param id prefix of all ids in the form
    /// @param does the button's text
    AddForm(String id, String title, String does) {
        this.id = id;
        setId(id);
        getStyleClass().add(PanelStyles.FORM);
        Label head = new Label(title);
        head.getStyleClass().add(Styles.STRONG);
        fields.setHgap(12);
        fields.setVgap(9);
        rejection.getStyleClass().add(PanelStyles.REJECTION);
        rejection.setId(id + "-refusal");
        rejection.setWrapText(true);
        // An error message must not change the form's width.
        rejection.maxWidthProperty().bind(fields.widthProperty());
        rejection.setMinHeight(Region.USE_PREF_SIZE);
        rejection.managedProperty().bind(rejection.textProperty().isNotEmpty());
        submit = PanelParts.button(does);
        submit.setId(id + "-submit");
        submit.getStyleClass().add(Styles.PRIMARY);
        submit.setDefaultButton(true);
        foot.getChildren().setAll(submit);
        foot.setAlignment(Pos.CENTER_RIGHT);
        waiting.getStyleClass().add(Styles.MUTED);
        waiting.setId(id + "-waiting");
        waiting.managedProperty().bind(waiting.textProperty().isNotEmpty());
        getChildren().setAll(head, fields, rejection, waiting, foot);
    }

    /// Information above the button.
    void explain(String text) {
        Label label = new Label(text);
        label.setWrapText(true);
        label.setMaxWidth(FIELD_WIDTH + 110);
        label.setMinHeight(Region.USE_PREF_SIZE);
        getChildren().set(getChildren().indexOf(fields), label);
    }

    TextField text(String name, String label, String value) {
        TextField field = new TextField(value);
        add(name, label, field);
        return field;
    }

    Spinner<Integer> number(String name, String label, int min, int max, int value) {
        Spinner<Integer> field = new Spinner<>(min, max, value, max > 1_000 ? STEP_LARGE : 1);
        field.setEditable(true);
        // A typed number counts even if it was not confirmed with Enter.
        field.getEditor()
                .textProperty()
                .subscribe(typed -> {
                    if (typed.matches("\\d{1,6}")) {
                        int number = Integer.parseInt(typed);
                        field.getValueFactory().setValue(Math.clamp(number, min, max));
                    }
                });
        add(name, label, field);
        return field;
    }

    ComboBox<String> choice(String name, String label, List<String> choices, String value) {
        ComboBox<String> field = new ComboBox<>();
        field.getItems().setAll(choices);
        field.setValue(value);
        add(name, label, field);
        return field;
    }

    /// Like [#choice], with choices that are updated when the list opens.
    ComboBox<String> choice(
            String name, String label, Supplier<List<String>> choices, String value) {
        ComboBox<String> field = choice(name, label, choices.get(), value);
        field.setOnShowing(event -> {
            List<String> now = choices.get();
            if (!now.equals(field.getItems())) {
                String chosen = field.getValue();
                field.getItems().setAll(now);
                field.setValue(chosen);
            }
        });
        return field;
    }

    private void add(String name, String label, Region field) {
        field.setId(id + "-" + name);
        field.setPrefWidth(FIELD_WIDTH);
        field.setMaxWidth(Double.MAX_VALUE);
        GridPane.setHgrow(field, Priority.ALWAYS);
        Label text = new Label(label);
        text.setLabelFor(field);
        text.getStyleClass().add(PanelStyles.DETAIL_NAME);
        fields.addRow(rows++, text, field);
    }

    /// @param check returns an error message for the entered values, if any
    /// @param action runs when the values are valid
    void onSubmit(Supplier<Optional<String>> check, Runnable action) {
        offer(submit, check, action);
    }

    /// The requested action is running.
    ///
    /// @param what explains a longer wait
    void showWaiting(Supplier<String> what) {
        submit.setDisable(true);
        patience.setOnFinished(event -> waiting.setText(what.get()));
        patience.playFromStart();
    }

    /// The action failed. The values can be changed and submitted again.
    void reject(String sentence) {
        patience.stop();
        waiting.setText("");
        submit.setDisable(false);
        rejection.setText(sentence);
    }

    private void offer(Button button, Supplier<Optional<String>> check, Runnable action) {
        button.setOnAction(event -> {
            Optional<String> wrong = check.get();
            rejection.setText(wrong.orElse(""));
            if (wrong.isEmpty()) {
                action.run();
            }
        });
    }

    /// Adds another button for the same fields.
    void addButton(
            String name,
            String does,
            String tip,
            Supplier<Optional<String>> check,
            Runnable action) {
        Button button = PanelParts.button(does);
        button.setId(id + "-" + name);
        button.setTooltip(new Tooltip(tip));
        button.setMinWidth(Region.USE_PREF_SIZE);
        offer(button, check, action);
        foot.getChildren().add(foot.getChildren().size() - 1, button);
    }

    Node firstField() {
        return fields.getChildren().size() > 1 ? fields.getChildren().get(1) : submit;
    }
}
