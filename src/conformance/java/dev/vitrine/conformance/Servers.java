package dev.vitrine.conformance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// A cluster in processes of its own.
interface Servers extends AutoCloseable {
    String bootstrap();

    List<Process> processes();

    /// The `System.nanoTime()` just before its first broker's process began.
    long launchedNanos();

    /// The processor time that it has used so far.
    default double processorSeconds() {
        return processes().stream()
                        .map(process -> process.info().totalCpuDuration().orElseThrow())
                        .mapToLong(Duration::toMillis)
                        .sum()
                / 1e3;
    }

    /// Its resident memory. Needs `ps`.
    default double megabytes() throws IOException {
        long kilobytes = 0;
        for (Process process : processes()) {
            Process ps =
                    new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(process.pid()))
                            .start();
            byte[] answer = ps.getInputStream().readAllBytes();
            kilobytes += Long.parseLong(new String(answer, StandardCharsets.UTF_8).strip());
        }
        return kilobytes / 1024.0;
    }

    @Override
    void close() throws IOException;
}
