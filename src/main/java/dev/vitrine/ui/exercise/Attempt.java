package dev.vitrine.ui.exercise;

import dev.vitrine.classroom.exercise.ExerciseRun;
import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.classroom.exercise.ProgramEvent;
import dev.vitrine.classroom.exercise.TestListener;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.run.LiveRun;
import dev.vitrine.support.failure.Failures;
import dev.vitrine.ui.common.Commands;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// One run of all tests of an exercise, on a thread of its own. Its methods are for the JavaFX
/// thread.
final class Attempt implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Attempt.class);

    /// How long the program and the cluster may need to end.
    private static final long END_S_MAX = 20;

    private final Lesson lesson;
    private final ProgramCommand command;
    private final Commands commands;
    private final ExerciseRun run;
    private final List<WatchedTest> tests = new ArrayList<>();
    private final List<TestResult> results = new ArrayList<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Runnable onChange;
    private boolean isRunning = true;
    private @Nullable RuntimeException failure;

    /// @param port of broker 1; 0 for free ports
    /// @param onChange runs when a test begins or ends, and at the end of all
    Attempt(Lesson lesson, ProgramCommand command, int port, Commands commands, Runnable onChange) {
        this.lesson = lesson;
        this.command = command;
        this.commands = commands;
        this.onChange = onChange;
        run = new ExerciseRun(lesson, command, config -> config.withBasePort(port), new Listener());
    }

    /// @param before blocks until other clusters have ended, because they may have the port
    void start(Runnable before) {
        Thread.ofPlatform().name("exercise").daemon().start(() -> runAll(before));
    }

    private void runAll(Runnable before) {
        try {
            before.run();
            run.runAll();
            later(() -> finish(null));
        } catch (InterruptedException e) {
            LOG.debug("The tests were stopped", e);
        } catch (RuntimeException e) {
            Failures.reportIfBug(e);
            later(() -> finish(e));
        } finally {
            ended.complete(null);
        }
    }

    private void finish(@Nullable RuntimeException why) {
        isRunning = false;
        failure = why;
        tests.forEach(WatchedTest::freeze);
        onChange.run();
    }

    boolean isRunning() {
        return isRunning;
    }

    /// Why the tests could not run, such as a port in use.
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /// The tests that have begun, in order.
    List<WatchedTest> tests() {
        return tests;
    }

    List<TestResult> results() {
        return results;
    }

    /// Kills the program and ends the cluster, without waiting for that.
    void stop() {
        if (isRunning) {
            stopped.complete(null);
            run.cancel();
            finish(null);
        }
    }

    /// Blocks until the program and the cluster are gone. Any thread may call.
    void awaitEnd() {
        ended.copy().completeOnTimeout(null, END_S_MAX, TimeUnit.SECONDS).join();
    }

    /// Stops, and releases the recordings.
    @Override
    public void close() {
        stop();
        tests.forEach(WatchedTest::close);
    }

    private void later(Runnable change) {
        Platform.runLater(() -> {
            if (!stopped.isDone()) {
                change.run();
            }
        });
    }

    /// Runs a change on the JavaFX thread, and waits for it. A stop ends the wait, because the
    /// JavaFX thread may itself be waiting for the tests to end.
    private void runAndWait(Runnable change) {
        CompletableFuture<Void> done =
                CompletableFuture.runAsync(
                        () -> {
                            change.run();
                            onChange.run();
                        },
                        this::later);
        CompletableFuture.anyOf(done, stopped).join();
    }

    private final class Listener implements TestListener {
        /// The program's events that the window has not received yet. The tests limit their number.
        /// Guarded by itself.
        private final List<ProgramEvent> waiting = new ArrayList<>();

        private LongSupplier clock = () -> 0;

        @Override
        public void onTest(int number, Lesson test, EventHub hub) {
            runAndWait(() ->
                    tests.add(
                            new WatchedTest(
                                    number,
                                    Objects.requireNonNull(lesson.exercise()),
                                    command,
                                    hub,
                                    commands)));
        }

        @Override
        public void onCluster(LiveRun live) {
            live.cluster().keepFrames(true);
            clock = live.cluster().clock()::nowMs;
            runAndWait(() -> tests.getLast().begin(live));
        }

        @Override
        public void onNarration(String words) {
            long atMs = clock.getAsLong();
            later(() -> tests.getLast().narrate(atMs, words));
        }

        @Override
        public void onProgram(ProgramEvent event) {
            synchronized (waiting) {
                waiting.add(event);
                if (waiting.size() == 1) {
                    later(() -> tests.getLast().add(takeWaiting()));
                }
            }
        }

        private List<ProgramEvent> takeWaiting() {
            synchronized (waiting) {
                List<ProgramEvent> taken = List.copyOf(waiting);
                waiting.clear();
                return taken;
            }
        }

        @Override
        public void onResult(TestResult result) {
            runAndWait(() -> {
                results.add(result);
                if (tests.getLast().number() == result.number()) {
                    tests.getLast().end(result);
                }
            });
        }
    }
}
