package dev.vitrine.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WatchingTest {
    /// Only the system's dialog applies the patterns, and a test cannot open it.
    @Test
    void theFilterForSettingsHasThePatternForAnyFileOfEachSystem() {
        assertThat(Watching.SETTINGS.getExtensions()).containsExactly("*.*", "*");
    }
}
