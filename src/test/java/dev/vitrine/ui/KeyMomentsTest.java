package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Picture;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.image.Image;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Compares the key moment of each lesson, and of the first screen, with its stored description. A
/// moment that differs is also written as a picture, to `target/golden`.
///
/// Two runs never look the same, because leaders, times and requests on their way differ. So one
/// recording of each lesson up to that moment is stored, and the test draws it.
@Tag("slow")
@Tag(Generated.WRITES)
final class KeyMomentsTest {
    private static final Path RUNS = Path.of("src/test/resources/lessons");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final String WELCOME = "welcome";
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;

    static List<String> lessons() {
        List<String> all = new ArrayList<>(List.of(WELCOME));
        for (Path file : SHIPPED.files()) {
            Lesson lesson = SHIPPED.read(file);
            // The lesson view shows no step of a puzzle.
            if (!lesson.isChallenge() && !lesson.isPuzzle()) {
                all.add(lesson.id());
            }
        }
        return all.stream().filter(Sweep::has).toList();
    }

    @BeforeAll
    static void record() throws Exception {
        Recordings.renew(
                SHIPPED.folder(),
                lessons(),
                KeyMomentsTest::run,
                id -> LessonRecorder.record(lesson(id), run(id), texts(id)));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void showsWhatItDid(String id) throws IOException {

        Path file = RUNS.resolve(id + ".moment.txt");
        String text = look(id, KeyMomentsTest::text);
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Picture.write(
                    Picture.pixels(picture(id)), Golden.ACTUALS.resolve("moment-" + id + ".png"));
        }

        Generated.check(file, text);
    }

    /// Fails if the stage lacks what the text refers to, so that no file can approve that.
    private static String text(LessonMoment moment, LessonScreen screen) {
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "step " + moment.chapter() + "." + moment.step(),
                                moment.narration(),
                                moment.question() == null ? "" : moment.question().text(),
                                moment.turn(),
                                moment.explanation()));
        lines.removeIf(String::isEmpty);
        DrawingView stage = screen.stage();
        Box visible = new Box(0, 0, stage.getWidth(), stage.getHeight());
        for (Reference each : screen.window().lesson().shownReferences()) {
            assertThat(ReferencedElements.of(each, stage.drawing().elements()).problem(visible, 1))
                    .as(each.address())
                    .isEmpty();
            lines.add("refers: \"" + each.phrase() + "\" -> " + each.address());
        }
        drawings(screen.window().layout().view())
                .forEach(each -> lines.add("\n" + each.description()));
        return String.join("\n", lines) + "\n";
    }

    private static Stream<DrawingView> drawings(Node node) {
        return switch (node) {
            case Node hidden when !hidden.isVisible() -> Stream.empty();
            case DrawingView view -> Stream.of(view);
            case Parent parent ->
                    parent.getChildrenUnmodifiable().stream().flatMap(KeyMomentsTest::drawings);
            default -> Stream.empty();
        };
    }

    private static Lesson lesson(String id) {
        Path file = (id.equals(WELCOME) ? SHIPPED.welcome() : SHIPPED.find(id)).orElseThrow();
        return SHIPPED.read(file);
    }

    private static Path run(String id) {
        return RUNS.resolve(id + RecordingFile.SUFFIX);
    }

    private static Path texts(String id) {
        return RUNS.resolve(id + ".moment.json");
    }

    /// Draws the key moment of a lesson from its stored run.
    private static Image picture(String id) throws IOException {
        return look(id, (_, screen) -> screen.window().scene().snapshot(null));
    }

    private static <T> T look(String id, BiFunction<LessonMoment, LessonScreen, T> eye)
            throws IOException {
        assertThat(run(id)).as(Generated.HINT).exists();
        Lesson lesson = lesson(id);
        LessonMoment moment = LessonMoment.read(texts(id));
        try (Recording recording = RecordingFile.open(run(id))) {
            Snapshot snapshot = recording.at(recording.size());
            RecordedAccess access = new RecordedAccess(moment, recording.ledgerAt(Long.MAX_VALUE));
            Consumer<LessonLayout> right =
                    lesson.sideBySide() == null
                            ? _ -> {}
                            : new StoredRightSide(lesson, RUNS).read(recording);
            return Fx.on(() -> {
                LessonScreen screen = new LessonScreen(WIDTH, HEIGHT);
                try {
                    right.accept(screen.window().layout());
                    screen.show(lesson, moment, snapshot, access);
                    return eye.apply(moment, screen);
                } finally {
                    screen.window().close();
                }
            });
        }
    }
}
