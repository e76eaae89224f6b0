package dev.vitrine.cli;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.still.LessonScreenshots.Format;
import dev.vitrine.ui.still.LessonScreenshots.Layout;
import dev.vitrine.ui.still.Screenshot;
import dev.vitrine.ui.theme.Theme;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options of `play` that write or compare pictures of the window.
final class PictureOptions {
    private static final String SIZE_DEFAULT = "1280x800";
    private static final Pattern SIZE =
            Pattern.compile("\\s*(\\d{1,9})\\s*[xX×]\\s*(\\d{1,9})\\s*");

    @Option(
            names = "--shots",
            paramLabel = "DIR",
            description =
                    "Write pictures of the window, each also as a text: of each question, and"
                            + " before and after each step.")
    private @Nullable Path shots;

    @Option(
            names = "--compare",
            paramLabel = "DIR",
            description =
                    "Compare the pictures and their texts with those that --shots wrote to this"
                            + " folder. If one differs, show the difference and exit with code 1.")
    private @Nullable Path compare;

    @Option(
            names = "--text",
            description =
                    "With --compare: compare only the texts. Unlike pixels, they are the same on"
                            + " every system.")
    private boolean isOnlyText;

    @Option(
            names = "--layout",
            paramLabel = "NAME",
            description =
                    "What the pictures show: lesson (default), or explore for the panels of free"
                            + " play.")
    private @Nullable Layout layout;

    @Option(
            names = "--size",
            paramLabel = "WxH",
            description = "The width and height of the pictures (default: " + SIZE_DEFAULT + ").")
    private @Nullable String size;

    @Option(
            names = "--theme",
            paramLabel = "NAME",
            description = "The colours of the pictures: dark (default) or light.")
    private @Nullable Theme theme;

    /// Whether pictures are written or compared.
    ///
    /// @throws CommandException if there are options for pictures, and no pictures
    boolean areWanted() {
        boolean wanted = shots != null || compare != null;
        if (!wanted && (size != null || theme != null)) {
            throw new CommandException("--size and --theme need --shots or --compare");
        }
        if (!wanted && layout != null) {
            throw new CommandException("--layout needs --shots or --compare");
        }
        if (isOnlyText && compare == null) {
            throw new CommandException(
                    "--text needs --compare; --shots always writes the texts, and --headless plays"
                            + " a lesson as text");
        }
        return wanted;
    }

    /// @throws CommandException if the size is not possible
    Format format() {
        Matcher sides = SIZE.matcher(size == null ? SIZE_DEFAULT : size);
        if (!sides.matches()) {
            throw new CommandException(
                    "--size must be a width and a height such as "
                            + SIZE_DEFAULT
                            + ", not "
                            + size);
        }
        int width = Integer.parseInt(sides.group(1));
        int height = Integer.parseInt(sides.group(2));
        CommandException.checkRange(
                "the width in --size", width, Format.WIDTH_MIN, Format.SIDE_MAX);
        CommandException.checkRange(
                "the height in --size", height, Format.HEIGHT_MIN, Format.SIDE_MAX);
        return new Format(
                width,
                height,
                theme == null ? Theme.DARK : theme,
                false,
                layout == null ? Layout.LESSON : layout);
    }

    /// The pictures of `--compare`; null without it.
    @Nullable KeptPictures kept() {
        return compare == null ? null : new KeptPictures(compare, isOnlyText);
    }

    /// Makes the folder of `--shots`, if there is one.
    ///
    /// @throws CommandException if it is not writable, or has the pictures of `--compare`
    void prepareFolder() {
        if (shots == null) {
            return;
        }
        try {
            Files.createDirectories(shots);
            if (compare != null && Files.isSameFile(shots, compare)) {
                throw new CommandException(
                        "--shots would overwrite the pictures of --compare; use another folder");
            }
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write pictures to " + shots + ": " + FileErrors.reason(e));
        }
        if (!Files.isWritable(shots)) {
            throw new CommandException("cannot write pictures to " + shots);
        }
    }

    /// Writes a picture and its text to the folder of `--shots`, if there is one.
    void write(Screenshot taken) {
        if (shots == null) {
            return;
        }
        Path file = shots.resolve(taken.name() + ".png");
        OutputCheck.require(OutputKind.PNG, file);
        PictureTextFile.write(taken.text(), shots.resolve(taken.name() + PictureTextFile.ENDING));
        try {
            Picture.write(taken.picture(), file);
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + FileErrors.reason(e));
        }
    }
}
