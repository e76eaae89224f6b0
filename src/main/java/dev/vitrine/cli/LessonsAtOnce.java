package dev.vitrine.cli;

import dev.vitrine.support.failure.UserFacingException;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Plays lessons on all cores. It reports the progress and the results in the order of the lessons.
///
/// @param before how many lessons of the command were played already
/// @param all how many lessons the command has
record LessonsAtOnce(PrintWriter progress, int before, int all) {
    /// One lesson keeps about one core busy. All share the thread that draws, so more gain nothing.
    private static final int AT_ONCE_MAX = 8;

    record Job<T>(String id, Callable<T> play) {}

    /// @param done gets each result on the caller's thread
    <T> void play(List<Job<T>> jobs, Consumer<T> done) throws InterruptedException {
        int atOnce = Math.min(AT_ONCE_MAX, Runtime.getRuntime().availableProcessors());
        try (ExecutorService players = Executors.newFixedThreadPool(atOnce)) {
            List<Future<T>> coming = new ArrayList<>();
            jobs.forEach(each -> coming.add(players.submit(each.play)));
            try {
                for (int i = 0; i < jobs.size(); i++) {
                    progress.printf("[%s/%s] %s%n", before + i + 1, all, jobs.get(i).id);
                    progress.flush();
                    done.accept(coming.get(i).get());
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof UserFacingException known) {
                    throw known;
                }
                throw new IllegalStateException("a lesson ended with an error", e.getCause());
            } finally {
                // After an error, the other lessons stop.
                players.shutdownNow();
            }
        }
    }
}
