package dev.vitrine.ui.export;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.CodeFiles;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;

import javafx.stage.FileChooser.ExtensionFilter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;

/// Saves texts as files.
public record TextExport(FilePrompt files, Notifications notifications) {
    /// Asks for a file and writes the text.
    ///
    /// @param type the file type's name
    /// @param fileName suggested name with the type's ending
    /// @return whether the file was written
    public boolean save(OutputKind kind, String type, String fileName, String text) {
        String ending = "*" + fileName.substring(fileName.lastIndexOf('.'));
        Path to = files.toWrite(kind, new ExtensionFilter(type, ending), fileName);
        return to != null && write(to, text);
    }

    /// Asks for a folder, and saves a program of a lesson there.
    ///
    /// @param brokers their addresses, with commas
    public void saveProgram(CodeExample example, String brokers) {
        Path folder = files.folder(say("A folder for %s", example.fileName()), null);
        if (folder == null) {
            return;
        }
        try {
            notifications.report(say("Saved: %s", CodeFiles.save(example, brokers, folder)));
        } catch (FileAlreadyExistsException e) {
            notifications.error(
                    say("Not saved: %s exists already. Choose another folder.", e.getFile()));
        } catch (IOException e) {
            notifications.error(say("Cannot write to %s: %s", folder, FileErrors.whyNotWritten(e)));
        }
    }

    /// @return whether the file was written
    public boolean write(Path to, String text) {
        try {
            WholeFile.write(to, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
            // A report stays visible longer, so that the user can read the path.
            notifications.report(say("Saved: %s", to));
            return true;
        } catch (IOException e) {
            notifications.error(say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)));
            return false;
        }
    }
}
