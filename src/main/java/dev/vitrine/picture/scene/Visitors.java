package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

/// Finds the clients from outside that have stayed only for some seconds, such as a command of
/// `kcat`. In free play they take no room from the others.
public record Visitors(StageScene scene) {
    /// A client that stays longer gets a place of its own.
    private static final long VISIT_MS_MAX = 10_000;

    public boolean has(String client) {
        Snapshot now = scene.snapshot();
        ClientView view = now.client(client);
        ClientActivity seen = now.usage().clients().get(client);
        if (!scene.isExplored() || view == null || view.inApp() || seen == null) {
            return false;
        }
        GroupView group = now.group(view.group());
        boolean hasRows = view.produces() || view.consumes();
        return (group == null || !group.isLagKnown())
                && (!hasRows
                        || (view.isHere() ? now.atMs() : view.goneAtMs()) - seen.sinceMs()
                                < VISIT_MS_MAX);
    }
}
