package dev.vitrine.cli;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The file `2.3.txt` with the text of a picture.
final class PictureTextFile {
    static final String ENDING = ".txt";
    private static final int BYTES_MAX = 10_000_000;

    private PictureTextFile() {}

    /// @throws CommandException if the file has something else, or cannot be written
    static void write(PictureText text, Path file) {
        OutputCheck.require(OutputKind.PICTURE_TEXT, file);
        try {
            Files.write(file, text.write().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + FileErrors.reason(e));
        }
    }

    /// What is wrong with a kept text, as the end of a sentence; empty for nothing.
    static String difference(Path file, Screenshot taken) {
        PictureText kept;
        try {
            if (Files.size(file) > BYTES_MAX) {
                return "is too large for the text of a picture.";
            }
            kept = PictureText.parse(JsonFile.text(file, BYTES_MAX)).orElse(null);
        } catch (IOException e) {
            return "cannot be read: " + FileErrors.reason(e) + ".";
        } catch (LessonFileException e) {
            return "cannot be compared: " + e.sentence() + ".";
        }
        if (kept == null) {
            return "is not the text of a picture.";
        }
        PictureText actual = taken.text();
        if (!kept.options().equals(actual.options())) {
            return "was written with " + kept.options() + ", not " + actual.options() + ".";
        }
        List<String> lines =
                taken.varying() == null
                        ? LineDifference.of(kept.lines(), actual.lines())
                        : LineDifference.of(kept.words(), actual.words());
        return lines.isEmpty() ? "" : "differs:\n  " + String.join("\n  ", lines);
    }
}
