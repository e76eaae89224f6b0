package dev.vitrine.cli.pictures;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.paint.Picture;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.imageio.ImageIO;

/// The files of one picture in its folder. A comparison writes the new ones beside the kept ones.
///
/// @param name such as `2.3-ask`
public record PictureFiles(Path folder, String name) {
    static final String PNG = ".png";

    public Path picture() {
        return folder.resolve(name + PNG);
    }

    Path text() {
        return folder.resolve(name + PictureTextFile.ENDING);
    }

    public Path newPicture() {
        return folder.resolve(name + ".actual" + PNG);
    }

    Path newText() {
        return folder.resolve(name + ".actual" + PictureTextFile.ENDING);
    }

    public Path difference() {
        return folder.resolve(name + ".difference" + PNG);
    }

    /// Null for a file that is missing, or is no picture.
    static @Nullable BufferedImage read(Path file) {
        try {
            return Files.isRegularFile(file) ? ImageIO.read(file.toFile()) : null;
        } catch (IOException e) {
            return null;
        }
    }

    /// @throws CommandException if the file has something else, or cannot be written
    static void write(BufferedImage picture, Path file) {
        OutputCheck.require(OutputKind.PNG, file);
        try {
            Picture.write(picture, file);
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + FileErrors.reason(e));
        }
    }

    /// Deletes what a comparison has written.
    void deleteNew() throws IOException {
        deletePicture(newPicture());
        deletePicture(difference());
        deleteText(newText());
    }

    private static void deletePicture(Path file) throws IOException {
        if (Files.isRegularFile(file) && OutputKind.PNG.mayReplace(file)) {
            RetriedFiles.delete(file);
        }
    }

    private static void deleteText(Path file) throws IOException {
        if (PictureTextFile.isOwn(file)) {
            RetriedFiles.delete(file);
        }
    }
}
