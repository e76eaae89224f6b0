package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Usage.Loss;
import dev.vitrine.model.projection.snapshot.Usage.Loss.Way;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// Finds lost records by comparing the acknowledged offsets with the log of the current leader.
/// This detects a loss whatever its cause.
///
/// If an audit runs, its count is used for the app's producers. The score uses the same count.
final class LossesFold implements Copyable {
    /// The maximum number of runs of acknowledged records per partition; the oldest are dropped.
    private static final int RUNS_MAX = 256;

    private record Log(int node, TopicPartition id) {}

    private record Key(String client, TopicPartition id, Way way) {}

    /// The offsets that a log had before its broker ended and lacked afterwards, and how they were
    /// lost.
    private record Gap(Range offsets, Way way) {}

    /// Consecutive records of one client in one leader epoch.
    private static final class Run implements Copyable {
        final String client;
        final String acks;
        final int epoch;
        final long from;
        long to;

        /// The number of records at the end of this run that the leader lacks.
        long missing;

        Run(String client, String acks, int epoch, OffsetUse use) {
            this.client = client;
            this.acks = acks;
            this.epoch = epoch;
            from = use.from();
            to = use.to();
        }
    }

    private final TopicsFold topics;
    private final Map<TopicPartition, Deque<Run>> acknowledged = new LinkedHashMap<>();
    private final Map<Log, Gap> gaps = new HashMap<>();
    private final Set<Integer> withoutPower = new HashSet<>();

    /// The names of the app's clients. The losses of these producers are kept after they have
    /// stopped.
    private final Set<String> ofApp = new HashSet<>();

    private final Map<Key, Loss> ofLogs = new LinkedHashMap<>();
    private final Map<Key, Loss> ofAudit = new LinkedHashMap<>();
    private final Map<Key, Cause> causes = new HashMap<>();

    /// The partitions to compare with their leader's log after the current event.
    private final Set<TopicPartition> changed = new LinkedHashSet<>();

    /// The losses that have grown with the current event, and still need a cause.
    private final Set<Key> unexplained = new LinkedHashSet<>();

    LossesFold(TopicsFold topics) {
        this.topics = topics;
    }

    /// Must be called before `TopicsFold` gets the event.
    void apply(Event event) {
        switch (event) {
            case Event.NodeEnded e when e.ending() == Event.Ending.POWER_LOST ->
                    withoutPower.add(e.node());
            case Event.NodeEnded e -> withoutPower.remove(e.node());
            case Event.ClientStarted e -> ofApp.add(e.client());
            case Event.FaultInjected e
                    when FaultText.read(e.words()) instanceof Fault.Wipe(int node) ->
                    topics.view().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .forEach(each -> shortened(new Log(node, each.id()), 0, Way.WIPE));
            case Event.ReplicaOpened e -> {
                TopicPartition id = new TopicPartition(e.topic(), e.partition());
                shortened(
                        new Log(e.node(), id),
                        e.logEndOffset(),
                        withoutPower.contains(e.node()) ? Way.POWER : Way.DAMAGE);
                changed.add(id);
            }
            case Event.PartitionChanged e ->
                    changed.add(new TopicPartition(e.topic(), e.partition()));
            case Event.LogTruncated e -> changed.add(new TopicPartition(e.topic(), e.partition()));
            case Event.RecordsLost e -> audited(e);
            case Event.RecordsRestored e ->
                    restore(
                            ofAudit,
                            e.client(),
                            new TopicPartition(e.topic(), e.partition()),
                            e.count());
            default -> {}
        }
    }

    private void shortened(Log log, long end, Way way) {
        PartitionView partition = topics.partition(log.id());
        ReplicaView before = partition == null ? null : partition.log(log.node());
        if (before != null && end < before.logEndOffset()) {
            gaps.put(log, new Gap(new Range(end, before.logEndOffset()), way));
        }
    }

