package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Invariants of the leaders of partitions.
final class PartitionInvariants {
    /// How many leader epochs of a partition are kept for comparison; the oldest are dropped.
    static final int EPOCHS_MAX = 64;

    private PartitionInvariants() {}

    static List<InvariantCheck> all(TopicIdentities identities, QuorumDurability disks) {
        return List.of(new OneLeader(identities, disks), new EpochsGrow(identities, disks));
    }

    private static final class OneLeader extends InvariantCheck {
        private final TopicIdentities identities;
        private final QuorumDurability disks;
        private final Map<TopicPartition, TreeMap<Integer, Integer>> leaders = new TreeMap<>();

        OneLeader(TopicIdentities identities, QuorumDurability disks) {
            super(
                    "one-leader",
                    Message.of("a partition has one leader in an epoch"),
                    Message.of("A partition never has two leaders in the same epoch."));
            this.identities = identities;
            this.disks = disks;
        }

        @Override
        void accept(Event event) {
            switch (event) {
                case Event.PartitionChanged e ->
                        leads(e, e.topic(), e.partition(), e.leaderEpoch(), e.leader());
                case Event.ReplicaRoleTaken e -> {
                    if (e.role() == Event.ReplicaRole.LEADER) {
                        leads(e, e.topic(), e.partition(), e.leaderEpoch(), e.node());
                    }
                }
                case Event.TopicDeleted e -> {
                    String identity = TopicsFold.identity(e.topic(), e.topicId());
                    leaders.keySet().removeIf(id -> id.topic().equals(identity));
                }
                default -> {}
            }
        }

        private void leads(Event event, String topic, int partition, int epoch, int leader) {
            TreeMap<Integer, Integer> known =
                    leaders.computeIfAbsent(
                            identities.partition(event.node(), topic, partition),
                            _ -> new TreeMap<>());
            if (!disks.promises()) {
                known.clear();
            }
            Integer other = known.putIfAbsent(epoch, leader);
            if (known.size() > EPOCHS_MAX) {
                known.pollFirstEntry();
            }
            require(
                    other == null || other == leader,
                    event.atMs(),
                    new Subject.OfPartition(topic, partition),
                    () ->
                            Message.of(
                                    "%s-%s epoch %s: broker %s and broker %s",
                                    topic, partition, epoch, other, leader));
        }
    }

    /// Checks that no node sees a partition, broker or quorum epoch decrease. A starting node
    /// replays the whole metadata log, so a restart resets the check for that node.
    private static final class EpochsGrow extends InvariantCheck {
        private final TopicIdentities identities;
        private final QuorumDurability disks;
        private final Map<Integer, Map<TopicPartition, Event.PartitionChanged>> seen =
                new TreeMap<>();
        private final Map<Integer, Map<Integer, Long>> brokers = new TreeMap<>();
        private final Map<Integer, Integer> quorumEpochs = new TreeMap<>();

        EpochsGrow(TopicIdentities identities, QuorumDurability disks) {
            super(
                    "epochs-grow",
                    Message.of("epochs only grow"),
                    Message.of(
                            "No node sees a smaller epoch of a partition, a broker or the"
                                    + " quorum than before."));
            this.identities = identities;
            this.disks = disks;
        }

        @Override
        void accept(Event event) {
            if (!disks.promises()) {
                seen.clear();
                brokers.clear();
                quorumEpochs.clear();
            }
            switch (event) {
                case Event.NodeStarted e -> {
                    seen.remove(e.node());
                    brokers.remove(e.node());
                    quorumEpochs.remove(e.node());
                }
                case Event.PartitionChanged e -> changed(e);
                case Event.BrokerRegistered e -> {
                    Long before =
                            brokers.computeIfAbsent(e.node(), _ -> new TreeMap<>())
                                    .put(e.broker(), e.brokerEpoch());
                    require(
                            before == null || before <= e.brokerEpoch(),
                            e.atMs(),
                            new Subject.OfNode(e.broker()),
                            () ->
                                    Message.of(
                                            "broker %s's epoch went from %s to %s at node %s",
                                            e.broker(), before, e.brokerEpoch(), e.node()));
                }
                case Event.QuorumRoleTaken e -> {
                    Integer before = quorumEpochs.put(e.node(), e.term());
                    require(
                            before == null || before <= e.term(),
                            e.atMs(),
                            new Subject.OfNode(e.node()),
                            () ->
                                    Message.of(
                                            "node %s went from epoch %s of the quorum to %s",
                                            e.node(), before, e.term()));
                }
                default -> {}
            }
        }

        private void changed(Event.PartitionChanged e) {
            Event.PartitionChanged before =
                    seen.computeIfAbsent(e.node(), _ -> new TreeMap<>())
                            .put(identities.partition(e.node(), e.topic(), e.partition()), e);
            require(
                    before == null
                            || (before.leaderEpoch() <= e.leaderEpoch()
                                    && before.partitionEpoch() <= e.partitionEpoch()),
                    e.atMs(),
                    new Subject.OfPartition(e.topic(), e.partition()),
                    () ->
                            Message.of(
                                    "%s-%s at node %s: leader epoch %s → %s, partition epoch %s →"
                                            + " %s",
                                    e.topic(),
                                    e.partition(),
                                    e.node(),
                                    before == null ? -1 : before.leaderEpoch(),
                                    e.leaderEpoch(),
                                    before == null ? -1 : before.partitionEpoch(),
                                    e.partitionEpoch()));
        }
    }
}
