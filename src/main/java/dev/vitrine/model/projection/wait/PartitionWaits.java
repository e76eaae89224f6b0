package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Why writing to a partition or reading from it waits at one moment. The texts leave out the
/// partition's name; [#ofEach] adds it.
public record PartitionWaits(Snapshot snapshot, NodeWaits nodes) {
    static final String TRANSACTIONAL_ID = "transactional.id";

    private static final String BROKER_SESSION = "broker.session.timeout.ms";
    private static final String TRANSACTION_TIMEOUT = "transaction.timeout.ms";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final Subject CLUSTER = new Subject.OfCluster();

    /// The maximum number of partitions that a line names; the others are counted.
    private static final int NAMES_MAX = 3;

    /// The reasons of several partitions, prefixed with the partitions' names. Partitions with the
    /// same reason share a line.
    static List<Wait> ofEach(
            List<PartitionView> partitions, Function<PartitionView, List<State>> reasons) {
        Map<State, List<PartitionView>> sharing = new LinkedHashMap<>();
        for (PartitionView partition : partitions) {
            for (State reason : reasons.apply(partition)) {
                sharing.computeIfAbsent(reason, _ -> new ArrayList<>()).add(partition);
            }
        }
        List<Wait> lines = new ArrayList<>();
        sharing.forEach((reason, those) ->
                lines.add(
                        new State(
                                Message.of("%s: %s", names(those), reason.text()),
                                reason.setting(),
                                subject(those.getFirst()),
                                reason.causes(),
                                reason.root())));
        return lines;
    }

    private static String names(List<PartitionView> partitions) {
        int more = partitions.size() - NAMES_MAX;
        return partitions.stream()
                .limit(NAMES_MAX)
                .map(each -> each.id().toString())
                .collect(Collectors.joining(", ", "", more > 0 ? " (+" + more + ")" : ""));
    }

    /// Adds the names of partitions to the reasons that leave them out.
    public static List<Wait> named(List<PartitionView> partitions, List<Wait> reasons) {
        return reasons.stream()
                .map(each ->
                        each instanceof State state
                                        && state.about().equals(CLUSTER)
                                        && !partitions.isEmpty()
                                ? ofEach(partitions, _ -> List.of(state)).getFirst()
                                : each)
                .toList();
    }

    public static Subject subject(PartitionView partition) {
        return new Subject.OfPartition(partition.id().topic(), partition.id().partition());
    }

    static State reason(Message text, String setting, List<Wait> causes) {
        return new State(text, setting, CLUSTER, causes);
    }

    /// Why a record with acks=all is not acknowledged.
    List<State> ofWriting(PartitionView partition) {
        List<State> leader = ofLeader(partition);
        return leader.isEmpty() ? ofReplicas(partition) : leader;
    }

    /// Why no broker answers for the partition.
    public List<State> ofLeader(PartitionView partition) {
        if (partition.isOffline()) {
            return List.of(reason(Message.of("there is no leader"), "", whyOffline(partition)));
        }
        int leader = partition.leader();
        if (nodes.works(leader)) {
            return List.of();
        }
        List<Wait> causes = new ArrayList<>(nodes.stalled(leader));
        List<Wait> noController = nodes.noController();
        if (!noController.isEmpty()) {
            causes.add(
                    reason(
                            Message.of("no controller can choose another leader"),
                            "",
                            noController));
        } else if (candidates(partition).stream().anyMatch(nodes::works)) {
            causes.add(
                    reason(
                            Message.of("the controller has not chosen another leader yet"),
                            BROKER_SESSION,
                            List.of()));
        }
        Message text =
                Message.of(
                        nodes.isPaused(leader)
                                ? "the leader, broker %s, is paused"
                                : "the leader, broker %s, is not running",
                        leader);
        return List.of(reason(text, "", causes));
    }

    /// The replicas that have all committed records.
    public static List<Integer> candidates(PartitionView partition) {
        return partition.replicas().stream()
                .filter(each -> partition.isr().contains(each) || partition.elr().contains(each))
                .toList();
    }

