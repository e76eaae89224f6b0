package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.classroom.exercise.ProgramEvent;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.Pane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

/// A student does an exercise in the real window, with a real process.
@Tag("slow")
final class ExerciseJourneyTest {
    @TempDir Path folder;

    @Test
    void studentTestsAProgramAndNoProcessIsLeft() throws URISyntaxException {
        Path settings = folder.resolve("window.properties");
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        String endless = command() + " endless";
        ProcessHandle last;
        try (OpenWindow open =
                OpenWindow.with(
                        StartOptions.ofFreePlay(0), WindowPreferences.in(settings), lessons)) {
            open.click("#all-lessons");
            open.click("#lesson-send-orders");
            readTheTask(open);
            failTheTests(open);

            open.click("#explore");
            Await.until("the test on the brokers", () -> open.hasElement("replica-orders-0@2"));
            open.click("#backToLesson");

            ProcessHandle first = start(open, endless);
            open.click("#run-tests");
            Await.until("the end of the stopped program", () -> !first.isAlive());
            last = start(open, endless);
        }
        assertThat(last.isAlive()).as("the program runs after the window has closed").isFalse();
        assertThat(WindowPreferences.in(settings).command("send-orders")).isEqualTo(endless);
    }

    private void readTheTask(OpenWindow open) {
        open.click("#hint");
        Await.until(
                "one hint", () -> ((Pane) open.node("#exercise-hints")).getChildren().size() == 1);
        open.means(folder);
        open.click("#save-starters");
        Await.until("the starter files", () -> text(open, "#saved-starters").startsWith("Saved"));
        assertThat(folder.resolve("send_orders.py")).exists();
        assertThat(Fx.on(() -> field(open).getText())).as("only the student fills it").isEmpty();

        open.click("#run-tests");
        Await.until("the refusal", () -> text(open, "#exercise-remark").startsWith("Type the"));
    }

    private static void failTheTests(OpenWindow open) throws URISyntaxException {
        enter(open, command());
        Await.until(
                "the results",
                () -> text(open, "#exercise-summary").equals("Your program passed 0 of 5 tests."));
        open.click("#test-2");
        open.click("#show-moment");
        Await.until(
                "the moment",
                () -> text(open, "#exercise-caption").startsWith("Test 2, the worst moment"));
        assertThat(Fx.on(() -> ((DrawingView) open.node("#exercise-stage")).drawing().elements()))
                .extracting(DrawnElement::text)
                .contains("Your program", "orders", "lost in the end: Ann, Ben, Cem, Dora, Eve, …");
    }

    private static String command() throws URISyntaxException {
        return "\"%s\" -XX:TieredStopAtLevel=1 -cp \"%s\" %s"
                .formatted(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Path.of(
                                IdleProgram.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toURI()),
                        IdleProgram.class.getName());
    }

    private static void enter(OpenWindow open, String command) {
        Fx.on(() -> {
            field(open).setText(command);
            return true;
        });
        open.click("#run-tests");
    }

    /// Starts the tests, and returns the process of the first one.
    private static ProcessHandle start(OpenWindow open, String command) {
        enter(open, command);
        Await.until(
                "the output",
                () -> output(open).size() > 1 && text(open, "#exercise-summary").contains("runs"));
        return ProcessHandle.of(Long.parseLong(Fx.on(() -> output(open).get(1)))).orElseThrow();
    }

    private static List<String> output(OpenWindow open) {
        return ((ListView<?>) open.node("#exercise-output"))
                .getItems().stream().map(line -> ((ProgramEvent) line).text()).toList();
    }

    private static TextField field(OpenWindow open) {
        return (TextField) open.node("#exercise-command");
    }

    private static String text(OpenWindow open, String id) {
        return ((Label) open.node(id)).getText();
    }
}
