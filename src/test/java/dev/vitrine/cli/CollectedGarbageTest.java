package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// With the launchers' options, the process collects old garbage long before the heap is full.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class CollectedGarbageTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// Larger than the young generation, so the JVM puts it into the old one.
    private static final int LARGE_BYTES = 100 << 20;

    /// Drops a large array, runs a command, and waits until the array is collected. The array comes
    /// first: a collection during its allocation would count it as live.
    static final class Littering {
        private Littering() {}

        static void main() throws InterruptedException {
            ReferenceQueue<byte[]> collected = new ReferenceQueue<>();
            Reference<byte[]> garbage = new WeakReference<>(new byte[LARGE_BYTES], collected);
            VitrineCommand.runOnConsole(new String[] {"--version"});
            collected.remove(PATIENCE.toMillis());
            System.out.println(garbage.refersTo(null) ? "collected" : "kept");
        }
    }

    @Test
    void oldGarbageIsCollectedInAHeapWithMuchRoom(@TempDir Path home) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("@src/main/dist/light.options", "-Xmx2g", "-Duser.home=" + home));
        // The JVM's own reasons for a full collection: a full old generation, and many classes.
        command.addAll(List.of("-Xms256m", "-XX:MetaspaceSize=256m"));
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Littering.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            assertThat(process.inputReader(StandardCharsets.UTF_8).lines()).contains("collected");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
