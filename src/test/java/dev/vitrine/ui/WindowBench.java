package dev.vitrine.ui;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.IntBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures the packaged application from outside: how soon it starts, and how much processor time
/// and memory it takes. It needs Linux with Xvfb, openbox and xdotool.
///
/// The environment variable `LAUNCHERS` names the launchers, with commas; they take turns. `ROUNDS`
/// is the number of starts. `WATCH_S` is how long the first round watches each situation.
public final class WindowBench {
    private static final int WIDTH = 1366;
    private static final int HEIGHT = 768;
    private static final int WAIT_S_MAX = 90;
    private static final int POLL_MS = 20;

    /// An empty window has fewer colours in its middle than a window with text.
    private static final int COLOURS_MIN = 12;

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();
    private final Path folder;
    private final Process server;
    private final String display;
    private final IntBuffer screen;

    private WindowBench(Path folder, Process server) throws IOException {
        this.server = server;
        this.folder = folder;
        this.display = ":" + server.inputReader().readLine();
        try (FileChannel file = FileChannel.open(folder.resolve("Xvfb_screen0"))) {
            long bytes = 4L * WIDTH * HEIGHT;
            screen =
                    file.map(FileChannel.MapMode.READ_ONLY, file.size() - bytes, bytes)
                            .asIntBuffer();
        }
    }

    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("window-bench");
        Process server =
                new ProcessBuilder(
                                "Xvfb",
                                "-displayfd",
                                "1",
                                "-noreset",
                                "-nolisten",
                                "tcp",
                                "-fbdir",
                                folder.toString(),
                                "-screen",
                                "0",
                                WIDTH + "x" + HEIGHT + "x24")
                        .start();
        try {
            new WindowBench(folder, server).measureAll();
        } finally {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            server.waitFor();
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            }
        }
    }

    private static String option(String name, String otherwise) {
        return System.getenv().getOrDefault(name, otherwise);
    }

    private void measureAll() throws Exception {
        onDisplay("openbox").start();
        int watchS = Integer.parseInt(option("WATCH_S", "20"));
        for (int round = 0; round < Integer.parseInt(option("ROUNDS", "5")); round++) {
            for (String launcher : option("LAUNCHERS", "target/vitrine/bin/vitrine").split(",")) {
                measureWelcome(launcher, round == 0 ? watchS : 0);
                if (round == 0 && watchS > 0) {
                    measureLesson(launcher, watchS);
                }
            }
        }
        System.out.println("minimum  median maximum");
        figures.forEach((name, values) -> {
            values.sort(null);
            System.out.printf(
                    Locale.ROOT,
                    "%7.1f %7.1f %7.1f  %s%n",
                    values.getFirst(),
                    values.get(values.size() / 2),
                    values.getLast(),
                    name);
        });
    }

    private void measureWelcome(String launcher, int watchS) throws Exception {
        Path home = Files.createTempDirectory(folder, "user");
        long begun = System.nanoTime();
        Process window = start(home, launcher);
        await(window, this::showsText);
        note(launcher, "s to the window", secondsSince(begun));
        await(window, () -> hasOrder(home));
        note(launcher, "s to the first order", secondsSince(begun));
        if (watchS > 0) {
            note(launcher, "% of a core on the welcome", processorShare(window, watchS));
            note(launcher, "MB on the welcome", residentMb(window));
            onDisplay("xdotool", "search", "--name", "^Vitrine$", "windowminimize", "%@")
                    .start()
                    .waitFor();
            await(window, () -> !showsText());
            note(launcher, "% of a core while hidden", processorShare(window, watchS));
        }
        end(window);
    }

    private void measureLesson(String launcher, int watchS) throws Exception {
        Process window =
                start(
                        Files.createTempDirectory(folder, "user"),
                        launcher,
                        "play",
                        "kill-the-leader");
        await(window, this::showsText);
        note(launcher, "% of a core while a lesson waits", processorShare(window, watchS));
        end(window);
    }

    /// Starts with new settings, and with the cache of the person who measures.
    private Process start(Path home, String... command) throws IOException {
        ProcessBuilder builder = onDisplay(command).inheritIO();
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment()
                .put("VITRINE_OPTS", "-Djava.io.tmpdir=" + home + " " + option("VITRINE_OPTS", ""));
        return builder.start();
    }

    private ProcessBuilder onDisplay(String... command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("DISPLAY", display);
        return builder;
    }

    private void end(Process window) throws Exception {
        window.destroy();
        window.waitFor();
        await(server, () -> !showsText());
    }

    private boolean showsText() {
        return IntStream.iterate(
                                WIDTH * HEIGHT / 8,
                                at -> at < WIDTH * HEIGHT * 7 / 8,
                                at -> at + 97)
                        .map(screen::get)
                        .distinct()
                        .count()
                >= COLOURS_MIN;
    }

    private static boolean hasOrder(Path home) throws IOException {
        try (Stream<Path> logs =
                Files.find(
                        home,
                        5,
                        (file, about) ->
                                about.size() > 0
                                        && file.toString().matches(".*/orders-\\d+/\\d+\\.log"))) {
            return logs.findAny().isPresent();
        } catch (UncheckedIOException e) {
            // A broker has just renamed a file.
            return false;
        }
    }

    private static void await(Process window, Callable<Boolean> condition) throws Exception {
        long begun = System.nanoTime();
        while (!condition.call()) {
            if (window.waitFor(POLL_MS, TimeUnit.MILLISECONDS)
                    || secondsSince(begun) > WAIT_S_MAX) {
                throw new IllegalStateException("Vitrine has ended, or does not go on.");
            }
        }
    }

    /// Lets the situation settle for as long as it then measures.
    private static double processorShare(Process window, int seconds) throws InterruptedException {
        window.waitFor(seconds, TimeUnit.SECONDS);
        long beforeMs = window.info().totalCpuDuration().orElseThrow().toMillis();
        window.waitFor(seconds, TimeUnit.SECONDS);
        return (window.info().totalCpuDuration().orElseThrow().toMillis() - beforeMs)
                / 10.0
                / seconds;
    }

    private static double residentMb(Process window) throws IOException {
        String status = Files.readString(Path.of("/proc/" + window.pid() + "/status"));
        return Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1")) / 1024.0;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void note(String launcher, String name, double value) {
        figures.computeIfAbsent(name + ", " + launcher, _ -> new ArrayList<>()).add(value);
    }
}
