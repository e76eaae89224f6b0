package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.LongBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Lets a [RandomUser] use the window. `-Dseeds=1..20 -Dinputs=2500` makes a long run. The threads
/// are real, so a seed repeats its choices only as long as the window shows the same.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class RandomUserTest {
    private static final int ROUNDS = 5;

    /// Less growth in a round comes from caches, such as the pictures of the course.
    private static final long HEAP_STEP_MB = 2;

    private static final int STEPS_SHOWN = 40;

    @TempDir Path home;

    static LongStream seeds() {
        String[] range = System.getProperty("seeds", "1..1").split("\\.\\.");
        return LongStream.rangeClosed(
                Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }

    /// On a busy machine the inputs take longer than the usual limit. Each wait has its own limit.
    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nothingFailsOrGrows(long seed) throws IOException {
        int inputs = Integer.getInteger("inputs", 2_000);
        List<Long> heap = new ArrayList<>();
        List<Long> threads = new ArrayList<>();
        try (RandomUser user = new RandomUser(seed, home.resolve("seed-" + seed))) {
            try {
                // Caches fill in the first rounds. A leak goes on growing.
                for (int round = 1;
                        round <= ROUNDS
                                || (round <= 2 * ROUNDS && growsEachRound(heap, HEAP_STEP_MB));
                        round++) {
                    while (user.inputs() < (long) inputs * round / ROUNDS) {
                        user.visit();
                        assertThat(ProcessHandle.current().children())
                                .as("started programs")
                                .isEmpty();
                    }
                    user.leaveDuringEpisode();
                    user.visitQuestion();
                    user.rest();
                    Await.until("the end of all clusters", RandomUserTest::isNoClusterRunning);
                    clearSoftReferences();
                    heap.add(Footprint.liveHeapBytes() >> 20);
                    threads.add((long) ManagementFactory.getThreadMXBean().getThreadCount());
                }
                assertThat(growsEachRound(heap, HEAP_STEP_MB))
                        .as("the heap grows: %s MB", heap)
                        .isFalse();
                assertThat(growsEachRound(threads, 1))
                        .as("the threads grow: %s", threads)
                        .isFalse();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(report(seed, user.steps()), e);
            } finally {
                System.out.printf(
                        "seed %d: %d inputs; heap %s MB; threads %s%n",
                        seed, user.inputs(), heap, threads);
            }
        }
    }

    /// JavaFX's renderer keeps an image of each size that it has used, often more than 100 MB. That
    /// is no leak: Java frees such soft references before it runs out of memory.
    private static void clearSoftReferences() {
        int moreThanTheHeap =
                (int)
                        Math.min(
                                Runtime.getRuntime().maxMemory() / Long.BYTES,
                                Integer.MAX_VALUE - 8);
        assertThatThrownBy(() -> LongBuffer.allocate(moreThanTheHeap))
                .isInstanceOf(OutOfMemoryError.class);
    }

    private static boolean isNoClusterRunning() {
        return Thread.getAllStackTraces().keySet().stream()
                .noneMatch(each -> each.getName().startsWith("node-"));
    }

    private static boolean growsEachRound(List<Long> values, long step) {
        return IntStream.range(1, values.size())
                .allMatch(i -> values.get(i) - values.get(i - 1) >= step);
    }

    private static String report(long seed, List<String> steps) throws IOException {
        String evidence = Evidence.save("random user " + seed);
        Path all = Files.write(Path.of("target/failures/random-user-" + seed + ".txt"), steps);
        return "-Dseeds=%d failed after %d inputs; %s. All inputs are in %s. The last ones:%n  %s"
                .formatted(
                        seed,
                        steps.size(),
                        evidence,
                        all,
                        String.join(
                                "\n  ",
                                steps.subList(
                                        Math.max(0, steps.size() - STEPS_SHOWN), steps.size())));
    }
}
