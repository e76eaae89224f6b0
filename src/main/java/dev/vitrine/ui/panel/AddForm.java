package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.console.CommandPage;
import dev.vitrine.ui.model.FormSetting;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.theme.Fxml;

import javafx.animation.PauseTransition;
import javafx.beans.DefaultProperty;
import javafx.event.ActionEvent;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// A form with a few fields, a button and an error message. A subclass lists its fields and further
/// buttons in an FXML file, each field with an `AddForm.label`.
@DefaultProperty("controls")
@SuppressWarnings("NullAway.Init")
public class AddForm extends VBox {
    private static final double FIELD_WIDTH = 190;
    private static final String LABEL = "form-label";

    /// The delay before the form shows its waiting message. Most actions finish sooner.
    private static final Duration WAITING_MESSAGE_DELAY = Duration.millis(400);

    @FXML private Label head;
    @FXML private GridPane rows;
    @FXML private Label rejection;
    @FXML private Label waiting;
    @FXML private HBox foot;
    @FXML private Button submit;
    private final List<Region> controls = new ArrayList<>();
    private final PauseTransition waitingMessageTimer = new PauseTransition(WAITING_MESSAGE_DELAY);

    /// @param id prefix of all ids in the form
    /// @param does the button's text
    AddForm(String id, String title, String does) {
        Fxml.load("add-form.fxml", this);
        setId(id);
        head.setText(title);
        submit.setText(does);
        submit.setId(id + "-submit");
        rejection.setId(id + "-refusal");
        waiting.setId(id + "-waiting");
        rejection.managedProperty().bind(rejection.textProperty().isNotEmpty());
        waiting.managedProperty().bind(waiting.textProperty().isNotEmpty());
    }

    /// The fields and buttons that a subclass's FXML file lists.
    public List<Region> getControls() {
        return controls;
    }

    public static void setLabel(Region field, String english) {
        field.getProperties().put(LABEL, say(english));
    }

    /// Puts the fields of [#getControls] in rows, and its buttons below them.
    final void arrange() {
        for (Region control : controls) {
            if (control instanceof Button) {
                control.setId(getId() + "-" + control.getId());
                control.setMinWidth(USE_PREF_SIZE);
                foot.getChildren().add(foot.getChildren().size() - 1, control);
            } else {
                add(
                        control.getId(),
                        Objects.toString(control.getProperties().get(LABEL), ""),
                        control);
            }
        }
    }

    /// Adds a second page with Kafka settings, and a button that switches between the pages. The
    /// form keeps its size.
    ///
    /// @param first the values that are set already
    final SettingFields offer(List<FormSetting> offered, Map<String, String> first) {
        SettingFields settings = new SettingFields(getId(), offered, first);
        settings.setHgap(rows.getHgap());
        settings.setVgap(rows.getVgap());
        settings.visibleProperty().bind(rows.visibleProperty().not());
        StackPane pages = new StackPane();
        getChildren().set(getChildren().indexOf(rows), pages);
        pages.getChildren().addAll(rows, settings);
        Button turn = new Button(say("More settings"));
        turn.setId(getId() + "-more");
        turn.setMinWidth(USE_PREF_SIZE);
        turn.setOnAction(event -> {
            rows.setVisible(!rows.isVisible());
            turn.setText(say(rows.isVisible() ? "More settings" : "Back"));
        });
        foot.getChildren().addAll(0, List.of(turn, PanelParts.gap()));
        return settings;
    }

    /// Adds a link that shows the form's actions as commands, in place of its fields. Call this
    /// method last.
    ///
    /// @param actions supplies the actions that the buttons would run with the entered values
    final void offerCommand(Supplier<List<Action>> actions, Supplier<Snapshot> cluster) {
        Node fields = getChildren().get(1);
        CommandPage page = new CommandPage();
        page.setId(getId() + "-command");
        PanelParts.show(page, false);
        StackPane pages = new StackPane();
        pages.setAlignment(Pos.TOP_LEFT);
        getChildren().set(1, pages);
        pages.getChildren().addAll(fields, page);
        Hyperlink turn = new Hyperlink(say("Command"));
        turn.setId(getId() + "-show-command");
        turn.setMinWidth(USE_PREF_SIZE);
        turn.setOnAction(event -> {
            boolean shows = !page.isVisible();
            if (shows) {
                page.show(actions, cluster.get());
            }
            PanelParts.show(page, shows);
            fields.setVisible(!shows);
            turn.setText(say(shows ? "Back" : "Command"));
        });
        // The other buttons switch the page of fields or report an error in a field, so show the
        // fields again.
        foot.addEventFilter(
                ActionEvent.ACTION,
                event -> {
                    if (page.isVisible()) {
                        turn.fire();
                    }
                });
        HBox top = new HBox(8);
        top.setAlignment(Pos.BASELINE_LEFT);
        getChildren().set(0, top);
        top.getChildren().addAll(head, PanelParts.gap(), turn);
    }

    /// Adds a *Cancel* button, for a form that asks before something is deleted.
    final void offerCancel(Runnable cancel) {
        Button button = new Button(say("Cancel"));
        button.setId(getId() + "-cancel");
        button.setOnAction(event -> cancel.run());
        foot.getChildren().add(foot.getChildren().size() - 1, button);
    }

    /// Adds an explanatory text above the buttons.
    void explain(String text) {
        Label label = PanelParts.text(text);
        label.setMaxWidth(FIELD_WIDTH + 110);
        rows.add(label, 0, rows.getRowCount(), 2, 1);
    }

    final void add(String name, String label, Region field) {
        field.setId(getId() + "-" + name);
        field.setPrefWidth(FIELD_WIDTH);
        field.setMaxWidth(Double.MAX_VALUE);
        GridPane.setHgrow(field, Priority.ALWAYS);
        Label text = PanelParts.label(label, PanelStyles.DETAIL_NAME);
        text.setLabelFor(field);
        rows.addRow(rows.getRowCount(), text, field);
        if (field instanceof NumberField number) {
            number.explainWith(label, rejection::setText);
        }
    }

    /// Sets the validation and the action of the submit button. If either throws an [InvalidInput],
    /// the form shows its message.
    ///
    /// @param check returns an error message for the entered values, if any
    /// @param action runs when the values are valid
    final void onSubmit(Supplier<Optional<String>> check, Runnable action) {
        onPress(submit, check, action);
    }

    /// Disables the submit button while the requested action runs.
    ///
    /// @param what supplies the message that appears if the wait is long
    void showWaiting(Supplier<String> what) {
        submit.setDisable(true);
        waitingMessageTimer.setOnFinished(event -> waiting.setText(what.get()));
        waitingMessageTimer.playFromStart();
    }

    /// Shows the error of a failed action, and lets the user change the values and submit again.
    void reject(String sentence) {
        waitingMessageTimer.stop();
        waiting.setText("");
        submit.setDisable(false);
        rejection.setText(sentence);
    }

    /// Sets the validation and the action of any button, as [#onSubmit] does for the submit button.
    final void onPress(Button button, Supplier<Optional<String>> check, Runnable action) {
        button.setOnAction(event -> {
            try {
                Optional<String> wrong = check.get();
                rejection.setText(wrong.orElse(""));
                if (wrong.isEmpty()) {
                    action.run();
                }
            } catch (InvalidInput e) {
                rejection.setText(e.getMessage());
            }
        });
    }

    Node firstField() {
        return rows.getChildren().size() > 1 ? rows.getChildren().get(1) : submit;
    }
}
