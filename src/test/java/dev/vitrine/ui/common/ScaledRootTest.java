package dev.vitrine.ui.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.Fx;

import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class ScaledRootTest {
    @ParameterizedTest
    @CsvSource({
        "1, 1440, 900, 1",
        "1.5, 1440, 900, 1.5",
        "2, 1440, 900, 1.5",
        "2, 1280, 720, 1.3333",
        "2, 1920, 1080, 2",
        "2, 3840, 2160, 2",
        "2, 800, 480, 1"
    })
    void aSmallWindowIsEnlargedAsFarAsItsContentFits(
            double wanted, double width, double height, double factor) {
        assertThat(ScaledRoot.factor(wanted, 0, width, height))
                .isCloseTo(factor, org.assertj.core.data.Offset.offset(0.001));
    }

    @ParameterizedTest
    @CsvSource({"1280, 720", "1440, 900", "1920, 1080", "3840, 2160"})
    void onAProjectorTheSmallestLetterIsAFiftiethOfTheWindow(double width, double height) {
        double factor = ScaledRoot.factor(1, ScaledRoot.SMALLEST_LETTER, width, height);

        assertThat(ScaledRoot.SMALLEST_LETTER * factor).isGreaterThanOrEqualTo(height / 50);
        assertThat(width / factor).isGreaterThanOrEqualTo(880);
    }

    @ParameterizedTest
    @CsvSource({"536, 974", "480, 1080"})
    void onAProjectorATallWindowKeepsTheLeastWidth(double width, double height) {
        double factor = ScaledRoot.factor(1, ScaledRoot.SMALLEST_LETTER, width, height);

        assertThat(Math.round(width / factor)).isEqualTo(480);
    }

    @Test
    void settlingStylesEachChange() {
        List<Double> widths =
                Fx.on(() -> {
                    Region inner = new Region();
                    Scene scene = new Scene(new ScaledRoot(new Pane(new Pane(inner))), 960, 540);
                    List<Double> found = new ArrayList<>();
                    for (int width : List.of(10, 20, 30)) {
                        inner.setStyle("-fx-pref-width: " + width);
                        ScaledRoot.settle(scene);
                        found.add(inner.getWidth());
                    }
                    return found;
                });

        assertThat(widths).containsExactly(10.0, 20.0, 30.0);
    }

    @Test
    void noLetterOfADrawingIsSmaller() {
        assertThat(Stream.of(TextStyle.values()).mapToDouble(TextStyle::size).min())
                .hasValue(ScaledRoot.SMALLEST_LETTER);
    }
}
