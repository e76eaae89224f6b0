package dev.vitrine.classroom.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.OneClassAtATime;
import dev.vitrine.Sweep;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodeExample.Kind;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs the programs of each lesson against the cluster at its end, and checks them with
/// [CodeClaims]. `-Dlessons=outbox,no-key` selects lessons.
@Tag("slow")
@ExtendWith(OneClassAtATime.class)
@Tag(Sweep.ONLY_WHOLE)
final class LessonProgramsTest {
    /// The programs mostly wait.
    private static final ExecutorService RUNS =
            Executors.newFixedThreadPool(Integer.getInteger("atOnce", 4));

    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @TempDir private static Path work;

    @AfterAll
    static void end() {
        RUNS.shutdownNow();
        RUNS.close();
    }

    @TestFactory
    List<DynamicTest> programsDoWhatTheirLessonSays() throws InterruptedException {
        Optional<String> python = ExamplePrograms.findPython();
        String named = System.getProperty("lessons", "");
        List<DynamicTest> tests = new ArrayList<>();
        for (Path file : SHIPPED.files()) {
            Lesson lesson = SHIPPED.read(file);
            if (!lesson.code().isEmpty()
                    && (named.isEmpty() || List.of(named.split(",")).contains(lesson.id()))) {
                Future<List<String>> faults = RUNS.submit(() -> faults(lesson, python));
                tests.add(
                        DynamicTest.dynamicTest(
                                lesson.id(),
                                () -> assertThat(faults.get()).as(lesson.id()).isEmpty()));
            }
        }
        tests.add(
                DynamicTest.dynamicTest(
                        "Python",
                        () ->
                                assumeTrue(
                                        python.isPresent(),
                                        "no Python has confluent-kafka, so its programs did not"
                                                + " run")));
        return tests;
    }

    /// All languages share one cluster. The command is first, because it cannot adapt to changes.
    private static List<String> faults(Lesson lesson, Optional<String> python) throws Exception {
        List<CodeExample> examples =
                lesson.code().examples().stream()
                        .filter(each -> each.kind() != Kind.PYTHON || python.isPresent())
                        .sorted(Comparator.comparing(each -> each.kind() != Kind.COMMAND))
                        .toList();
        try (LessonEnd cluster = new LessonEnd(lesson)) {
            cluster.play();
            for (CodeExample example : examples) {
                Path folder =
                        Files.createDirectories(
                                work.resolve(lesson.id()).resolve(example.kind().word()));
                try (CodeRun code = new CodeRun(cluster, example, folder, python.orElse(""))) {
                    try {
                        new CodeClaims(cluster, code).check(lesson.id());
                        assertThat(warnings(cluster.now(), example)).isEmpty();
                    } catch (AssertionError e) {
                        return List.of(
                                example.file() + ": " + e.getMessage(),
                                "It printed: " + code.output());
                    }
                }
                cluster.forgetOwnGroups();
            }
        }
        return List.of();
    }

    /// The problems of the programs themselves. Two of them really get fenced in their checks.
    /// Those of `lost-answer` store a duplicate on purpose.
    private static List<String> warnings(Snapshot now, CodeExample example) {
        boolean fences = example.file().matches("programs/(fenced-producer|exactly-once)/.*");
        boolean storesTwice = example.file().startsWith("programs/lost-answer/");
        return Findings.of(now).all().stream()
                .filter(each -> each.isProblem() && !(fences && each.kind() == Finding.Kind.FENCED))
                .filter(each -> !(storesTwice && each.kind() == Finding.Kind.STORED_TWICE))
                .filter(each ->
                        each.about() instanceof Subject.OfClient(String name)
                                && !now.usage().isInApp(name))
                .map(FindingLines::of)
                .toList();
    }
}
