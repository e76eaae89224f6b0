package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Rehearsal;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;

/// Plays every shipped lesson and challenge twice: hurried and in real time.
/// `-Dlessons=epochs,racks` selects lessons.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class HurriedLessonsTest {
    /// Lessons in real time mostly wait.
    private static final Rehearsal REHEARSAL = new Rehearsal(10);

    @AfterAll
    static void end() {
        REHEARSAL.close();
    }

    @TestFactory
    List<DynamicTest> everyLessonHasTheSameFactsHurriedAndInRealTime() {
        return Sweep.lessons(new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH))
                .stream()
                .map(LessonReader::read)
                .map(lesson -> {
                    Future<LessonOutcome> real = play(lesson, false);
                    Future<LessonOutcome> hurried = play(lesson, true);
                    return DynamicTest.dynamicTest(
                            lesson.id(), () -> compare(hurried.get(), real.get()));
                })
                .toList();
    }

    private static Future<LessonOutcome> play(Lesson lesson, boolean isHurried) {
        return REHEARSAL.play(
                lesson,
                lesson.timings(),
                player -> {
                    player.setHurrying(isHurried);
                    return new Audience() {};
                });
    }

    private static void compare(LessonOutcome hurried, LessonOutcome real) {
        assertThat(real.broken()).as("in real time").isEmpty();
        assertThat(real.wrong()).as("in real time").isEmpty();
        assertThat(hurried.broken()).isEmpty();
        assertThat(facts(hurried)).isEqualTo(facts(real));
        assertThat(hurried.answers()).isEqualTo(real.answers());
        assertThat(hurried.uncaused()).isEmpty();
    }

    /// The values of a fact that holds may differ by chance, for example the id of a leader.
    private static List<String> facts(LessonOutcome outcome) {
        return outcome.facts().stream()
                .map(each -> each.fact().id() + ": " + (each.holds() ? "holds" : each.found()))
                .toList();
    }
}
