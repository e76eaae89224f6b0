package dev.vitrine.classroom.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Programs that are no solution at all get a clear verdict, and leave no process.
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the programs are lines for sh")
@Tag(Sweep.ONLY_WHOLE)
final class HopelessProgramsTest {
    private static final Lesson EXERCISE =
            LessonReader.read(
                    "echo.json",
                    """
                    { "title": "Echo", "summary": "It sends its input.",
                      "topology": { "brokers": 1, "topics": [{ "name": "orders" }] },
                      "exercise": { "task": ["Send each line."], "writes": "orders", "tests": [
                        { "title": "Its input ends", "steps": [{
                          "act": [{ "program": "start" }, { "feed": ["Ann"] }, { "program": "closeInput" }],
                          "wait": [{ "until": "ended()" }],
                          "expect": [{ "fact": "It is there.", "now": "missing(orders) == 0" }] }] },
                        { "title": "Its input stays open", "steps": [{
                          "act": [{ "program": "start" }, { "feed": ["Ann"] }],
                          "wait": [{ "for": "a record", "until": "finished(orders)" }],
                          "expect": [{ "fact": "It is there.", "now": "missing(orders) == 0" }] }] }] } }
                    """);

    private static final long WAIT_SECONDS_MAX = 60;

    private final BlockingQueue<String> printed = new LinkedBlockingQueue<>();

    private final TestListener listener =
            new TestListener() {
                @Override
                public void onProgram(ProgramEvent event) {
                    if (event instanceof ProgramEvent.Printed(String line)) {
                        printed.add(line);
                    }
                }
            };

    private ExerciseRun runOf(String... words) {
        return new ExerciseRun(
                EXERCISE,
                new ProgramCommand(List.of(words), Path.of("")),
                config -> config,
                listener);
    }

    @Test
    void unknownCommandEndsAllTests() throws InterruptedException {
        List<TestResult> results = runOf("no-such-command").runAll();

        assertThat(results)
                .extracting(TestResult::verdict)
                .containsExactly(Verdict.NOT_STARTED, Verdict.NOT_RUN);
        assertThat(results.getFirst().reason()).contains("no-such-command was not found");
    }

    @Test
    void crashHasItsExitCodeAndItsLastWords() throws InterruptedException {
        TestResult result = runOf("sh", "-c", "read order; echo \"no $order\" >&2; exit 3").run(1);

        assertThat(result.reason()).isEqualTo("Your program crashed with exit code 3.");
        assertThat(result.output())
                .endsWith(new ProgramEvent.Printed("no Ann"), new ProgramEvent.Ended(3));
    }

    @Test
    void programMayEndOnlyAfterItsInput() throws InterruptedException {
        List<TestResult> results = runOf("true").runAll();

        assertThat(results)
                .extracting(TestResult::verdict)
                .containsExactly(Verdict.WRONG, Verdict.ENDED_EARLY);
        assertThat(results)
                .allSatisfy(each -> assertThat(each.detail()).startsWith("It never connected"));
    }

    @Test
    void endlessOutputIsStopped() throws InterruptedException {
        assertThat(runOf("yes", "order ".repeat(100)).run(1).verdict()).isEqualTo(Verdict.FLOODED);
    }

    @Test
    void programThatNeverConnectsIsToldTheAddress() throws InterruptedException {
        ExerciseRun run = runOf("sleep", "600");
        run.setPatienceMs(200);

        TestResult result = run.run(1);

        assertThat(result.verdict()).isEqualTo(Verdict.NEVER_CONNECTED);
        assertThat(result.detail()).contains("KAFKA_BOOTSTRAP_SERVERS");
    }

    @Test
    void cancelledTestLeavesNoChild() throws Exception {
        assertCancelKills("sleep 600 & echo $!; wait");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows the variables of a process")
    void cancelledTestLeavesNoOrphan() throws Exception {
        assertCancelKills("echo $(sleep 600 >/dev/null 2>&1 & echo $!); sleep 600");
    }

    /// @param script prints the id of a process
    private void assertCancelKills(String script) throws Exception {
        ExerciseRun run = runOf("sh", "-c", script);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<List<TestResult>> results = thread.submit(run::runAll);
            long pid =
                    Long.parseLong(
                            Objects.requireNonNull(
                                    printed.poll(WAIT_SECONDS_MAX, TimeUnit.SECONDS)));
            ProcessHandle child = ProcessHandle.of(pid).orElseThrow();

            run.cancel();

            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(results::get)
                    .withCauseInstanceOf(InterruptedException.class);
            // A process that has ended and is not collected yet has no command.
            assertThat(child.info().command()).isEmpty();
        }
    }
}
