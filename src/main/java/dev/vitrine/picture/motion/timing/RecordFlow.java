package dev.vitrine.picture.motion.timing;

import static java.util.Objects.requireNonNull;

import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.engine.event.Event.TableChanged;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.PartitionPast.Write;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Delays a snapshot's changes, so that the picture shows each effect after its cause. In the
/// cluster a record is sent, stored, copied and acknowledged within a few milliseconds; nobody can
/// see the order. So the picture gives each transfer of a record some time on the screen, and shows
/// the result when the record has arrived:
///
/// ```text
/// producer ──► leader: a cell ──► followers: cells, high watermark ──► consumer, and answer
/// ```
///
/// Only the times are stretched. The order, the routes and the records are those of the cluster:
/// the snapshot says who wrote a record, and the ledger says what a consumer read. Where they do
/// not know it, nothing travels.
public final class RecordFlow {
    /// The duration of a transfer on the screen.
    public static final long TRAVEL_MS = 450;

    /// The duration of a transfer for the record that is followed slowly.
    public static final long SLOW_TRAVEL_MS = 1_300;

    /// Records that leave within this time share a dot.
    private static final long TOGETHER_MS = 150;

    /// The maximum number of transfers at the same time. Beyond this, results are shown at once.
    private static final int TRANSFERS_MAX = 200;

    /// The kinds of transfers.
    public enum Kind {
        /// From a producer to the leader.
        SEND,
        /// From the leader to a follower.
        COPY,
        /// From the leader to a consumer.
        READ,
        /// The leader's answer to the producer.
        ANSWER,
        /// A group's commit, to its coordinator. The transfer has the group's name as its client.
        COMMIT,

        /// An answer with an error: nothing is stored.
        REFUSAL,
        /// An answer with an error: the records may be stored.
        UNCONFIRMED;

        public boolean isOfGroup() {
            return this == COMMIT;
        }

        public boolean isAnswer() {
            return this == ANSWER || isError();
        }

        public boolean isError() {
            return this == REFUSAL || this == UNCONFIRMED;
        }
    }

    /// Records, an answer or a commit in transit.
    ///
    /// @param from the first offset; -1 for an answer or a commit
    /// @param to exclusive
    /// @param client empty for a copy
    /// @param node the broker to which the records go, or from which they come
    /// @param source the leader from which a follower copies; -1 for other kinds
    public record Transfer(
            Kind kind,
            TopicPartition id,
            long from,
            long to,
            String client,
            int node,
            int source,
            long departsMs,
            long arrivesMs) {
        /// The progress of the transfer, 0 to 1.
        public double share(long frameMs) {
            return Math.clamp((double) (frameMs - departsMs) / (arrivesMs - departsMs), 0, 1);
        }

        private boolean isSameWay(Transfer other) {
            return kind == other.kind
                    && id.equals(other.id)
                    && client.equals(other.client)
                    && node == other.node
                    && source == other.source;
        }

        /// Whether the other transfer's offsets come right after these.
        private boolean isContinuedBy(Transfer other) {
            return to == other.from;
        }

        /// The same transfer at another time.
        public Transfer leavingAt(long ms) {
            return new Transfer(
                    kind, id, from, to, client, node, source, ms, ms + arrivesMs - departsMs);
        }

        private Transfer upTo(long end) {
            return new Transfer(kind, id, from, end, client, node, source, departsMs, arrivesMs);
        }
    }

    /// Looks up the records that consumers have read, as of a snapshot or later.
    public interface Reads {
        /// As `RecordContents.readsSince`.
        List<ReadRun> since(String consumer, long count);
    }

    private record Replica(TopicPartition id, int node) {}

