package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals.Total;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Counts the [RecordTotals]. It must get each event before the folds of topics and groups.
///
/// A consumer of the app reports what it has processed. For one from outside, all that it has
/// fetched counts as read.
public final class RecordTotalsFold implements Copyable {
    /// The ranges of read records that are kept of a partition; the oldest are dropped.
    private static final int RANGES_MAX = 256;

    /// Further totals are not counted.
    private static final int TOTALS_MAX = 10_000;

    private final TopicsFold topics;
    private final GroupsFold groups;
    private final UsageFold usage;
    private final AbortedRecordsFold aborted;
    private final Map<RecordTotals.Key, Total> totals = new LinkedHashMap<>();
    private final Map<String, Event.ClientStarted> running = new TreeMap<>();
    private final Map<TopicPartition, Log> logs = new TreeMap<>();
    private @Nullable RecordTotals view = RecordTotals.NONE;

    private static final class Log implements Copyable {
        final Map<String, Reader> readers = new TreeMap<>();

        Reader reader(String group) {
            return readers.computeIfAbsent(group, _ -> new Reader());
        }
    }

    private static final class Reader implements Copyable {
        /// Ascending, so a record that was read twice is there once.
        final Deque<Range> read = new ArrayDeque<>();

        /// Each record before it was read, or has been counted as skipped or deleted.
        long counted;

        /// A reset does not lower it.
        long highestCommit;
    }

    public RecordTotalsFold(
            TopicsFold topics, GroupsFold groups, UsageFold usage, AbortedRecordsFold aborted) {
        this.aborted = aborted;
        this.topics = topics;
        this.groups = groups;
        this.usage = usage;
    }

    public void apply(Event event) {
        switch (event) {
            case Event.ClientStarted e -> running.put(e.client(), e);
            case Event.ClientStopped e -> stopped(e);
            case Event.ProducerProgressed e -> {
                raise(new RecordTotals.Key(Kind.ACKNOWLEDGED, e.client(), ""), e.acknowledged(), e);
                raise(new RecordTotals.Key(Kind.FAILED, e.client(), ""), e.failed(), e);
            }
            case Event.RecordsLost e ->
                    add(
                            new RecordTotals.Key(Kind.LOST, e.client(), e.topic()),
                            e.lastOffset() - e.baseOffset() + 1,
                            e);
            case Event.RecordsRestored e ->
                    add(new RecordTotals.Key(Kind.LOST, e.client(), e.topic()), -e.count(), e);
            case Event.ConsumerProgressed e -> progressed(e);
            case Event.OffsetCommitted e -> committed(e);
            case Event.LogStartMoved e when topics.leads(e.node(), e.topic(), e.partition()) ->
                    deleted(e);
            case Event.LogTransactionChanged e when e.transaction().isAborted() -> aborted(e);
            case Event.GroupDeleted e ->
                    logs.values().forEach(log -> log.readers.remove(e.group()));
            case Event.TopicDeleted e
                    when topics.identity(e.topic())
                            .equals(TopicsFold.identity(e.topic(), e.topicId())) ->
                    logs.keySet().removeIf(id -> id.topic().equals(e.topic()));
            default -> {}
        }
    }

    private Log log(TopicPartition id) {
        return logs.computeIfAbsent(id, _ -> new Log());
    }

    private void progressed(Event.ConsumerProgressed e) {
        Event.ClientStarted start = running.get(e.client());
        String group = start == null || start.group().isEmpty() ? e.client() : start.group();
        raise(new RecordTotals.Key(Kind.READ_TWICE, group, ""), e.readTwice(), e);
        for (Event.ReadOffsets each : e.reads()) {
            TopicPartition id = new TopicPartition(each.topic(), each.partition());
            Reader reader = log(id).reader(group);
            Range last = reader.read.peekLast();
            Range fresh = new Range(Math.max(each.from(), last == null ? 0 : last.to()), each.to());
            if (fresh.size() > 0) {
                boolean continues = last != null && last.to() == fresh.from();
                keep(
                        reader.read,
                        continues ? new Range(reader.read.removeLast().from(), fresh.to()) : fresh);
                reader.counted = Math.max(reader.counted, fresh.to());
                add(
                        new RecordTotals.Key(Kind.READ_ABORTED, group, ""),
                        aborted.among(id, fresh),
                        e);
            }
        }
    }

