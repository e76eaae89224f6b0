package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/// The settings of earlier versions open the place that has taken over their view.
final class StoredTabsTest {
    @ParameterizedTest
    @CsvSource({
        "story, history", "timeline, messages", "wire, messages", "microscope, details",
                "groups, details",
        "transactions, details", "ledger, details", "quorum, details", "checks, details",
                "why, details",
        "charts, charts", "console, console"
    })
    void anOpenViewStaysOpen(String stored, String expected) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.open("bottom", true);
        preferences.tab(stored);

        assertThat(openTabs(preferences)).containsExactly("tab-" + expected);
        assertThat(openTabs(preferences))
                .as("at the next start")
                .containsExactly("tab-" + expected);
        assertThat(preferences.tab()).isEqualTo(stored);
        assertThat(preferences.isOpen("bottom")).isTrue();
    }

    @Test
    void aClosedViewStaysClosed() {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.tab("timeline");

        assertThat(openTabs(preferences)).isEmpty();
    }

    private static List<String> openTabs(WindowPreferences preferences) {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        return Fx.on(() -> {
            try (VitrineWindow window =
                    new VitrineWindow(StartOptions.ofFreePlay(0), preferences, lessons)) {
                return window.tabs.choices().stream()
                        .filter(each -> each.kind() == Choice.Kind.TICKED)
                        .map(Choice::id)
                        .toList();
            }
        });
    }
}