    void acknowledged(int node, TopicPartition id, String client, String acks, OffsetUse use) {
        int epoch = topics.epochAt(id, node, use.from());
        Deque<Run> runs = acknowledged.computeIfAbsent(id, _ -> new ArrayDeque<>());
        Run last = runs.peekLast();
        if (last != null
                && last.to == use.from()
                && last.epoch == epoch
                && last.client.equals(client)
                && last.acks.equals(acks)) {
            last.to = use.to();
        } else if (last == null
                || (last.epoch == epoch && last.to <= use.from())
                // A batch that was sent again is acknowledged again.
                || runs.stream()
                        .noneMatch(each ->
                                each.epoch == epoch
                                        && each.from <= use.from()
                                        && use.from() < each.to)) {
            runs.add(new Run(client, acks, epoch, use));
            if (runs.size() > RUNS_MAX) {
                runs.removeFirst();
            }
        }
        if (!topics.leads(node, id.topic(), id.partition())) {
            changed.add(id);
        }
    }

    private void audited(Event.RecordsLost event) {
        TopicPartition id = new TopicPartition(event.topic(), event.partition());
        // The producer may have started again with other settings.
        String acks =
                acknowledged.getOrDefault(id, new ArrayDeque<>()).reversed().stream()
                        .filter(each ->
                                each.client.equals(event.client())
                                        && each.from <= event.baseOffset()
                                        && event.baseOffset() < each.to)
                        .max(Comparator.comparing(each -> each.missing > 0))
                        .map(each -> each.acks)
                        .orElse("");
        add(
                ofAudit,
                event.client(),
                id,
                new Range(event.baseOffset(), event.lastOffset() + 1),
                acks,
                event.atMs());
    }

    /// Compares the changed partitions with their leader's log. Must be called after `TopicsFold`
    /// has got the event.
    void compareChanged(long nowMs) {
        if (!changed.isEmpty()) {
            changed.forEach(id -> compare(id, nowMs));
            changed.clear();
        }
    }

    /// Compares all partitions with losses again, because a new leader may report its last
    /// replicated records after its election.
    void compareLostAgain(long nowMs) {
        ofLogs.keySet().forEach(key -> changed.add(key.id()));
        compareChanged(nowMs);
    }

    private void compare(TopicPartition id, long nowMs) {
        Deque<Run> runs = acknowledged.get(id);
        PartitionView partition = runs == null ? null : topics.partition(id);
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        if (runs == null || partition == null || log == null) {
            return;
        }
        for (Run run : runs) {
            long missing = missing(run, log);
            long more = missing - run.missing;

            if (more > 0) {
                Key key = new Key(run.client, id, Way.NOT_COPIED);
                if (!continuesLoss(run, runs, key, partition.leader())) {
                    // The cause of an earlier loss does not apply to these records.
                    causes.remove(key);
                }
                add(
                        ofLogs,
                        run.client,
                        id,
                        new Range(run.to - missing, run.to - run.missing),
                        run.acks,
                        nowMs);
            } else if (more < 0) {
                restore(ofLogs, run.client, id, -more);
            }
            run.missing = missing;
        }
    }

    /// Whether the same change of the leader has lost records of this client before. A former
    /// leader may still acknowledge some after its fault has ended.
    private boolean continuesLoss(Run run, Deque<Run> runs, Key key, int leader) {
        Loss before = ofLogs.get(key);
        return before != null
                && before.node() == leader
                && runs.stream()
                        .anyMatch(each ->
                                each.missing > 0
                                        && each.epoch == run.epoch
                                        && each.client.equals(run.client));
    }

    /// The number of the run's records that the log lacks. A record is identified by its offset and
    /// leader epoch. Offsets before the log start offset cannot be checked.
    private static long missing(Run run, ReplicaView log) {
        if (run.missing > 0 && run.to - run.missing < log.logStartOffset()) {
            return run.missing;
        }
        long keptTo =
                run.epoch < 0
                        ? log.logEndOffset()
                        : LostRecords.byEpoch(log.epochs(), new Range(0, log.logEndOffset()))
                                .stream()
                                .filter(each -> each.epoch() == run.epoch)
                                .mapToLong(each -> each.range().to())
                                .findFirst()
                                .orElse(0);
        return Math.max(0, run.to - Math.max(run.from, Math.max(keptTo, log.logStartOffset())));
    }

