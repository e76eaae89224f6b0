package dev.vitrine.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.SealedRecords;
import dev.vitrine.fault.Fault;
import dev.vitrine.sim.checks.CoverageCounts;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/// The first seeds keep all invariants, and together they cover each fault. [SimulationTest] runs
/// this program.
final class ManySeeds {
    private static final int SEEDS = 200;

    private ManySeeds() {}

    static void main() throws Exception {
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
