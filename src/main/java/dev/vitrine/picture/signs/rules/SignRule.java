package dev.vitrine.picture.signs.rules;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;

/// Creates the notes on one theme, without positioning them. The layouts in `picture.frames` create
/// further signs themselves, which can differ between layouts. To add a rule, write a class and
/// list it in [SignRules].
interface SignRule {
    default void ofReplica(ShownReplica replica, Notes notes) {}

    default void ofBroker(NodeView broker, Notes notes) {}

    /// A client's notes stand outside its card, which shows only facts that the client knows.
    default void ofClient(ClientView client, Notes notes) {}
}
