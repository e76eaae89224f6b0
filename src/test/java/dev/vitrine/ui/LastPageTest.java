package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.Ending.Missed;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;

import javafx.geometry.Bounds;
import javafx.scene.control.ScrollPane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// The last page of each lesson is whole without scrolling, also if every answer was wrong, and the
/// stage keeps its layout.
@Tag("slow")
@ExtendWith(BackToEnglish.class)
final class LastPageTest {
    /// A smaller picture could not be read.
    private static final double SCALE_MIN = 0.65;

    @ParameterizedTest
    @CsvSource({"1280, 720, en", "1280, 720, de"})
    void pageIsWholeAndKeepsTheLastPicture(int width, int height, String language) {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        List<String> faults =
                Fx.on(() -> {
                    LessonScreen screen = new LessonScreen(width, height);
                    try {
                        Texts.use(library.phrases());
                        screen.window().lesson().languageProperty().set(Texts.language());
                        screen.window().lesson().glossaryProperty().set(library.glossary());
                        return Sweep.lessons(library).stream()
                                .map(library::read)
                                .filter(lesson -> !lesson.isChallenge())
                                // A puzzle ends in its bar, without a last page.
                                .filter(lesson -> !lesson.isPuzzle())
                                .flatMap(lesson -> faults(lesson, screen).stream())
                                .toList();
                    } finally {
                        screen.window().close();
                    }
                });
        assertThat(faults).isEmpty();
    }

    private static List<String> faults(Lesson lesson, LessonScreen screen) {
        LessonModel model = screen.window().lesson();
        model.begin(lesson);
        CannedWindow.settle(screen.window());
        Bounds before = screen.stage().getLayoutBounds();
        double widthBefore = screen.stage().getBoundsInParent().getWidth();
        List<Missed> missed =
                lesson.chapters().stream()
                        .flatMap(chapter -> chapter.steps().stream())
                        .map(Lesson.Step::question)
                        .filter(Objects::nonNull)
                        .map(LastPageTest::missed)
                        .toList();
        model.finish();
        model.endingProperty()
                .set(
                        new Ending(
                                0,
                                missed.size(),
                                missed,
                                lesson.explains().stream()
                                        .map(model.glossaryProperty().get()::name)
                                        .toList(),
                                List.of()));
        model.nextProperty().set(lesson.title());
        model.review().replayableProperty().set(true);
        CannedWindow.settle(screen.window());

        List<String> faults = new ArrayList<>();
        ScrollPane scroll =
                (ScrollPane) screen.window().layout().view().lookup("#ending .scroll-pane");
        if (scroll.getContent().getLayoutBounds().getHeight()
                > scroll.getViewportBounds().getHeight() + 1) {
            faults.add(lesson.id() + " scrolls");
        }
        if (!screen.stage().getLayoutBounds().equals(before)) {
            faults.add(lesson.id() + " lays out its stage anew");
        }
        double scale = screen.stage().getBoundsInParent().getWidth() / widthBefore;
        if (scale < SCALE_MIN) {
            faults.add(lesson.id() + " shrinks to " + scale);
        }
        return faults;
    }

    private static Missed missed(Question question) {
        String answer =
                question instanceof Question.OfChoice choice
                        ? choice.choices().stream()
                                .map(Question.Choice::text)
                                .max(Comparator.comparingInt(String::length))
                                .orElseThrow()
                        : "10";
        return new Missed(question.text(), answer, answer, "");
    }
}
