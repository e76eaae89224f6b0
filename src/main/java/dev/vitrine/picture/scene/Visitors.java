package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

/// Finds the external clients that have committed no offset, such as a `kcat` command. Free play
/// reserves one area for them from the start, so they take no space from other clients.
public record Visitors(StageScene scene) {
    public boolean has(String client) {
        Snapshot now = scene.snapshot();
        ClientView view = now.client(client);
        ClientActivity seen = now.usage().clients().get(client);
        if (!scene.isExplored() || view == null || view.inApp() || seen == null) {
            return false;
        }
        GroupView group = now.group(view.group());
        return group == null || !group.isLagKnown();
    }
}
