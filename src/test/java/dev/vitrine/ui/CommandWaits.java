package dev.vitrine.ui;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The commands of [WaitBench]. The environment variable `LAUNCHERS` names the launchers, with
/// commas; they take turns. `LESSONS` names the files of lessons; a number stands for a lesson of
/// that many steps. `ROUNDS` is the number of runs.
final class CommandWaits {
    /// `IN` stands for a lesson, and `OUT` for a new folder.
    private static final List<String> COMMANDS =
            List.of(
                    "validate IN",
                    "play IN --check",
                    "play IN --shots OUT/pictures",
                    "play IN --compare OUT/pictures",
                    "export IN --html OUT/page.html",
                    "export IN --picture OUT/film.gif",
                    "handout IN --output OUT/handout.html");

    private static final String LESSON =
            """
            { "title": "Orders", "summary": "A shop sends orders, and a cook reads them.",
              "topology": { "brokers": 3,
                "topics": [{ "name": "orders", "partitions": 1, "replicationFactor": 3 }],
                "producers": [{ "name": "shop", "topic": "orders" }],
                "consumers": [{ "name": "cook", "group": "kitchen", "topics": ["orders"] }] },
              "chapters": [{ "title": "Orders", "steps": [%s] }] }
            """;

    private static final String STEP =
            """
            { "narrate": "[The shop](shop) sends order %1$d.",
              "act": [{ "send": { "producer": "shop" } }],
              "expect": [{ "fact": "It is stored.", "eventually": "acknowledged(shop) == %1$d" }] }
            """;

    private CommandWaits() {}

    static void measure() throws IOException, InterruptedException {
        List<String> launchers = setting("LAUNCHERS", "target/vitrine/bin/vitrine");
        int rounds = Integer.parseInt(setting("ROUNDS", "3").getFirst());
        for (String named : setting("LESSONS", "scenarios/kill-the-leader.json,3,30")) {
            String lesson = named.matches("\\d+") ? ofSteps(Integer.parseInt(named)) : named;
            List<Path> folders = new ArrayList<>();
            for (int i = 0; i < launchers.size(); i++) {
                folders.add(Files.createTempDirectory(Path.of("target"), "waits"));
            }
            System.out.printf("%n%s, median seconds for each launcher%n", lesson);
            for (String command : setting("COMMANDS", String.join(",", COMMANDS))) {
                List<List<Double>> seconds = new ArrayList<>();
                launchers.forEach(_ -> seconds.add(new ArrayList<>()));
                for (int turn = 0; turn < rounds * launchers.size(); turn++) {
                    int i = turn % launchers.size();
                    seconds.get(i).add(run(launchers.get(i), command, lesson, folders.get(i)));
                }
                System.out.printf("%-40s", command);
                for (List<Double> each : seconds) {
                    each.sort(null);
                    System.out.printf(Locale.ROOT, " %6.1f", each.get(rounds / 2));
                }
                System.out.println();
            }
        }
    }

    /// Writes a lesson in which each step sends an order.
    ///
    /// @return its file
    private static String ofSteps(int count) throws IOException {
        String steps =
                IntStream.rangeClosed(1, count)
                        .mapToObj(STEP::formatted)
                        .collect(Collectors.joining(","));
        Path file = Path.of("target", count + "-steps.json");
        return Files.writeString(file, LESSON.formatted(steps)).toString();
    }

    /// @return not a number if the command fails
    private static double run(String launcher, String command, String lesson, Path folder)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(launcher));
        Stream.of(command.split(" ", -1))
                .map(word -> word.equals("IN") ? lesson : word.replace("OUT", folder.toString()))
                .forEach(words::add);
        long began = System.nanoTime();
        Process process =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("output.txt").toFile())
                        .start();
        return process.waitFor() == 0 ? (System.nanoTime() - began) / 1e9 : Double.NaN;
    }

    private static List<String> setting(String name, String otherwise) {
        return List.of(System.getenv().getOrDefault(name, otherwise).split(",", -1));
    }
}
