package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;

import java.util.List;

/// The newest request of the user, and the state with which its outcome is compared.
///
/// @param lastRun only known for a cluster that was continued
public record LastAction(Event.ActionEnded ended, Baseline before, Event.LastRun lastRun) {
    /// The parts of the snapshot from before the action. A whole snapshot would keep the snapshots
    /// of all earlier actions in memory.
    public record Baseline(
            long atMs,
            List<Snapshot.TopicView> topics,
            List<Snapshot.ClientView> clients,
            List<Snapshot.GroupView> groups,
            RecordTotals totals) {
        public static Baseline of(Snapshot then) {
            return new Baseline(
                    then.atMs(),
                    then.topics(),
                    then.clients(),
                    then.groups(),
                    then.diagnostics().totals());
        }
    }

    public ActionKind kind() {
        return ended.kind();
    }

    public String name() {
        return ended.name();
    }
}
