package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;

import org.junit.jupiter.api.Test;

final class WhyHeightTest {
    @Test
    void aViewLeavesTheStageItsReadableHeight() {
        WindowParts window =
                Fx.on(() -> CannedWindow.of(1_366, 768, 100, false, WindowPreferences.Look.LIGHT));
        try {
            Fx.on(() -> {
                for (String tab : window.drawer().ids()) {
                    window.tabs().open(tab);
                    CannedWindow.settle(window);
                    assertThat(
                                    window.drawer()
                                            .getScene()
                                            .lookup("#stage")
                                            .getLayoutBounds()
                                            .getHeight())
                            .as(tab)
                            .isGreaterThanOrEqualTo(310);
                }
                return true;
            });
        } finally {
            Fx.on(() -> {
                window.close();
                return true;
            });
        }
    }

    @Test
    void whyIsAsTallAsItsLinesAndOtherViewsKeepTheirHeight() {
        WindowParts window =
                Fx.on(() -> CannedWindow.of(1_366, 768, 100, false, WindowPreferences.Look.LIGHT));
        try {
            Fx.on(() -> {
                window.tabs().open("charts");
                CannedWindow.settle(window);
                double usual = window.drawer().getHeight();

                window.tabs().askWhy();
                CannedWindow.settle(window);
                DrawingView why = window.drawer().view();
                assertThat(window.drawer().getHeight()).isLessThan(usual - 50);
                assertThat(why.drawing().elements())
                        .isNotEmpty()
                        .allMatch(each -> each.bounds().bottom() <= why.getHeight());

                window.tabs().open("charts");
                CannedWindow.settle(window);
                assertThat(window.drawer().getHeight()).isEqualTo(usual);
                return true;
            });
        } finally {
            Fx.on(() -> {
                window.close();
                return true;
            });
        }
    }
}
