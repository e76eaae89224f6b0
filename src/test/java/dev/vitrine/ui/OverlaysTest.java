package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// The sheets over the window.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class OverlaysTest {
    private static WindowParts window;

    @BeforeAll
    static void open() {
        window = Fx.on(() -> CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.DARK));
    }

    @AfterAll
    static void close() {
        Fx.on(() -> {
            window.close();
            return true;
        });
    }

    @Test
    void sheetReplacesTheOneBeforeAndAClickBesideItClosesIt() {
        Fx.on(() -> {
            window.overlays().showAbout();
            window.overlays().showTimings();
            assertThat(sheets()).containsExactly("timings-sheet");

            click(window.scene().lookup(".v-veil"));

            assertThat(sheets()).isEmpty();
            assertThat(window.overlays().node().isVisible()).isFalse();
            assertThat(window.overlays().hide()).isFalse();
            return true;
        });
    }

    @Test
    void questionTakesTheFocusAndGivesItBack() {
        List<String> done = new ArrayList<>();
        Fx.on(() -> {
            window.stage().requestFocus();
            window.overlays().askToDiscard(() -> done.add("discarded"));
            Node focused = window.scene().getFocusOwner();
            assertThat(focused.getId()).isEqualTo("keep-cluster");

            ((Button) focused).fire();

            assertThat(sheets()).isEmpty();
            assertThat(window.scene().getFocusOwner()).isSameAs(window.stage());
            return true;
        });
        assertThat(done).isEmpty();
    }

    private static List<String> sheets() {
        CannedWindow.settle(window);
        return window.scene().getRoot().lookupAll(".v-sheet").stream().map(Node::getId).toList();
    }

    private static void click(Node node) {
        node.fireEvent(
                new MouseEvent(
                        MouseEvent.MOUSE_CLICKED,
                        0,
                        0,
                        0,
                        0,
                        MouseButton.PRIMARY,
                        1,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        true,
                        null));
    }
}