    private final Map<Replica, DelayedNumber> ends = new LinkedHashMap<>();
    private final Map<Replica, DelayedNumber> highWatermarks = new LinkedHashMap<>();
    private final Map<String, DelayedNumber> acknowledged = new LinkedHashMap<>();
    private final Map<String, DelayedNumber> consumed = new LinkedHashMap<>();
    private final Map<String, DelayedNumber> repeated = new LinkedHashMap<>();
    private final Map<String, Map<TopicPartition, DelayedNumber>> committed = new LinkedHashMap<>();

    /// Counts the deliveries of each share group, so that the picture moves until they arrive.
    private final Map<String, DelayedNumber> delivered = new LinkedHashMap<>();

    /// The tables of the clients' databases, by their names.
    private final Map<String, Delayed<TableChanged>> tables = new LinkedHashMap<>();

    private final List<Transfer> transfers = new ArrayList<>();
    private final LateDeaths deaths = new LateDeaths();
    private final LateTotals recordTotals = new LateTotals();
    private final LatePiles piles = new LatePiles();
    private @Nullable Snapshot seen;
    private Snapshot shown = Snapshot.EMPTY;
    private long shownAtMs;
    private double times = 1;

    /// Whether the next new record is to be followed slowly. The next two fields identify the
    /// record that is followed now.
    private boolean follows;

    private @Nullable TopicPartition followed;
    private long followedOffset;

    /// Forgets everything. The next snapshot is shown as it is.
    public void reset() {

        ends.clear();
        highWatermarks.clear();
        acknowledged.clear();
        consumed.clear();
        repeated.clear();
        committed.clear();
        delivered.clear();
        tables.clear();
        transfers.clear();
        deaths.clear();
        recordTotals.clear();
        piles.clear();
        seen = null;
        follows = false;
        followed = null;
    }

    /// Shows the next snapshot as it is, so that nothing travels over the wires of a dead broker.
    public void catchUp() {
        transfers.clear();
        piles.clear();
        seen = null;
    }

    /// Follows the next new record slowly from its producer to the acknowledgement.
    public void followNextRecord() {

        follows = true;
        followed = null;
    }

    /// @param times how many times longer each transfer takes: 2 at half speed
    public void setSlowdown(double times) {
        this.times = times;
    }

    public List<Transfer> transfers() {
        return List.copyOf(transfers);
    }

    /// The pulse's time at which all changes so far will have been shown.
    public long settledAtMs() {
        long last = Long.MIN_VALUE;
        for (Map<?, ? extends Delayed<?>> tracks :
                List.of(ends, highWatermarks, acknowledged, consumed, delivered, tables)) {
            for (Delayed<?> track : tracks.values()) {
                last = Math.max(last, track.lastAtMs());
            }
        }
        return last;
    }

    public boolean isMoving(long frameMs) {
        return frameMs < settledAtMs();
    }

    /// The snapshot as the picture shows it now.
    ///
    /// @param frameMs the pulse's time
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public Snapshot at(Snapshot now, Reads reads, long frameMs) {
        boolean isFirst = seen == null || seen.nodes().isEmpty();
        if (now != seen) {
            take(now, reads, isFirst ? Long.MIN_VALUE : frameMs);
            seen = now;
        } else if (frameMs == shownAtMs || (settledAtMs() < shownAtMs && transfers.isEmpty())) {
            return shown;
        }
        transfers.removeIf(transfer -> transfer.arrivesMs() <= frameMs);
        shownAtMs = frameMs;
        shown = show(now, frameMs);
        return shown;
    }

