package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.ConfigResource;

/// A lookup key for one kind of change of one subject: `new NodeEnded(2)` stands for every end of
/// node 2.
///
/// [ChangeLog] finds the newest change of a key. A later change uses this lookup to find its cause.
public sealed interface ChangeKey {
    // ---- nodes ---------------------------------------------------------------------------------

    record NodeStarted(int node) implements ChangeKey {}

    record NodeStopping(int node) implements ChangeKey {}

    record NodePaused(int node) implements ChangeKey {}

    record NodeResumed(int node) implements ChangeKey {}

    record NodeEnded(int node) implements ChangeKey {}

    record DiskFilled(int node) implements ChangeKey {}

    // ---- the quorum ----------------------------------------------------------------------------

    /// A node began to follow a leader.
    record LeaderFollowed(int node, int leader) implements ChangeKey {}

    /// A node started a pre-vote or an election.
    record ElectionStarted(int node) implements ChangeKey {}

    record ElectionWon(int node, int epoch) implements ChangeKey {}

    record LeaderResigned(int node) implements ChangeKey {}

    // ---- brokers, as the controller sees them --------------------------------------------------

    record BrokerRegistered(int broker) implements ChangeKey {}

    record BrokerUnfenced(int broker) implements ChangeKey {}

    // ---- topics and settings -------------------------------------------------------------------

    record TopicCreated(String topic) implements ChangeKey {}

    record TopicDeleted(String topic) implements ChangeKey {}

    /// A topic was created or deleted, or got more partitions.
    record TopicChanged(String topic) implements ChangeKey {}

    record QuotaChanged(QuotaEntity entity, String key) implements ChangeKey {}

    record SettingChanged(ConfigResource of, String setting) implements ChangeKey {}

    // ---- partitions ----------------------------------------------------------------------------

    /// A partition got its first leader, another one, or a new epoch.
    record LeaderElected(TopicPartition id) implements ChangeKey {}

    /// A partition got another leader or a new epoch.
    record LeaderChanged(TopicPartition id) implements ChangeKey {}

    record UncleanLeaderElected(TopicPartition id) implements ChangeKey {}

    record InSyncSetChanged(TopicPartition id) implements ChangeKey {}

    /// A replica left the in-sync set.
    record ReplicaOutOfSync(TopicPartition id, int broker) implements ChangeKey {}

    /// A leader asked the controller for another in-sync set.
    record InSyncSetProposed(TopicPartition id) implements ChangeKey {}

    record LogTruncated(TopicPartition id) implements ChangeKey {}

    record LogStartMoved(TopicPartition id) implements ChangeKey {}

    // ---- clients and groups --------------------------------------------------------------------

    /// A fault began to inject an error into the requests on a route.
    record ErrorChosen(Route route, String error) implements ChangeKey {}

    record ClientStarted(String client) implements ChangeKey {}

    /// A client stopped, or is about to.
    record ClientStopped(String client) implements ChangeKey {}

    /// A group changed its state or its generation.
    record GroupChanged(String group) implements ChangeKey {}

    record RebalanceStarted(String group) implements ChangeKey {}

    record GroupEnded(String group) implements ChangeKey {}

    /// A member joined or left a group.
    record MembersChanged(String group) implements ChangeKey {}

    /// A client has no member in a group any more.
    record MemberLeft(String group, String client) implements ChangeKey {}

    record StaticMemberJoined(String group) implements ChangeKey {}

    // ---- the newest of a kind, whatever it is about --------------------------------------------

    enum Newest implements ChangeKey {
        CONTROLLER,
        /// A voter no longer hears the leader, and starts an election.
        QUORUM_LEADER_MISSED,
        PARTITION,
        PARTITION_LEADER,
        UNCLEAN_PARTITION_LEADER,
        IN_SYNC_SET_SHRUNK,
        IN_SYNC_SET_GREW
    }
}
