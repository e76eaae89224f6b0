package dev.vitrine.picture.signs.rules;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;

/// Says what is true and worth saying about one subject, without pixels. The arrangements in
/// `picture.frames` make further signs themselves, which can differ between them. A new rule is a
/// class and a line in [SignRules].
interface SignRule {
    default void ofReplica(ShownReplica replica, Notes notes) {}

    default void ofBroker(NodeView broker, Notes notes) {}

    /// Its notes stand outside of the card, which shows only what the client knows.
    default void ofClient(ClientView client, Notes notes) {}
}