    /// Schedules the changes of a new snapshot, and starts their transfers.
    ///
    /// @param atMs the pulse's time; [Long#MIN_VALUE] to show everything at once
    private void take(Snapshot now, Reads reads, long atMs) {
        for (TopicView topic : now.topics()) {
            // Kafka's own topics have no cells, and their records come all the time.
            long fromMs = topic.internal() ? Long.MIN_VALUE : atMs;
            topic.partitions().forEach(partition -> takeLogs(partition, fromMs));
        }
        for (ClientView client : now.clients()) {
            if (client.produced() != null) {
                takeAnswers(now, client, client.produced(), atMs);
            }
            if (client.consumed() != null && !new ShownConsumer(client.settings()).isShared()) {
                takeReads(now, client, client.consumed(), reads, atMs);
            } else if (!client.inApp()) {
                takeFetches(now, client, atMs);
            }
        }
        recordTotals.takeRest(now.diagnostics().totals(), atMs);
        takeErrors(now, atMs);
        forgetWhatIsGone(now);
        now.diagnostics().tables().forEach(table -> takeTable(table, atMs));
        for (GroupView group : now.groups()) {
            if (group.isShared()) {
                takeLocks(now, group, atMs);
                continue;
            }
            Map<TopicPartition, DelayedNumber> its =
                    committed.computeIfAbsent(group.name(), _ -> new LinkedHashMap<>());
            long readAtMs = atMs;
            for (var member : group.members()) {
                DelayedNumber read = consumed.get(member.clientId());
                readAtMs = read == null ? readAtMs : Math.max(readAtMs, read.lastAtMs());
            }
            for (Lag lag : group.lags()) {
                // A group may commit records before it has processed them, but not before they are
                // stored.
                DelayedNumber stored = highWatermark(now, lag.id());
                long storedAtMs = stored == null ? atMs : stored.whenReached(lag.committed(), atMs);
                its.computeIfAbsent(lag.id(), _ -> new DelayedNumber())
                        .set(lag.committed(), Math.max(readAtMs, storedAtMs));
            }
            if (atMs != Long.MIN_VALUE) {
                takeCommits(group, readAtMs);
            }
        }
    }

    /// Starts one transfer for all commits of a group since the last snapshot.
    private void takeCommits(GroupView group, long readAtMs) {
        GroupView before = seen == null ? null : seen.group(group.name());
        if (before == null || group.lags().isEmpty()) {
            return;
        }
        TopicPartition any = group.lags().getFirst().id();
        if (!commits(group).equals(commits(before))) {
            var _ =
                    startTransfer(
                            Kind.COMMIT,
                            any,
                            -1,
                            -1,
                            group.name(),
                            group.coordinator(),
                            -1,
                            readAtMs);
        }
    }

    private static List<Long> commits(GroupView group) {
        return group.lags().stream().map(Lag::committed).toList();
    }

    private void forgetWhatIsGone(Snapshot now) {
        List.of(ends, highWatermarks)
                .forEach(tracks ->
                        tracks.keySet().removeIf(each -> now.topic(each.id.topic()) == null));
        List.of(acknowledged, consumed, repeated)
                .forEach(tracks -> tracks.keySet().removeIf(client -> now.client(client) == null));
        List.of(committed, delivered)
                .forEach(tracks -> tracks.keySet().removeIf(group -> now.group(group) == null));
    }

    /// Schedules the reads of an external client from the answers to its fetches, because the
    /// ledger does not cover it.
    private void takeFetches(Snapshot now, ClientView client, long atMs) {
        if (seen == null || atMs == Long.MIN_VALUE) {
            return;
        }
        for (TopicPartition id :
                client.links().stream()
                        .flatMap(link -> link.fetched().stream())
                        .distinct()
                        .toList()) {
            FetchPosition is = now.usage().reading(client.name(), id);
            FetchPosition was = seen.usage().reading(client.name(), id);
            long count = is == null ? 0 : is.records() - (was == null ? 0 : was.records());
            if (is != null && count > 0) {
                DelayedNumber track =
                        consumed.computeIfAbsent(client.name(), _ -> new DelayedNumber());
                track.set(
                        track.last() + count,
                        takeRead(
                                now,
                                client,
                                id,
                                new Snapshot.Range(is.sent() - count, is.sent()),
                                atMs));
            }
        }
    }

