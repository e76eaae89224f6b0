package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.cause.ChangeKey.Newest;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

/// Logs the elections of the metadata quorum and each new active controller, with their causes.
final class QuorumCauses implements Copyable {
    private final ChangeLog changes;
    private final NodeCauses nodes;

    QuorumCauses(ChangeLog changes, NodeCauses nodes) {
        this.changes = changes;
        this.nodes = nodes;
    }

    void roleTaken(Event.QuorumRoleTaken e) {
        int node = e.node();
        switch (e.role()) {
            case FOLLOWER -> changes.markNext(new ChangeKey.LeaderFollowed(node, e.leader()));
            case PROSPECTIVE -> {
                long gone = leaderGone(e);
                // After an election without a winner, the cause is the first voter that lost
                // contact with the leader.
                long cause =
                        gone == ClusterChange.UNKNOWN
                                ? changes.newest(
                                        changes.newest(Newest.CONTROLLER),
                                        Newest.QUORUM_LEADER_MISSED)
                                : gone;
                add(
                        e,
                        Message.of("%s starts a pre-vote", nodes.name(e.node())),
                        cause,
                        new ChangeKey.ElectionStarted(node));
                if (gone != ClusterChange.UNKNOWN) {
                    changes.mark(Newest.QUORUM_LEADER_MISSED);
                }
            }
            case CANDIDATE ->
                    add(
                            e,
                            Message.of(
                                    "%s starts an election, epoch %s",
                                    nodes.name(e.node()), e.term()),
                            changes.newest(new ChangeKey.ElectionStarted(node)),
                            new ChangeKey.ElectionStarted(node));
            case LEADER ->
                    add(
                            e,
                            Message.of("%s is elected, epoch %s", nodes.name(e.node()), e.term()),
                            changes.newest(new ChangeKey.ElectionStarted(node)),
                            new ChangeKey.ElectionWon(node, e.term()));
            case RESIGNED -> {
                if (!(e.why() instanceof Reason.Starting)) {
                    add(
                            e,
                            Message.of(
                                    "%s resigns as leader of epoch %s",
                                    nodes.name(e.node()), e.term()),
                            changes.newest(new ChangeKey.NodeStopping(node)),
                            new ChangeKey.LeaderResigned(node));
                }
            }
            case UNATTACHED, OBSERVER -> {}
        }
    }

    /// The change that made a follower lose its leader: the newest cut, end, stop, pause or
    /// resignation since it began to follow. The cause is unknown if there is none.
    private long leaderGone(Event.QuorumRoleTaken e) {
        int leader =
                switch (e.why()) {
                    case Reason.FetchTimedOut(int gone, long _) -> gone;
                    case Reason.LeaderResigned(int gone) -> gone;
                    default -> -1;
                };
        if (leader < 0) {
            return ClusterChange.UNKNOWN;
        }
        long since = changes.newest(new ChangeKey.LeaderFollowed(e.node(), leader));
        return Math.max(
                nodes.cut(since, e.node(), leader),
                changes.newest(
                        since,
                        new ChangeKey.NodeEnded(leader),
                        new ChangeKey.NodeStopping(leader),
                        new ChangeKey.NodePaused(leader),
                        new ChangeKey.LeaderResigned(leader)));
    }

    private void add(Event.QuorumRoleTaken e, Message text, long cause, ChangeKey key) {
        changes.add(e.atMs(), Kind.QUORUM, new Subject.OfNode(e.node()), text, e.why(), cause, key);
    }

    void controllerActivated(Event.ControllerActivated e) {
        changes.add(
                e.atMs(),
                Kind.CONTROLLER,
                new Subject.OfNode(e.node()),
                Message.of("%s is the controller, epoch %s", nodes.name(e.node()), e.term()),
                Reason.NONE,
                changes.newest(new ChangeKey.ElectionWon(e.node(), e.term())),
                Newest.CONTROLLER);
    }
}
