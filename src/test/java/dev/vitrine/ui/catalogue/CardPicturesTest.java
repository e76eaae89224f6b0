package dev.vitrine.ui.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.Recordings;
import dev.vitrine.ui.course.StageRecordings;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.FontMeasure;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.glossary.RecordedStages.RecordedStage;
import dev.vitrine.ui.stage.LogsThumbnail;
import dev.vitrine.ui.theme.Theme;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Checks the pictures on the cards of the course, which are drawn from recorded runs.
@Tag(Generated.WRITES)
final class CardPicturesTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final Path RUNS = Path.of("scenarios/pictures/course");
    private static final long BYTES_MAX = 16_000;

    /// The room for a picture on the smallest card.
    private static final Box ROOM = new Box(0, 0, 154, 85);

    static List<String> lessons() {
        return SHIPPED.course().lessons();
    }

    private static Path file(String id) {
        return RUNS.resolve(id + RecordingFile.SUFFIX);
    }

    @BeforeAll
    static void record() throws Exception {
        Recordings.renew(
                SHIPPED.folder(),
                lessons(),
                CardPicturesTest::file,
                id -> CardRecorder.record(SHIPPED.open(SHIPPED.find(id).orElseThrow()), file(id)));
    }

    @Test
    void eachLessonOfTheCourseHasARecordingAndNoOtherHas() throws IOException {
        try (Stream<Path> files = Files.list(RUNS)) {
            assertThat(files)
                    .containsExactlyInAnyOrderElementsOf(
                            lessons().stream().map(CardPicturesTest::file).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void pictureHasRecordsAndFitsOnTheCard(String id) throws IOException {
        RecordedStage recorded = StageRecordings.read(file(id));
        DrawingInput input =
                new DrawingInput(
                        recorded.snapshot(),
                        recorded.snapshot().atMs(),
                        ROOM.width(),
                        ROOM.height(),
                        0,
                        null,
                        Theme.LIGHT.palette());

        Drawing drawing =
                Fx.on(() -> new LogsThumbnail(recorded.contents()).draw(input, new FontMeasure()));

        assertThat(Files.size(file(id))).isLessThan(BYTES_MAX);
        assertThat(LogsThumbnail.partitions(recorded.snapshot()))
                .isNotEmpty()
                .allMatch(partition -> partition.lost().isEmpty());
        assertThat(drawing.shapes())
                .as("records")
                .anyMatch(shape -> shape instanceof Shape.Cells || shape instanceof Shape.Label);
        assertThat(drawing.shapes()).allMatch(shape -> ROOM.inset(-3).contains(shape.bounds()));
    }
}
