package dev.vitrine.cli.pictures;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.paint.PictureDifference;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.ui.still.Screenshot;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.imageio.ImageIO;

/// Compares one new picture and its text with kept files. It knows nothing of lessons.
///
/// @param folder gets the new files that differ
/// @param ignoresPosition whether the areas that show a step's position may differ
record PictureComparison(
        Path folder, boolean comparesPixels, boolean comparesTexts, boolean ignoresPosition) {
    /// @param problem as the end of a sentence; empty for none
    /// @param marked the new picture with a frame around each change; null if there is none
    /// @param isSame whether also the position is the same
    private record Pixels(String problem, @Nullable BufferedImage marked, boolean isSame) {
        static final Pixels SAME = new Pixels("", null, true);

        Pixels(String problem) {
            this(problem, null, false);
        }
    }

    /// Writes nothing.
    boolean matches(Screenshot taken, PictureFiles kept, Variation varies) {
        return text(taken, kept, varies).problem().isEmpty()
                && pixels(taken, kept, varies).problem().isEmpty();
    }

    /// Writes the new files that differ, and deletes those of an earlier comparison.
    ///
    /// @throws CommandException if a file cannot be written
    ComparedPicture compare(Screenshot taken, PictureFiles kept, Variation varies) {
        PictureFiles files = prepare(taken);
        Map<String, String> problems = new LinkedHashMap<>();
        Pixels pixels = pixels(taken, kept, varies);
        if (!pixels.isSame) {
            PictureFiles.write(taken.picture(), files.newPicture());
        }
        if (pixels.marked != null) {
            PictureFiles.write(pixels.marked, files.difference());
        }
        if (!pixels.problem.isEmpty()) {
            problems.put(
                    taken.name() + PictureFiles.PNG,
                    "%s %s%s. The new picture is %s."
                            .formatted(
                                    kept.picture(),
                                    pixels.problem,
                                    pixels.marked == null
                                            ? ""
                                            : ": see " + files.difference().getFileName(),
                                    files.newPicture().getFileName()));
        }
        PictureTextFile.Comparison text = text(taken, kept, varies);
        if (!text.problem().isEmpty()) {
            PictureTextFile.write(taken.text(), files.newText());
            problems.put(
                    taken.name() + PictureTextFile.ENDING,
                    kept.text()
                            + " "
                            + text.problem()
                            + "\n  The new text is "
                            + files.newText().getFileName()
                            + ".");
        }
        return new ComparedPicture(
                taken.name(),
                kept,
                files,
                problems,
                text.changes(),
                !text.changes().isEmpty() || pixels.marked != null);
    }

    /// Writes the files of a picture that has no kept ones.
    ///
    /// @param problem says why it has none
    ComparedPicture withoutKept(Screenshot taken, String problem) {
        PictureFiles files = prepare(taken);
        if (comparesPixels) {
            PictureFiles.write(taken.picture(), files.newPicture());
        }
        PictureTextFile.write(taken.text(), files.newText());
        return new ComparedPicture(
                taken.name(),
                null,
                files,
                Map.of(taken.name() + ending(), problem),
                List.of(),
                false);
    }

    /// Of the file that stands for a whole picture in a message.
    String ending() {
        return comparesPixels ? PictureFiles.PNG : PictureTextFile.ENDING;
    }

    private PictureFiles prepare(Screenshot taken) {
        PictureFiles files = new PictureFiles(folder, taken.name());
        try {
            Files.createDirectories(folder);
            files.deleteNew();
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write the difference to " + folder + ": " + FileErrors.reason(e));
        }
        return files;
    }

    private PictureTextFile.Comparison text(Screenshot taken, PictureFiles kept, Variation varies) {
        if (!comparesTexts) {
            return new PictureTextFile.Comparison("");
        }
        return Files.isRegularFile(kept.text())
                ? PictureTextFile.compare(kept.text(), taken, varies)
                : new PictureTextFile.Comparison("is missing.");
    }

    private Pixels pixels(Screenshot taken, PictureFiles files, Variation varies) {
        if (!comparesPixels) {
            return Pixels.SAME;
        }
        if (!Files.exists(files.picture())) {
            return new Pixels("is missing");
        }
        BufferedImage actual = taken.picture();
        BufferedImage kept;
        try {
            kept = ImageIO.read(files.picture().toFile());
        } catch (IOException e) {
            return new Pixels("cannot be read: " + FileErrors.reason(e));
        }
        if (kept == null) {
            return new Pixels("is not a picture");
        }
        if (!size(kept).equals(size(actual))) {
            return new Pixels("was written with --size " + size(kept) + ", not " + size(actual));
        }
        List<Box> ignored =
                Stream.of(
                                Stream.ofNullable(taken.varying()),
                                taken.ignored().stream(),
                                varies.areas().stream())
                        .flatMap(each -> each)
                        .toList();
        PictureDifference difference = PictureDifference.outside(ignored, kept, actual);
        if (!difference.isVisible()) {
            return Pixels.SAME;
        }
        if (ignoresPosition) {
            difference =
                    PictureDifference.outside(
                            Stream.concat(ignored.stream(), taken.positional().stream()).toList(),
                            kept,
                            actual);
        }
        return difference.isVisible()
                ? new Pixels(
                        "differs in " + difference.pixels() + " pixels",
                        difference.picture(),
                        false)
                : new Pixels("");
    }

    private static String size(BufferedImage picture) {
        return picture.getWidth() + "x" + picture.getHeight();
    }
}
