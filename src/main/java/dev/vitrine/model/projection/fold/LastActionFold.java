package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

/// Computes the [LastAction]: the most recently ended action, with the cluster's state from when it
/// began.
public final class LastActionFold implements Copyable {
    private LastAction.@Nullable Baseline before;
    private @Nullable LastAction last;

    public void began(Snapshot now) {
        before = LastAction.Baseline.of(now);
        last = null;
    }

    public void ended(Event.ActionEnded event) {
        last = before == null ? null : new LastAction(event, before, Event.LastRun.UNKNOWN);
    }

    public void continued(Event.ClusterContinued event, Snapshot now) {
        last =
                new LastAction(
                        new Event.ActionEnded(
                                event.node(), event.atMs(), ActionKind.CONTINUE, Event.OUTSIDE, ""),
                        LastAction.Baseline.of(now),
                        event.lastRun());
    }

    public @Nullable LastAction view() {
        return last;
    }
}
