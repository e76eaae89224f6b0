package dev.vitrine.cluster.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.vitrine.Generated;
import dev.vitrine.SealedRecords;
import dev.vitrine.Sweep;
import dev.vitrine.cluster.sim.checks.CoverageCounts;
import dev.vitrine.cluster.sim.faults.PlantedBug;
import dev.vitrine.cluster.sim.world.ShareOptions;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.model.fault.Fault;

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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/// Whole clusters under faults: what holds in each of them, and that the invariants would tell if
/// it did not.
final class SimulationTest {
    private static final int SEEDS = 200;
    private static final int SHARE_SEEDS = 30;

    /// How many seeds are tried to find one that catches a planted bug.
    private static final int SEEDS_TRIED = 400;

    private static final String PLANTED_BUGS = "src/test/resources/planted-bugs.csv";

    /// The seeds that `-Dwrite` has found. They are written when the file is no longer read.
    private static final Map<PlantedBug, Long> FOUND = new ConcurrentHashMap<>();

    @Test
    @Tag("slow")
    @Tag("computes")
    @Tag(Sweep.ONLY_WHOLE)
    void clustersUnderFaultsKeepTheirPromises() throws Exception {
        CoverageCounts.Totals totals = CoverageCounts.Totals.NONE;
        Set<String> faults = new TreeSet<>();
        for (Simulation.Result result : runAll(LongStream.rangeClosed(1, SEEDS).boxed().toList())) {
            totals = totals.plus(result.totals());
            faults.addAll(result.faults().keySet());
        }
        // What did not happen was not tested.
        assertThat(faults)
                .as("kinds of faults")
                .containsExactlyInAnyOrderElementsOf(
                        SealedRecords.of(Fault.class).stream().map(Class::getSimpleName).toList());
        assertThat(totals.starts()).as("starts").isGreaterThan(1_000);
        assertThat(totals.powerLosses()).as("power losses").isGreaterThan(50);
        assertThat(totals.quorumElections()).as("quorum elections").isGreaterThan(250);
        assertThat(totals.partitionElections()).as("elections").isGreaterThan(1_000);
        assertThat(totals.truncations()).as("truncations").isGreaterThan(100);
        assertThat(totals.isrShrinks()).as("shrunk").isGreaterThan(1_500);
        assertThat(totals.isrExpansions()).as("grown").isGreaterThan(1_500);
        assertThat(totals.rebalances()).as("rebalances").isGreaterThan(500);
        assertThat(totals.steps()).as("consumers' steps").isGreaterThan(400);
        assertThat(totals.moves()).as("moves").isGreaterThan(100);
        assertThat(totals.compactions()).as("compactions").isGreaterThan(2_000);
        assertThat(totals.deletions()).as("deletions").isGreaterThan(3_000);
        assertThat(totals.acknowledged()).as("acknowledged").isGreaterThan(75_000);
        assertThat(totals.reads()).as("reads").isGreaterThan(200_000);
        assertThat(totals.transactionsCommitted()).as("committed").isGreaterThan(2_000);
        assertThat(totals.transactionsAborted()).as("aborted").isGreaterThan(500);
        assertThat(totals.sessionsFenced()).as("fenced").isGreaterThan(300);
    }

    @Test
    @Tag("slow")
    @Tag("computes")
    @Tag(Sweep.ONLY_WHOLE)
    void shareGroupsUnderFaultsKeepTheirPromises() throws Exception {
        long first = ShareOptions.FIRST_SEED;
        assertThat(runAll(LongStream.range(first, first + SHARE_SEEDS).boxed().toList()))
                .flatMap(result -> result.shared().keySet())
                .containsOnly(ShareChange.values());
    }

    /// A sample for the short test run.
    @ParameterizedTest
    @ValueSource(longs = {1, ShareOptions.FIRST_SEED})
    void clusterUnderFaultsKeepsItsPromises(long seed) {
        assertThat(Simulation.run(seed).totals().acknowledged()).isPositive();
    }

    @Test
    @Tag("slow")
    void theSameSeedMakesTheSameRun() {
        Simulation.Result first = Simulation.run(7);
        assertThat(Simulation.run(7)).isEqualTo(first);
        assertThat(Simulation.run(8).hash()).isNotEqualTo(first.hash());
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
    /// - 10000174: pruned records of the share state return after a crash.
    /// - 10000457: a damaged copy is the last known leader, while another one is eligible.
    /// - 10003055: a follower gets a marker that compaction has emptied.
    /// - 10003466: the only intact replica would be fenced while a new controller takes over.
    @ParameterizedTest
    @ValueSource(
            longs = {
                228, 279, 292, 554, 2751, 3037, 7000637, 9102889, 9103798, 9502343, 9504240,
                10000174, 10000457, 10003055, 10003466
            })
    @Tag("slow")
    @Tag("computes")
    void aSeedThatFailedOncePasses(long seed) {
        assertThat(Simulation.run(seed).totals().acknowledged()).isPositive();
    }

    /// There an enum has another hash, and `Set.of` another order. The seed is one in which nearly
    /// everything happens.
    @Test
    @Tag("slow")
    @Tag("computes")
    @Tag(Sweep.ONLY_WHOLE)
    void theSameSeedMakesTheSameRunInAnotherJvm() throws Exception {
        Process there =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Dstdout.encoding=UTF-8",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "dev.vitrine.Main",
                                "simulate",
                                "--seeds",
                                "49..49")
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

    /// A new fault or a change to the engine changes what each seed does. `-Dwrite` replaces the
    /// seeds that no longer catch their bug.
    @ParameterizedTest
    @CsvFileSource(files = PLANTED_BUGS, delimiter = '|')
    @Tag("slow")
    @Tag("computes")
    @Tag(Generated.WRITES)
    void aPlantedBugIsCaughtByItsInvariant(PlantedBug bug, String seeds, String invariant) {
        String[] ends = seeds.split("\\.\\.");
        if (LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[1]))
                .anyMatch(seed -> catches(seed, bug, invariant))) {
            return;
        }
        if (!Generated.isWriting()) {
            fail("Seeds %s no longer catch %s. -Dwrite looks for another seed.", seeds, bug);
        }
        long first =
                Long.parseLong(ends[0]) < ShareOptions.FIRST_SEED ? 1 : ShareOptions.FIRST_SEED;
        OptionalLong other =
                LongStream.range(first, first + SEEDS_TRIED)
                        .filter(seed -> catches(seed, bug, invariant))
                        .findFirst();
        assertThat(other).as("one of %d seeds that catches %s", SEEDS_TRIED, bug).isPresent();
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

    private static List<Simulation.Result> runAll(List<Long> seeds) throws Exception {
        List<Callable<Simulation.Result>> runs = new ArrayList<>();
        seeds.forEach(seed -> runs.add(() -> Simulation.run(seed)));
        List<Simulation.Result> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<Simulation.Result> run : threads.invokeAll(runs)) {
                results.add(run.get());
            }
        }
        return results;
    }
}
