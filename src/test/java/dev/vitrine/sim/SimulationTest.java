package dev.vitrine.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.vitrine.sim.faults.PlantedBug;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/// Whole clusters under faults: what holds in each of them, and that the invariants would tell if
/// it did not.
final class SimulationTest {
    /// How many seeds are tried to find one that catches a planted bug.
    private static final int SEEDS_TRIED = 400;

    private static final String PLANTED_BUGS = "src/test/resources/planted-bugs.csv";

    /// The seeds that `-Dseeds=write` has found. They are written when the file is no longer read.
    private static final Map<PlantedBug, Long> FOUND = new ConcurrentHashMap<>();

    /// The JVMs of the tests have no optimising compiler, and this work is long enough to need it.
    @Test
    @Tag("slow")
    void clustersUnderFaultsKeepTheirPromises() throws Exception {
        Process seeds = java(ManySeeds.class.getName()).redirectErrorStream(true).start();
        try (InputStream told = seeds.getInputStream()) {
            String output = new String(told.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(seeds.waitFor()).as(output).isZero();
        } finally {
            seeds.destroy();
        }
    }

    /// A sample for the short test run.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void clusterUnderFaultsKeepsItsPromises(long seed) {
        assertThat(Simulation.run(seed).totals().acknowledged()).isPositive();
    }

    @Test
    void theSameSeedMakesTheSameRun() {
        assertThat(Simulation.run(7)).isEqualTo(Simulation.run(7));
        assertThat(Simulation.run(8).hash()).isNotEqualTo(Simulation.run(7).hash());
    }

    /// Each of these seeds once ended with a violation that the first two hundred do not show.
    ///
    /// - 228: a client reads a marker that compaction has removed.
    /// - 279: a group's coordinator loads a log that another replica has compacted.
    /// - 292: a broker becomes the coordinator of several partitions at once.
    /// - 554: a follower copies a log whose first records were compacted.
    /// - 2751: a pipeline asks a coordinator that was replaced and does not know it.
    /// - 3037: only the marker of a producer is left in a log.
    /// - 7000637: a producer reaches a leader that was replaced and does not know it.
    /// - 9102889, 9103798: a node fails while it deletes old records.
    /// - 9502343: topics are created while the first join of a group is written.
    /// - 9504240: a follower truncates its log, and no record follows.
    @ParameterizedTest
    @ValueSource(
            longs = {228, 279, 292, 554, 2751, 3037, 7000637, 9102889, 9103798, 9502343, 9504240})
    @Tag("slow")
    void aSeedThatFailedOncePasses(long seed) {
        assertThat(Simulation.run(seed).totals().acknowledged()).isPositive();
    }

    /// There an enum has another hash, and `Set.of` another order. The seed is one in which nearly
    /// everything happens.
    @Test
    @Tag("slow")
    void theSameSeedMakesTheSameRunInAnotherJvm() throws Exception {
        Process there =
                java("-XX:TieredStopAtLevel=1", "dev.vitrine.Main", "simulate", "--seeds", "49..49")
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        ByteArrayOutputStream here = new ByteArrayOutputStream();
        SimulateCommand.simulate(49, 49, new PrintStream(here, true, StandardCharsets.UTF_8));
        try (InputStream told = there.getInputStream()) {
            assertThat(new String(told.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("hash=")
                    .isEqualTo(here.toString(StandardCharsets.UTF_8));
        }
    }

    /// A new fault or a change to the engine changes what each seed does. `-Dseeds=write` replaces
    /// the seeds that no longer catch their bug.
    @ParameterizedTest
    @CsvFileSource(files = PLANTED_BUGS, delimiter = '|')
    @Tag("slow")
    void aPlantedBugIsCaughtByItsInvariant(PlantedBug bug, String seeds, String invariant) {
        String[] ends = seeds.split("\\.\\.");
        if (LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[1]))
                .anyMatch(seed -> catches(seed, bug, invariant))) {
            return;
        }
        if (!"write".equals(System.getProperty("seeds"))) {
            fail("Seeds %s no longer catch %s. -Dseeds=write looks for another seed.", seeds, bug);
        }
        OptionalLong other =
                LongStream.rangeClosed(1, SEEDS_TRIED)
                        .filter(seed -> catches(seed, bug, invariant))
                        .findFirst();
        assertThat(other).as("a seed up to %d that catches %s", SEEDS_TRIED, bug).isPresent();
        FOUND.put(bug, other.getAsLong());
    }

    @AfterAll
    static void writeSeeds() throws IOException {
        for (Map.Entry<PlantedBug, Long> found : FOUND.entrySet()) {
            writeSeed(found.getKey(), found.getValue());
        }
    }

    private static void writeSeed(PlantedBug bug, long seed) throws IOException {
        Path file = Path.of(PLANTED_BUGS);
        String row = "(?m)^" + bug + " *\\| *[\\d.]+";
        Files.writeString(
                file, Files.readString(file).replaceFirst(row, bug + " | " + seed + ".." + seed));
    }

    private static boolean catches(long seed, PlantedBug bug, String invariant) {
        try {
            Simulation.run(seed, bug, null);
            return false;
        } catch (Simulation.Failure e) {
            assertThat(e)
                    .hasMessageContaining("seed " + seed + ", ")
                    .hasMessageContaining("event ")
                    .hasMessageContaining("faults before: ")
                    .hasMessageContaining("bin/vitrine simulate --seeds " + seed + ".." + seed);
            return e.invariant().equals(invariant);
        }
    }

    /// Another JVM with the classes of the tests.
    private static ProcessBuilder java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of(
                        "-ea",
                        "-XX:+UseParallelGC",
                        "-Xmx1g",
                        "-Xmn256m",
                        // With less inlining, the optimising compiler costs less than it saves.
                        "-XX:MaxInlineLevel=6",
                        "-XX:FreqInlineSize=70",
                        "-XX:InlineSmallCode=600",
                        "-Dstdout.encoding=UTF-8",
                        "-Dorg.slf4j.simpleLogger.log.dev.vitrine=off"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }
}
