package dev.vitrine.ui.course;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;

/// Passes the snapshots of a lesson's second cluster to the lesson view. The first cluster provides
/// the frames and the time.
record RightFollower(LessonLayout layout, CurrentSession current) implements RunView.Listener {
    /// Does nothing for a lesson with one cluster.
    void follow(Player player, RunView left) {
        RightSide side = player.right();
        RunView view = left.right();
        if (side != null && view != null) {
            view.setListener(this);
            view.show(side.run());
            layout.showSides(
                    SideHistory.follow(player.lesson(), side), view.records(), view::received);
        }
    }

    @Override
    public void onSnapshot(Snapshot snapshot, long nowMs) {
        current.controls().ifPresent(session -> session.observeRight(snapshot));
        layout.showRight(snapshot);
    }

    @Override
    public void onFrame(long frameMs) {}

    @Override
    public void onTick() {}

    @Override
    public void onAnotherRun() {}
}
