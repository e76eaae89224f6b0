package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.playback.Direction.Screen;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;

/// The directions that lessons, runs and films give.
final class DirectionSourcesTest {
    private static final LessonLibrary LIBRARY =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final Lesson LESSON = lesson("kill-the-leader");
    private static final Lesson CHALLENGE = lesson("challenge-lost-payments");

    private static Lesson lesson(String id) {
        return LIBRARY.read(LIBRARY.find(id).orElseThrow());
    }

    @Test
    void aStepHasTheTermsUpToItAndItsPace() {
        assertThat(Direction.ofStep(LESSON, 0).known())
                .contains(Term.CONSUMER_GROUP)
                .doesNotContain(Term.LEADER);
        assertThat(Direction.ofStep(LESSON, 1).known()).contains(Term.LEADER);
        assertThat(Direction.ofStep(LESSON, 1).pace()).isEqualTo(Pace.USUAL);
        assertThat(Direction.ofStep(CHALLENGE, 0).pace()).isEqualTo(Pace.QUICK);
    }

    @Test
    void outsideItsStepsOnlyAChallengeIsQuick() {
        assertThat(Direction.paceOf(LESSON, null)).isEqualTo(Pace.USUAL);
        assertThat(Direction.paceOf(CHALLENGE, null)).isEqualTo(Pace.QUICK);
    }

    @Test
    void theFirstClientEndsTheStartOfARecordedRun() {
        try (Recording run = new Recording()) {
            new SmallCluster()
                    .pass(500)
                    .producer("shop")
                    .pass(500)
                    .consumer("kitchen")
                    .events
                    .forEach(run::add);

            assertThat(Direction.ofRun(run).start().filledAtMs()).isEqualTo(1_500);
        }
    }

    @ParameterizedTest
    @CsvSource({"WAIT, SLOW", "QUICK, QUICK"})
    void aFilmWaitsForNobody(Pace asked, Pace played) {
        assertThat(Viewer.ofLesson(Screen.STEP, null, asked).inFilm().pace()).isEqualTo(played);
    }
}
