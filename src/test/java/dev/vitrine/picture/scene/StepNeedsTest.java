package dev.vitrine.picture.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

final class StepNeedsTest {
    /// The layout follows from these needs and from the cluster.
    @Test
    @Tag("slow")
    void bothLanguagesNeedTheSameStage() {
        LessonLibrary english = new LessonLibrary(Path.of("scenarios"), "en");
        LessonLibrary german = new LessonLibrary(Path.of("scenarios"), "de");
        assertThat(english.files())
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(needs(german.read(file)))
                                .as("%s", file)
                                .isEqualTo(needs(english.read(file))));
    }

    @Test
    void theHealthyClusterOfADiagnosisLooksTheSameInEachCase() {
        Lesson lesson = diagnosis();
        for (int number = 2; number <= lesson.diagnosis().cases().size(); number++) {
            assertThat(StepNeeds.of(lesson.inCase(number), 0, 0))
                    .as("case %s", number)
                    .isEqualTo(StepNeeds.of(lesson.inCase(1), 0, 0));
        }
    }

    @Test
    void aDiagnosisShowsEachBroker() {
        Lesson lesson = diagnosis();
        for (int number = 1; number <= lesson.diagnosis().cases().size(); number++) {
            for (int step = 0; step < lesson.chapters().getFirst().steps().size(); step++) {
                assertThat(
                                StepNeeds.of(lesson.inCase(number), 0, step)
                                        .chapterNeeds()
                                        .needsBrokers())
                        .as("case %s, step %s", number, step)
                        .isTrue();
            }
        }
    }

    private static Lesson diagnosis() {
        return new LessonLibrary(Path.of("scenarios"), "en")
                .read(Path.of("scenarios", "what-is-wrong.json"));
    }

    private static List<List<Object>> needs(Lesson lesson) {
        List<List<Object>> all = new ArrayList<>();
        for (int chapter = 0; chapter < lesson.chapters().size(); chapter++) {
            for (int step = 0; step < lesson.chapters().get(chapter).steps().size(); step++) {
                StepNeeds needs = StepNeeds.of(lesson, chapter, step);
                ChapterNeeds chapterNeeds = needs.chapterNeeds();
                all.add(
                        List.of(
                                needs.now(),
                                needs.showsClosed(),
                                needs.hasLanes(),
                                chapterNeeds.picture(),
                                chapterNeeds.needsBrokers(),
                                chapterNeeds.isAboutAcks(),
                                chapterNeeds.clients(),
                                chapterNeeds.logs().records(),
                                chapterNeeds.references().stream()
                                        .map(Reference::address)
                                        .collect(Collectors.toSet())));
            }
        }
        return all;
    }
}
