package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.player.Audience;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A phone shows what the texts of each shipped lesson name, in full. `-Dlessons=epochs,racks`
/// selects lessons.
@Tag("slow")
final class PhonePicturesTest {
    @AfterEach
    void speakEnglish() {
        Texts.use(Language.ENGLISH);
    }

    @TestFactory
    Stream<DynamicTest> theExportHasNoWarning() {
        return Stream.of("en", "de")
                .map(language -> new LessonLibrary(Path.of("scenarios"), language))
                .flatMap(library ->
                        library.files().stream()
                                .map(library::read)
                                .filter(lesson -> Sweep.has(lesson.id()))
                                .map(lesson ->
                                        DynamicTest.dynamicTest(
                                                lesson.id() + " " + library.language(),
                                                () -> check(lesson, library))));
    }

    private void check(Lesson lesson, LessonLibrary library) throws InterruptedException {
        HeadlessDrawing.start();
        Texts.use(library.phrases());
        try (PlayedLesson played = Source.shipped(lesson.id()).open(library)) {
            LessonFilming filming =
                    new LessonFilming(new Audience() {}, played, library) {
                        @Override
                        List<Frame> clip(RunSpan span) {
                            return List.of();
                        }
                    };

            assertThat(played.play(filming).broken()).isEmpty();
            assertThat(String.join("\n", filming.page().warnings())).as(lesson.id()).isEmpty();
        }
    }
}