    private void aborted(Event e) {
        for (AbortedRecordsFold.Written each : aborted.newest()) {
            add(
                    new RecordTotals.Key(Kind.ABORTED, each.client(), each.id().topic()),
                    each.records().size(),
                    e);
            log(each.id())
                    .readers
                    .forEach((group, reader) ->
                            add(
                                    new RecordTotals.Key(Kind.READ_ABORTED, group, ""),
                                    reader.read.stream().mapToLong(each.records()::shared).sum(),
                                    e));
        }
    }

    /// A commit for a group without a running consumer is a reset.
    private void committed(Event.OffsetCommitted e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        if (!topics.knows(id) || log(id).readers.size() >= SnapshotLimits.GROUPS_MAX) {
            return;
        }
        if (!e.found()
                && !groups.hasMembers(e.group())
                && usage.consumersOf(e.group()).allMatch(ClientActivity::hasLeft)) {
            passOver(
                    Kind.SKIPPED,
                    e.group(),
                    id,
                    new Range(firstUnread(e.group(), id), e.offset()),
                    e);
        }
        Reader reader = log(id).reader(e.group());
        reader.highestCommit = Math.max(reader.highestCommit, e.offset());
    }

    private void deleted(Event.LogStartMoved e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        for (String group : groups.readersOf(id)) {
            passOver(
                    Kind.DELETED_UNREAD,
                    group,
                    id,
                    new Range(firstUnread(group, id), e.logStartOffset()),
                    e);
        }
    }

    /// A consumer that commits before processing leaves the rest of its last poll unread.
    private void stopped(Event.ClientStopped e) {
        Event.ClientStarted start = running.remove(e.client());
        if (start != null && "before processing".equals(start.settings().get("commit"))) {
            usage.consumersOf(start.group())
                    .filter(each -> each.name().equals(e.client()))
                    .flatMap(each -> each.readings().values().stream())
                    .forEach(got ->
                            passOver(
                                    Kind.SKIPPED,
                                    start.group(),
                                    got.id(),
                                    new Range(
                                            got.start(),
                                            Math.min(
                                                    got.position(),
                                                    groups.committed(start.group(), got.id()))),
                                    e));
        }
    }

    private long firstUnread(String group, TopicPartition id) {
        return usage.consumersOf(group)
                .flatMapToLong(client ->
                        Stream.ofNullable(client.readings().get(id))
                                .mapToLong(got -> client.isInApp() ? got.start() : got.position()))
                .reduce(log(id).reader(group).highestCommit, Math::max);
    }

    /// Counts the records at some offsets, if they are in the log and have not been read or
    /// counted.
    private void passOver(Kind kind, String group, TopicPartition id, Range offsets, Event e) {
        PartitionView partition = topics.partition(id);
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        if (log == null) {
            return;
        }
        Reader reader = log(id).reader(group);
        long from = Math.max(offsets.from(), Math.max(reader.counted, log.logStartOffset()));
        long to = Math.min(offsets.to(), log.logEndOffset());
        if (from < to) {
            reader.counted = to;
            add(
                    new RecordTotals.Key(kind, group, id.topic()),
                    to - from - log.markersFrom(from) + log.markersFrom(to),
                    e);
        }
    }

    private static void keep(Deque<Range> ranges, Range newest) {
        ranges.add(newest);
        if (ranges.size() > RANGES_MAX) {
            ranges.removeFirst();
        }
    }

    private void raise(RecordTotals.Key key, long records, Event e) {
        Total known = totals.get(key);
        add(key, Math.max(0, records - (known == null ? 0 : known.records())), e);
    }

    private void add(RecordTotals.Key key, long records, Event e) {
        if (records != 0 && (totals.size() < TOTALS_MAX || totals.containsKey(key))) {
            totals.merge(
                    key,
                    new Total(records, e.atMs()),
                    (known, more) -> new Total(known.records() + records, more.atMs()));
            view = null;
        }
    }

    public RecordTotals view() {
        if (view == null) {
            view = new RecordTotals(Collections.unmodifiableMap(new LinkedHashMap<>(totals)));
        }
        return view;
    }
}
