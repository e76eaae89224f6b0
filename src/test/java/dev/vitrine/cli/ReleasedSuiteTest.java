package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.cli.pictures.Variation;
import dev.vitrine.cli.pictures.VariationsFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The lessons and texts of a suite that a released version wrote with `play --shots`.
final class ReleasedSuiteTest {
    private static final Path SUITE = Released.file("de1588d1/suite");
    private static final Path MY_KILL = SUITE.resolve("lessons/my-kill.json");

    @Test
    void theEditedLessonHasItsStepsAndTexts() {
        StringWriter out = new StringWriter();
        PrintWriter both = new PrintWriter(out, true);
        List<Lesson.Step> steps = LessonReader.read(MY_KILL).allSteps();

        assertThat(VitrineCommand.run(both, both, "validate", MY_KILL.toString())).isZero();
        assertThat(out.toString()).contains("a lesson of 1 chapter, 3 steps and 6 facts");
        assertThat(MY_KILL).content().contains("&#123;c&#125;");
        assertThat(steps.getFirst().guidance().notes()).isEqualTo("Ask first.");
        assertThat(steps.get(1).question()).isNotNull();
    }

    @Test
    void theVariationsAreRead() {
        Map<String, Variation> all = VariationsFile.read(SUITE.resolve("pictures/by-chance"));

        assertThat(all).containsOnlyKeys("1.1");
        assertThat(all.values())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.things()).hasSize(4);
                    assertThat(each.areas()).hasSize(3);
                });
    }

    @Tag("slow")
    @Test
    void allTextsAreStillEqual(@TempDir Path folder) throws IOException {
        Path copy = copy(SUITE, folder);
        Path pictures = copy.resolve("pictures");

        PlayRun run = PlayRun.of(copy.resolve("lessons"), "--compare", pictures, "--text");

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(run.out())
                .containsSubsequence(
                        "by-chance",
                        "ok: 1 of 1 fact held, 2 of 2 pictures matched",
                        "my-kill",
                        "ok: 6 of 6 facts held, 6 of 6 pictures matched",
                        "2 lessons passed");
        assertThat(pictures.resolve("my-kill/1.1.txt"))
                .content()
                .contains("Each key has its partition: a < b & {c}.");
        assertThat(pictures.resolve("my-kill/1.2.txt")).content().contains("answer: Broker 3");
    }

    @Tag("slow")
    @Test
    void eachTabIsStillTakenAndItsTextIsEqual(@TempDir Path folder) throws IOException {
        Path copy = copy(Released.file("4d1f9089/suite"), folder);
        Path lessons = copy.resolve("lessons");

        PlayRun run =
                PlayRun.of(lessons, "--check", "--compare", copy.resolve("pictures"), "--text");

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(run.out())
                .containsSubsequence(
                        "my-kill",
                        "6 of 6 pictures matched",
                        "tabs",
                        "13 of 13 pictures matched",
                        "2 lessons passed");
        assertThat(LessonReader.read(lessons.resolve("tabs.json")).allSteps()).hasSize(12);
    }

    private static Path copy(Path suite, Path folder) throws IOException {
        Path copy = folder.resolve("suite");
        try (Stream<Path> files = Files.walk(suite)) {
            for (Path each : files.toList()) {
                Files.copy(each, copy.resolve(suite.relativize(each)));
            }
        }
        return copy;
    }
}
