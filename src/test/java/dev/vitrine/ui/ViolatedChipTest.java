package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.side.SideTab;

import javafx.scene.AccessibleRole;
import javafx.scene.Parent;
import javafx.scene.control.MenuButton;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Function;

/// The bar at the top says when what must always hold does not.
final class ViolatedChipTest {
    private static <T> T in(
            String fullName, int width, boolean projector, Function<WindowParts, T> look) {
        return Fx.on(() -> {
            WindowParts window =
                    CannedWindow.of(width, 900, 100, projector, WindowPreferences.Look.DARK);
            Exhibit shown =
                    Exhibits.all().stream()
                            .filter(each -> each.fullName().equals(fullName))
                            .findFirst()
                            .orElseThrow();
            window.show(shown.snapshot(), shown.nowMs());
            CannedWindow.settle(window);
            try {
                return look.apply(window);
            } finally {
                window.close();
            }
        });
    }

    private static MenuButton chip(WindowParts window) {
        return (MenuButton) window.scene().lookup("#problems");
    }

    @Test
    void pressingItOpensTheChecks() {
        List<String> opened =
                in(
                        "metrics-violated",
                        1_440,
                        false,
                        window -> {
                            MenuButton chip = chip(window);
                            assertThat(chip.getText()).startsWith("2 checks violated");
                            assertThat(chip.isFocusTraversable()).isTrue();
                            assertThat(chip.getAccessibleRole())
                                    .isEqualTo(AccessibleRole.MENU_BUTTON);
                            window.side().choose(SideTab.HISTORY);
                            Menus.itemsOf(chip).getFirst().fire();
                            CannedWindow.settle(window);
                            return SideOfWindow.texts(window.scene().lookup("#fold-checks"));
                        });
        assertThat(opened)
                .anyMatch(text -> text.endsWith("orders-1 epoch 1: broker 3 and broker 2"));
    }

    @Test
    void whereAllHoldsItIsNotThere() {
        boolean there =
                in(
                        "stage-trouble",
                        1_440,
                        false,
                        window -> chip(window).getText().contains("violated"));
        assertThat(there).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"900, false", "1280, false", "1440, true"})
    @Tag("slow")
    void itFitsAmongTheOthers(int width, boolean projector) {
        List<String> faults =
                in(
                        "metrics-violated",
                        width,
                        projector,
                        window -> {
                            assertThat(chip(window).isVisible()).isTrue();
                            return Fitting.faults((Parent) window.scene().lookup(".v-toolbar"));
                        });
        assertThat(faults).isEmpty();
    }
}