    private List<Wait> whyOffline(PartitionView partition) {
        List<Integer> candidates = candidates(partition);
        List<Wait> causes = new ArrayList<>();
        for (int replica : candidates.isEmpty() ? partition.replicas() : candidates) {
            causes.addAll(nodes.works(replica) ? whyNotHeard(replica) : nodes.stalled(replica));
        }
        if (causes.isEmpty()) {
            return nodes.last(Kind.LEADER, subject(partition));
        }
        if (partition.replicas().stream()
                .anyMatch(each -> nodes.works(each) && !candidates.contains(each))) {
            causes.add(whyNoUncleanElection(partition));
        }
        return causes.stream().distinct().toList();
    }

    /// Why the controller does not hear from a running broker in time.
    private List<Wait> whyNotHeard(int broker) {
        List<Wait> none = nodes.noControllerFor(broker);
        return none.isEmpty() ? nodes.slowed(broker) : none;
    }

    private State whyNoUncleanElection(PartitionView partition) {
        Snapshot.TopicView topic = snapshot.topic(partition.id().topic());
        String ofBrokers = snapshot.usage().settings().get(UNCLEAN);
        return topic != null
                        && Boolean.parseBoolean(topic.configs().getOrDefault(UNCLEAN, ofBrokers))
                ? reason(
                        Message.of("the unclean election waits for the controller's next check"),
                        "unclean.leader.election.interval.ms",
                        List.of())
                : reason(
                        Message.of("the other replicas may lack records, so they may not lead"),
                        UNCLEAN,
                        List.of());
    }

    /// Why the high watermark of a partition with a working leader cannot move.
    public List<State> ofReplicas(PartitionView partition) {
        List<State> reasons = new ArrayList<>();
        int needed = SettingsFold.minInSyncOf(snapshot, partition);
        if (partition.isr().size() < needed) {
            reasons.add(
                    reason(
                            Message.of(
                                    "too few replicas are in sync, %s of the %s needed",
                                    partition.isr().size(), needed),
                            SettingsFold.MIN_INSYNC_REPLICAS,
                            whyOutOfSync(partition)));
        }
        reasons.addAll(ofFollowers(partition));
        return reasons;
    }

    /// Why followers in the ISR do not copy.
    public List<State> ofFollowers(PartitionView partition) {
        List<State> reasons = new ArrayList<>();
        for (int follower : partition.isr()) {
            List<Wait> causes = new ArrayList<>(notCopying(partition, follower));
            if (!causes.isEmpty()) {
                causes.add(whyStillInSync(partition, follower));
                reasons.add(
                        reason(
                                Message.of("broker %s is in the ISR, but does not copy", follower),
                                "",
                                causes));
            }
        }
        return reasons;
    }

    private List<Wait> notCopying(PartitionView partition, int follower) {
        return nodes.works(follower)
                ? nodes.notCopying(follower, partition.leader(), partition.id())
                : nodes.stalled(follower);
    }

    private Wait whyStillInSync(PartitionView partition, int follower) {
        List<Wait> noController = nodes.noControllerFor(partition.leader());
        return noController.isEmpty()
                ? reason(
                        Message.of("it leaves the ISR only after a timeout"),
                        nodes.works(follower) ? "replica.lag.time.max.ms" : BROKER_SESSION,
                        List.of())
                : reason(Message.of("no controller can change the ISR"), "", noController);
    }

    /// Why replicas are missing from the ISR.
    public List<Wait> whyOutOfSync(PartitionView partition) {
        List<Wait> causes = new ArrayList<>();
        for (int replica : partition.replicas()) {
            if (partition.isr().contains(replica)) {
                continue;
            }
            List<Wait> stopped = notCopying(partition, replica);
            causes.addAll(stopped);
            if (stopped.isEmpty()) {
                causes.add(
                        State.of(
                                Message.of("broker %s is not back in the ISR yet", replica),
                                new Subject.OfNode(replica),
                                whyLate(partition, replica)));
            }
        }
        return causes.stream().distinct().toList();
    }

    /// Why a follower that can fetch has not rejoined the ISR. A follower that has just started
    /// needs some time anyway, so slowness counts only later.
    private List<Wait> whyLate(PartitionView partition, int follower) {
        int leader = partition.leader();
        List<Wait> causes = new ArrayList<>(nodes.noControllerFor(leader));
        causes.addAll(nodes.noControllerFor(follower));
        Snapshot.NodeView node = snapshot.node(follower);
        if (causes.isEmpty()
                && node != null
                && snapshot.atMs() - node.sinceMs() >= RecordTotals.STUCK_MS) {
            causes.addAll(nodes.slowed(follower));
            causes.addAll(nodes.slowed(leader));
            causes.addAll(nodes.delayed(LinkEnd.of(follower), leader, RequestApi.FETCH));
            causes.addAll(nodes.jumped(leader));
            causes.addAll(nodes.jumped(snapshot.controller().node()));
            causes.addAll(nodes.slowed(snapshot.controller().node()));
            causes.addAll(nodes.damaged(leader, partition.id()));
        }
        return causes.stream().distinct().toList();
    }