    /// Delays a table's change until the consumer's records have arrived. A consumer reports its
    /// rows a moment before the records that they come from.
    private void takeTable(TableChanged table, long atMs) {
        DelayedNumber read = consumed.get(table.client());
        long shownMs =
                read == null || atMs == Long.MIN_VALUE
                        ? atMs
                        : Math.max(read.lastAtMs(), atMs + Math.round(TRAVEL_MS * times));
        tables.computeIfAbsent(table.table(), _ -> new Delayed<>(table)).change(table, shownMs);
    }

    /// The delayed high watermark of the partition's leader; null without a leader.
    private @Nullable DelayedNumber highWatermark(Snapshot now, TopicPartition id) {
        PartitionView partition = now.partition(id.topic(), id.partition());
        return partition == null ? null : highWatermarks.get(new Replica(id, partition.leader()));
    }

    private void takeLogs(PartitionView partition, long atMs) {
        TopicPartition id = partition.id();
        ReplicaView ofLeader = partition.log(partition.leader());
        long copiedAtMs = atMs;
        if (ofLeader != null) {
            copiedAtMs = takeEnd(partition, ofLeader, null, atMs);
        }
        for (ReplicaView log : partition.logs()) {
            if (log.node() == partition.leader()) {
                continue;
            }
            long arrivesMs = takeEnd(partition, log, ofLeader, atMs);
            if (partition.isr().contains(log.node())) {
                copiedAtMs = Math.max(copiedAtMs, arrivesMs);
            }
        }
        for (ReplicaView log : partition.logs()) {
            track(highWatermarks, id, log).set(log.highWatermark(), copiedAtMs);
        }
    }

    private static DelayedNumber track(
            Map<Replica, DelayedNumber> tracks, TopicPartition id, ReplicaView log) {
        return tracks.computeIfAbsent(new Replica(id, log.node()), _ -> new DelayedNumber());
    }

    /// Schedules a replica's log end offset, and starts the transfers of its new records.
    ///
    /// @param leader the log from which new records are copied; null for the leader's own
    /// @return when the end of the log is shown
    private long takeEnd(
            PartitionView partition, ReplicaView log, @Nullable ReplicaView leader, long atMs) {
        TopicPartition id = partition.id();
        DelayedNumber end = track(ends, id, log);
        long before = end.last();
        if (log.logEndOffset() <= before || atMs == Long.MIN_VALUE) {
            end.set(log.logEndOffset(), atMs);
            return end.lastAtMs();
        }
        long from = Math.max(before, log.logStartOffset());
        if (leader == null) {
            if (follows) {
                follows = false;
                followed = id;
                followedOffset = from;
            }
            for (Write write : partition.past().writes()) {
                long first = Math.max(from, write.records().from());
                long to = Math.min(log.logEndOffset(), write.records().to());
                if (first < to) {
                    end.set(
                            to,
                            startTransfer(
                                    Kind.SEND,
                                    id,
                                    first,
                                    to,
                                    write.client(),
                                    log.node(),
                                    -1,
                                    atMs));
                }
            }
            return end.set(log.logEndOffset(), atMs);
        }
        long storedAtMs = track(ends, id, leader).whenReached(log.logEndOffset(), atMs);
        long to = log.logEndOffset();
        long leavesMs = Math.max(atMs, storedAtMs);
        return end.set(
                to,
                startTransfer(Kind.COPY, id, from, to, "", log.node(), leader.node(), leavesMs));
    }

    /// Starts a transfer.
    ///
    /// @return when the records arrive
    private long startTransfer(
            Kind kind,
            TopicPartition id,
            long from,
            long to,
            String client,
            int node,
            int source,
            long departsMs) {
        long arrivesMs = departsMs + travelMs(id, from, to);
        return add(new Transfer(kind, id, from, to, client, node, source, departsMs, arrivesMs));
    }

    private long travelMs(TopicPartition id, long from, long to) {
        boolean slow =
                id.equals(followed)
                        && (from < 0 || (from <= followedOffset && followedOffset < to));
        return Math.round((slow ? SLOW_TRAVEL_MS : TRAVEL_MS) * times);
    }

