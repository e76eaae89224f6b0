package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;

final class StepRangeTest {
    private final Lesson lesson =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH)
                    .read(Path.of("scenarios", "three-by-three.json"));

    @Test
    void withoutAStepAFilmHasAllStepsAndAPictureTheLast() {
        int last = lesson.steps() - 1;

        assertThat(StepRange.of(null, lesson, true)).isEqualTo(new StepRange(0, last));
        assertThat(StepRange.of(null, lesson, false)).isEqualTo(new StepRange(last, last));
    }

    @Test
    void aRangeHasBothEnds() {
        assertThat(StepRange.of("1.2-1.4", lesson, true)).isEqualTo(new StepRange(1, 3));
        assertThat(StepRange.of("1.2", lesson, true)).isEqualTo(new StepRange(1, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "1.4-1.2, true, step 1.4 comes after step 1.2",
        "1.2-1.4, false, ends with .gif",
        "1.2-9.9, true, there is no step 9.9",
        "1.2-, true, there is no step 1.2-"
    })
    void aWrongRangeIsNamed(String range, boolean isFilm, String message) {
        assertThatThrownBy(() -> StepRange.of(range, lesson, isFilm)).hasMessageContaining(message);
    }
}
