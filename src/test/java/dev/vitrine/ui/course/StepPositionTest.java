package dev.vitrine.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.presenter.Catalogue.Progress;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;

final class StepPositionTest {
    /// It has three steps and then five.
    private static final Lesson LESSON = LessonReader.read(Path.of("scenarios/first-record.json"));

    @Test
    void studentGoesOnAtTheStoredStepOrTheLastOneThatIsLeft() {
        Progress begun = new Progress(2, 2, false);
        assertThat(StepPosition.of(begun.at(3, 8), LESSON)).isEqualTo(new StepPosition(1, 3));
        assertThat(StepPosition.of(begun.at(4, 8), LESSON)).isEqualTo(new StepPosition(2, 1));
        assertThat(StepPosition.of(begun.at(12, 12), LESSON)).isEqualTo(new StepPosition(2, 5));
    }

    @Test
    void settingsOfOlderVersionsLeadToTheChapter() {
        assertThat(StepPosition.of(new Progress(2, 2, false), LESSON))
                .isEqualTo(new StepPosition(2, 1));
        assertThat(StepPosition.of(new Progress(2, 2, true), LESSON)).isEqualTo(StepPosition.FIRST);
    }
}
