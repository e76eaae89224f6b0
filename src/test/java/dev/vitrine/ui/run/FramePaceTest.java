package dev.vitrine.ui.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FramePaceTest {
    @ParameterizedTest
    @CsvSource({
        "60, false, false, 60",
        "60, true, false, 33",
        "40, true, false, 33",
        "20, true, false, 20",
        "60, false, true, 5"
    })
    void updatesInASecond(int frames, boolean isSaving, boolean isHidden, int expected) {
        FramePace pace = new FramePace();
        pace.setSaving(isSaving);
        pace.setHidden(isHidden);
        int updates = 0;
        long lastNanos = 0;
        for (long frame = 1; frame <= frames; frame++) {
            long nowNanos = frame * 1_000_000_000 / frames;
            if (pace.isDue(lastNanos, nowNanos)) {
                lastNanos = nowNanos;
                updates++;
            }
        }

        assertThat(updates).isEqualTo(expected);
    }
}
