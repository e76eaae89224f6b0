package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.still.LessonScreenshots.Layout;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The texts of the pictures of stored runs.
@Tag("slow")
final class LessonScreenshotsTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static Map<String, PictureText> texts(Source source, Layout layout)
            throws InterruptedException {
        return pictures(source, layout, Screenshot::text);
    }

    private static <T> Map<String, T> pictures(
            Source source, Layout layout, Function<Screenshot, T> part)
            throws InterruptedException {
        HeadlessDrawing.start();
        Map<String, T> parts = new LinkedHashMap<>();
        try (PlayedLesson played = source.open(SHIPPED);
                StillLesson pictures =
                        new LessonScreenshots(
                                new Audience() {},
                                played,
                                SHIPPED,
                                new LessonScreenshots.Format(
                                        1_280, 720, Theme.LIGHT, false, layout),
                                taken -> parts.put(taken.name(), part.apply(taken)))) {
            var _ = played.play(pictures);
        }
        return parts;
    }

    @Test
    void diagnosisHidesItsStageUntilTheVerdictAlsoWithPanels() throws InterruptedException {
        List<PictureText> texts =
                List.copyOf(texts(Source.shipped("what-is-wrong"), Layout.EXPLORE).values());

        assertThat(texts)
                .filteredOn(text -> text.write().contains("\n1: "))
                .first()
                .satisfies(asked -> assertThat(asked.stage()).isEmpty());
        assertThat(texts)
                .filteredOn(text -> text.write().contains("The right answer: "))
                .isNotEmpty()
                .allSatisfy(solved -> assertThat(solved.stage()).isNotEmpty());
    }

    @Test
    void challengeEndsWithItsSettingsAndResults() throws InterruptedException {
        assertThat(texts(Source.shipped("challenge-lost-payments").unsolved(), Layout.EXPLORE))
                .hasEntrySatisfying(
                        "end",
                        end ->
                                assertThat(end.write())
                                        .contains("\nTest failed\n", "acks: ", "\n✗ "));
    }

    @Test
    void commandsHaveTheirOutput() throws InterruptedException {
        assertThat(texts(Source.shipped("kafka-commands"), Layout.LESSON).values())
                .anySatisfy(text ->
                        assertThat(text.write()).contains("\n$ kafka-topics", "TopicId: …"));
    }

    @Test
    void panelsShowBothClustersWithoutPortsAndFrames() throws InterruptedException {
        assertThat(texts(Source.shipped("acks-side-by-side"), Layout.EXPLORE).values())
                .isNotEmpty()
                .allSatisfy(text ->
                        assertThat(String.join("\n", text.stage()))
                                .contains("acks=all", "acks=1")
                                .doesNotContainPattern(":\\d{4}|FETCH #"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"connecting", "stale-metadata"})
    void stepThatNamesAPortOrAnAskedBrokerVariesFromItsStart(String id)
            throws InterruptedException {
        assertThat(pictures(Source.shipped(id), Layout.LESSON, taken -> taken.varying() != null))
                .containsEntry("1.2", false)
                .containsEntry("2.1-before", true)
                .containsEntry("2.1", true);
    }

    /// In `no-key`, chance chooses the partition, and a phrase has the partition's colour.
    @Test
    void colouredPhrasesAreIgnoredOnlyIfTheStageVaries() throws InterruptedException {
        Function<Screenshot, Long> phrases =
                taken ->
                        taken.ignored().stream()
                                .filter(area -> area.y() > taken.picture().getHeight() / 2.0)
                                .count();

        assertThat(pictures(Source.shipped("no-key"), Layout.LESSON, phrases))
                .containsEntry("2.1", 2L);
        assertThat(pictures(Source.shipped("first-record"), Layout.LESSON, phrases).values())
                .containsOnly(0L);
    }
}
