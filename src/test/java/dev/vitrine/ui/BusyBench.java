package dev.vitrine.ui;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.memory.GarbageWatch;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.side.Place;

import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// The window with nine real brokers under an [OutsideLoad]. After the load has run for some time,
/// keys select broker 5 and kill it.
///
/// The system property `busy` has the number of partitions, the seconds before the kill, and
/// optionally the tab of the side panel that is open.
final class BusyBench {
    private static final int BROKERS = 9;
    private static final int KILLED = 5;
    private static final long AFTER_KILL_MS = 15_000;
    private static final long INPUT_EVERY_MS = 50;
    private static final long REPORT_EVERY_S = 10;
    private static final long PRINTED_MS_MIN = 300;
    private static final long NANOS_PER_MS = 1_000_000;

    private final OpenWindow open;
    private final Meter meter;

    private BusyBench(OpenWindow open) {
        this.open = open;
        Clock clock = open.session().cluster().clock();
        meter = Fx.on(() -> new Meter(clock));
    }

    public static void main(String[] args) throws InterruptedException, IOException {
        GarbageWatch.start();
        HeadlessScreen.removeCopying();
        String[] words = System.getProperty("busy", "200 20").split(" ", -1);
        StartOptions options = StartOptions.ofFreePlay().with(ClusterSetup.of(BROKERS, 0));
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        try (OpenWindow open =
                OpenWindow.of(() ->
                        new WindowParts(
                                new VitrineWindow(options, WindowPreferences.none(), lessons)))) {
            Await.until("the cluster runs", () -> open.window().session() != null);
            open.session().awaitReady();
            if (words.length > 2) {
                open.side().show(Place.named(words[2]).orElseThrow());
            }
            new BusyBench(open).run(words[0], Long.parseLong(words[1]));
        }
        System.exit(0);
    }

    private void run(String partitions, long seconds) throws InterruptedException, IOException {
        System.out.printf(
                "%d brokers, %s partitions, %d consumers, %d records a second%n",
                BROKERS, partitions, OutsideLoad.CONSUMERS, OutsideLoad.RECORDS_PER_SECOND);
        Process clients = OutsideLoad.start(open.session().cluster().bootstrap(), partitions);
        try {
            Platform.runLater(meter::start);
            for (long done = 0; done < seconds; done += REPORT_EVERY_S) {
                report("load", Math.min(REPORT_EVERY_S, seconds - done) * 1_000);
            }
            long pressed = System.nanoTime();
            Platform.runLater(() -> press(KeyCode.DIGIT5));
            Platform.runLater(() -> press(KeyCode.K));
            report("failover", AFTER_KILL_MS);
            System.out.println(
                    meter.dead
                            .thenApply(at ->
                                    "the kill shows after " + (at - pressed) / NANOS_PER_MS + " ms")
                            .getNow("the kill does not show"));
            printProcessorTimes(clients);
        } finally {
            clients.getOutputStream().close();
            clients.waitFor();
        }
    }

    /// The processor time since the start, by the threads' names without their numbers.
    private static void printProcessorTimes(Process clients) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<String, Long> nanos = new TreeMap<>();
        for (Thread each : Thread.getAllStackTraces().keySet()) {
            nanos.merge(
                    each.getName().replaceAll("-?\\d+", ""),
                    threads.getThreadCpuTime(each.threadId()),
                    Long::sum);
        }
        clients.info().totalCpuDuration().ifPresent(it -> nanos.put("all clients", it.toNanos()));
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(it -> nanos.put("all of Vitrine", it.toNanos()));
        nanos.replaceAll((_, time) -> time / NANOS_PER_MS);
        nanos.values().removeIf(ms -> ms < PRINTED_MS_MIN);
        System.out.println("processor time in ms: " + nanos);
    }

    private void press(KeyCode key) {
        open.window()
                .stage()
                .fireEvent(
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED,
                                "",
                                key.getChar(),
                                key,
                                false,
                                false,
                                false,
                                false));
    }

    /// Measures for some time, and prints the result. An input is a task for the JavaFX thread.
    private void report(String what, long lengthMs) throws InterruptedException {
        long end = System.nanoTime() + lengthMs * NANOS_PER_MS;
        long inputNanos = 0;
        while (System.nanoTime() < end) {
            long asked = System.nanoTime();
            long answered =
                    CompletableFuture.supplyAsync(System::nanoTime, Platform::runLater).join();
            inputNanos = Math.max(inputNanos, answered - asked);
            Thread.sleep(INPUT_EVERY_MS);
        }
        System.out.printf(
                "%s: %s; slowest input %d ms; resident %d MB%n",
                what, Fx.on(meter::take), inputNanos / NANOS_PER_MS, Footprint.residentMb());
    }

    /// Looks at the stage in each frame.
    private final class Meter extends AnimationTimer {
        /// When the stage first had the killed broker as dead.
        final CompletableFuture<Long> dead = new CompletableFuture<>();

        private final Clock clock;
        private final List<Long> gapsMs = new ArrayList<>();
        private long lastNanos;
        private long stageBehindMs;
        private long foldsBehindMs;

        Meter(Clock clock) {
            this.clock = clock;
        }

        @Override
        public void handle(long pulseNanos) {
            long now = System.nanoTime();
            if (lastNanos != 0) {
                gapsMs.add((now - lastNanos) / NANOS_PER_MS);
            }
            lastNanos = now;
            Snapshot drawn = open.window().playback().frame().snapshot();
            stageBehindMs = Math.max(stageBehindMs, clock.nowMs() - drawn.atMs());
            foldsBehindMs = Math.max(foldsBehindMs, clock.nowMs() - open.window().shown().atMs());
            if (drawn.node(KILLED) != null && !drawn.isUp(KILLED)) {
                dead.complete(now);
            }
        }

        /// The figures since the last call.
        String take() {
            gapsMs.sort(null);
            String text =
                    String.format(
                            Locale.ROOT,
                            "%.0f frames a second, p99 %d ms, longest %d ms; at most behind: folds"
                                    + " %d ms, stage %d ms; %d events",
                            1e3 / gapsMs.stream().mapToLong(each -> each).average().orElseThrow(),
                            gapsMs.get(gapsMs.size() * 99 / 100),
                            gapsMs.getLast(),
                            foldsBehindMs,
                            stageBehindMs,
                            open.window().shown().counters().events());
            gapsMs.clear();
            stageBehindMs = 0;
            foldsBehindMs = 0;
            return text;
        }
    }
}
