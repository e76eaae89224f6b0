package dev.vitrine.ui;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;

import javafx.application.Platform;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// How soon a lesson that is started anew tells its first step, on a new cluster: `mvn -Pbench
/// -Dbench=dev.vitrine.ui.RestartBench`. Not a test, as its numbers are a machine's. It may be told
/// the lessons to measure: `first-record quorum`.
final class RestartBench {
    private static final int ROUNDS = 5;
    private static final List<String> LESSONS =
            List.of("first-record", "four-cooks", "kill-the-leader", "quorum");

    /// What somebody who sits in front of it may expect.
    private static final Duration GOAL = Duration.ofSeconds(3);

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private RestartBench() {}

    public static void main(String[] args) throws InterruptedException {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        System.out.printf("time to the first step, as a share of %d ms%n", GOAL.toMillis());
        System.out.printf("%-22s %7s %7s%n", "", "median", "worst");
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            for (Path file : library.files()) {
                Lesson lesson = LessonReader.read(file);
                if ((args.length == 0 ? LESSONS : List.of(args)).contains(lesson.id())) {
                    measure(open, file, lesson);
                }
            }
        }
        Platform.exit();
        System.exit(0);
    }

    private static void measure(OpenWindow open, Path file, Lesson lesson)
            throws InterruptedException {

        BlockingQueue<Long> told = new ArrayBlockingQueue<>(ROUNDS + 1);
        var watch =
                Fx.on(() ->
                        open.window()
                                .lesson()
                                .narrationProperty()
                                .subscribe((before, narration) -> {
                                    if (before.isEmpty() && !narration.isEmpty()) {
                                        told.add(System.nanoTime());
                                    }
                                }));
        Platform.runLater(() -> open.window().lessons().start(file, 1));
        next(told);
        List<Long> took = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            long pressed = System.nanoTime();
            Platform.runLater(() -> open.window().lessons().goTo(1, 1));
            took.add(next(told) - pressed);
        }
        Fx.on(() -> {
            watch.unsubscribe();
            return true;
        });

        took.sort(null);
        System.out.printf(
                Locale.ROOT,
                "%-22s %6.0f%% %6.0f%%%n",
                lesson.id(),
                percent(took.get(ROUNDS / 2)),
                percent(took.getLast()));
    }

    private static long next(BlockingQueue<Long> told) throws InterruptedException {
        Long at = told.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        if (at == null) {
            throw new AssertionError("the first step is not told within " + PATIENCE);
        }
        return at;
    }

    private static double percent(long nanos) {
        return 100.0 * nanos / GOAL.toNanos();
    }
}