    /// Adds a transfer, or merges it into the previous one on the same route.
    ///
    /// @return when the records arrive
    private long add(Transfer transfer) {
        for (int i = transfers.size() - 1; i >= 0; i--) {
            Transfer other = transfers.get(i);
            if (other.isSameWay(transfer)) {
                if (transfer.departsMs() - other.departsMs() < TOGETHER_MS
                        && other.isContinuedBy(transfer)) {
                    transfers.set(i, other.upTo(transfer.to()));
                    return other.arrivesMs();
                }
                if (transfer.arrivesMs() < other.arrivesMs()) {
                    // The new transfer would overtake the other, so delay it. Behind a slow record
                    // it waits until the wire is free.
                    long ms = transfer.arrivesMs() - transfer.departsMs();
                    boolean isSlow = other.arrivesMs() - other.departsMs() > ms;
                    return add(transfer.leavingAt(isSlow ? other.arrivesMs() : other.departsMs()));
                }
                break;
            }
        }
        if (transfers.size() >= TRANSFERS_MAX) {
            return transfer.departsMs();
        }
        transfers.add(transfer);
        return transfer.arrivesMs();
    }

    /// The newest request of a client that was answered without an error; null for none.
    private static @Nullable Message newestAnswered(
            Snapshot now, ClientView client, RequestApi api, Predicate<Message> wanted) {
        for (Message message : now.messages().reversed()) {
            if (message.from().equals(client.name())
                    && RequestApi.of(message.api()) == api
                    && message.outcome() == Snapshot.RequestOutcome.ANSWERED
                    && !message.isError()
                    && wanted.test(message)) {
                return message;
            }
        }
        return null;
    }

    private void takeAnswers(Snapshot now, ClientView client, Produced produced, long atMs) {
        DelayedNumber track = acknowledged.computeIfAbsent(client.name(), _ -> new DelayedNumber());
        if (produced.acknowledged() <= track.last() || atMs == Long.MIN_VALUE) {
            track.set(produced.acknowledged(), atMs);
            return;
        }
        long records = produced.acknowledged() - track.last();
        long arrivesMs = track.set(produced.acknowledged(), takeAnswer(now, client, atMs));
        recordTotals.answered(now.diagnostics().totals(), client, arrivesMs);
        piles.answered(requireNonNull(seen), client, records, arrivesMs);
    }

    /// Starts the transfer of a producer's newest answer, once its records are shown as stored.
    ///
    /// @return when the producer knows that its newest records are done
    private long takeAnswer(Snapshot now, ClientView client, long atMs) {
        long storedAtMs = atMs;
        boolean waitsForAll = "all".equals(client.settings().get("acks"));
        for (PartitionView partition : partitionsOf(now, client.topic())) {
            ReplicaView log = partition.log(partition.leader());
            if (log != null) {
                DelayedNumber stored =
                        track(waitsForAll ? highWatermarks : ends, partition.id(), log);
                storedAtMs = Math.max(storedAtMs, stored.lastAtMs());
            }
        }
        Message answer =
                newestAnswered(now, client, RequestApi.PRODUCE, each -> !each.about().isEmpty());
        if (answer == null || client.asksForNoAnswer()) {
            return storedAtMs;
        }
        TopicPartition slow = followed;
        TopicPartition id =
                slow != null && answer.about().contains(slow) ? slow : answer.about().getFirst();
        long arrivesMs =
                startTransfer(Kind.ANSWER, id, -1, -1, client.name(), answer.to(), -1, storedAtMs);
        if (id.equals(slow)) {
            followed = null;
        }
        return arrivesMs;
    }

