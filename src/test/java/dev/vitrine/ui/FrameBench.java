package dev.vitrine.ui;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.memory.GarbageWatch;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.stage.Stage;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/// How fast the window draws: `mvn -Pbench`. Not a test, as its numbers are a machine's.
///
/// From frame to frame is from one pulse to the next; the toolkit waits with the next until the
/// last is on the screen, so that what is too slow to draw shows in it. Without a display the
/// screen is an array into which the headless platform copies the whole window pixel by pixel, on
/// the thread of the window: most of a frame, and none of it ours. Therefore the work of a frame is
/// told apart: what the window's thread computes from the pulse's beginning until all is laid out,
/// and what the renderer's thread paints. The share of a core is that of all the toolkit's threads,
/// without the cluster's and the collector's.
final class FrameBench {
    private static final List<String> SITUATIONS =
            List.of("idle", "everyday", "seek", "failover", "sides");
    private static final int WIDTH = 1_440;
    private static final int HEIGHT = 900;
    private static final long WARM_MS = 10_000;
    private static final long MEASURED_MS = 12_000;
    private static final long FAILOVER_MS = 4_000;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int SEEKS = 500;
    private static final int EVENTS = 10_000;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    private final Meter meter = new Meter();

    private FrameBench() {}

    public static void main(String[] args) throws InterruptedException {
        GarbageWatch.start();
        String names =
                args.length > 0 ? String.join(",", args) : System.getProperty("situations", "");
        List<String> wanted = names.isEmpty() ? SITUATIONS : List.of(names.split(","));
        if (!SITUATIONS.containsAll(wanted)) {
            throw new IllegalArgumentException("the situations are " + SITUATIONS);
        }
        System.out.printf(
                Locale.ROOT,
                "%d cores, Java %s, JavaFX %s, window %d × %d, software pipeline%n",
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                System.getProperty("javafx.version", "?"),
                WIDTH,
                HEIGHT);
        FrameBench bench =
                Fx.on(() -> {
                    FrameBench made = new FrameBench();
                    made.meter.start();
                    return made;
                });
        if (wanted.contains("idle") || wanted.contains("everyday") || wanted.contains("seek")) {
            bench.ofThreeBrokers(wanted);
        }
        if (wanted.contains("failover")) {
            bench.failover();
        }
        if (wanted.contains("sides")) {
            bench.sides();
        }
        Platform.exit();
        System.exit(0);
    }

    private record Shown(WindowParts window, Stage stage) {
        void close() {
            Fx.on(() -> {
                window.close();
                stage.close();
                return true;
            });
        }
    }

