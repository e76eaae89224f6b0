package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.course.Mode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// *File*, *Open…* takes each of Vitrine's files, and lists the ones that it could open.
@Tag("slow")
final class OpenFileTest {
    @TempDir private Path home;
    private Screens screens;
    private OpenWindow open;

    @BeforeEach
    void openWindow() throws IOException {
        screens = new Screens(home, 1_366, 768, "en");
        open = screens.open;
    }

    @AfterEach
    void closeWindow() {
        screens.close();
    }

    private void openFile(Path file) {
        open.means(file);
        open.clickInMenuBar("open");
    }

    @Test
    void eachKindOfFileOpensFromAnyScreenAndIsListed() throws IOException {
        Path run = Path.of("src/test/resources/released/de1588d1/run.vitrine").toAbsolutePath();
        Path cluster = home.resolve("my.vitrine-cluster");
        Path course = home.resolve("class/course.json");
        QuickCourse.copy("lesson", course.resolveSibling("one.json"));
        Files.writeString(
                course,
                "{\"parts\": [{\"title\": \"Ours\", \"about\": \"One.\", \"lessons\":"
                        + " [\"one\"]}]}");
        screens.enter(Scope.EXPLORE);
        open.means(cluster);
        open.clickInMenuBar("save-cluster");
        Await.until("the saved cluster", () -> open.hadNotice("Saved: " + cluster));

        openFile(screens.own);
        Await.until(
                "the lesson",
                () -> open.window().lessons().playing().equals(Optional.of(screens.own)));
        openFile(course);
        Await.until(
                "the course", () -> open.window().course().isShown() && open.has("#lesson-one"));
        openFile(run);
        Await.until(
                "the run",
                () -> open.window().travel().isOver() && !open.window().course().isShown());
        openFile(cluster);
        Await.until(
                "the cluster",
                () ->
                        open.window().current().isReady()
                                && open.window().shown().topic("orders") != null);

        assertThat(Fx.on(screens.preferences::recentFiles))
                .containsExactly(cluster, run, course, screens.own);
        open.clickInMenuBar("recent-4");
        Await.until("the lesson again", () -> open.window().mode() instanceof Mode.InLesson);
    }

    @ParameterizedTest
    @CsvSource({
        "notes.pdf, %PDF-1.7, PDF document",
        "broken.json, {, broken.json",
        "empty.vitrine, '', empty.vitrine"
    })
    void fileThatCannotBeOpenedGetsAMessageAndIsNotListed(
            String name, String content, String message) throws IOException {
        openFile(Files.writeString(home.resolve(name), content));

        Await.until("the message", () -> open.window().notifications().shown().contains(message));
        Await.until("an empty list", () -> screens.preferences.recentFiles().isEmpty());
        assertThat(Fx.on(open.window()::mode)).isInstanceOf(Mode.Welcome.class);
    }
}
