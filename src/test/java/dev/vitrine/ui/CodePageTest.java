package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodeExample.Kind;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The page *In your program* in the window.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
@ExtendWith(BackToEnglish.class)
final class CodePageTest {
    /// As for the last page.
    private static final double SCALE_MIN = 0.65;

    private static final String LESSON =
            """
            {
              "title": "Own", "summary": "A shop.",
              "inYourProgram": { "python": "shop.py", "java": "Shop.java" },
              "topology": { "brokers": 1, "topics": [{ "name": "orders", "replicationFactor": 1 }] },
              "chapters": [{ "title": "One", "steps": [{ "narrate": "Look." }] }]
            }
            """;

    @Test
    void studentPointsCopiesSavesAndGoesOn(@TempDir Path folder, @TempDir Path own)
            throws IOException {
        Files.writeString(folder.resolve("own.json"), LESSON);
        Files.writeString(
                folder.resolve("shop.py"),
                "connect('localhost:9092')  # stage: leader(orders-0)\n");
        Files.writeString(folder.resolve("Shop.java"), "send(); // stage: orders-0\n");
        try (OpenWindow open =
                OpenWindow.ofThreeBrokers(0, new LessonLibrary(folder, LessonLibrary.ENGLISH))) {
            LessonModel model = open.window().lesson();
            open.click("#all-lessons");
            open.startFromCourse("own");
            Await.until("the first step", () -> "Look.".equals(model.narrationProperty().get()));
            assertThat(new LessonStudent(open, false).playToItsEnd()).isEqualTo(Phase.FINISHED);

            open.robot.type(KeyCode.DOWN);
            Await.until(
                    "the leader is lit",
                    () -> {
                        Reference lit = model.references().litProperty().get();
                        return lit != null && lit.subjects().equals(List.of(new Subject.OfNode(1)));
                    });
            String first = open.session().cluster().bootstrap().split(",")[0];
            assertThat(Fx.on(() -> open.robot.lookup("#code-lines").query().getAccessibleText()))
                    .contains(first);
            open.click("#copy-code");
            assertThat(Fx.on(() -> Clipboard.getSystemClipboard().getString()))
                    .isEqualTo("connect('" + open.session().cluster().bootstrap() + "')\n");

            open.robot.type(KeyCode.DIGIT2);
            open.means(own);
            open.click("#save-code");
            assertThat(own.resolve("Shop.java")).hasContent("send();");
            assertThat(own.resolve("lib/kafka-clients.jar")).isNotEmptyFile();

            open.robot.type(KeyCode.SPACE);
            Await.until("the last page", () -> open.has("#start-again"));
            open.robot.type(KeyCode.BACK_SPACE);
            Await.until("the code again", () -> open.has("#code-lines"));
            assertThat(Fx.on(() -> model.code().chosen().orElseThrow().kind()))
                    .isEqualTo(Kind.JAVA);
        }
    }

    /// Only a window below 1280x720 may scroll.
    @ParameterizedTest
    @CsvSource({"1280, 720, en", "1280, 720, de", "960, 600, de", "640, 720, de"})
    void pageFitsAndKeepsTheLastPicture(int width, int height, String language) {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        List<String> faults =
                Fx.on(() -> {
                    LessonScreen screen = new LessonScreen(width, height);
                    try {
                        Texts.use(library.phrases());
                        screen.window().lesson().languageProperty().set(Texts.language());
                        return library.files().stream()
                                .map(library::read)
                                .filter(lesson -> !lesson.code().isEmpty())
                                .flatMap(lesson -> faults(lesson, screen, width, height).stream())
                                .toList();
                    } finally {
                        screen.window().close();
                    }
                });
        assertThat(faults).isEmpty();
    }

    private static List<String> faults(Lesson lesson, LessonScreen screen, int width, int height) {
        LessonModel model = screen.window().lesson();
        model.begin(lesson);
        CannedWindow.settle(screen.window());
        Bounds stage = screen.stage().getLayoutBounds();
        double stageWidth = screen.stage().getBoundsInParent().getWidth();
        model.finish();
        model.enterEnd("", null, lesson.code());
        List<String> faults = new ArrayList<>();
        for (CodeExample example : lesson.code().examples()) {
            model.code().wantedProperty().set(example.kind());
            CannedWindow.settle(screen.window());
            Node page = screen.window().layout().view().lookup("#code-strip");
            for (Node each : page.lookupAll(".scroll-pane")) {
                ScrollPane scroll = (ScrollPane) each;
                Bounds content = scroll.getContent().getLayoutBounds();
                Bounds room = scroll.getViewportBounds();
                if (width >= 1280
                        && (content.getHeight() > room.getHeight() + 1
                                || content.getWidth() > room.getWidth() + 1)) {
                    faults.add(
                            example.file()
                                    + " scrolls in "
                                    + (each.getId() == null ? "its text" : "its lines"));
                }
            }
            for (String id :
                    List.of(
                            "#main-button",
                            "#copy-code",
                            "#one-step-back",
                            "#code-java-tab",
                            "#code-lines")) {
                Node part = page.lookup(id);
                Bounds at = part.localToScene(part.getLayoutBounds());
                boolean isCut =
                        part instanceof Button button
                                && button.getWidth() + 1 < button.prefWidth(-1);
                if (isCut || at.getMaxX() > width || at.getMaxY() > height) {
                    faults.add(example.file() + " has no room for " + id);
                }
            }
            if (width >= 1280
                    && screen.stage().getBoundsInParent().getWidth() < SCALE_MIN * stageWidth) {
                faults.add(example.file() + " makes the stage too small");
            }
            if (!screen.stage().getLayoutBounds().equals(stage)) {
                faults.add(example.file() + " lays out the stage anew");
            }
        }
        return faults;
    }
}
