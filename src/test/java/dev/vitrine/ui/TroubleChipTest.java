package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.InsightExhibits;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.TimeTravel;

import javafx.scene.AccessibleRole;
import javafx.scene.Parent;
import javafx.scene.control.MenuButton;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Function;

/// The top bar says what is wrong with a group, and leads to the moment when that began.
final class TroubleChipTest {
    private static <T> T in(int width, boolean projector, Function<WindowParts, T> look) {
        return Fx.on(() -> {
            WindowParts window =
                    CannedWindow.of(width, 720, 100, projector, WindowPreferences.Look.DARK);
            Snapshot loop = loop();
            window.show(loop, loop.atMs());
            CannedWindow.settle(window);
            try {
                return look.apply(window);
            } finally {
                window.close();
            }
        });
    }

    private static Snapshot loop() {
        return InsightExhibits.snapshotOf("loop");
    }

    private static MenuButton chip(WindowParts window) {
        return (MenuButton) window.scene().lookup("#problems");
    }

    @Test
    void pressingItShowsTheMomentWhenItBegan() {
        Incident began =
                loop().diagnostics().incidents().stream()
                        .filter(each -> each.kind() == Incident.Kind.REBALANCE_LOOP)
                        .findFirst()
                        .orElseThrow();
        List<Object> then =
                in(
                        1_440,
                        false,
                        window -> {
                            TimeTravel travel = window.travel();
                            travel.recording()
                                    .add(
                                            new Event.MetadataLogMoved(
                                                    1, began.fromMs() - 9_000, 1, 1));
                            travel.recording()
                                    .add(
                                            new Event.MetadataLogMoved(
                                                    1, began.fromMs() + 90_000, 2, 2));
                            MenuButton chip = chip(window);
                            assertThat(Menus.itemsOf(chip).getFirst().getText())
                                    .isEqualTo("kitchen: 5 rebalances in 20 s");
                            assertThat(chip.isFocusTraversable()).isTrue();
                            assertThat(chip.getAccessibleRole())
                                    .isEqualTo(AccessibleRole.MENU_BUTTON);
                            window.model().selectionProperty().set(null);
                            Menus.itemsOf(chip).getFirst().fire();
                            return List.of(
                                    travel.isPast(),
                                    travel.pastMs().orElseThrow(),
                                    window.model().selectionProperty().get());
                        });
        assertThat(then).containsExactly(true, began.fromMs(), new Subject.OfGroup("kitchen"));
    }

    @Test
    void keysGoFromTroubleToTrouble() {
        boolean past =
                in(
                        1_440,
                        false,
                        window -> {
                            Snapshot loop = loop();
                            TimeTravel travel = window.travel();
                            travel.recording().add(new Event.MetadataLogMoved(1, 0, 1, 1));
                            travel.recording()
                                    .add(new Event.MetadataLogMoved(1, loop.atMs(), 2, 2));
                            RunIncidents incidents =
                                    new RunIncidents(
                                            travel,
                                            () -> loop,
                                            window.model(),
                                            window.notifications());
                            incidents.update();
                            incidents.goToNext(-1);
                            long began = travel.pastMs().orElseThrow();
                            incidents.goToNext(-1);
                            assertThat(travel.pastMs().orElseThrow())
                                    .as("there is none before")
                                    .isEqualTo(began);
                            assertThat(began).isPositive().isLessThan(loop.atMs());
                            return travel.isPast();
                        });
        assertThat(past).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"900, false", "1280, false", "1440, true"})
    @Tag("slow")
    void itFitsAmongTheOthers(int width, boolean projector) {
        List<String> faults =
                in(
                        width,
                        projector,
                        window -> {
                            assertThat(chip(window).getText()).isNotEmpty();
                            return Fitting.faults((Parent) window.scene().lookup(".v-toolbar"));
                        });
        assertThat(faults).isEmpty();
    }
}
