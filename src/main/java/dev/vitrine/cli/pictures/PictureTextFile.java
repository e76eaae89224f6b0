package dev.vitrine.cli.pictures;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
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
import java.util.Optional;

/// The file `2.3.txt` with the text of a picture.
final class PictureTextFile {
    static final String ENDING = ".txt";
    private static final int BYTES_MAX = 10_000_000;

    private PictureTextFile() {}

    /// @throws CommandException if the file has something else, or cannot be written
    static void write(PictureText text, Path file) {
        OutputCheck.require(OutputKind.PICTURE_TEXT, file);
        try {
            WholeFile.write(file, out -> out.write(text.write().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + FileErrors.reason(e));
        }
    }

    /// The user's own notes may have the same name.
    static boolean isOwn(Path file) {
        return Files.isRegularFile(file) && OutputKind.PICTURE_TEXT.mayReplace(file);
    }

    /// @param problem as the end of a sentence; empty for none
    record Comparison(String problem, List<LineDifference.Change> changes) {
        Comparison(String problem) {
            this(problem, List.of());
        }
    }

    /// Empty for a file that cannot be read, or has something else.
    static Optional<PictureText> read(Path file) {
        try {
            return isOwn(file)
                    ? PictureText.parse(JsonFile.text(file, BYTES_MAX))
                    : Optional.empty();
        } catch (LessonFileException e) {
            return Optional.empty();
        }
    }

    static Comparison compare(Path file, Screenshot taken, Variation varies) {
        PictureText kept;
        try {
            if (Files.size(file) > BYTES_MAX) {
                return new Comparison("is too large for the text of a picture.");
            }
            kept = PictureText.parse(JsonFile.text(file, BYTES_MAX)).orElse(null);
        } catch (IOException e) {
            return new Comparison("cannot be read: " + FileErrors.reason(e) + ".");
        } catch (LessonFileException e) {
            return new Comparison("cannot be compared: " + e.sentence() + ".");
        }
        if (kept == null) {
            return new Comparison("is not the text of a picture.");
        }
        PictureText actual = taken.text();
        if (!kept.options().equals(actual.options())) {
            return new Comparison(
                    "was written with " + kept.options() + ", not " + actual.options() + ".");
        }
        boolean hasStage = taken.varying() == null;
        List<LineDifference.Change> changes =
                LineDifference.changes(varies.rest(kept, hasStage), varies.rest(actual, hasStage));
        return new Comparison(
                changes.isEmpty()
                        ? ""
                        : "differs:\n  " + String.join("\n  ", LineDifference.lines(changes)),
                changes);
    }
}
