package dev.vitrine.ui;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Prints the resident memory of the packaged application during a long run. It needs Linux.
///
/// - `suite LESSONS` compares the pictures of that many small lessons.
/// - `free MINUTES` leaves the window open with the cluster *Shop and kitchen*. It needs a display.
///
/// The environment variable `LAUNCHER` names another launcher than the build's.
public final class MemoryBench {
    private static final int LESSONS_PER_LINE = 25;

    /// The end of free play is compared with this minute.
    private static final int SETTLED_MINUTE = 10;

    private static final String LESSON =
            """
            {
              "title": "Two orders",
              "summary": "The shop sends two orders.",
              "watchFor": "Watch the log.",
              "topology": {
                "brokers": 1,
                "topics": [{ "name": "orders", "partitions": 1, "replicationFactor": 1 }],
                "producers": [{ "name": "shop", "topic": "orders", "values": ["rice", "cake"] }]
              },
              "chapters": [{ "title": "Orders", "steps": [{
                "narrate": "The shop sends two orders.",
                "act": [{ "send": { "producer": "shop", "records": 2 } }],
                "wait": [{ "for": "the answers", "until": "acknowledged(shop) == 2" }],
                "expect": [{ "fact": "The log has two orders.", "now": "logEnd(orders-0) == 2" }],
                "explain": "The broker has stored both orders."
              }] }]
            }
            """;

    private final Path folder;

    private MemoryBench(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 2 || !args[0].matches("suite|free") || !args[1].matches("[1-9]\\d*")) {
            throw new IllegalArgumentException("The arguments are suite LESSONS or free MINUTES.");
        }
        Path folder = Files.createTempDirectory("memory-bench");
        try {
            MemoryBench bench = new MemoryBench(folder);
            if (args[0].equals("suite")) {
                bench.measureSuite(Integer.parseInt(args[1]));
            } else {
                bench.measureFreePlay(Integer.parseInt(args[1]));
            }
        } finally {
            for (ProcessHandle child : ProcessHandle.current().children().toList()) {
                child.destroy();
                child.onExit().join();
            }
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            }
        }
    }

    private void measureSuite(int count) throws IOException, InterruptedException {
        writeSuite(count);
        Process suite = vitrine("play", "lessons", "--compare", "pictures").start();
        System.out.println("lessons " + Usage.HEADING);
        Usage usage = Usage.of(suite, Usage.NONE);
        try (BufferedReader lines = suite.inputReader()) {
            int begun = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                usage = Usage.of(suite, usage);
                if (line.startsWith("[") && ++begun % LESSONS_PER_LINE == 0) {
                    System.out.printf(Locale.ROOT, "%7d %s%n", begun, usage.line());
                }
            }
        }
        awaitSuccess(suite);
        System.out.printf(Locale.ROOT, "%d lessons took at most %d MB.%n", count, usage.peakMb());
    }

    /// Writes copies of one lesson, and of its pictures.
    private void writeSuite(int count) throws IOException, InterruptedException {
        Path lessons = Files.createDirectory(folder.resolve("lessons"));
        for (int i = 1; i <= count; i++) {
            Files.writeString(lessons.resolve(i + ".json"), LESSON);
        }
        awaitSuccess(
                vitrine("play", "lessons/1.json", "--shots", "first")
                        .redirectOutput(Redirect.DISCARD)
                        .start());
        List<Path> pictures;
        try (Stream<Path> files = Files.list(folder.resolve("first"))) {
            pictures = files.toList();
        }
        for (int i = 1; i <= count; i++) {
            Path copies = Files.createDirectories(folder.resolve("pictures/" + i));
            for (Path picture : pictures) {
                Files.copy(picture, copies.resolve(picture.getFileName()));
            }
        }
    }

    private void measureFreePlay(int minutes) throws IOException, InterruptedException {
        // The window opens as the user has left it.
        Path settings = Files.createDirectory(folder.resolve("vitrine"));
        Files.writeString(settings.resolve("window.properties"), "layout=explore\n");
        Process window = vitrine().redirectOutput(Redirect.INHERIT).start();
        System.out.println("minutes " + Usage.HEADING);
        Usage settled = Usage.NONE;
        Usage usage = Usage.NONE;
        for (int minute = 1; minute <= minutes; minute++) {
            if (window.waitFor(1, TimeUnit.MINUTES) || (minute == 1 && !hasOrders())) {
                throw new IllegalStateException("Vitrine has ended, or its shop sends no orders.");
            }
            usage = Usage.of(window, usage);
            System.out.printf(Locale.ROOT, "%7d %s%n", minute, usage.line());
            if (minute == SETTLED_MINUTE) {
                settled = usage;
            }
        }
        if (minutes > SETTLED_MINUTE) {
            System.out.printf(
                    Locale.ROOT,
                    "Since minute %d, resident memory has grown %.2f times, and its peak %.2f.%n",
                    SETTLED_MINUTE,
                    (double) usage.residentMb() / settled.residentMb(),
                    (double) usage.peakMb() / settled.peakMb());
        }
    }

    private boolean hasOrders() throws IOException {
        try (Stream<Path> logs =
                Files.find(
                        folder,
                        Integer.MAX_VALUE,
                        (file, about) ->
                                about.size() > 0
                                        && file.toString().matches(".*/orders-\\d+/\\d+\\.log"))) {
            return logs.findAny().isPresent();
        } catch (UncheckedIOException e) {
            // A broker has just renamed a file, so the cluster runs.
            return true;
        }
    }

    /// The command has settings and temporary files of its own.
    private ProcessBuilder vitrine(String... arguments) {
        String launcher = System.getenv().getOrDefault("LAUNCHER", "target/vitrine/bin/vitrine");
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Path.of(launcher).toAbsolutePath().toString());
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectError(Redirect.INHERIT);
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        builder.environment()
                .merge("VITRINE_OPTS", "-Djava.io.tmpdir=" + folder, (a, b) -> b + " " + a);
        return builder;
    }

    private static void awaitSuccess(Process vitrine) throws InterruptedException {
        if (vitrine.waitFor() != 0) {
            throw new IllegalStateException("Vitrine has ended with " + vitrine.exitValue() + ".");
        }
    }

    private record Usage(long residentMb, long peakMb, long processorS) {
        static final String HEADING = "resident MB  peak MB  processor s";
        static final Usage NONE = new Usage(0, 0, 0);

        /// @param last is the result if the process has ended
        static Usage of(Process process, Usage last) {
            String status;
            try {
                status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
            } catch (IOException ended) {
                return last;
            }
            return process.info()
                    .totalCpuDuration()
                    .filter(_ -> status.contains("VmRSS"))
                    .map(time ->
                            new Usage(mb(status, "VmRSS"), mb(status, "VmHWM"), time.toSeconds()))
                    .orElse(last);
        }

        private static long mb(String status, String name) {
            return Long.parseLong(status.replaceAll("(?s).*" + name + ":\\s*(\\d+).*", "$1"))
                    / 1_024;
        }

        String line() {
            return String.format(Locale.ROOT, "%11d %8d %12d", residentMb, peakMb, processorS);
        }
    }
}
