package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.Sweep;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.paint.HeadlessDrawing;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import javax.imageio.ImageIO;

/// A teacher's copies of released lessons, and own lessons for those versions, still pass `play
/// FILE --headless --check`. `-Dlessons=epochs,racks` selects lessons.
@Tag("slow")
final class ReleasedLessonsTest {
    private static final int AT_ONCE = 6;

    /// The whole sweep plays all lessons of this many versions.
    private static final int NEWEST = 2;

    private static final List<String> PART =
            List.of(
                    "b2f4017/scenarios/kill-the-leader",
                    "29b7f2f5/own/challenge-rush-hour",
                    "4dede6e0/scenarios/moving-partitions",
                    "fd9cc765/scenarios/epochs",
                    "fd9cc765/scenarios/unclean-election",
                    "fd9cc765/own/saved",
                    "f9d43900/own/acks1",
                    "d68d7dee/own/my-cut");

    /// What the whole sweep also plays of older versions.
    private static final List<String> OLDER =
            List.of(
                    "b2f4017/scenarios/first-record",
                    "b2f4017/scenarios/retention",
                    "29b7f2f5/scenarios/exactly-once",
                    "29b7f2f5/scenarios/challenge-dinner-twice",
                    "29b7f2f5/own/batching",
                    "29b7f2f5/own/replay",
                    "4dede6e0/own/slow-consumer");

    /// It waits for a lag that its consumers barely reach on a busy computer, so it plays last.
    private static final String ALONE = "4dede6e0/own/slow-consumer.json";

    private static final ExecutorService PLAYERS = Executors.newFixedThreadPool(AT_ONCE);

    @TempDir static Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        HeadlessDrawing.start();
        for (String version : Released.VERSIONS) {
            Released.unpack(version + "/lessons", folder.resolve(version));
        }
    }

    @AfterAll
    static void end() {
        PLAYERS.shutdownNow();
        PLAYERS.close();
    }

    @Test
    void everyLessonExerciseAndTranslationIsValid() throws IOException {
        List<String> command = new ArrayList<>(List.of("validate"));
        jsonFiles(folder, Integer.MAX_VALUE).forEach(file -> command.add(file.toString()));

        assertPasses(command.toArray(String[]::new));
    }

    @Test
    void theEditedLessonHasItsStepsAndFacts() {
        Path file = folder.resolve("d68d7dee/own/my-cut.json");
        List<Lesson.Step> steps = LessonReader.read(file).allSteps();

        assertThat(assertPasses("validate", file.toString()))
                .contains("a lesson of 1 chapter, 4 steps and 4 facts");
        assertThat(steps).map(step -> step.expectations().size()).containsExactly(0, 0, 2, 2);
        assertThat(steps.getFirst().explanation()).isEqualTo("Each key has its partition.");
    }

    /// The folder has all texts, and only one of the pictures.
    @Test
    void keptTextsOfPicturesAreStillEqual(@TempDir Path shots) throws IOException {
        Released.unpack("d68d7dee/shots", shots);
        BufferedImage picture = ImageIO.read(shots.resolve("1.2-before.png").toFile());

        assertThat(List.of(picture.getWidth(), picture.getHeight())).containsExactly(1_280, 800);
        assertThat(Files.readAllLines(shots.resolve("2.3.txt")))
                .startsWith("Vitrine picture: --language en --layout lesson")
                .contains("The right answer: 10");
        assertThat(
                        assertPasses(
                                "play",
                                folder.resolve("d68d7dee/scenarios/first-record.json").toString(),
                                "--headless",
                                "--language",
                                "en",
                                "--compare",
                                shots.toString(),
                                "--text"))
                .contains("Compared 18 texts", "no difference");
    }

    @TestFactory
    List<DynamicTest> lessonPassesItsCheckAsAFile() throws IOException {
        return lessons().stream()
                .sorted(Comparator.comparing(file -> file.endsWith(ALONE)))
                .map(ReleasedLessonsTest::play)
                .toList();
    }

    private static DynamicTest play(Path file) {
        String[] command = {"play", file.toString(), "--headless", "--check", "--language", "en"};
        if (file.endsWith(ALONE)) {
            return DynamicTest.dynamicTest(ALONE, () -> assertPasses(command));
        }
        Future<?> played = PLAYERS.submit(() -> assertPasses(command));
        return DynamicTest.dynamicTest(folder.relativize(file).toString(), played::get);
    }

    private static List<Path> lessons() throws IOException {
        List<Path> files = new ArrayList<>();
        PART.forEach(name -> files.add(folder.resolve(name + ".json")));
        if (!Sweep.isWhole()) {
            return files;
        }
        OLDER.forEach(name -> files.add(folder.resolve(name + ".json")));
        for (String version : Released.VERSIONS.reversed().subList(0, NEWEST)) {
            // Exercises and translations lie deeper.
            files.addAll(jsonFiles(folder.resolve(version), 2));
        }
        return files.stream()
                .distinct()
                .filter(file -> Sweep.has(String.valueOf(file.getFileName()).replace(".json", "")))
                .toList();
    }

    private static List<Path> jsonFiles(Path below, int depthMax) throws IOException {
        try (Stream<Path> files = Files.walk(below, depthMax)) {
            return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
        }
    }

    /// @return what the command has printed
    private static String assertPasses(String... command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit =
                VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), command);
        assertThat(exit).as("%s %s: %s", command[0], command[1], err).isZero();
        return out.toString();
    }
}
