package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.presenter.LessonModel.Welcome;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.control.Labeled;

import org.junit.jupiter.api.Test;

/// While the list of lessons is being read, the first screen offers none of them.
final class FirstScreenTest {
    @Test
    void lessonIsOfferedWhenItIsKnown() {
        Fx.on(() -> {
            WindowParts window =
                    CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.LIGHT);
            Labeled start = (Labeled) window.scene().lookup("#main-button");

            window.lesson().welcomeProperty().set(new Welcome(true, "", 0));
            assertThat(start.isVisible()).isFalse();

            window.lesson().welcomeProperty().set(new Welcome(true, "The first record", 4));
            assertThat(start.isVisible()).isTrue();
            assertThat(start.getText()).isEqualTo("Start “The first record”");
            window.close();
            return true;
        });
    }
}
