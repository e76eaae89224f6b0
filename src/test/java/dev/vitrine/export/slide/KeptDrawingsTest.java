package dev.vitrine.export.slide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Shows that a change of the code changes no picture. The first run with `-Dkept=FOLDER` writes
/// all shapes, elements and descriptions of each stored run and each exhibit. The next runs compare
/// with them. The files are too large for the repository.
@Tag("slow")
@EnabledIfSystemProperty(named = "kept", matches = ".+")
final class KeptDrawingsTest {
    private static final Path FREE_PLAY = Path.of("src/test/resources/truth");

    /// How many states of each run of free play are drawn.
    private static final int STATES = 6;

    @TestFactory
    Stream<DynamicTest> eachStepOfEachLessonIsDrawnAsBefore() throws IOException {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        return StoredLessonsTest.sources().entrySet().stream()
                .filter(each -> Sweep.has(each.getKey()))
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.getKey(),
                                () -> {
                                    List<String> lines = new ArrayList<>();
                                    try (PlayedLesson played = each.getValue().open(library)) {
                                        var _ =
                                                played.play(
                                                        new StoredStages(
                                                                played,
                                                                stage -> add(stage, lines)));
                                    }
                                    check("lesson-" + each.getKey(), lines);
                                }));
    }

    @Test
    void freePlayIsDrawnAsBefore() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(FREE_PLAY)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(RecordingFile.SUFFIX))
                            .sorted()
                            .toList()) {
                try (Recording run = RecordingFile.open(file)) {
                    for (int state = 1; state <= STATES; state++) {
                        StoredStages.inFreePlay(
                                        file.getFileName() + " " + state,
                                        run.at(run.size() * state / STATES))
                                .forEach(stage -> add(stage, lines));
                    }
                }
            }
        }
        check("free-play", lines);
    }

    @Test
    void eachExhibitIsDrawnAsBefore() throws IOException {
        check(
                "exhibits",
                Fx.on(() -> {
                    List<String> lines = new ArrayList<>();
                    for (Exhibit each : Exhibits.all()) {
                        DrawingInput input =
                                new DrawingInput(
                                        each.snapshot(),
                                        each.nowMs(),
                                        each.width(),
                                        each.height(),
                                        DrawingInput.TRAVEL_MS,
                                        each.selection(),
                                        Theme.DARK.palette());
                        add(
                                each.fullName(),
                                each.source().get().draw(input, StoredStages.NO_FONT),
                                lines);
                    }
                    return lines;
                }));
    }

    private static void add(StoredStages.Stage stage, List<String> lines) {
        add(stage.name(), stage.drawing(), lines);
        if (stage.name().endsWith("wide") || stage.name().endsWith("free play")) {
            stage.layout()
                    .description(stage.input())
                    .lines()
                    .forEach(line -> lines.add(stage.name() + ": " + line));
        }
    }

    private static void add(String name, Drawing drawing, List<String> lines) {
        LayoutFaults.flat(drawing.shapes())
                .forEach(shape ->
                        lines.add(name + ": " + shape.getClass().getSimpleName() + text(shape)));
        drawing.elements().forEach(element -> lines.add(name + ": " + text(element)));
    }

    /// The values without the names of their types and fields, so that these can change.
    private static String text(Object value) {
        return String.valueOf(value)
                .replaceAll("\\w+\\[\\w+=", "[")
                .replaceAll(", \\w+=", ", ")
                .replace('\n', ' ');
    }

    private static void check(String name, List<String> lines) throws IOException {
        Path folder = Files.createDirectories(Path.of(System.getProperty("kept")));
        Path kept = folder.resolve(name + ".txt");
        Path now = folder.resolve(name + ".new.txt");
        Files.deleteIfExists(now);
        if (!Files.exists(kept)) {
            Files.write(kept, lines);
        } else if (!Files.readAllLines(kept).equals(lines)) {
            Files.write(now, lines);
        }
        assertThat(now).as("drawings that differ from %s", kept).doesNotExist();
    }
}
