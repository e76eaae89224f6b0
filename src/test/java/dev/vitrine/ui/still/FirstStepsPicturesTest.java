package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.player.Audience;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the pictures of the first lessons must not say, from their stored runs.
@Tag("slow")
final class FirstStepsPicturesTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// The words are there at another moment, so a new wording cannot pass unnoticed.
    @ParameterizedTest
    @CsvSource({
        "first-record, 2.3, reads next: 10, 2.2-ask",
        "first-record, 2.5, = next to read, 2.3",
        "same-key, 1.3, key → partition, 1.3",
        "same-key, 2.2, picks again, 2.2",
        "commit-before-or-after, 1.3, not done, 1.2"
    })
    void noPictureGivesAnAnswerAway(String id, String step, String words, String shownAt)
            throws InterruptedException {
        Map<String, String> texts = texts(id, false);

        assertThat(texts.get(shownAt)).contains(words);
        assertThat(texts.get(step + "-ask")).doesNotContain(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"why-kafka", "first-record"})
    void aLectureCutsNoName(String id) throws InterruptedException {
        assertThat(texts(id, true).values()).isNotEmpty().noneMatch(text -> text.contains("…"));
    }

    /// All words on the stage, by moment.
    private static Map<String, String> texts(String id, boolean isLecture)
            throws InterruptedException {
        HeadlessDrawing.start();
        Map<String, String> texts = new TreeMap<>();
        var format = new LessonScreenshots.Format(1_366, 768, Theme.LIGHT, isLecture);
        try (PlayedLesson played = StoredLesson.Source.shipped(id).open(SHIPPED);
                StillLesson reader =
                        new StillLesson(new Audience() {}, played, SHIPPED, format) {
                            @Override
                            void lookAt(String name, StillWindow window) {
                                texts.put(
                                        name,
                                        HeadlessDrawing.of(() -> window.stage().drawing())
                                                .labels()
                                                .stream()
                                                .map(Shape.Label::text)
                                                .collect(Collectors.joining(" ")));
                            }
                        }) {
            var _ = played.play(reader);
        }
        return texts;
    }
}