    /// Starts the transfers of producers' errors. A producer retries at once, so only one error at
    /// a time travels for each partition.
    private void takeErrors(Snapshot now, long atMs) {
        for (ClientView client : now.clients()) {
            ClientView before =
                    seen == null || atMs == Long.MIN_VALUE ? null : seen.client(client.name());
            if (seen == null
                    || before == null
                    || !client.produces()
                    || before.errors().equals(client.errors())) {
                continue;
            }
            for (Message each : now.messages()) {
                if (each.endedAtMs() >= seen.atMs()
                        && each.from().equals(client.name())
                        && each.failsRecords()
                        && each.about().size() == 1
                        && transfers.stream()
                                .noneMatch(transfer ->
                                        transfer.kind().isError()
                                                && each.about().contains(transfer.id()))) {
                    var _ =
                            startTransfer(
                                    UnknownOutcome.isUnknownAfter(each.error())
                                            ? Kind.UNCONFIRMED
                                            : Kind.REFUSAL,
                                    each.about().getFirst(),
                                    -1,
                                    -1,
                                    client.name(),
                                    each.to(),
                                    -1,
                                    atMs);
                }
            }
        }
    }

    private static List<PartitionView> partitionsOf(Snapshot now, String topic) {
        TopicView view = now.topic(topic);
        return view == null ? List.of() : view.partitions();
    }

    /// In a share group records travel when they are locked, not when they are done.
    private void takeLocks(Snapshot now, GroupView group, long atMs) {
        if (seen == null) {
            return;
        }
        GroupView before = seen.group(group.name());
        DelayedNumber track = delivered.computeIfAbsent(group.name(), _ -> new DelayedNumber());
        for (SharedPartition shared : group.shares().partitions()) {
            TopicPartition id = shared.id();
            PartitionView partition = now.partition(id.topic(), id.partition());
            ReplicaView log = partition == null ? null : partition.log(partition.leader());
            for (ShareSpan span : shared.locked()) {
                ShareSpan was = before == null ? null : before.shares().of(id).at(span.from());
                if (log != null && (was == null || was.deliveries() < span.deliveries())) {
                    long leavesMs = Math.max(atMs, track(highWatermarks, id, log).lastAtMs());
                    track.set(
                            track.last() + 1,
                            startTransfer(
                                    Kind.READ,
                                    id,
                                    span.from(),
                                    span.to(),
                                    span.client(),
                                    log.node(),
                                    -1,
                                    leavesMs));
                }
            }
        }
    }

    private void takeReads(
            Snapshot now, ClientView client, Consumed totals, Reads reads, long atMs) {
        DelayedNumber track = consumed.computeIfAbsent(client.name(), _ -> new DelayedNumber());
        DelayedNumber repeats = repeated.computeIfAbsent(client.name(), _ -> new DelayedNumber());
        if (totals.consumed() <= track.last() || atMs == Long.MIN_VALUE) {
            repeats.set(totals.duplicates(), track.set(totals.consumed(), atMs));
            return;
        }
        long known = Math.max(track.last(), client.run().recordsBefore());
        for (ReadRun run : reads.since(client.name(), known)) {
            if (run.before() < totals.consumed()) {
                ReadRun reported = run.upTo(totals.consumed());
                long arrivesMs =
                        track.set(
                                reported.after(),
                                takeRead(
                                        now,
                                        client,
                                        run.id(),
                                        new Snapshot.Range(reported.from(), reported.to()),
                                        atMs));
                // A report does not say which of its reads are duplicates, so assume that they are
                // the last ones.
                long later = totals.consumed() - reported.after();
                repeats.set(Math.max(repeats.last(), totals.duplicates() - later), arrivesMs);
                recordTotals.read(now.diagnostics().totals(), client, later, arrivesMs);
            }
        }
        repeats.set(totals.duplicates(), track.set(totals.consumed(), atMs));
    }

