package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.WindowPreferences.Layout;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.model.LessonModel;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// A new user opens the window, kills a broker, starts the first lesson, and comes back another
/// day.
final class WelcomeJourneyTest {
    private static final StartOptions WELCOME =
            new StartOptions(3, 0, null, null, 1, null, null, true, null);
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @TempDir private Path home;

    private WindowPreferences preferences() {
        return WindowPreferences.in(home.resolve("window.properties"));
    }

    @Test
    void newUserSeesAFailoverAndStartsTheFirstLesson() {
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            LessonModel lesson = open.window().lesson();
            Await.until("an order on its way", () -> hasMovingRecord(open));
            Await.until("one control pulses", () -> control(open).isPresent());

            open.clickOn(open.window().layout().stage(), Fx.on(() -> control(open).orElseThrow()));
            Await.until(
                    "who took over",
                    () ->
                            text(open, "#who-took-over")
                                    .matches("Broker 2 .* now leads orders-1\\."));
            assertThat(Fx.on(() -> text(open, "#sentence"))).startsWith("Orders lost: 0.");

            Session session = open.session();
            open.robot.clickOn("#explore");
            Await.until("all panels", () -> open.window().stage().isVisible());
            assertThat(open.session()).isSameAs(session);
            open.robot.clickOn("#backToLesson");
            Await.until("the first screen again", () -> open.window().layout().isShown());
            assertThat(open.session()).isSameAs(session);

            open.robot.clickOn("#main-button");
            Await.until(
                    "the first lesson",
                    () -> lesson.titleProperty().get().equals("The first record"));
        }
    }

    @Test
    void returningUserGoesOnWhereTheyWere() {
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            Await.until("the next lesson", () -> !text(open, "#main-button").isEmpty());
            open.robot.type(KeyCode.SPACE);
            Await.until(
                    "the first lesson", () -> open.window().lesson().chapterProperty().get() == 1);
        }
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            Await.until(
                    "the way back",
                    () -> text(open, "#main-button").equals("Go on with “The first record”"));
            assertThat(Fx.on(() -> open.node("#all-lessons").isVisible())).isTrue();
            open.robot.clickOn("#explore");
            Await.until("it is stored", () -> isLeftInExplore());
        }
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            assertThat(Fx.on(() -> open.window().layout().isShown())).isFalse();
        }
    }

    private boolean isLeftInExplore() {
        return preferences().layout().equals(Optional.of(Layout.EXPLORE));
    }

    private static boolean hasMovingRecord(OpenWindow open) {
        return open.window().layout().stage().drawing().facts().stream()
                .anyMatch(element -> element.role() == DrawnElement.Role.MESSAGE);
    }

    /// The control that pulses.
    private static Optional<String> control(OpenWindow open) {
        return open.window().layout().stage().drawing().facts().stream()
                .filter(element -> element.action() != null && element.state().equals("STOPS"))
                .map(DrawnElement::id)
                .findFirst();
    }

    private static String text(OpenWindow open, String id) {
        return open.window().scene().lookup(id) instanceof Labeled labeled
                ? Objects.requireNonNull(labeled.getText())
                : "";
    }
}
