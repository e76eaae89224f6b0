package dev.vitrine.ui.common;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.output.OutputKind;

import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Window;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Asks the user to choose a file. On the JavaFX thread.
public final class FilePrompt {
    /// The source of the chosen file: the system's dialog, or a stub in tests.
    public interface Answer {
        /// @param fileName suggested name of a file to write; empty for a file to read
        /// @return null when the user cancels
        @Nullable Path of(ExtensionFilter kind, String fileName);
    }

    private static final Pattern ENDING = Pattern.compile("\\.\\p{Alpha}\\p{Alnum}*$");

    private final Supplier<Window> over;
    private final Consumer<String> onRefused;
    private Answer answer = this::ask;
    private boolean isReplaced;

    /// The folder of the last chosen file; null before the first choice.
    private @Nullable Path lastFolder;

    /// @param over the window that owns the dialog
    /// @param onRefused shows why a chosen file is not written
    public FilePrompt(Supplier<Window> over, Consumer<String> onRefused) {
        this.onRefused = onRefused;
        this.over = over;
    }

    /// Replaces the dialog, for tests.
    public void answer(Answer other) {
        answer = other;
        isReplaced = true;
    }

    /// The file to read; null when the user cancels.
    public @Nullable Path toRead(ExtensionFilter kind) {
        return answer.of(kind, "");
    }

    /// The file to write; null when the user cancels, or chooses a file of another kind.
    ///
    /// @param fileName suggested name
    public @Nullable Path toWrite(OutputKind kind, ExtensionFilter filter, String fileName) {
        Path chosen = answer.of(filter, fileName);
        if (chosen == null || kind.mayReplace(chosen)) {
            return chosen;
        }
        onRefused.accept(
                say("Not saved: %s is a file of another kind. Choose another name.", chosen));
        return null;
    }

    /// A folder; null when the user cancels.
    ///
    /// @param first where the dialog opens; null for the usual folder
    public @Nullable Path folder(String title, @Nullable Path first) {
        if (isReplaced) {
            return answer.of(new ExtensionFilter(title, "*"), "");
        }
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle(title);
        if (first != null && Files.isDirectory(first)) {
            chooser.setInitialDirectory(first.toFile());
        }
        File chosen = chooser.showDialog(over.get());
        return chosen == null ? null : chosen.toPath();
    }

    /// Shows the dialog, and adds the file extension, which the dialog on Linux omits. If a file
    /// with that extension exists, the dialog opens again, so that it asks whether to replace that
    /// file.
    private @Nullable Path ask(ExtensionFilter kind, String fileName) {
        Path chosen = ask(kind, fileName, lastFolder);
        while (chosen != null && !fileName.isEmpty()) {
            Path complete = withEnding(chosen, fileName);
            if (complete.equals(chosen) || !Files.exists(complete)) {
                return complete;
            }
            chosen = ask(kind, String.valueOf(complete.getFileName()), complete.getParent());
        }
        return chosen;
    }

    /// Adds the extension of the suggested name to a chosen file without one. An existing file
    /// keeps its name, because the user has agreed to replace it.
    static Path withEnding(Path chosen, String suggested) {
        String name = String.valueOf(chosen.getFileName());
        int dot = suggested.lastIndexOf('.');
        return dot < 0
                        || name.toLowerCase(Locale.ROOT).endsWith(suggested.substring(dot))
                        || ENDING.matcher(name).find()
                        || Files.isRegularFile(chosen)
                ? chosen
                : chosen.resolveSibling(name + suggested.substring(dot));
    }

    /// @param folder where the dialog opens; null for the usual folder
    private @Nullable Path ask(ExtensionFilter kind, String fileName, @Nullable Path folder) {
        boolean reads = fileName.isEmpty();
        FileChooser chooser = new FileChooser();
        if (folder != null && Files.isDirectory(folder)) {
            chooser.setInitialDirectory(folder.toFile());
        }
        chooser.setTitle(say(reads ? "Open: %s" : "Save: %s", say(kind.getDescription())));
        chooser.getExtensionFilters()
                .add(new ExtensionFilter(say(kind.getDescription()), kind.getExtensions()));
        if (!reads) {
            chooser.setInitialFileName(fileName);
        }
        Window window = over.get();
        File chosen = reads ? chooser.showOpenDialog(window) : chooser.showSaveDialog(window);
        lastFolder = chosen == null ? lastFolder : chosen.toPath().getParent();
        return chosen == null ? null : chosen.toPath();
    }
}
