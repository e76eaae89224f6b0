package dev.vitrine.ui.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.Recordings;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.CardRecorder;
import dev.vitrine.ui.course.StageRecordings;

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
    private static final Box ROOM = new Box(0, 0, 176, 103);

    /// The files of the lessons and exercises, without their folder and ending.
    static List<String> lessons() {
        return Stream.concat(
                        SHIPPED.course().lessons().stream(),
                        SHIPPED.exercises().ids().stream().map(id -> "exercises/" + id))
                .toList();
    }

    private static Lesson lesson(String id, String language) {
        return SHIPPED.in(language).read(SHIPPED.folder().resolve(id + ".json"));
    }

    private static CardPicture picture(String id, String language) {
        return CardPictures.of(lesson(id, language), StageRecordings.read(file(id)));
    }

    private static Drawing drawing(CardPicture picture) {
        DrawingInput input =
                new DrawingInput(
                        picture.snapshot(),
                        picture.snapshot().atMs(),
                        ROOM.width(),
                        ROOM.height(),
                        0,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> picture.draw(input, new FontMeasure()));
    }

    private static Path file(String id) {
        return RUNS.resolve(Path.of(id).getFileName() + RecordingFile.SUFFIX);
    }

    @BeforeAll
    static void record() throws Exception {
        Recordings.renew(
                SHIPPED.folder(),
                lessons(),
                CardPicturesTest::file,
                id -> {
                    Lesson lesson = lesson(id, LessonLibrary.ENGLISH);
                    try (Recording run = CardRecorder.record(lesson).orElseThrow()) {
                        RecordingFile.save(run, lesson.title(), file(id));
                    }
                });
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
    @Tag("slow")
    void pictureHasLogsAndItsWordsAndFitsOnTheCard(String id) throws IOException {
        assertThat(Files.size(file(id))).isLessThan(BYTES_MAX);
        for (String language : SHIPPED.languages()) {
            CardPicture picture = picture(id, language);
            Drawing drawing = drawing(picture);
            assertThat(picture.partitions())
                    .isNotEmpty()
                    .allMatch(partition -> partition.lost().isEmpty());
            assertThat(drawing.labels()).extracting(Shape.Label::text).contains(picture.caption());
            assertThat(drawing.shapes()).allMatch(shape -> ROOM.inset(-3).contains(shape.bounds()));
        }
    }

    @Test
    void noTwoPicturesAreEqual() {
        List<CardPicture> all =
                lessons().stream().map(id -> picture(id, LessonLibrary.ENGLISH)).toList();
        assertThat(all).extracting(CardPicture::caption).doesNotContain("").doesNotHaveDuplicates();
        assertThat(all).extracting(each -> drawing(each).shapes()).doesNotHaveDuplicates();
    }
}
