package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Main;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs `serve` in its own process.
final class Served implements AutoCloseable {
    private static final long SECONDS_MAX = 60;

    private final Process process;
    private final BufferedReader lines;
    private final Path errors;

    Served(Path temporary, String... args) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Djava.io.tmpdir=" + temporary);
        command.add("-XX:TieredStopAtLevel=1");
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(Main.class.getName());
        command.addAll(List.of("serve", "--port", "0"));
        command.addAll(List.of(args));
        errors = Files.createTempFile(temporary, "errors", ".txt");
        process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        lines = process.inputReader(StandardCharsets.UTF_8);
    }

    /// Starts a single broker and waits until it is ready.
    static Served alone(Path temporary, String... args) throws IOException {
        List<String> all = new ArrayList<>(List.of("--brokers", "1"));
        all.addAll(List.of(args));
        Served served = new Served(temporary, all.toArray(String[]::new));
        served.awaitReady();
        return served;
    }

    /// @return the address of the first broker
    String awaitReady() throws IOException {
        String line = lines.readLine();
        assertThat(line)
                .as("standard error: %s", errors())
                .startsWith("READY bootstrap=127.0.0.1:");
        return line.split("[=, ]", -1)[2];
    }

    /// What it has written to standard error.
    List<String> errors() throws IOException {
        return Files.readAllLines(errors);
    }

    String answer(String line) throws IOException {
        process.outputWriter(StandardCharsets.UTF_8).append(line).append('\n').flush();
        return lines.readLine();
    }

    /// All lines of an answer, up to the one that ends it.
    List<String> answers(String line) throws IOException {
        List<String> all = new ArrayList<>(List.of(answer(line)));
        while (!all.getLast().matches("(done|refused): .*")) {
            all.add(lines.readLine());
        }
        return all;
    }

    /// Sends SIGTERM.
    void stop() throws InterruptedException {
        process.toHandle().destroy();
        assertThat(hasEnded()).isTrue();
    }

    /// Sends SIGKILL.
    void kill() throws InterruptedException {
        process.destroyForcibly();
        assertThat(hasEnded()).isTrue();
    }

    long pid() {
        return process.pid();
    }

    boolean hasEnded() throws InterruptedException {
        return process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    }

    int exitCode() {
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
