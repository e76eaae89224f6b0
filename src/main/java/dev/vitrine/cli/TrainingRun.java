package dev.vitrine.cli;

import dev.vitrine.cluster.live.JarUrls;
import dev.vitrine.cluster.live.files.TemporaryFolders;
import dev.vitrine.cluster.tools.OwnJava;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.ui.WindowLauncher;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.course.StartOptions;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Uses the window without a display and plays a lesson, so that the JVM learns which classes the
/// start, the first clicks and the commands need (JEP 483). It has settings and ports of its own,
/// and `vitrine kafka` does not find its cluster.
final class TrainingRun {
    /// How long the first screen runs: its cluster starts, and orders move.
    private static final long FIRST_SCREEN_MS = 8_000;

    private static final long CLICK_MS = 600;
    private static final List<Command> CLICKS =
            List.of(
                    Command.GLOSSARY,
                    Command.DISMISS,
                    Command.LESSONS,
                    Command.EXPLORE_FREELY,
                    Command.ADD_TOPIC,
                    Command.DISMISS,
                    Command.NEXT_BROKER,
                    Command.INSPECTOR,
                    Command.NEXT_TAB,
                    Command.NEXT_TAB,
                    Command.NEXT_TAB,
                    Command.NEXT_TAB,
                    Command.EARLIER);
    private static final String LESSON = "first-record";
    private static final long STEP_MINUTES_MAX = 5;

    private TrainingRun() {}

    static void main() {
        JarUrls.install();
        // Every start checks the display. Here only its classes matter.
        var _ = Display.missing();
        System.setProperty("glass.platform", "Headless");
        System.setProperty("prism.order", "sw");
        System.setProperty("javafx.animation.pulse", "4");
        WindowLauncher.setOnShown(() -> Thread.ofPlatform().start(TrainingRun::useAndExit));
        StartOptions welcome = StartOptions.ofWelcome();
        WindowLauncher.launch(welcome.with(welcome.cluster().withPort(0)));
    }

    private static void useAndExit() {
        int exitCode = 1;
        try {
            Thread.sleep(FIRST_SCREEN_MS);
            for (Command each : CLICKS) {
                HeadlessDrawing.run(() -> WindowLauncher.runIfPossible(each));
                Thread.sleep(CLICK_MS);
            }
            PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            // The cache helps also if the lesson fails.
            var _ = VitrineCommand.run(out, out, "play", LESSON, "--check");
            exitCode = 0;
        } catch (InterruptedException | RuntimeException e) {
            LoggerFactory.getLogger(TrainingRun.class).error("The training has failed", e);
        } finally {
            System.exit(exitCode);
        }
    }

    /// Runs it in another JVM, and lets a third one write the AOT cache.
    ///
    /// @param log gets the output of the last JVM
    static void writeCache(Path cache, Path log) throws IOException, InterruptedException {
        Path folder = TemporaryFolders.untilExit();
        run(folder, log, "-XX:AOTMode=record");
        // Only this collector can write objects to the cache. The others can read them.
        run(
                folder,
                log,
                "-XX:AOTMode=create",
                "-XX:AOTCache=" + cache,
                "-XX:-UseSerialGC",
                "-XX:+UseG1GC");
    }

    private static void run(Path folder, Path log, String... mode)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of(mode));
        options.add("-XX:AOTConfiguration=" + folder.resolve("classes"));
        options.add("-Duser.home=" + folder);
        options.add("-Djava.io.tmpdir=" + folder);
        ProcessBuilder builder = new ProcessBuilder(OwnJava.command(options, TrainingRun.class));
        // They would lead to the user's settings.
        builder.environment().remove("XDG_CONFIG_HOME");
        builder.environment().remove("APPDATA");
        Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (!process.waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IOException("no AOT cache was made; " + log + " says why");
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
