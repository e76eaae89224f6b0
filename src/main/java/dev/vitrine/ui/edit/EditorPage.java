package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.edit.EditedFile;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.ResponsiveRow;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The page of the editor: the list of steps, the picture of one, and its fields. All methods are
/// for the JavaFX thread.
@SuppressWarnings("NullAway.Init")
public final class EditorPage extends BorderPane {
    /// The share of the page's width for the list, and of its height for the fields.
    private static final double LIST_SHARE = 0.21;

    private static final double FIELDS_SHARE = 0.3;

    private final Label title = PanelParts.label("", Styles.TITLE);
    private final Label saved = PanelParts.label("", Styles.MUTED);
    private final Label verdict = new Label();

    @FXML private VBox side;
    @FXML private ListView<Integer> steps;
    @FXML private Button join;
    @FXML private Button delete;
    @FXML private Button record;
    @FXML private Label trouble;
    @FXML private Node conflict;
    @FXML private Button keepOwn;
    @FXML private Button takeOther;
    @FXML private ScrollPane fields;

    private final EditorModel model;
    private final EditorStage stage;
    private StepForm form;
    private TextRow row;

    /// The index of the selected step, from 0; -1 for the lesson as a whole.
    private int step;

    /// Whether a rebuild is in progress. The fields may then belong to a step that no longer
    /// exists.
    private boolean isRebuilding;

    /// @param recordMore lets the user go on in free play after the last step
    public EditorPage(EditedFile file, Consumer<Lesson> recordMore) {
        model = new EditorModel(file, this::update);
        stage = new EditorStage(model);
        Fxml.load("editor.fxml", this, Map.of("stage", stage));
        saved.setId("edit-saved");
        verdict.setId("edit-verdict");
        title.setMinWidth(USE_PREF_SIZE);
        saved.setMinWidth(USE_PREF_SIZE);
        verdict.setMinWidth(USE_PREF_SIZE);
        side.prefWidthProperty().bind(widthProperty().multiply(LIST_SHARE));
        fields.prefHeightProperty().bind(heightProperty().multiply(FIELDS_SHARE));
        steps.setCellFactory(_ -> new StepCell(model));
        steps.getSelectionModel()
                .selectedItemProperty()
                .subscribe((_, chosen) -> {
                    if (chosen != null && !isRebuilding) {
                        rebuild(() -> step = chosen);
                    }
                });
        connectButtons(recordMore);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        LiveText.onChange(this, () -> rebuild(() -> {}));
        rebuild(() -> {});
    }

