package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/// The switch between the two pictures of the stage, in a window without a cluster.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PictureSwitchTest {
    @Test
    void chosenPictureIsShownAndRemembered(@TempDir Path folder) {
        Path file = folder.resolve("window.properties");

        assertThat(afterClicks(file)).startsWith("The stage: no brokers");
        assertThat(afterClicks(file, "#picture-topics", "#picture-topics")).contains("0 programs");
        assertThat(afterClicks(file)).contains("0 programs");
    }

    /// What the stage of a new window says to a screen reader.
    private static String afterClicks(Path preferences, String... buttons) {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        return Fx.on(() -> {
            try (WindowParts window =
                    new WindowParts(
                            StartOptions.ofFreePlay(0),
                            WindowPreferences.in(preferences),
                            lessons)) {
                ScaledRoot.settle(window.scene());
                for (String button : buttons) {
                    Menus.item(window.scene(), button.substring(1)).fire();
                }
                return window.stage().getAccessibleText();
            }
        });
    }
}
