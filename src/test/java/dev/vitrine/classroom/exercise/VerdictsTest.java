package dev.vitrine.classroom.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.OneClassAtATime;
import dev.vitrine.Sweep;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.LiveRun;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Each right program passes, and each wrong one fails for its own reason.
///
/// `-Druns=N` repeats each program, `-DatOnce=N` says how many run at the same time, and
/// `-Dprograms=REGEX` chooses some, as in `one-bill/.*py`.
@Tag("slow")
@ExtendWith(OneClassAtATime.class)
@Tag(Sweep.ONLY_WHOLE)
final class VerdictsTest {
    private static final int RUNS = Integer.getInteger("runs", 1);
    private static final int AT_ONCE = Integer.getInteger("atOnce", 8);

    /// A right and a wrong program of each exercise. Python starts faster than Java.
    private static final String PART =
            "/(right|fixed_text|other_group|acks_one|commit_first|no_transaction|no_key)\\.py";

    private static final Pattern CHOSEN =
            Pattern.compile(System.getProperty("programs", Sweep.of("", PART)));

    @TempDir private static Path work;

    private static final ExecutorService RUNNERS = Executors.newFixedThreadPool(AT_ONCE);

    @AfterAll
    static void endRuns() {
        RUNNERS.shutdownNow();
        RUNNERS.close();
    }

    @TestFactory
    Stream<DynamicTest> programGetsItsVerdictEveryTime() throws IOException, InterruptedException {
        ExamplePrograms programs = new ExamplePrograms(work);
        Map<ExamplePrograms.Example, List<Future<TestResult>>> runs = new LinkedHashMap<>();
        for (ExamplePrograms.Example example : ExamplePrograms.all()) {
            if (CHOSEN.matcher(example.toString()).find()) {
                runs.put(example, new ArrayList<>());
            }
        }
        for (int i = 0; i < RUNS; i++) {
            runs.forEach((example, results) -> {
                if (programs.canRun(example)) {
                    results.add(
                            RUNNERS.submit(() -> untilFailure(example, programs.command(example))));
                }
            });
        }
        return runs.entrySet().stream()
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.getKey().toString(),
                                () -> check(each.getKey(), each.getValue())));
    }

    /// A hold also stops answers. A program that waits for a held answer has committed nothing too
    /// early, so the last test must let that answer pass.
    @Test
    void earlyCommitIsFoundWhileAnAnswerIsOnItsWay() throws IOException, InterruptedException {
        ExamplePrograms programs = new ExamplePrograms(work);
        ExamplePrograms.Example example =
                ExamplePrograms.all().stream()
                        .filter(each -> each.program().equals("slow_auto_commit.py"))
                        .filter(each -> each.exercise().equals("one-bill"))
                        .findFirst()
                        .orElseThrow();
        assumeTrue(programs.canRun(example), "there is no Python with the library confluent_kafka");
        TestListener slowAnswers =
                new TestListener() {
                    @Override
                    public void onCluster(LiveRun run) {
                        run.cluster().apply(Fault.parse("delay PRODUCE 2->clients 700")).join();
                    }
                };
        Lesson exercise = ExamplePrograms.exercise(example.exercise());

        TestResult result =
                new ExerciseRun(exercise, programs.command(example), config -> config, slowAnswers)
                        .run(Integer.parseInt(example.failingTest()));

        assertThat(result.verdict()).isEqualTo(Verdict.WRONG);
        assertThat(result.detail()).contains(example.reason());
    }

    /// The result of the first test that fails, or else of the last one.
    private static TestResult untilFailure(ExamplePrograms.Example example, ProgramCommand command)
            throws InterruptedException {
        Lesson exercise = ExamplePrograms.exercise(example.exercise());
        ExerciseRun run =
                new ExerciseRun(exercise, command, config -> config, new TestListener() {});
        TestResult result = run.run(1);
        while (result.passed() && result.number() < exercise.chapters().size()) {
            result = run.run(result.number() + 1);
        }
        return result;
    }

    private static void check(ExamplePrograms.Example example, List<Future<TestResult>> runs)
            throws InterruptedException, ExecutionException {
        assumeTrue(
                !runs.isEmpty(), "there is no Python with the libraries kafka and confluent_kafka");
        List<TestResult> results = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        for (Future<TestResult> run : runs) {
            TestResult result = run.get();
            results.add(result);
            counts.merge(
                    result.passed()
                            ? "passed"
                            : result.verdict().word() + " in test " + result.number(),
                    1,
                    Integer::sum);
        }
        System.out.printf("%-36s of %d: %s%n", example, runs.size(), counts);
        for (TestResult result : results) {
            String said = result.reason() + " " + result.detail();
            assertThat(result.verdict())
                    .as("test %s of %s: %s %s", result.number(), example, said, result.output())
                    .isEqualTo(example.verdict());
            assertThat(said).contains(example.reason());
            if (result.passed()) {
                assertThat(result.account()).isEmpty();
            } else {
                assertThat(String.join("\n", result.account()))
                        .containsPattern("It (wrote|fetched|opened) ");
            }
            if (!result.passed()) {
                assertThat(example.failingTest())
                        .as(said)
                        .isIn("any", Integer.toString(result.number()));
            }
        }
    }
}
