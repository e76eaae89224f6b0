package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.lesson.SmallScreen;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The stage that `play --check` draws without a window is that of the window, at each moment.
/// `-Dlessons=epochs,racks` selects other lessons.
@Tag("slow")
final class StillStageTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// One with short texts, long buttons, outputs of commands, two clusters, a diagnosis and a
    /// challenge.
    private static final String KINDS =
            "kill-the-leader,racks,kafka-commands,acks-side-by-side,what-is-wrong,challenge-dinner-twice";

    static Stream<String> lessons() {
        return Stream.of(System.getProperty("lessons", KINDS).split(","));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void onALaptop(String id) throws InterruptedException {
        compare(id, false);
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void onAProjector(String id) throws InterruptedException {
        compare(id, true);
    }

    private void compare(String id, boolean isLecture) throws InterruptedException {
        HeadlessDrawing.start();
        LessonScreenshots.Format format =
                new LessonScreenshots.Format(
                        SmallScreen.WIDTH, SmallScreen.HEIGHT, Theme.LIGHT, isLecture);
        Map<String, StillStage.Picture> drawn = new HashMap<>();
        Map<String, StillStage.Picture> inWindow = new HashMap<>();
        try (PlayedLesson played = Source.shipped(id).open(SHIPPED).withControls();
                StillLesson window =
                        new StillLesson(
                                withoutWindow(played, isLecture, drawn), played, SHIPPED, format) {
                            @Override
                            void lookAt(String name, StillWindow shownIn) {
                                inWindow.put(name, HeadlessDrawing.of(() -> pictureOf(shownIn)));
                            }
                        }) {
            var _ = played.play(window);
        }

        assertThat(drawn.keySet()).isNotEmpty().isEqualTo(inWindow.keySet());
        inWindow.forEach((name, expected) -> {
            StillStage.Picture actual = Objects.requireNonNull(drawn.get(name));
            assertThat(actual.visible()).as("%s %s", id, name).isEqualTo(expected.visible());
            assertThat(actual.scale()).as("%s %s", id, name).isEqualTo(expected.scale());
            assertThat(actual.drawing().elements())
                    .as("%s %s", id, name)
                    .containsExactlyElementsOf(expected.drawing().elements());
            assertThat(actual.drawing().shapes())
                    .as("%s %s", id, name)
                    .containsExactlyElementsOf(expected.drawing().shapes());
        });
    }

    private static StillStage.Picture pictureOf(StillWindow window) {
        DrawingView stage = window.stage();
        return seen(
                new StillStage.Picture(
                        stage.drawing(),
                        new Box(0, 0, stage.getWidth(), stage.getHeight()),
                        stage.getLocalToSceneTransform().getMxx()),
                window.model());
    }

    /// The window does not keep a hidden stage up to date.
    private static StillStage.Picture seen(StillStage.Picture picture, LessonModel model) {
        return model.diagnosis().isHidden()
                ? new StillStage.Picture(Drawing.EMPTY, picture.visible(), picture.scale())
                : picture;
    }

    private static Audience withoutWindow(
            PlayedLesson played, boolean isLecture, Map<String, StillStage.Picture> drawn) {
        StillStage stage =
                HeadlessDrawing.of(
                        () -> new StillStage(played, SHIPPED, isLecture, new FontMeasure()));
        return new LessonMoments(new Audience() {}, played, stage.model()) {
            @Override
            void follow(ViewDirective.Resolved directive) {
                stage.follow(directive);
            }

            @Override
            void show(PlayedLesson.State state) {
                HeadlessDrawing.run(() -> stage.show(state));
            }

            @Override
            void lookAt(String name) {
                drawn.put(name, HeadlessDrawing.of(() -> seen(stage.draw(), stage.model())));
            }
        };
    }
}
