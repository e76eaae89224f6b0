package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.property.BooleanProperty;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The form for the command that starts the student's program, its folder, and the brokers' port.
/// Its values come only from the student and their preferences, never from the exercise file.
@SuppressWarnings("NullAway.Init")
final class CommandForm extends VBox {
    @FXML private TextField command;
    @FXML private Button folderButton;
    @FXML private CheckBox kafkaPort;

    private final String key;
    private final WindowPreferences preferences;
    private final FilePrompt files;
    private @Nullable Path folder;

    /// @param key of the exercise in the preferences
    /// @param onEnter runs when the student presses Enter in the command
    CommandForm(String key, WindowPreferences preferences, FilePrompt files, Runnable onEnter) {
        this.key = key;
        this.preferences = preferences;
        this.files = files;
        Fxml.load("command-form.fxml", this);
        command.setText(preferences.command(key));
        command.setOnAction(event -> onEnter.run());
        folderButton.setOnAction(event -> chooseFolder());
        folder = path(preferences.commandFolder(key)).orElse(null);
        showFolder();
        LiveText.onChange(this, this::showFolder);
    }

    private static Optional<Path> path(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /// Whether broker 1 listens on Kafka's own port.
    BooleanProperty kafkaPortProperty() {
        return kafkaPort.selectedProperty();
    }

    void focus() {
        command.requestFocus();
    }

    /// Asks the student for the folder of the program.
    ///
    /// @return empty if the student cancels
    Optional<Path> chooseFolder() {
        Path chosen = files.folder(say("The folder of your program"), folder);
        if (chosen != null) {
            folder = chosen.toAbsolutePath();
            preferences.commandFolder(key, folder.toString());
            showFolder();
        }
        return Optional.ofNullable(chosen);
    }

    private void showFolder() {
        folderButton.setText(
                folder == null ? say("Choose its folder…") : say("in the folder %s", folder));
    }

    /// Stores the entered command, and returns it. Asks for the folder if none is chosen yet.
    ///
    /// @return empty if the student cancels
    /// @throws IllegalArgumentException with a message for the student if the command is not usable
    Optional<ProgramCommand> entered() {
        List<String> words = new ArrayList<>(CommandWords.split(command.getText()));
        preferences.command(key, command.getText().strip());
        Path in = folder != null ? folder : chooseFolder().orElse(null);
        if (in == null) {
            return Optional.empty();
        }
        if (!Files.isDirectory(in)) {
            throw new IllegalArgumentException(say("The folder %s does not exist.", in));
        }
        if (OperatingSystem.current() == OperatingSystem.WINDOWS) {
            // Windows resolves a relative program path against Vitrine's working directory, not
            // against that of the new process.
            path(words.getFirst())
                    .map(in::resolve)
                    .filter(Files::isRegularFile)
                    .ifPresent(program -> words.set(0, program.toString()));
        }
        return Optional.of(new ProgramCommand(words, in));
    }
}
