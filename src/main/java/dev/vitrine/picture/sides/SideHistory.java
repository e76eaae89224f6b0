package dev.vitrine.picture.sides;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.RightSide;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// Compares the snapshots of two running clusters, and remembers when they diverged. This includes
/// snapshots that are never drawn. Thread-safe.
public final class SideHistory {
    private final SideBySide sides;
    private final Supplier<List<ActionLog.Done>> actions;

    /// The records per second that the producers send continuously.
    private final DoubleSupplier rate;

    private final Parting parting = new Parting();
    private Snapshot left = Snapshot.EMPTY;
    private Snapshot right = Snapshot.EMPTY;

    /// The caller passes the snapshots to [#observe].
    ///
    /// @param actions the newest actions for the time line
    public SideHistory(
            SideBySide sides, Supplier<List<ActionLog.Done>> actions, DoubleSupplier rate) {
        this.sides = sides;
        this.actions = actions;
        this.rate = rate;
    }

    /// Creates a history that listens to every snapshot of both clusters. Must be called before the
    /// lesson plays.
    public static SideHistory follow(Lesson lesson, RightSide side) {
        double rate = rateOf(lesson);
        SideHistory history = new SideHistory(side.sides(), side::actions, () -> rate);
        side.follow(history::takeLeft, history::takeRight);
        return history;
    }

    /// The sum of the records per second of all producers that the lesson starts.
    public static double rateOf(Lesson lesson) {
        return lesson.actions().stream()
                .mapToDouble(each ->
                        each instanceof Action.StartProducer(var plan)
                                ? plan.recordsPerSecond()
                                : 0)
                .sum();
    }

    private synchronized void takeLeft(Snapshot now) {
        left = now;
        compare();
    }

    private synchronized void takeRight(Snapshot now) {
        right = now;
        compare();
    }

    private void compare() {
        // The clusters start one after the other, so they differ before the first step.
        if (!parting.hasLasted() && !actions.get().isEmpty()) {
            observe(left, right);
        }
    }

    /// Compares the next snapshots of both clusters.
    public synchronized void observe(Snapshot onLeft, Snapshot onRight) {
        parting.observe(
                !between(onLeft, onRight).different().isEmpty(),
                Math.max(onLeft.atMs(), onRight.atMs()));
    }

    Differences between(Snapshot onLeft, Snapshot onRight) {
        return Differences.of(onLeft, onRight, (long) Math.ceil(rate.getAsDouble()));
    }

    SideBySide sides() {
        return sides;
    }

    /// The newest actions before a time.
    List<ActionLog.Done> actionsBefore(long ms) {
        return actions.get().stream().filter(each -> each.atMs() < ms).toList();
    }

    /// When the clusters diverged; empty if they had not by `untilMs`.
    ///
    /// @param differs whether the picture shows a difference. If not, only a lasting difference
    ///   counts
    synchronized OptionalLong partedAtMs(long untilMs, boolean differs) {
        OptionalLong at = parting.atMs();
        return at.isPresent() && at.getAsLong() <= untilMs && (differs || parting.hasLasted())
                ? at
                : OptionalLong.empty();
    }
}
