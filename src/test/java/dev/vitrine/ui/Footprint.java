package dev.vitrine.ui;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/// What this process uses, for benchmarks. Resident memory and open files are known only on Linux.

final class Footprint {
    static final String HEADING = "resident    peak    heap  direct  threads    logs  recording";
    static final double MB = 1 << 20;

    private static final Path PROCESS = Path.of("/proc/self");

    private Footprint() {}

    /// A line below [#HEADING], in MB. It reads resident memory before it collects the garbage.
    static String line() {
        return String.format(
                Locale.ROOT,
                "%8.0f %7.0f %7.0f %7.0f %8d %7.0f %10.0f",
                status("VmRSS") / MB,
                status("VmHWM") / MB,
                liveHeapBytes() / MB,
                directBytes() / MB,
                ManagementFactory.getThreadMXBean().getThreadCount(),
                openFileBytes("/node-") / MB,
                openFileBytes("/vitrine-recording-") / MB);
    }

    static long residentMb() {
        return Math.round(status("VmRSS") / MB);
    }

    static long liveHeapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /// Of all threads since the start.
    static long processorMs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    private static double status(String name) {
        try (Stream<String> lines = Files.lines(PROCESS.resolve("status"))) {
            return lines.filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1_024.0)
                    .sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /// The files of a recording are in no folder while they are open.
    private static double openFileBytes(String partOfPath) {
        try (Stream<Path> links = Files.list(PROCESS.resolve("fd"))) {
            return links.mapToDouble(link -> size(link, partOfPath)).sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    private static double size(Path link, String partOfPath) {
        try {
            return Files.readSymbolicLink(link).toString().contains(partOfPath)
                    ? (double) Files.size(link)
                    : 0;
        } catch (IOException closedMeanwhile) {
            return 0;
        }
    }
}
