package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.image.Image;
import javafx.scene.text.Font;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The whole window with a canned moment, and no cluster.
@Tag(Generated.WRITES)
class WindowGoldenTest {
    /// A window that nobody sees. Its toolkit lays it out and draws it all the same.
    static Image picture(
            int width, int height, int percent, boolean projector, WindowPreferences.Look look) {
        return Fx.on(() -> {
            WindowParts window = CannedWindow.of(width, height, percent, projector, look);
            Image image = window.scene().snapshot(null);
            window.close();
            return image;
        });
    }

    @Test
    void looksAsItDidInTheDarkTheme() throws IOException {
        Golden.check("window-dark", picture(1_440, 900, 100, false, WindowPreferences.Look.DARK));
    }

    @Test
    void looksAsItDidInTheLightTheme() throws IOException {
        Golden.check("window-light", picture(1_440, 900, 100, false, WindowPreferences.Look.LIGHT));
    }

    @ParameterizedTest
    @CsvSource({"1280, 720", "1440, 900", "1920, 1080", "3840, 2160"})
    @Tag("slow")
    void onAProjectorNoLetterOfTheWindowIsBelowAFiftiethOfItsHeight(int width, int height) {
        List<String> small =
                Fx.on(() -> {
                    WindowParts window =
                            CannedWindow.of(width, height, 100, true, WindowPreferences.Look.DARK);
                    List<String> found = new ArrayList<>();
                    collect(window.scene().getRoot(), height, found);
                    window.close();
                    return found;
                });
        assertThat(small).isEmpty();
    }

    private static void collect(Parent parent, double height, List<String> small) {
        for (javafx.scene.Node node : parent.getChildrenUnmodifiable()) {
            if (node instanceof Labeled labeled
                    && labeled.isVisible()
                    && labeled.getText() != null
                    && !labeled.getText().isBlank()) {
                Font font = labeled.getFont();
                double scale = labeled.getLocalToSceneTransform().getMyy();
                if (font.getSize() * scale < height / 50) {
                    small.add(labeled.getText() + " " + font.getSize() * scale);
                }
            }
            if (node instanceof Parent inner) {
                collect(inner, height, small);
            }
        }
    }

    @Test
    void theWindowIsDressedFromTheFirstMomentOn() {
        Image dark = picture(1_440, 900, 100, false, WindowPreferences.Look.DARK);
        assertThat(dark.getPixelReader().getColor(700, 20).getBrightness()).isLessThan(0.3);
        Image light = picture(1_440, 900, 100, false, WindowPreferences.Look.LIGHT);
        assertThat(light.getPixelReader().getColor(700, 20).getBrightness()).isGreaterThan(0.9);
    }
}