    /// Starts the transfer of records to a consumer, once they are shown as committed.
    ///
    /// @return when the records arrive
    private long takeRead(
            Snapshot now, ClientView client, TopicPartition id, Snapshot.Range run, long atMs) {
        PartitionView partition = now.partition(id.topic(), id.partition());
        if (partition == null) {
            return atMs;
        }
        // A request in a fetch session need not name its partitions.
        Message fetch =
                newestAnswered(
                        now,
                        client,
                        RequestApi.FETCH,
                        each -> each.recordBytes() > 0 && each.about().contains(id));
        ReplicaView log =
                partition.log(
                        fetch == null
                                ? client.readReplicas().getOrDefault(id, partition.leader())
                                : fetch.to());
        if (log == null) {
            return atMs;
        }
        long leavesMs = Math.max(atMs, track(highWatermarks, id, log).lastAtMs());
        return startTransfer(
                Kind.READ, id, run.from(), run.to(), client.name(), log.node(), -1, leavesMs);
    }

    private Snapshot show(Snapshot now, long frameMs) {
        List<NodeView> nodes = deaths.shown(now.nodes(), transfers);
        if (!isMoving(frameMs) && transfers.stream().allMatch(each -> each.kind.isOfGroup())) {
            return now;
        }
        List<TopicView> topics =
                now.topics().stream()
                        .map(topic ->
                                topic.withPartitions(
                                        topic.partitions().stream()
                                                .map(each -> show(each, frameMs))
                                                .toList()))
                        .toList();
        List<ClientView> clients =
                now.clients().stream().map(client -> show(client, frameMs)).toList();
        List<GroupView> groups =
                now.groups().stream().map(group -> show(now, group, frameMs)).toList();
        List<TableChanged> shownTables =
                now.diagnostics().tables().stream()
                        .map(table -> requireNonNull(tables.get(table.table())).at(frameMs))
                        .toList();
        long onTheirWay = readBy(now.clients()) - readBy(clients);
        return now.with(
                nodes,
                topics,
                clients,
                groups,
                now.counters().withRecordsRead(now.counters().recordsRead() - onTheirWay),
                now.diagnostics()
                        .with(
                                shownTables,
                                recordTotals.shown(now.diagnostics().totals(), frameMs)));
    }

    private static long readBy(List<ClientView> clients) {
        return clients.stream()
                .map(ClientView::consumed)
                .mapToLong(totals -> totals == null ? 0 : totals.consumed())
                .sum();
    }

    private PartitionView show(PartitionView partition, long frameMs) {
        return partition.withLogs(
                partition.logs().stream()
                        .map(log ->
                                log.upTo(
                                        track(ends, partition.id(), log).at(frameMs),
                                        track(highWatermarks, partition.id(), log).at(frameMs)))
                        .toList());
    }

    private ClientView show(ClientView client, long frameMs) {
        Produced produced = client.produced();
        Consumed totals = client.consumed();
        DelayedNumber answers = acknowledged.get(client.name());
        DelayedNumber reads = consumed.get(client.name());
        if (produced != null && answers != null) {
            long known = answers.at(frameMs);
            produced =
                    new Produced(
                            produced.sent(),
                            known,
                            produced.failed(),
                            produced.sent() - known - produced.failed(),
                            produced.lost());
        }
        if (totals != null && reads != null) {
            DelayedNumber repeats = repeated.get(client.name());
            totals =
                    new Consumed(
                            reads.at(frameMs),
                            repeats == null ? totals.duplicates() : repeats.at(frameMs));
        }
        return client.withTotals(produced, totals, piles.shown(client, frameMs));
    }

    private GroupView show(Snapshot now, GroupView group, long frameMs) {
        Map<TopicPartition, DelayedNumber> its = committed.getOrDefault(group.name(), Map.of());
        return group.withLags(
                group.lags().stream()
                        .map(lag -> {
                            DelayedNumber track = its.get(lag.id());
                            DelayedNumber end = highWatermark(now, lag.id());
                            return track == null
                                    ? lag
                                    : lag.at(
                                            track.at(frameMs),
                                            end == null ? lag.highWatermark() : end.at(frameMs));
                        })
                        .toList());
    }
}