    private static Shown window() {
        return Fx.on(() -> {
            WindowParts window =
                    new WindowParts(
                            StartOptions.ofFreePlay(0),
                            WindowPreferences.none(),
                            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
            Stage stage = new Stage();
            stage.setWidth(WIDTH);
            stage.setHeight(HEIGHT);
            window.open(stage);
            return new Shown(window, stage);
        });
    }

    private void ofThreeBrokers(List<String> wanted) throws InterruptedException {
        Shown shown = window();
        Await.until("the cluster runs", () -> shown.window().session() != null);
        Session session = shown.window().session();
        session.awaitReady();
        if (wanted.contains("idle")) {
            measure(shown, "nothing moves: three brokers, no client");
        }
        if (wanted.contains("everyday") || wanted.contains("seek")) {
            session.create(new Forms.Topic("orders", 3, 3, 2));
            session.create(new Forms.Topic("payments", 2, 3, 2));
            session.start(new Forms.Producer("checkout", "orders", "all", 100, "", 100));
            session.start(new Forms.Producer("web-clicks", "payments", "1", 40, "", 100));
            for (int member = 1; member <= 3; member++) {
                session.start(new Forms.Consumer("billing-" + member, "billing", "orders"));
            }
        }
        if (wanted.contains("everyday")) {
            measure(shown, "everyday: three brokers, 140 records a second, three consumers");
        }
        if (wanted.contains("seek")) {
            Recording run = shown.window().travel().recording();
            Await.until("events enough", () -> run.size() >= EVENTS);
            session.cluster().clock().pause();
            seek(run);
        }
        shown.close();
    }

    /// Goes to moments from anywhere: what the window shows of each, with the ledger of then. What
    /// a frame takes to draw comes on top.
    private void seek(Recording run) {
        long first = threads.getCurrentThreadCpuTime();
        new RecordedRun(run).at((run.firstMs() + run.lastMs()) / 2);
        first = threads.getCurrentThreadCpuTime() - first;
        Random random = new Random(1);
        List<Long> took = new ArrayList<>();
        List<Long> works = new ArrayList<>();
        for (int i = 0; i < 2 * SEEKS; i++) {
            long ms = random.nextLong(run.firstMs(), run.lastMs());
            long began = System.nanoTime();
            long cpu = threads.getCurrentThreadCpuTime();
            new RecordedRun(run).at(ms);
            if (i >= SEEKS) {
                took.add(System.nanoTime() - began);
                works.add(threads.getCurrentThreadCpuTime() - cpu);
            }
        }
        took.sort(null);
        works.sort(null);
        System.out.printf(
                Locale.ROOT,
                "seek: any moment of a run of %,d events%n    until it is there: median %.1f ms,"
                    + " p99 %.1f ms%n    work of the first: %.1f ms, then median %.1f ms, p99 %.1f"
                    + " ms%n",
                run.size(),
                ms(share(took, 0.5)),
                ms(share(took, 0.99)),
                ms(first),
                ms(share(works, 0.5)),
                ms(share(works, 0.99)));
    }

    private void sides() throws InterruptedException {
        Shown shown = window();
        WindowParts window = shown.window();
        Await.until("the cluster runs", () -> window.session() != null);
        Session one = window.session();
        one.awaitReady();
        one.create(new Forms.Topic("orders", 3, 3, 2));
        one.start(new Forms.Producer("checkout", "orders", "all", 10, "", 100));
        one.start(new Forms.Consumer("billing-1", "billing", "orders"));
        Fx.on(() -> {
            Menus.item(window.scene(), "time-sides").fire();
            return true;
        });
        Await.until("the form", () -> window.scene().lookup("#sides-form-submit") != null);
        Fx.on(() -> {
            ((Button) window.scene().lookup("#sides-form-submit")).fire();
            return true;
        });
        Await.until(
                "two clusters",
                () ->
                        window.stage().drawing().element("right-broker-3") != null
                                && !window.session().isReplaying());
        measure(shown, "sides: two clusters, each with 10 records a second and a consumer");
        shown.close();
    }

    /// Runs before the window's own pulse, as it was started before.
    private final class Meter extends AnimationTimer {
        private final List<Long> frames = new ArrayList<>();
        private final List<Long> works = new ArrayList<>();
        private long last;
        private long cpu;

        @Override
        public void handle(long now) {
            long here = System.nanoTime();
            if (last != 0) {
                frames.add(here - last);
            }
            last = here;
            cpu = threads.getCurrentThreadCpuTime();
        }

        void laidOut() {
            works.add(threads.getCurrentThreadCpuTime() - cpu);
        }

        void begin() {
            frames.clear();
            works.clear();
            last = 0;
        }
    }

    /// A quick failover has the most movement in the shortest time.
    private void failover() throws InterruptedException {
        Shown shown = window();
        Await.until("the cluster runs", () -> shown.window().session() != null);
        Session session = shown.window().session();
        session.awaitReady();
        session.create(new Forms.Topic("orders", 3, 3, 2));
        session.start(new Forms.Producer("shop", "orders", "all", 1, "", 100));
        session.start(new Forms.Consumer("cook1", "kitchen", "orders"));
        session.start(new Forms.Consumer("cook2", "kitchen", "orders"));
        measure(
                shown,
                "failover: three brokers, one is killed",
                () -> {
                    Fx.on(() -> {
                        shown.window().playback().act();
                        shown.window().playback().setSlowMotion(SlowMotion.NEVER);
                        return true;
                    });
                    session.apply(Fault.parse("kill 1"));
                },
                FAILOVER_MS);
        shown.close();
    }

    private void measure(Shown shown, String what) throws InterruptedException {
        measure(shown, what, () -> {}, MEASURED_MS);
    }

    /// @param begin runs after the warm-up
    private void measure(Shown shown, String what, Runnable begin, long lengthMs)
            throws InterruptedException {
        Runnable laidOut = meter::laidOut;
        Fx.on(() -> {
            shown.stage().getScene().addPostLayoutPulseListener(laidOut);
            return true;
        });
        Thread.sleep(WARM_MS);
        begin.run();
        Fx.on(() -> {
            meter.begin();
            return true;
        });
        long all = toolkitNanos("");
        long renderer = toolkitNanos("QuantumRenderer");
        long began = System.nanoTime();
        Thread.sleep(lengthMs);
        List<List<Long>> measured =
                Fx.on(() -> {
                    shown.stage().getScene().removePostLayoutPulseListener(laidOut);
                    return List.of(
                            meter.frames.stream().sorted().toList(),
                            meter.works.stream().sorted().toList());
                });
        long took = System.nanoTime() - began;
        List<Long> frames = measured.get(0);
        System.out.printf(
                Locale.ROOT,
                "%s%n    from frame to frame: median %.1f ms, p99 %.1f ms, %.1f a second%n    work"
                    + " of a frame: median %.2f ms, p99 %.2f ms, then %.2f ms to render%n    share"
                    + " of a core: %.1f %%%n",
                what,
                ms(share(frames, 0.5)),
                ms(share(frames, 0.99)),
                frames.size() * 1e9 / took,
                ms(share(measured.get(1), 0.5)),
                ms(share(measured.get(1), 0.99)),
                ms(toolkitNanos("QuantumRenderer") - renderer) / frames.size(),
                100.0 * (toolkitNanos("") - all) / took);
    }

    private static long share(List<Long> sorted, double share) {
        return sorted.get((int) (sorted.size() * share));
    }

    private static double ms(long nanos) {
        return (double) nanos / NANOS_PER_MS;
    }

    /// @param of how the names of the threads begin that count; empty for all of the toolkit's
    private long toolkitNanos(String of) {
        long nanos = 0;
        for (ThreadInfo thread : threads.dumpAllThreads(false, false, 0)) {
            String name = thread.getThreadName();
            boolean toolkit =
                    name.startsWith("JavaFX")
                            || name.startsWith("QuantumRenderer")
                            || name.startsWith("Prism")
                            || name.startsWith("Glass")
                            || name.contains("Pulse");
            if (toolkit && name.startsWith(of)) {
                nanos += Math.max(0, threads.getThreadCpuTime(thread.getThreadId()));
            }
        }
        return nanos;
    }
}
