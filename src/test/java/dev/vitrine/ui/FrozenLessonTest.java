package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

final class FrozenLessonTest {
    @Test
    void aFrozenLessonHoldsThePlayback() {
        List<Long> times =
                Fx.on(() -> {
                    try (VitrineWindow window =
                            new VitrineWindow(
                                    StartOptions.ofFreePlay(0),
                                    WindowPreferences.none(),
                                    new LessonLibrary(
                                            Path.of("scenarios"), LessonLibrary.ENGLISH))) {
                        return List.of(
                                frameAt(window, 0, false),
                                frameAt(window, 100, true),
                                frameAt(window, 200, false));
                    }
                });

        assertThat(times).containsExactly(0L, 0L, 100L);
    }

    private static long frameAt(VitrineWindow window, long pulseMs, boolean isFrozen) {
        window.layout().frozenProperty().set(isFrozen);
        window.view.frame(pulseMs);
        return window.view.playback().frame().frameMs();
    }
}
