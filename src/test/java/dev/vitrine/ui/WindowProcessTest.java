package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Main;
import dev.vitrine.Sweep;

import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How the window's process begins and ends when something goes wrong.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class WindowProcessTest {
    private static final String IN_A_FRAME = "in a frame";

    @TempDir Path home;
    private Process process;

    private BufferedReader start(Class<?> main, String... options) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-Dglass.platform=Headless",
                        "-Dprism.order=sw",
                        "-Duser.home=" + home));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(List.of("APPDATA", "XDG_CONFIG_HOME"));
        process = builder.start();
        return process.inputReader(StandardCharsets.UTF_8);
    }

    @AfterEach
    void end() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private List<Path> logs() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.endsWith("errors-0.log")).toList();
        }
    }

    @Test
    void startWithoutARendererSaysWhyAndLeavesALog() throws Exception {
        String said =
                start(Main.class, "-Dprism.order=none").lines().collect(Collectors.joining("\n"));

        assertThat(process.waitFor()).isEqualTo(3);
        assertThat(logs()).hasSize(1);
        assertThat(said).contains("no suitable pipeline found", logs().getFirst().toString());
        assertThat(logs().getFirst())
                .content(StandardCharsets.UTF_8)
                .contains("no suitable pipeline found", "Vitrine ", "renderer: none")
                .contains(System.getProperty("os.name"), Runtime.version().toString());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it ends a process with a signal")
    void signalDuringAFramePrintsNothing() throws Exception {
        BufferedReader said = start(FrameAtTheEnd.class);
        assertThat(said.lines().anyMatch(IN_A_FRAME::equals)).isTrue();

        process.toHandle().destroy();

        assertThat(said.lines()).isEmpty();
        assertThat(logs()).isEmpty();
    }

    /// Opens the window, and keeps a frame waiting until the renderer has ended.
    static final class FrameAtTheEnd extends AnimationTimer {
        /// A JavaFX without this race may never finish the frame.
        private static final long FRAME_S_MAX = 10;

        private final CompletableFuture<Void> finished = new CompletableFuture<>();

        public static void main(String[] args) {
            HeadlessScreen.removeCopying();
            WindowLauncher.setOnShown(() -> new FrameAtTheEnd().start());
            Main.main(args);
        }

        @Override
        public void handle(long nowNanos) {
            stop();
            Runnable awaitFrame =
                    () -> finished.completeOnTimeout(null, FRAME_S_MAX, TimeUnit.SECONDS).join();
            Runtime.getRuntime().addShutdownHook(new Thread(awaitFrame));
            var scene = Window.getWindows().getFirst().getScene();
            scene.getRoot().setOpacity(0.5);
            Thread renderer =
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(thread -> thread.getName().startsWith("QuantumRenderer"))
                            .findFirst()
                            .orElseThrow();
            Platform.runLater(() -> finished.complete(null));
            System.out.println(IN_A_FRAME);
            try {
                renderer.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
