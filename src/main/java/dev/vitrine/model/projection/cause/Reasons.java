package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event.PartitionChanged;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;

/// Finds the change that a reason refers to, and describes changes of partitions.
final class Reasons {
    /// Describes how to find the cause of a partition's change.
    ///
    /// @param keys the newest change with one of these keys is the cause; may be empty
    /// @param fencing the broker whose fencing or unregistration is the cause, and follows as the
    ///   next event; -1 for none
    /// @param otherwise the cause when there is no key
    record CauseQuery(List<ChangeKey> keys, int fencing, long otherwise) {
        private static final CauseQuery UNKNOWN =
                new CauseQuery(List.of(), -1, ClusterChange.UNKNOWN);

        /// An administrator requested the change, so it is a root cause.
        private static final CauseQuery REQUESTED =
                new CauseQuery(List.of(), -1, ClusterChange.ROOT);

        private static CauseQuery of(ChangeKey... keys) {
            return new CauseQuery(List.of(keys), -1, ClusterChange.UNKNOWN);
        }

        private static CauseQuery fencing(int broker) {
            return new CauseQuery(List.of(), broker, ClusterChange.UNKNOWN);
        }

        private static CauseQuery setting(TopicPartition id, String name) {
            return of(
                    new ChangeKey.SettingChanged(new ConfigResource.OfTopic(id.topic()), name),
                    new ChangeKey.SettingChanged(new ConfigResource.OfAllBrokers(), name));
        }
    }

    private Reasons() {}

    static CauseQuery of(Reason why, TopicPartition id) {
        return switch (why) {
            case Reason.BrokerFenced(int broker) -> CauseQuery.fencing(broker);
            case Reason.BrokerRemoved(int broker) -> CauseQuery.fencing(broker);
            case Reason.BrokerUnfenced(int broker) ->
                    CauseQuery.of(new ChangeKey.BrokerUnfenced(broker));
            case Reason.BrokerStopping(int broker) ->
                    CauseQuery.of(new ChangeKey.NodeStopping(broker));
            case Reason.BrokerRestarted(int broker, boolean _) ->
                    CauseQuery.of(new ChangeKey.BrokerRegistered(broker));
            case Reason.LeaderProposedIsr _ -> CauseQuery.of(new ChangeKey.InSyncSetProposed(id));
            case Reason.UncleanElectionAllowed _ ->
                    CauseQuery.setting(id, "unclean.leader.election.enable");
            case Reason.MinIsrChanged _ -> CauseQuery.setting(id, "min.insync.replicas");
            // The preferred replica can lead again, because it is back in sync.
            case Reason.LeadersBalanced _ -> CauseQuery.of(new ChangeKey.InSyncSetChanged(id));
            case Reason.LeaderElectedUncleanly(Reason cause, boolean _) -> of(cause, id);
            case Reason.EligibleLeaderElected(Reason cause) -> of(cause, id);
            case Reason.PartitionsAdded _,
                    Reason.ElectionRequested _,
                    Reason.ReassignmentStarted _,
                    Reason.ReassignmentCancelled _ ->
                    CauseQuery.REQUESTED;
            default -> CauseQuery.UNKNOWN;
        };
    }

    static Message led(PartitionChanged now) {
        return now.leader() < 0
                ? Message.of("without a leader")
                : Message.of("led by broker %s, epoch %s", now.leader(), now.leaderEpoch());
    }

    /// Describes the differences between two states of a partition: leader, epoch, ISR, replicas
    /// and eligible leaders.
    static Message change(String id, PartitionChanged before, PartitionChanged now) {
        List<Message> parts = new ArrayList<>();
        if (before.leader() != now.leader()) {
            parts.add(leaderChange(before, now));
        } else if (before.leaderEpoch() != now.leaderEpoch()) {
            parts.add(Message.of("epoch %s → %s", before.leaderEpoch(), now.leaderEpoch()));
        }
        if (!before.isr().equals(now.isr())) {
            parts.add(
                    Message.of(
                            "in sync are now %s (before: %s)", ids(now.isr()), ids(before.isr())));
        }
        if (!before.replicas().equals(now.replicas())) {
            parts.add(Message.of("replicas %s → %s", ids(before.replicas()), ids(now.replicas())));
        }
        if (!before.elr().equals(now.elr())) {
            parts.add(Message.of("eligible %s", ids(now.elr())));
        }
        return parts.isEmpty()
                ? Message.of("%s: no visible change", id)
                : Message.of("%s: %s", id, Message.join("; ", parts));
    }

    private static Message leaderChange(PartitionChanged before, PartitionChanged now) {
        int was = before.leader();
        int is = now.leader();
        int from = before.leaderEpoch();
        int to = now.leaderEpoch();
        if (is < 0) {
            return was < 0
                    ? Message.of("nobody leads it, epoch %s → %s", from, to)
                    : Message.of("nobody leads it, before %s, epoch %s → %s", was, from, to);
        }
        return was < 0
                ? Message.of("broker %s leads it, epoch %s → %s", is, from, to)
                : Message.of("broker %s leads it instead of broker %s (epoch %s)", is, was, to);
    }

    static Message ids(List<Integer> ids) {
        return ids.isEmpty()
                ? Message.of("nobody")
                : Message.plain(String.join(",", ids.stream().map(String::valueOf).toList()));
    }
}
