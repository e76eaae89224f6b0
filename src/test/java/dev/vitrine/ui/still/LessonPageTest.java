package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;
// `target/pages`.

import dev.vitrine.Sweep;
import dev.vitrine.export.handout.Sheet;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.export.web.Browser;
import dev.vitrine.export.web.CourseLinks;
import dev.vitrine.export.web.PageFile;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.imageio.ImageIO;

/// Chromium's picture of a lesson's page against JavaFX's picture of the same run. Both stay in
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LessonPageTest {
    private static final Path FOLDER = Path.of("target", "pages");

    /// The two programs smooth letters and edges differently. So the mean colours of small squares
    /// are compared.
    private static final int SQUARE = 8;

    private static final int CHANNEL_OFF_MAX = 28;

    /// Where a square has one colour, only rounding may differ.
    private static final int FLAT_OFF_MAX = 2;

    private final Map<String, BufferedImage> inWindow = new LinkedHashMap<>();

    @Test
    void momentsOfThePageLookAsInTheWindowInBothThemes() throws Exception {
        Path page = FOLDER.resolve("kill-the-leader.html");
        PageFile.write(export("kill-the-leader"), page);
        Browser.run(FOLDER, "page-pictures.mjs", page, FOLDER);

        assertThat(inWindow).hasSizeGreaterThanOrEqualTo(2 * 10);
        Map<String, List<String>> differences = new LinkedHashMap<>();
        for (Map.Entry<String, BufferedImage> each : inWindow.entrySet()) {
            ImageIO.write(
                    each.getValue(), "png", FOLDER.resolve(each.getKey() + "-window.png").toFile());
            differences.put(each.getKey(), differences(each.getValue(), onPage(each.getKey())));
        }
        differences.values().removeIf(List::isEmpty);
        assertThat(differences).isEmpty();
        assertThat(differences(inWindow.get("1.6-ask-light"), onPage("1.6-before-light")))
                .as("even the halo of one button counts")
                .isNotEmpty();
    }

    private static BufferedImage onPage(String name) throws IOException {
        return ImageIO.read(FOLDER.resolve(name + ".png").toFile());
    }

    @Test
    void firefoxTakesALessonToItsEnd() throws Exception {
        Path page = FOLDER.resolve("for-firefox.html");
        PageFile.write(export("kill-the-leader"), page);
        Browser.run(FOLDER, "other-browsers.mjs", "firefox", page);
    }

    private String export(String id) throws InterruptedException {
        Fx.on(() -> true);
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Lesson lesson = library.read(library.find(id).orElseThrow());
        try (PlayedLesson played = Source.shipped(id).open(library)) {
            LessonFilming filming =
                    new LessonFilming(new Audience() {}, played, library) {
                        @Override
                        void lookAt(String name) {
                            super.lookAt(name);
                            HeadlessDrawing.run(() -> paint(name, frames()));
                        }
                    };

            assertThat(played.play(filming).passed()).isTrue();
            Sheet sheet = new Sheet(lesson.title(), "en");
            sheet.begin(false);
            return filming.page().write(sheet.end(), CourseLinks.NONE);
        }
    }

    private void paint(String name, LessonFrames stage) {
        if (name.equals(StillLesson.CODE)) {
            // The page has the narrow stage beside the code.
            return;
        }
        ShownQuestion asked = stage.model().questionProperty().get();
        if (asked != null && !asked.spots().isEmpty() && !name.endsWith("-ask")) {
            // The page marks the answer that was given there.
            return;
        }
        for (Theme theme : List.of(Theme.DARK, Theme.LIGHT)) {
            inWindow.put(
                    name + "-" + theme.name().toLowerCase(Locale.ROOT),
                    Picture.pixels(
                            Picture.of(
                                    stage,
                                    Snapshot.EMPTY,
                                    0,
                                    null,
                                    theme,
                                    PageFormat.WIDE.width(),
                                    PageFormat.WIDE.height(false),
                                    1)));
        }
    }

    private static List<String> differences(BufferedImage window, BufferedImage page) {
        assertThat(page.getWidth()).isEqualTo(window.getWidth());
        assertThat(page.getHeight()).isEqualTo(window.getHeight());
        List<String> found = new ArrayList<>();
        for (int y = 0; y < window.getHeight(); y += SQUARE) {
            for (int x = 0; x < window.getWidth(); x += SQUARE) {
                int[] one = window.getRGB(x, y, SQUARE, SQUARE, null, 0, SQUARE);
                int[] other = page.getRGB(x, y, SQUARE, SQUARE, null, 0, SQUARE);
                int off = 0;
                for (int shift = 0; shift <= 16; shift += 8) {
                    off = Math.max(off, Math.abs(mean(one, shift) - mean(other, shift)));
                }
                if (off > (isFlat(one) && isFlat(other) ? FLAT_OFF_MAX : CHANNEL_OFF_MAX)) {
                    found.add(off + " at " + x + "," + y);
                }
            }
        }
        return found;
    }

    private static int mean(int[] pixels, int shift) {
        return Arrays.stream(pixels).map(each -> (each >> shift) & 0xff).sum() / pixels.length;
    }

    private static boolean isFlat(int[] pixels) {
        return Arrays.stream(pixels).allMatch(each -> each == pixels[0]);
    }
}
