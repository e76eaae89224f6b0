package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// While the window shrinks and grows, the time bar and the main button stay in it, in each mode.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class WindowSizesJourneyTest {
    /// The smallest is the window's minimum without a title bar and borders.
    private static final int[][] SIZES = {
        {1_366, 768}, {1_366, 690}, {1_024, 640}, {800, 600}, {960, 500}, {464, 500}, {1_920, 1_080}
    };

    private static final String TIME_BAR = "#time .button";
    private static final String TOP_BAR = ".v-toolbar > .button";

    private final List<String> faults = new ArrayList<>();
    private OpenWindow open;

    @AfterEach
    void close() {
        open.close();
    }

    private static LessonLibrary library(String language) {
        return new LessonLibrary(Path.of("scenarios"), language);
    }

    private void start(Path lesson) {
        StartOptions options = StartOptions.ofLesson(lesson, null, 1, null).onPort(0);
        open = OpenWindow.with(options, library(LessonLibrary.ENGLISH));
    }

    private void start(String id) {
        start(library(LessonLibrary.ENGLISH).find(id).orElseThrow());
    }

    private void speak(String language) {
        Fx.on(() -> {
            open.window().lessonList().setLanguage(language);
            return true;
        });
    }

    @Test
    void freePlayWithAllPanelsAndForms() {
        open = OpenWindow.withOrders();
        resize("events", TIME_BAR, TOP_BAR, "#tab-charts");
        open.click("#side-messages");
        resize("a view", TIME_BAR, TOP_BAR, "#tab-charts");
        open.choose("time-film");
        resize("the film bar", TIME_BAR, TOP_BAR, "#film-close");
        open.click("#film-close");
        open.click("#addConsumer");
        resize("a form", TIME_BAR, "#add-consumer-submit", "#add-consumer-name");
        open.robot.type(KeyCode.ESCAPE);
        open.click("#addFault");
        resize("the widest form", "#links-submit", "#links-from");

        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"de", "en"})
    void puzzleInThePast(String language) {
        open = OpenWindow.withLesson("break-two-leaders", library(LessonLibrary.ENGLISH));
        Await.until("the moves", () -> open.window().lesson().stepProperty().get() == 1);
        speak(language);
        try {
            resize("a puzzle", "#move-other", "#puzzle MoveButtons .button");
            open.exploreFreely();
            open.click("#side-messages");
            open.choose("earlier");
            resize("the past", "#time-live", TIME_BAR, TOP_BAR, "#tab-charts");
        } finally {
            speak(LessonLibrary.ENGLISH);
        }

        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-the-leader", "challenge-lost-payments"})
    void lessonAloneAndBesideThePanels(String id) {
        start(id);
        resize("alone", "#lesson-view #main-button", "#all-lessons");
        open.click("#show-words");
        resize("with the glossary", "#lesson-view #main-button");
        open.exploreFreely();
        resize("beside the panels", "#lesson #main-button", TIME_BAR);

        assertThat(faults).isEmpty();
    }

    @Test
    void editor(@TempDir Path folder) throws IOException {
        start(Files.copy(Path.of("scenarios/why-kafka.json"), folder.resolve("own.json")));
        open.click("#to-editor");
        resize("the editor", "#edit-play", "#all-lessons", "#edit-record");

        assertThat(faults).isEmpty();
    }

    @Test
    void exercise() {
        open =
                OpenWindow.with(
                        StartOptions.ofFreePlay(0),
                        WindowPreferences.none(),
                        library(LessonLibrary.ENGLISH));
        open.click("#all-lessons");
        open.click("#lesson-send-orders");
        resize("the exercise", "#run-tests", "#all-lessons", "#exercise-command");

        assertThat(faults).isEmpty();
    }

    /// Goes through all sizes, and back to the first.
    ///
    /// @param controls CSS selectors; each has a shown node
    private void resize(String what, String... controls) {
        for (String control : controls) {
            Await.until(what + ": " + control, () -> !shown(control).isEmpty());
        }
        Fx.on(() -> {
            Node root = open.window().scene().getRoot();
            Bounds first = root.getLayoutBounds();
            for (int[] size : SIZES) {
                root.resize(size[0], size[1]);
                CannedWindow.settle(open.window());
                Bounds window = new BoundingBox(-1, -1, size[0] + 2, size[1] + 2);
                for (String control : controls) {
                    for (Node node : shown(control)) {
                        Bounds at = node.localToScene(node.getLayoutBounds());
                        if (!window.contains(at)) {
                            faults.add(
                                    "%s in %d×%d: %s is from %.0f, %.0f to %.0f, %.0f%n"
                                            .formatted(
                                                    what,
                                                    size[0],
                                                    size[1],
                                                    node.getId(),
                                                    at.getMinX(),
                                                    at.getMinY(),
                                                    at.getMaxX(),
                                                    at.getMaxY()));
                        }
                    }
                }
            }
            root.resize(first.getWidth(), first.getHeight());
            return true;
        });
    }

    private List<Node> shown(String control) {
        return open.window().scene().getRoot().lookupAll(control).stream()
                .filter(node ->
                        Stream.iterate(node, Objects::nonNull, Node::getParent)
                                .allMatch(Node::isVisible))
                .toList();
    }
}
