package dev.vitrine.run.player;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/// Plays lessons without a user, each on its own cluster and with hurried time. Several at the same
/// time take little longer than one, because lessons mostly wait.
public final class Rehearsal implements AutoCloseable {
    /// The maximum number of lessons that play at the same time.
    public static final int AT_ONCE_MAX = 16;

    private final ExecutorService stages;

    /// @param atOnce how many lessons play at the same time, 1 to [#AT_ONCE_MAX]; the others wait
    public Rehearsal(int atOnce) {
        this.stages = Executors.newFixedThreadPool(atOnce);
    }

    /// Plays a lesson as soon as possible. The future fails with a
    /// [dev.vitrine.cluster.live.ClusterException] if the cluster cannot start.
    public Future<LessonOutcome> play(Lesson lesson, TimingPreset timings) {
        return play(lesson, timings, player -> new Audience() {});
    }

    /// Plays a lesson for the audience that the function creates from its player.
    public Future<LessonOutcome> play(
            Lesson lesson, TimingPreset timings, Function<Player, Audience> audience) {
        return stages.submit(() -> {
            try (Player player = Player.open(lesson, timings, new EventHub(), config -> config)) {
                player.setHurrying(true);
                return player.play(audience.apply(player));
            }
        });
    }

    /// Waits until a lesson has been played.
    ///
    /// @throws ClusterException with one sentence if its cluster could not start
    public static LessonOutcome outcome(Future<LessonOutcome> run) throws InterruptedException {
        try {
            return run.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClusterException rejected) {
                throw rejected;
            }
            throw new IllegalStateException("a lesson could not be played", e.getCause());
        }
    }

    /// Stops all running lessons.
    @Override
    public void close() {
        stages.shutdownNow();
        stages.close();
    }
}
