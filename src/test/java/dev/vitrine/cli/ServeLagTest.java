package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it stops a process with a signal")
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class ServeLagTest {
    /// Each takes a second. The lag counts after four.
    private static final int STOPS_MAX = 15;

    @Test
    void aLaggingTimeIsSaidOnceOnStandardError(@TempDir Path folder) throws Exception {
        try (Served served = Served.alone(folder)) {
            String stop = "kill -STOP %1$s; sleep 0.7; kill -CONT %1$s; sleep 0.3";
            for (int i = 0; i < STOPS_MAX && notices(served).isEmpty(); i++) {
                new ProcessBuilder("sh", "-c", stop.formatted(served.pid())).start().waitFor();
            }

            assertThat(served.answer("quit")).isEqualTo("done: quit");
            assertThat(served.hasEnded()).isTrue();
            assertThat(notices(served)).hasSize(1);
        }
    }

    private static List<String> notices(Served served) throws IOException {
        return served.errors().stream().filter(line -> line.contains("computer is busy")).toList();
    }
}
