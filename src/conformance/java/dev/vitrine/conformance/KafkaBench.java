package dev.vitrine.conformance;

import dev.vitrine.conformance.BenchFigures.Figure;

import org.apache.kafka.clients.admin.Admin;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Gives `vitrine serve` and a real Kafka the same work in turns, and prints the ratios. Not a
/// test, because the numbers depend on the machine. `src/docs/PERFORMANCE.md` has the command.
@Command(name = "KafkaBench", showDefaultValues = true, sortOptions = false)
final class KafkaBench implements Callable<Integer> {
    private static final String KAFKA = "kafka";

    /// Kafka then removes a deleted topic at once, as Vitrine does. Otherwise the system would
    /// write it to the disk during later rounds.
    private static final Map<String, String> KAFKA_SETTINGS =
            Map.of("log.segment.delete.delay.ms", "200", "log.initial.task.delay.ms", "200");

    private static final int WARM_UP_ROUNDS = 3;
    private static final int WARM_UP_RECORDS_MAX = 100_000;
    private static final int LOOK_MS = 20;
    private static final int START_LOOKS_MAX = 3_000;

    /// A round begins when the previous cluster has used less than this share of a core for
    /// [#QUIET_MS]. So it does not pay for that cluster's compiler.
    private static final double QUIET_SHARE = 0.3;

    private static final int QUIET_MS = 200;
    private static final int QUIET_LOOKS_MAX = 15;

    @Option(names = "--vitrine", description = "The launcher to measure.")
    private String vitrine = "target/vitrine/bin/vitrine";

    @Option(names = "--against", split = ",", description = "kafka, or launchers of other builds.")
    private List<String> opponents = List.of(KAFKA);

    @Option(names = "--starts", description = "How often each cluster starts.")
    private int starts = 3;

    @Option(names = "--rounds", description = "Rounds after each start.")
    private int rounds = 4;

    @Option(names = "--records", description = "Records at full speed in a round.")
    private int records = 300_000;

    @Option(names = "--singles", description = "Records at 1000 a second in a round.")
    private int singles = 3_000;

    private record Contestant(String name, BenchFigures figures) {}

    private record Running(Contestant contestant, Servers servers) {}

    private final List<Running> running = new ArrayList<>();

    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        System.exit(new CommandLine(new KafkaBench()).execute(args));
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        if (starts < 1 || rounds < 1 || records < 1 || singles < 1) {
            throw new ParameterException(new CommandLine(this), "Each number must be at least 1.");
        }
        List<Contestant> all =
                Stream.concat(Stream.of(vitrine), opponents.stream())
                        .map(name -> new Contestant(name, new BenchFigures()))
                        .toList();
        try {
            warmUpClients();
            for (int i = 1; i <= starts; i++) {
                for (Contestant each : shuffled(all)) {
                    start(each);
                }
                for (int round = 1; round <= rounds; round++) {
                    runRound(round);
                }
                stopAll();
            }
            print(all);
        } finally {
            stopAll();
        }
        return 0;
    }

    private void runRound(int round) throws ExecutionException, InterruptedException, IOException {
        for (Running each : shuffled(running)) {
            Contestant contestant = each.contestant;
            new BenchRound(each.servers, contestant.figures).run(records, singles);
            System.err.println(
                    contestant.figures.latest() + "  round " + round + ", " + contestant.name);
            awaitQuiet(each.servers);
        }
    }

    /// In a fixed order, regular work such as the client's garbage collection could always fall
    /// into the turn of the same cluster.
    private static <T> List<T> shuffled(List<T> all) {
        List<T> order = new ArrayList<>(all);
        Collections.shuffle(order);
        return order;
    }

    /// On a cluster of its own, so that the measured ones all begin cold.
    private void warmUpClients() throws ExecutionException, InterruptedException, IOException {
        try (Servers servers = launch(vitrine)) {
            for (int i = 0; i < WARM_UP_ROUNDS; i++) {
                new BenchRound(servers, new BenchFigures())
                        .run(Math.min(records, WARM_UP_RECORDS_MAX), singles);
            }
        }
    }

    private static Servers launch(String name) throws IOException {
        return name.equals(KAFKA)
                ? RealKafka.start(BenchRound.BROKERS, KAFKA_SETTINGS, KafkaJvm.PRODUCTION)
                : Serve.start(
                        List.of(name),
                        BenchRound.BROKERS,
                        List.of("rack1", "rack2", "rack3"),
                        Map.of());
    }

    /// A start ends when a client sees all brokers.
    private void start(Contestant contestant)
            throws ExecutionException, InterruptedException, IOException {
        Servers servers = launch(contestant.name);
        running.add(new Running(contestant, servers));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers.bootstrap()))) {
            for (int i = 0;
                    admin.describeCluster().nodes().get().size() < BenchRound.BROKERS;
                    i++) {
                if (i == START_LOOKS_MAX) {
                    throw new IllegalStateException(
                            "a broker of " + contestant.name + " is missing");
                }
                Thread.sleep(LOOK_MS);
            }
            contestant.figures.add(
                    Figure.START, (System.nanoTime() - servers.launchedNanos()) / 1e9);
        }
        contestant.figures.add(Figure.START_MEMORY, servers.megabytes());
        System.err.println(contestant.figures.latest() + "  start, " + contestant.name);
        awaitQuiet(servers);
    }

    private static void awaitQuiet(Servers servers) throws InterruptedException {
        for (int i = 0; i < QUIET_LOOKS_MAX; i++) {
            double before = servers.processorSeconds();
            Thread.sleep(QUIET_MS);
            if (servers.processorSeconds() - before < QUIET_SHARE * QUIET_MS / 1e3) {
                return;
            }
        }
    }

    private void stopAll() throws IOException {
        while (!running.isEmpty()) {
            running.removeLast().servers.close();
        }
    }

    private void print(List<Contestant> all) {
        for (Contestant each : all) {
            System.out.printf("%n%s%n", each.name);
            each.figures.print();
        }
        for (Contestant other : all.subList(1, all.size())) {
            System.out.printf("%n%s divided by %s%n", vitrine, other.name);
            all.getFirst().figures.printRatios(other.figures, starts);
        }
    }
}
