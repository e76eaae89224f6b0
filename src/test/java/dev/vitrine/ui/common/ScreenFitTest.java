package dev.vitrine.ui.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.Fx;

import javafx.geometry.Dimension2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenFitTest {
    @ParameterizedTest
    @CsvSource({
        // The first start: Full HD at 150 % and 125 %, 1366 x 768 at 150 %, a MacBook Air.
        "1440, 900, 0, 1280, 672",
        "1440, 900, 0, 1536, 816",
        "1440, 900, 0, 911, 464",
        "1440, 900, 25, 1440, 805",
        // A size that was stored on a larger screen.
        "2560, 1400, 0, 1366, 728",
        "1000, 1400, 0, 1366, 728"
    })
    void windowIsOnTheScreen(double width, double height, double top, double wide, double high) {
        Rectangle2D screen = new Rectangle2D(0, top, wide, high);

        Rectangle2D place = open(width, height, screen);

        assertThat(screen.contains(place)).as("%s is on %s", place, screen).isTrue();
        assertThat(place.getHeight()).isEqualTo(high);
    }

    @Test
    void windowThatFitsKeepsItsSize() {
        Rectangle2D place = open(980, 700, new Rectangle2D(0, 0, 1920, 1040));

        assertThat(place.getWidth()).isEqualTo(980);
        assertThat(place.getHeight()).isEqualTo(700);
    }

    @Test
    void storedSizeChangesWithTheUserAndNotWithTheScreen() {
        Dimension2D stored = new Dimension2D(1440, 900);
        Rectangle2D screen = new Rectangle2D(0, 0, 1280, 672);

        assertThat(ScreenFit.toStore(stored, new Dimension2D(1264, 633), screen)).isEqualTo(stored);
        assertThat(ScreenFit.toStore(stored, new Dimension2D(1000, 633), screen))
                .isEqualTo(new Dimension2D(1000, 900));
    }

    private static Rectangle2D open(double width, double height, Rectangle2D screen) {
        return Fx.on(() -> {
            Stage window = new Stage();
            ScreenFit.onOpening(window, screen);
            window.setScene(new Scene(new Pane(), width, height));
            window.setMinWidth(ScaledRoot.WIDTH_MIN);
            window.setMinHeight(ScaledRoot.HEIGHT_MIN);
            window.show();
            Rectangle2D place =
                    new Rectangle2D(
                            window.getX(), window.getY(), window.getWidth(), window.getHeight());
            window.close();
            return place;
        });
    }
}
