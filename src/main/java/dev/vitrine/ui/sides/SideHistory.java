package dev.vitrine.ui.sides;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.player.RightSide;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;

import java.util.List;
import java.util.OptionalLong;

/// What two running clusters have got, and when they parted. It sees each of their states, also
/// those that no picture shows. Thread-safe.
public final class SideHistory {
    private final RightSide side;

    /// What the producers send by themselves in a second.
    private final long slack;

    private final Parting parting = new Parting();
    private Snapshot left = Snapshot.EMPTY;
    private Snapshot right = Snapshot.EMPTY;

    private SideHistory(Lesson lesson, RightSide side) {
        this.side = side;
        this.slack =
                (long)
                        Math.ceil(
                                lesson.actions().stream()
                                        .mapToDouble(each ->
                                                each instanceof Action.StartProducer(var plan)
                                                        ? plan.recordsPerSecond()
                                                        : 0)
                                        .sum());
    }

    /// Call it before the lesson plays.
    public static SideHistory follow(Lesson lesson, RightSide side) {
        SideHistory history = new SideHistory(lesson, side);
        side.follow(history::takeLeft, history::takeRight);
        return history;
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
        if (!parting.hasLasted() && !side.actions().isEmpty()) {
            parting.observe(
                    !between(left, right).different().isEmpty(),
                    Math.max(left.atMs(), right.atMs()));
        }
    }

    Differences between(Snapshot onLeft, Snapshot onRight) {
        return Differences.of(onLeft, onRight, slack);
    }

    SideBySide sides() {
        return side.sides();
    }

    /// The newest actions before a time.
    List<ActionLog.Done> actionsBefore(long ms) {
        return side.actions().stream().filter(each -> each.atMs() < ms).toList();
    }

    /// When the clusters parted; empty if they had not by a time.
    ///
    /// @param differs whether the picture shows a difference. Otherwise only one that lasted counts
    synchronized OptionalLong partedAtMs(long untilMs, boolean differs) {
        OptionalLong at = parting.atMs();
        return at.isPresent() && at.getAsLong() <= untilMs && (differs || parting.hasLasted())
                ? at
                : OptionalLong.empty();
    }
}