    private void connectButtons(Consumer<Lesson> recordMore) {
        record.setOnAction(_ -> {
            if (model.save()) {
                recordMore.accept(lesson());
            }
        });
        join.setOnAction(_ -> rebuild(() -> model.join(step)));
        delete.setOnAction(
                _ -> rebuild(() -> model.change("", document -> document.withoutStep(step))));
        keepOwn.setOnAction(_ -> rebuild(() -> model.choose(true)));
        takeOther.setOnAction(_ -> rebuild(() -> model.choose(false)));
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && !row.selection().isEmpty()) {
            stage.showReferenceMenu();
            event.consume();
        }
    }

    /// The tools of the editor.
    ///
    /// @param buttons the buttons of its commands; the last one is the most important
    public Tools tools(List<Labeled> buttons) {
        List<Node> nodes = new ArrayList<>(List.of(title, saved, Tools.gap(), verdict));
        nodes.addAll(buttons);
        List<Consumer<Boolean>> steps =
                new ArrayList<>(ResponsiveRow.hiding(saved, title, verdict));
        for (Labeled each : buttons.subList(0, buttons.size() - 1)) {
            steps.add(taken -> PanelParts.show(each, !taken));
        }
        return new Tools(nodes, steps);
    }

    public boolean canUndo() {
        return model.canUndo();
    }

    public boolean canRedo() {
        return model.canRedo();
    }

    public void undo() {
        if (canUndo()) {
            rebuild(model::undo);
            steps.requestFocus();
        }
    }

    public void redo() {
        if (canRedo()) {
            rebuild(model::redo);
            steps.requestFocus();
        }
    }

    /// The slides of the selected step, and the pages of the lesson if it can be saved.
    public List<Choice> exports(Sharing sharing) {
        List<Choice> choices = new ArrayList<>(sharing.slides(lesson(), Math.max(0, step)));
        if (model.save()) {
            choices.addAll(sharing.pages(model.document()));
        }
        return choices;
    }

    /// Writes the file, and returns whether it has all changes.
    public boolean saveNow() {
        return model.save();
    }

    public Path file() {
        return model.document().file();
    }

    public Lesson lesson() {
        return model.document().lesson();
    }

    public LessonDocument document() {
        return model.document();
    }

    /// Saves the pending changes, if any.
    public void save() {
        if (!model.isSaved()) {
            model.save();
        }
    }

    /// Why the last try to write the file has failed; empty if the file has all changes.
    public Optional<String> whyNotSaved() {
        return model.whyNotSaved();
    }

    /// Adds the further steps of a longer version, and shows the first of them.
    ///
    /// @throws UserFacingException if the lesson would be invalid
    public void addStepsOf(Lesson longer) {
        LessonDocument grown = model.document().withStepsOf(longer);
        rebuild(() -> {
            step = lesson().steps();
            model.change("", _ -> grown);
        });
    }

    /// Runs a change, and then refills the list of steps and the fields.
    private void rebuild(Runnable change) {
        isRebuilding = true;
        change.run();
        int count = model.document().steps().size();
        step = Math.min(step, count - 1);
        if (steps.getItems().size() != count + 1) {
            steps.getItems().setAll(IntStream.range(-1, count).boxed().toList());
        }
        steps.getSelectionModel().select(step + 1);
        form =
                new StepForm(
                        model,
                        step,
                        used -> {
                            row = used;
                            update();
                        });
        row = form.first();
        fields.setContent(form);
        isRebuilding = false;
        update();
    }

    private void update() {
        if (isRebuilding) {
            return;
        }
        LessonDocument document = model.document();
        title.setText(lesson().title());
        saved.setText(
                model.isSaved()
                        ? say("%s, saved", file().getFileName())
                        : say("%s, not saved yet", file().getFileName()));
        showVerdict();
        join.setDisable(step < 0 || !document.canJoin(step));
        delete.setDisable(step < 0 || document.steps().size() == 1);
        PanelParts.show(record, document.json().has("/chapters") && lesson().sideBySide() == null);
        trouble.setText(
                model.errorMessage().isEmpty() && step >= 0
                        ? model.check().failure(step)
                        : model.errorMessage());
        PanelParts.show(trouble, !trouble.getText().isEmpty());
        PanelParts.show(conflict, model.hasConflict());
        steps.lookupAll(".list-cell").forEach(each -> ((StepCell) each).update());
        form.update();
        stage.show(Math.max(0, step), row);
    }

    private void showVerdict() {
        BackgroundCheck check = model.check();
        LessonOutcome outcome = check.outcome().orElse(null);
        verdict.getStyleClass()
                .setAll(
                        "label",
                        outcome == null
                                ? "v-muted"
                                : !outcome.passed()
                                        ? "v-tone-bad"
                                        : outcome.facts().isEmpty()
                                                ? "v-tone-warning"
                                                : "v-tone-good");
        if (outcome == null) {
            verdict.setText(
                    say(
                            "Checking step %s of %s …",
                            Math.min(lesson().steps(), check.played().results().size() + 1),
                            lesson().steps()));
        } else if (outcome.passed() && outcome.facts().isEmpty()) {
            verdict.setText(say("Not checked: it has no facts"));
        } else if (outcome.passed()) {
            verdict.setText(say("Plays: %s {fact holds|facts hold}", outcome.facts().size()));
        } else {
            int failing =
                    IntStream.range(0, lesson().steps())
                            .filter(each -> !check.failure(each).isEmpty())
                            .findFirst()
                            .orElse(lesson().steps() - 1);
            verdict.setText(say("Step %s fails", lesson().stepNumbers().get(failing)));
        }
    }

    /// Call it when the user returns to the page. Saves, which detects whether another program has
    /// changed the file meanwhile.
    public void enter() {
        model.save();
        steps.requestFocus();
    }

    public void applyTheme(Appearance.Style style) {
        stage.applyTheme(style);
    }

    /// Saves the lesson and ends its check.
    ///
    /// @return a message for the user; empty for none
    public String close() {
        try (model) {
            return model.finish();
        }
    }
}
