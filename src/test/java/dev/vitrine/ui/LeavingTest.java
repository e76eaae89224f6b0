package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// A cluster ends at once, whatever it and its clients wait for. The next lesson, a restart and the
/// end of the window all wait for that.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LeavingTest {
    private static final Duration LEAVE_MAX = Duration.ofSeconds(2);
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static Session open(Lesson lesson) {
        return Session.open(
                lesson, lesson.timings(), ClusterSetup.DEFAULT.withPort(0), new EventHub());
    }

    private static Session withOrders() {
        Session session =
                Session.open(ClusterSetup.of(1, 0), TimingPreset.CLASSROOM, null, new EventHub());
        session.awaitReady();
        session.create(new Forms.Topic("orders", 1, 1, 1));
        return session;
    }

    /// Without the pauses of the garbage collector. After many other tests, one can take seconds.
    private static Duration timeOf(Runnable task) {
        long beganNanos = System.nanoTime();
        long pausedMs = collectorMs();
        task.run();
        return Duration.ofNanos(System.nanoTime() - beganNanos)
                .minusMillis(collectorMs() - pausedMs);
    }

    private static long collectorMs() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /// Starts a producer, and returns when it waits for a broker to give it an id.
    private static void startWaitingProducer(Workload workload, String name) {
        workload.startProducer(ProducerPlan.of(name, "orders"));
        workload.send(name, 1);
        Await.until("the producer to wait for a broker", () -> waitsForBroker(name));
    }

    private static boolean waitsForBroker(String producer) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(each -> each.getKey().getName().endsWith("network-thread | " + producer))
                .flatMap(each -> List.of(each.getValue()).stream())
                .anyMatch(frame -> frame.getMethodName().equals("awaitReady"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"time pause", "pause 1"})
    void clientsThatWaitForAnAnswerDoNotDelayTheEnd(String fault) {
        Session session = withOrders();
        Workload workload = session.run().workload();
        workload.startConsumer(ConsumerPlan.of("early", "kitchen", "orders"));
        workload.startProducer(ProducerPlan.of("shop", "orders"));
        workload.send("shop", 1);
        Await.until("the first order", () -> workload.ledger().consumed("early").records() == 1);
        session.perform(Action.parse(fault));
        workload.send("shop", 1);
        workload.startConsumer(
                ConsumerPlan.of("late", "office", "orders").with("group.protocol", "consumer"));
        startWaitingProducer(workload, "kiosk");

        assertThat(timeOf(session::close)).isLessThan(LEAVE_MAX);
    }

    @Test
    void producerThatWaitsForItsIdCanBeStopped() {
        try (Session session = withOrders()) {
            Workload workload = session.run().workload();
            session.cluster().clock().pause();
            startWaitingProducer(workload, "till");

            assertThat(timeOf(() -> workload.stop("till"))).isLessThan(LEAVE_MAX);
            assertThat(workload.ledger().produced("till").failed()).isEqualTo(1);
        }
    }

    /// `-Dleaving=all`, or some lessons: `-Dleaving=epochs,quorum`.
    @Test
    @EnabledIfSystemProperty(named = "leaving", matches = ".+")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void everyStepOfEveryLessonCanBeLeft() throws Exception {
        List<String> wanted = List.of(System.getProperty("leaving").split(","));
        List<Path> files = new ArrayList<>(SHIPPED.files());
        files.add(SHIPPED.welcome().orElseThrow());
        Map<String, Future<Duration>> runs = new TreeMap<>();
        try (ExecutorService players =
                Executors.newFixedThreadPool(Integer.getInteger("leaving.atOnce", 4))) {
            for (Path file : files) {
                Lesson lesson = SHIPPED.read(file);
                if (wanted.contains("all") || wanted.contains(lesson.id())) {
                    long steps =
                            lesson.chapters().stream().mapToLong(each -> each.steps().size()).sum();
                    for (int step = 1; step <= steps; step++) {
                        int last = step;
                        runs.put(
                                lesson.id() + " " + step,
                                players.submit(() -> leave(lesson, last)));
                    }
                }
            }
        }
        Map<String, Duration> slow = new TreeMap<>();
        for (var run : runs.entrySet()) {
            if (run.getValue().get().compareTo(LEAVE_MAX) >= 0) {
                slow.put(run.getKey(), run.getValue().get());
            }
        }
        assertThat(slow).isEmpty();
    }

    /// Plays a lesson up to a step, stops its time as the window does, and leaves it.
    ///
    /// @param last the number of the step in the whole lesson, from 1
    private static Duration leave(Lesson lesson, int last) {
        Session session = open(lesson);
        CompletableFuture<Void> reached = new CompletableFuture<>();
        session.play(
                new Audience() {
                    private int steps;

                    @Override
                    public void onStep(String number, Step step) {
                        if (++steps == last) {
                            session.cluster().clock().pause();
                            reached.complete(null);
                            awaitInterrupt();
                        }
                    }

                    @Override
                    public void onEnd(LessonOutcome outcome) {
                        reached.completeExceptionally(new AssertionError(outcome.broken()));
                    }
                },
                reached::completeExceptionally);
        reached.exceptionally(_ -> null).join();
        Duration took = timeOf(session::close);
        System.out.println(lesson.id() + ", step " + last + ": " + took.toMillis() + " ms");
        reached.join();
        return took;
    }

    private static void awaitInterrupt() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
