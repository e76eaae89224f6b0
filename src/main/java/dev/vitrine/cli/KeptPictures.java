package dev.vitrine.cli;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.draw.PictureDifference;
import dev.vitrine.ui.still.Screenshot;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.imageio.ImageIO;

/// The pictures and texts that `play --shots` once wrote to a folder. Compares those of a new run
/// with them, and never changes them. If `2.3.png` differs, `2.3.actual.png` and
/// `2.3.difference.png` are written beside it, and for `2.3.txt`, `2.3.actual.txt`.
final class KeptPictures {
    private static final String PNG = ".png";
    private static final String TXT = PictureTextFile.ENDING;
    private static final String NAME = "(\\d+\\.\\d+(-[a-z]+)?|end)";

    private final Path folder;
    private final boolean isOnlyText;

    /// False for the folder of an older version.
    private final boolean hasTexts;

    /// The files that no new picture was compared with so far.
    private final Set<Path> open = new TreeSet<>();

    private final Map<String, String> differences = new LinkedHashMap<>();
    private int compared;
    private int withoutStage;

    /// @throws CommandException if the folder has nothing to compare with
    KeptPictures(Path folder, boolean isOnlyText) {
        this.folder = folder;
        this.isOnlyText = isOnlyText;
        List<Path> pictures = files(folder, PNG);
        List<Path> texts = files(folder, TXT).stream().filter(KeptPictures::isOwnText).toList();
        hasTexts = !texts.isEmpty();
        if (isOnlyText && !hasTexts) {
            throw new CommandException(
                    "there are no texts of pictures in "
                            + folder
                            + " to compare with; --shots writes them"
                            + (pictures.isEmpty() ? "" : ", and older versions did not"));
        }
        if (!isOnlyText && pictures.isEmpty()) {
            throw new CommandException(
                    "there are no pictures in "
                            + folder
                            + " to compare with; "
                            + (hasTexts
                                    ? "add --text to compare its texts"
                                    : "--shots writes them"));
        }
        open.addAll(texts);
        if (!isOnlyText) {
            open.addAll(pictures);
        }
    }

    private static List<Path> files(Path folder, String ending) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        Pattern name = Pattern.compile(NAME + Pattern.quote(ending));
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> name.matcher(String.valueOf(file.getFileName())).matches())
                    .toList();
        } catch (IOException e) {
            throw new CommandException(folder + " cannot be read: " + FileErrors.reason(e));
        }
    }

    /// The user's own notes may have the same name.
    private static boolean isOwnText(Path file) {
        return Files.isRegularFile(file) && OutputKind.PICTURE_TEXT.mayReplace(file);
    }

    void compare(Screenshot taken) {
        compared++;
        withoutStage += taken.varying() == null ? 0 : 1;
        try {
            if (!isOnlyText) {
                comparePixels(taken);
            }
            if (hasTexts) {
                compareText(taken);
            }
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write the difference to " + folder + ": " + FileErrors.reason(e));
        }
    }

    private void compareText(Screenshot taken) throws IOException {
        Path file = folder.resolve(taken.name() + TXT);
        Path actualFile = folder.resolve(taken.name() + ".actual" + TXT);
        open.remove(file);
        String wrong =
                Files.isRegularFile(file) ? PictureTextFile.difference(file, taken) : "is missing.";
        if (!wrong.isEmpty()) {
            PictureTextFile.write(taken.text(), actualFile);
            differences.put(
                    taken.name() + TXT,
                    file + " " + wrong + "\n  The new text is " + actualFile.getFileName() + ".");
        } else if (isOwnText(actualFile)) {
            RetriedFiles.delete(actualFile);
        }
    }

    private void comparePixels(Screenshot taken) throws IOException {
        String name = taken.name();
        Path file = folder.resolve(name + PNG);
        Path actualFile = folder.resolve(name + ".actual" + PNG);
        Path differenceFile = folder.resolve(name + ".difference" + PNG);
        RetriedFiles.delete(actualFile);
        RetriedFiles.delete(differenceFile);
        String wrong = open.remove(file) ? difference(file, taken, differenceFile) : "is missing";
        if (!wrong.isEmpty()) {
            Picture.write(taken.picture(), actualFile);
            differences.put(
                    name + PNG,
                    file + " " + wrong + ". The new picture is " + actualFile.getFileName() + ".");
        }
    }

    /// What is wrong with a kept picture, as the end of a sentence; empty for nothing.
    private static String difference(Path file, Screenshot taken, Path differenceFile)
            throws IOException {
        BufferedImage actual = taken.picture();
        BufferedImage kept;
        try {
            kept = ImageIO.read(file.toFile());
        } catch (IOException e) {
            return "cannot be read: " + FileErrors.reason(e);
        }
        if (kept == null) {
            return "is not a picture";
        }
        if (!size(kept).equals(size(actual))) {
            return "was written with --size " + size(kept) + ", not " + size(actual);
        }
        PictureDifference difference = PictureDifference.of(kept, actual, taken.varying());
        if (!difference.isVisible()) {
            return "";
        }
        Picture.write(difference.picture(), differenceFile);
        return "differs in " + difference.pixels() + " pixels: see " + differenceFile.getFileName();
    }

    private static String size(BufferedImage picture) {
        return picture.getWidth() + "x" + picture.getHeight();
    }

    /// What was compared: `12 pictures, 2 of them without the stage`.
    String summary() {
        return Quantity.of(compared, isOnlyText ? "text" : "picture")
                + (withoutStage == 0 ? "" : ", " + withoutStage + " of them without the stage");
    }

    /// A message for each file that differs, is missing or is left over. Call it after the run.
    List<String> differences() {
        return List.copyOf(differencesByName().values());
    }

    /// The same messages, by the name of the file.
    Map<String, String> differencesByName() {
        Map<String, String> all = new LinkedHashMap<>(differences);
        for (Path file : open) {
            all.put(
                    String.valueOf(file.getFileName()),
                    file + " is left over: the lesson did not take this picture.");
        }
        return all;
    }
}
