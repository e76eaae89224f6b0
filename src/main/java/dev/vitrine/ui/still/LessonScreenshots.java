package dev.vitrine.ui.still;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.common.ScaledRoot;

import java.util.function.Consumer;

/// Takes a picture of the window at each moment of a [StillLesson].
public final class LessonScreenshots extends StillLesson {
    /// The lesson view, or the panels of free play.
    public enum Layout {
        LESSON,
        EXPLORE
    }

    /// The window size in pixels, its theme and its layout.
    ///
    /// @param isLecture whether the window is shown as on a projector, with large text
    public record Format(int width, int height, Theme theme, boolean isLecture, Layout layout) {
        public static final int WIDTH_MIN = (int) ScaledRoot.WIDTH_MIN;
        public static final int HEIGHT_MIN = 600;

        /// The maximum width or height in pixels: the largest texture that JavaFX draws.
        public static final int SIDE_MAX = 4_096;

        public Format(int width, int height, Theme theme) {
            this(width, height, theme, false);
        }

        public Format(int width, int height, Theme theme, boolean isLecture) {
            this(width, height, theme, isLecture, Layout.LESSON);
        }
    }

    private final Consumer<Screenshot> pictures;

    /// @param pictures gets each picture, on the player's thread
    public LessonScreenshots(
            Audience next,
            PlayedLesson played,
            LessonLibrary library,
            Format format,
            Consumer<Screenshot> pictures) {
        super(next, played, library, format);
        this.pictures = pictures;
    }

    @Override
    void lookAt(String name, StillWindow window) {
        // Only `--check` presses the controls, and the pictures must not depend on it.
        if (!name.equals(TRIED)) {
            pictures.accept(HeadlessDrawing.of(() -> window.picture(name)));
        }
    }
}