    /// The partition whose leader coordinates a group or a transactional id; null before its
    /// internal topic is there.
    public @Nullable PartitionView coordinating(String topic, String key) {
        TopicView internal = snapshot.topic(topic);
        return internal == null || internal.partitions().isEmpty()
                ? null
                : snapshot.partition(
                        topic, OffsetsTopic.partitionOf(key, internal.partitions().size()));
    }

    /// Why the coordinator of a group or of a transactional id can store nothing.
    List<Wait> ofCoordinator(String topic, String key) {
        PartitionView partition = coordinating(topic, key);
        if (partition != null) {
            return ofEach(List.of(partition), this::ofWriting);
        }
        String why = snapshot.missingTopics().get(topic);
        return why == null
                ? List.of()
                : List.of(
                        reason(
                                Message.of(
                                        "Kafka needs the internal topic %s but can't create it: %s",
                                        topic, why),
                                "",
                                List.of()));
    }

    List<Wait> ofTransactionCoordinator(String transactionalId) {
        List<Wait> causes = ofCoordinator(TopicsFold.TRANSACTIONS_TOPIC, transactionalId);
        Message text =
                Message.of("the coordinator of %s cannot store its transactions", transactionalId);
        return causes.isEmpty() ? causes : List.of(reason(text, "", causes));
    }

    /// Why the last stable offset is below the high watermark.
    List<State> ofTransactions(PartitionView partition) {
        ReplicaView log = partition.log(partition.leader());
        if (log == null || log.lastStableOffset() >= log.highWatermark()) {
            return List.of();
        }
        List<Wait> causes = new ArrayList<>();
        for (LogTransaction each : log.transactions()) {
            if (each.isOpen() && each.firstOffset() <= log.lastStableOffset()) {
                causes.add(open(each));
            }
        }
        return List.of(
                reason(
                        Message.of(
                                "consumers with read_committed stop at offset %s",
                                log.lastStableOffset()),
                        "",
                        causes));
    }

    private Wait open(LogTransaction transaction) {
        for (TransactionView each : snapshot.transactions()) {
            if (each.producerId() == transaction.producerId()) {
                return open(each);
            }
        }
        return reason(Message.of("a transaction is still open"), "", List.of());
    }

    private Wait open(TransactionView transaction) {
        String id = transaction.transactionalId();
        List<Wait> causes = new ArrayList<>(ofTransactionCoordinator(id));
        if (transaction.state() != TransactionState.ONGOING) {
            return reason(
                    Message.of("the transaction of %s has no marker here yet", id), "", causes);
        }
        List<ClientView> owners =
                snapshot.clients().stream()
                        .filter(client -> id.equals(client.settings().get(TRANSACTIONAL_ID)))
                        .toList();
        if (!owners.isEmpty() && owners.stream().noneMatch(ClientView::isHere)) {
            causes.addAll(nodes.last(Kind.CLIENT, new Subject.OfClient(owners.getLast().name())));
        }
        Message text = Message.of("the transaction of %s is still open", id);
        Subject[] holders =
                owners.stream()
                        .map(each -> new Subject.OfClient(each.name()))
                        .toArray(Subject[]::new);
        String timeout =
                snapshot.usage().accounts().all().values().stream()
                        .filter(each -> each.values(TRANSACTIONAL_ID).contains(id))
                        .findFirst()
                        .map(each -> Library.of(each).spell(TRANSACTION_TIMEOUT))
                        .orElse(TRANSACTION_TIMEOUT);
        return reason(text, timeout, causes)
                .rootedIn(
                        Cause.of(
                                        Cause.Kind.OPEN_TRANSACTION,
                                        text,
                                        timeout,
                                        transaction.steps().getLast().atMs(),
                                        holders)
                                .withPastText(
                                        Message.of("the transaction of %s was still open", id)));
    }
}
