package dev.vitrine.run.player;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionLog;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// Runs the second cluster of a lesson with [SideBySide]. This cluster gets the same actions as the
/// player's run, and ends with that run.
public final class RightSide {
    private final SideBySide sides;
    private final LiveRun run;
    private final SnapshotFeed feed;
    private final SnapshotFeed leftFeed;
    private final ActionLog log;

    /// The set-up actions, which ran before the first step; null until they are done.
    private volatile @Nullable List<ActionLog.Done> setUp;

    /// Starts the right cluster. Closes the left run if the start fails.
    RightSide(Lesson lesson, SideBySide sides, LiveRun left, SnapshotFeed leftFeed, EventHub hub) {
        this.sides = sides;
        this.leftFeed = leftFeed;
        this.log = left.executor().actionLog();
        this.feed = new SnapshotFeed(hub);
        try {
            ClusterConfig config =
                    LessonCluster.forPlaying(
                            sides.right().applyTo(lesson.topology()), left.timings());
            this.run =
                    left.startRight(
                            config.repeatable(),
                            hub,
                            sides.left()::applyTo,
                            sides.right()::applyTo);
        } catch (RuntimeException e) {
            feed.close();
            left.close();
            throw e;
        }
    }

    public SideBySide sides() {
        return sides;
    }

    public LiveRun run() {
        return run;
    }

    /// The feed that receives all events of the right cluster.
    public SnapshotFeed feed() {
        return feed;
    }

    /// Registers a snapshot listener for each cluster. The two listeners run on different threads.
    public void follow(Consumer<Snapshot> onLeft, Consumer<Snapshot> onRight) {
        leftFeed.add(onLeft);
        feed.add(onRight);
    }

    /// Marks the end of the set-up. Call when both clusters have their topics and clients.
    void setReady() {
        setUp = log.newest();
    }

    /// The newest actions since the first step began. Any thread may call.
    public List<ActionLog.Done> actions() {
        List<ActionLog.Done> before = setUp;
        return before == null
                ? List.of()
                : log.newest().stream().filter(each -> !before.contains(each)).toList();
    }
}
