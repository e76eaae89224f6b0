package dev.vitrine.cli;

import dev.vitrine.cli.pictures.KeptPictures;
import dev.vitrine.cli.pictures.SuiteFolder;
import dev.vitrine.cli.pictures.WrittenPictures;
import dev.vitrine.paint.Theme;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.ui.still.LessonScreenshots.Format;
import dev.vitrine.ui.still.LessonScreenshots.Layout;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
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
                        + " before and after each step. Each of several lessons gets a folder in"
                        + " it.")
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
            names = "--accept",
            description =
                    "With --compare: replace the pictures that differ, renumber those of moved"
                            + " steps, and delete those that are left over. A lesson that fails in"
                            + " another way keeps its pictures.")
    private boolean accepts;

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
        if (accepts && compare == null) {
            throw new CommandException(
                    "--accept needs --compare, with the folder of the kept pictures");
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

    boolean accepts() {
        return accepts;
    }

    /// Finds the mistakes that would fail each lesson of a suite in the same way.
    ///
    /// @throws CommandException if there is one
    void checkForSuite() {
        if (areWanted()) {
            var _ = format();
        }
        if (compare != null && !accepts && !Files.isDirectory(compare)) {
            throw new CommandException(
                    "there is no folder " + compare + " to compare with; --shots writes it");
        }
    }

    /// The pictures of `--compare`; null without it. A lesson that is new in a suite has none yet.
    ///
    /// @param isAlone whether the command names only this lesson
    @Nullable KeptPictures kept(String lesson, boolean isAlone) {
        if (compare == null) {
            return null;
        }
        Path folder = keptFolder(compare, lesson, isAlone);
        return new KeptPictures(folder, isOnlyText, accepts || !folder.equals(compare));
    }

    private static Path keptFolder(Path root, String lesson, boolean isAlone) {
        return !isAlone || SuiteFolder.isOne(root) ? root.resolve(lesson) : root;
    }

    /// The folder of `--shots`; null without it.
    @Nullable WrittenPictures written(String lesson, boolean isAlone) {
        if (shots == null) {
            return null;
        }
        boolean isInSuite =
                !isAlone || (Files.isDirectory(shots.resolve(lesson)) && SuiteFolder.isOne(shots));
        return new WrittenPictures(
                isInSuite ? shots.resolve(lesson) : shots,
                compare == null ? null : keptFolder(compare, lesson, isAlone));
    }

    /// The folder of `--compare`; empty without it.
    Optional<SuiteFolder> suite() {
        return Optional.ofNullable(compare).map(SuiteFolder::new);
    }
}
