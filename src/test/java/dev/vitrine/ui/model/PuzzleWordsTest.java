package dev.vitrine.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.presenter.SettingText;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/// Free play offers each puzzle, also to a student who has only taken the first steps.
final class PuzzleWordsTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final List<Lesson> PUZZLES =
            SHIPPED.files().stream().map(SHIPPED::read).filter(Lesson::isPuzzle).toList();

    @Test
    void aSettingHasPlainWordsBeforeItsName() {
        assertThat(PUZZLES)
                .flatMap(each -> each.puzzle().prevention().mayChange())
                .filteredOn(each -> each.setting().contains("."))
                .isNotEmpty()
                .allSatisfy(each ->
                        assertThat(SettingText.name(each))
                                .matches("[a-z -]+ \\(.*")
                                .endsWith("(" + each.setting() + ")"));
    }

    @Test
    void theStageShowsNoGenerationAndNoQuorum() {
        assertThat(PUZZLES)
                .flatMap(each -> StageOptions.termsOfPuzzle(each))
                .isNotEmpty()
                .doesNotContain(Term.GENERATION, Term.QUORUM);
    }
}
