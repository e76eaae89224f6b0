package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ExerciseText;
import dev.vitrine.classroom.exercise.StarterFiles;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The task, the hints that the student has asked for, and the starter files.
@SuppressWarnings("NullAway.Init")
final class TaskPane extends ScrollPane {
    @FXML private VBox task;
    @FXML private VBox hints;
    @FXML private VBox starters;
    @FXML private Button save;
    @FXML private Label saved;
    @FXML private VBox usual;

    private final Exercise exercise;
    private final Path file;

    /// @param file of the exercise
    /// @param folder asks the student where to save the starter files
    TaskPane(Exercise exercise, Path file, Supplier<Optional<Path>> folder, Commands commands) {
        this.exercise = exercise;
        this.file = file;
        Fxml.load("task.fxml", this);
        exercise.task().forEach(text -> task.getChildren().add(PanelParts.text(text, "v-task")));
        PanelParts.show(starters, false);
        commands.ask(this::starterFiles, found -> PanelParts.show(starters, !found.isEmpty()));
        save.setOnAction(event ->
                folder.get().ifPresent(to -> commands.ask(() -> copy(to), this::showSaved)));
    }

    private List<Path> starterFiles() {
        try {
            return StarterFiles.of(file);
        } catch (IOException e) {
            throw new UncheckedIOException(say("The starter files cannot be read."), e);
        }
    }

    /// @param commands the usual commands that run the starter files
    private record Saved(boolean areNew, List<String> commands) {}

    private Saved copy(Path folder) {
        try {
            return new Saved(
                    !StarterFiles.copy(file, folder).isEmpty(),
                    starterFiles().stream()
                            .map(StarterFiles::commandFor)
                            .filter(command -> !command.isEmpty())
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(say("Vitrine cannot write to %s.", folder), e);
        }
    }

    /// Shows the commands as read-only text to copy. Only the student decides which command runs.
    private void showSaved(Saved result) {
        saved.setText(
                result.areNew
                        ? say("Saved. Change one of them, and type its command below:")
                        : say("They are there already, and stay as they are. Their commands:"));
        usual.getChildren().clear();
        for (String command : result.commands) {
            TextField text = new TextField(command);
            text.setEditable(false);
            usual.getChildren().add(text);
        }
    }

    int shownHints() {
        return hints.getChildren().size();
    }

    /// Adds the next hint, if there is one.
    void showHint() {
        if (shownHints() < exercise.hints().size()) {
            String text = ExerciseText.hint(shownHints() + 1, exercise.hints());
            hints.getChildren().add(PanelParts.text(text, "v-task-hint"));
        }
    }
}