    private void add(
            Map<Key, Loss> to,
            String client,
            TopicPartition id,
            Range offsets,
            String acks,
            long atMs) {
        PartitionView partition = topics.partition(id);
        if (partition != null) {
            Key key = new Key(client, id, way(partition, offsets));
            Loss before = to.get(key);
            to.put(
                    key,
                    new Loss(
                            client,
                            ofApp.contains(client),
                            id,
                            offsets.size() + (before == null ? 0 : before.records()),
                            acks,
                            key.way(),
                            partition.leader(),
                            atMs,
                            null));
            if (key.way() == Way.NOT_COPIED) {
                unexplained.add(key);
            }
        }
    }

    /// Stores the causes of new losses at once. An audit reports a loss later than the logs show
    /// it, and the fault may have ended by then.
    void explainNew(HarmCauses present) {
        for (Key key : unexplained) {
            Cause cause = present.ofFormerLeader(key.id());
            if (cause != null) {
                causes.put(key, cause);
            }
        }
        unexplained.clear();
    }

    /// Subtracts reappeared records from the client's losses in the partition, newest loss first.
    private static void restore(Map<Key, Loss> in, String client, TopicPartition id, long records) {
        long rest = records;
        for (Key key : List.copyOf(in.keySet()).reversed()) {
            if (key.client().equals(client) && key.id().equals(id)) {
                Loss loss = Objects.requireNonNull(in.get(key));
                long back = Math.min(rest, loss.records());
                rest -= back;
                in.compute(
                        key,
                        (_, _) ->
                                back == loss.records()
                                        ? null
                                        : with(loss, loss.records() - back, null));
            }
        }
    }

    private Way way(PartitionView partition, Range offsets) {
        IntFunction<Optional<Way>> at =
                node ->
                        Optional.ofNullable(gaps.get(new Log(node, partition.id())))
                                .filter(gap -> gap.offsets().overlaps(offsets))
                                .map(Gap::way);
        Way way =
                at.apply(partition.leader())
                        .orElse(
                                partition.past().hasUncleanLeader()
                                        ? Way.UNCLEAN_ELECTION
                                        : Way.NOT_COPIED);
        boolean isOfAll =
                partition.replicas().size() > 1
                        && partition.replicas().stream()
                                .allMatch(node -> at.apply(node).equals(Optional.of(Way.POWER)));
        return isOfAll ? Way.POWER_OF_ALL : way;
    }

    private static Loss with(Loss loss, long records, @Nullable Cause cause) {
        return new Loss(
                loss.client(),
                loss.isInApp(),
                loss.id(),
                records,
                loss.acks(),
                loss.way(),
                loss.node(),
                loss.atMs(),
                cause);
    }

    void topicDeleted(String topic) {
        acknowledged.keySet().removeIf(id -> id.topic().equals(topic));
        gaps.keySet().removeIf(log -> log.id().topic().equals(topic));
        ofLogs.keySet().removeIf(key -> key.id().topic().equals(topic));
        ofAudit.keySet().removeIf(key -> key.id().topic().equals(topic));
    }

    void keepOnly(Set<String> clients) {
        ofLogs.keySet()
                .removeIf(key -> !clients.contains(key.client()) && !ofApp.contains(key.client()));
        causes.keySet().removeIf(key -> !ofLogs.containsKey(key) && !ofAudit.containsKey(key));
    }

    /// @param hasAudit whether an audit counts the losses of the app's producers
    List<Loss> view(boolean hasAudit) {
        Predicate<String> isAudited = client -> hasAudit && ofApp.contains(client);
        Map<Key, Loss> all = new LinkedHashMap<>();
        ofAudit.forEach((key, loss) -> {
            if (isAudited.test(key.client())) {
                all.put(key, loss);
            }
        });
        ofLogs.forEach((key, loss) ->
                all.putIfAbsent(key, isAudited.test(key.client()) ? with(loss, 0, null) : loss));
        all.replaceAll((key, loss) -> with(loss, loss.records(), causes.get(key)));
        return List.copyOf(all.values());
    }
}
