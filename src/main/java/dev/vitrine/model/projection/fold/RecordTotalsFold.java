package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals.Part;
import dev.vitrine.model.projection.snapshot.RecordTotals.Total;
import dev.vitrine.model.projection.snapshot.RecordTotals.Way;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Counts the [RecordTotals]. It must get each event before the folds of topics and groups.
///
/// A consumer of the app reports the records that it has processed. For an outside consumer, every
/// fetched record counts as read.
public final class RecordTotalsFold implements Copyable {
    /// The maximum number of read ranges kept per partition and group; the oldest are dropped.
    private static final int RANGES_MAX = 256;

    /// The maximum number of totals. Further totals are not counted.
    private static final int TOTALS_MAX = 10_000;

    /// The maximum number of distinct causes per total; the oldest is dropped.
    private static final int PARTS_MAX = 16;

    /// A continuing harm keeps its cause for up to this long before the cause is looked up again.
    private static final long CAUSE_KEPT_MS = 250;

    /// How records came to harm.
    private record How(Way way, String by, @Nullable Cause cause) {
        static final How UNKNOWN = new How(Way.UNKNOWN, "", null);
    }

    private record Removal(Cause cause, long atMs) {}

    private final AccountsFold accounts;

    /// The running consumers that have lost their session through a fault.
    private final Map<String, Removal> removals = new TreeMap<>();

    private final TopicsFold topics;
    private final GroupsFold groups;
    private final UsageFold usage;
    private final AbortedRecordsFold aborted;
    private final Map<RecordTotals.Key, Total> totals = new LinkedHashMap<>();
    private final Map<String, Event.ClientStarted> running = new TreeMap<>();
    private final Map<String, ProducerStalls> producers = new TreeMap<>();

    /// The duplicate count that each running consumer last reported.
    private final Map<String, Long> duplicates = new TreeMap<>();

    /// By group, the number of late records in the partitions where the group has since caught up.
    private final Map<String, Long> readLate = new TreeMap<>();

    private final Map<TopicPartition, Log> logs = new TreeMap<>();
    private @Nullable RecordTotals view = RecordTotals.NONE;

    private static final class Log implements Copyable {
        final Map<String, Reader> readers = new TreeMap<>();

        /// The reason for the next deletion of records.
        Way deletion = Way.DELETED_ON_REQUEST;

        Reader reader(String group) {
            return readers.computeIfAbsent(group, _ -> new Reader());
        }
    }

    private static final class Reader implements Copyable {
        /// The offset ranges that the group has read. They ascend and do not overlap, so a record
        /// that was read twice appears once.
        final Deque<Range> read = new ArrayDeque<>();

        /// Each record below this offset was read, or has been counted as skipped or deleted.
        long counted;

        /// The highest committed offset. An offset reset does not lower it.
        long highestCommit;

        /// `client` is the consumer that read the newest record. `again` is the reason to report if
        /// that record is read again.
        String client = "";

        Way again = Way.UNKNOWN;

        /// Whether the group's consumers belong to the app, and so report the records that they
        /// have processed.
        boolean isOfApp;

        /// The time since which an unread record has been waiting; 0 while none is waiting.
        long behindSinceMs;

        long behindMost;
    }

    public RecordTotalsFold(
            TopicsFold topics,
            GroupsFold groups,
            UsageFold usage,
            AccountsFold accounts,
            AbortedRecordsFold aborted) {
        this.accounts = accounts;
        this.aborted = aborted;
        this.topics = topics;
        this.groups = groups;
        this.usage = usage;
    }

    public void apply(Event event, HarmCauses causes) {
        switch (event) {
            case Event.ClientStarted e -> running.put(e.client(), e);
            case Event.ClientStopped e -> stopped(e);
            case Event.ProducerProgressed e -> progressed(e, causes);
            case Event.GroupMemberLeft e when e.why() instanceof Reason.MemberSessionTimedOut ->
                    removed(e, causes);
            case Event.ResponseSent e when e.hasError() ->
                    Optional.ofNullable(producers.get(e.clientId()))
                            .ifPresent(it -> it.answered(e));
            case Event.FaultInjected _ -> accounts.keepCausesOfRetries(causes);
            case Event.RecordsAppended e -> appended(e, causes);
            case Event.SegmentDeleted e when topics.leads(e.node(), e.topic(), e.partition()) ->
                    log(new TopicPartition(e.topic(), e.partition())).deletion =
                            switch (e.why()) {
                                case Reason.RecordsTooOld _ -> Way.TOO_OLD;
                                case Reason.LogTooLarge _ -> Way.TOO_MANY;
                                default -> Way.DELETED_ON_REQUEST;
                            };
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
                    deleted(e, causes);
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

    private void removed(Event.GroupMemberLeft e, HarmCauses causes) {
        Snapshot.MemberView member = groups.member(e.group(), e.memberId());
        if (member != null && running.containsKey(member.clientId())) {
            Cause cause = causes.ofRemoval(e.group(), member.clientId());
            removals.compute(
                    member.clientId(),
                    (_, _) -> cause == null ? null : new Removal(cause, e.atMs()));
        }
    }

    /// The current cause of a producer's harm. If there is none, a harm that goes on keeps its last
    /// cause.
    private @Nullable Cause causeOf(
            RecordTotals.Key key, Event e, Supplier<@Nullable Cause> present) {
        Total known = totals.get(key);
        Part last =
                known == null
                        ? null
                        : known.parts().stream()
                                .max(Comparator.comparingLong(Part::atMs))
                                .orElse(null);
        if (last != null && e.atMs() / CAUSE_KEPT_MS == last.atMs() / CAUSE_KEPT_MS) {
            return last.cause();
        }
        Cause cause = present.get();
        return cause == null && last != null && e.atMs() - last.atMs() < RecordTotals.STUCK_MS
                ? last.cause()
                : cause;
    }

    private void progressed(Event.ProducerProgressed e, HarmCauses causes) {
        ProducerStalls stalls = producers.computeIfAbsent(e.client(), _ -> new ProducerStalls());
        ProducerStalls.Failure failure = stalls.failure(e.atMs());
        RecordTotals.Key acknowledged = new RecordTotals.Key(Kind.ACKNOWLEDGED, e.client(), "");
        RecordTotals.Key failed = new RecordTotals.Key(Kind.FAILED, e.client(), "");
        add(acknowledged, growth(acknowledged, e.acknowledged()), e);
        long gaveUp = growth(failed, e.failed());
        Cause cause =
                gaveUp == 0 || failure.way() == Way.UNKNOWN
                        ? null
                        : causeOf(failed, e, () -> causes.ofGivingUp(e.client()));
        add(failed, gaveUp, new How(failure.way(), failure.by(), cause), e);
        add(new RecordTotals.Key(Kind.STORED_LATE, e.client(), ""), stalls.progressed(e), e);
    }

    private void appended(Event.RecordsAppended e, HarmCauses causes) {
        WritesFold.Write write = accounts.write();
        if (write != null && write.isAgain()) {
            RecordTotals.Key key =
                    new RecordTotals.Key(Kind.STORED_AGAIN, write.client(), e.topic());
            Cause cause =
                    causeOf(
                            key,
                            e,
                            () ->
                                    write.earlierCause() != null
                                            ? write.earlierCause()
                                            : causes.ofRetry(
                                                    write.client(),
                                                    write.id(),
                                                    write.earlierNode()));
            add(key, write.records(), new How(Way.UNANSWERED, "", cause), e);
        }
        Log log = logs.get(new TopicPartition(e.topic(), e.partition()));
        if (log != null && topics.leads(e.node(), e.topic(), e.partition())) {
            for (Reader reader : log.readers.values()) {
                if (reader.behindSinceMs == 0 && reader.isOfApp) {
                    reader.behindSinceMs = e.atMs();
                }
            }
        }
    }

    private void progressed(Event.ConsumerProgressed e) {
        Event.ClientStarted start = running.get(e.client());
        String group = start == null || start.group().isEmpty() ? e.client() : start.group();
        ShownConsumer shown = new ShownConsumer(start == null ? Map.of() : start.settings());
        e.assignment()
                .forEach((topic, numbers) ->
                        numbers.forEach(number ->
                                log(new TopicPartition(topic, number)).reader(group).isOfApp =
                                        true));
        Way way = Way.UNKNOWN;
        String by = "";
        for (Event.ReadOffsets each : e.reads()) {
            TopicPartition id = new TopicPartition(each.topic(), each.partition());
            Reader reader = log(id).reader(group);
            Range last = reader.read.peekLast();
            if (last != null && each.from() < last.to()) {
                way = reader.again;
                by = reader.client;
            }
            Range fresh = new Range(Math.max(each.from(), last == null ? 0 : last.to()), each.to());
            if (fresh.size() > 0) {
                boolean continues = last != null && last.to() == fresh.from();
                keep(
                        reader.read,
                        continues ? new Range(reader.read.removeLast().from(), fresh.to()) : fresh);
                reader.counted = Math.max(reader.counted, fresh.to());
                reader.client = e.client();
                reader.again =
                        shown.isShared()
                                ? Way.UNKNOWN
                                : shown.neverCommits() ? Way.NEVER_COMMITS : Way.NOT_COMMITTED;
                add(
                        new RecordTotals.Key(Kind.READ_ABORTED, group, ""),
                        aborted.countAborted(id, fresh),
                        e);
                caughtUp(group, id, fresh, e);
            }
        }
        RecordTotals.Key twice = new RecordTotals.Key(Kind.READ_TWICE, group, "");
        boolean isOwn =
                !Objects.equals(duplicates.put(e.client(), e.duplicates()), e.duplicates())
                        && e.duplicates() > 0;
        boolean isInLog = by.isEmpty() && isOwn && !e.reads().isEmpty() && !shown.isShared();
        Removal removal = way == Way.NOT_COMMITTED ? removals.get(by) : null;
        Cause cause =
                removal != null && e.atMs() - removal.atMs() < RecordTotals.RECENT_MS
                        ? removal.cause()
                        : null;
        add(
                twice,
                growth(twice, e.readTwice()),
                new How(isInLog ? Way.STORED_TWICE : way, way == Way.RESET ? "" : by, cause),
                e);
    }

    /// Counts the records that had waited as read late, once the group has read all of them.
    private void caughtUp(String group, TopicPartition id, Range read, Event e) {
        PartitionView partition = topics.partition(id);
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        Reader reader = log(id).reader(group);
        if (log == null || reader.behindSinceMs == 0) {
            return;
        }
        reader.behindMost =
                Math.max(
                        reader.behindMost,
                        log.highWatermark() - read.from() - log.markersFrom(read.from()));
        if (log.afterMarkers(read.to()) < log.highWatermark()) {
            return;
        }
        if (isLate(reader, e)) {
            readLate.merge(group, reader.behindMost, Long::sum);
        }
        reader.behindSinceMs = 0;
        reader.behindMost = 0;
        if (readLate.containsKey(group)
                && logs.values().stream().noneMatch(each -> isLate(each.readers.get(group), e))) {
            long records = readLate.remove(group);
            add(
                    new RecordTotals.Key(Kind.READ_LATE, group, ""),
                    records < RecordTotals.BEHIND_MIN ? 0 : records,
                    e);
        }
    }

    private static boolean isLate(@Nullable Reader reader, Event now) {
        return reader != null
                && reader.behindSinceMs > 0
                && now.atMs() - reader.behindSinceMs >= RecordTotals.STUCK_MS;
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
            countUnread(
                    Kind.SKIPPED,
                    e.group(),
                    id,
                    new Range(firstUnread(e.group(), id), e.offset()),
                    () -> new How(Way.RESET, "", null),
                    e);
            if (e.offset() < groups.committed(e.group(), id)) {
                log(id).reader(e.group()).again = Way.RESET;
            }
        }
        Reader reader = log(id).reader(e.group());
        reader.highestCommit = Math.max(reader.highestCommit, e.offset());
    }

    private void deleted(Event.LogStartMoved e, HarmCauses causes) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        for (String group : groups.readersOf(id)) {
            countUnread(
                    Kind.DELETED_UNREAD,
                    group,
                    id,
                    new Range(firstUnread(group, id), e.logStartOffset()),
                    () -> new How(log(id).deletion, "", causes.ofUnread(group, id)),
                    e);
        }
        log(id).deletion = Way.DELETED_ON_REQUEST;
    }

    /// A consumer that commits before processing leaves the rest of its last poll unread.
    private void stopped(Event.ClientStopped e) {
        Event.ClientStarted start = running.remove(e.client());
        producers.remove(e.client());
        duplicates.remove(e.client());
        removals.remove(e.client());
        if (e.crashed()) {
            logs.values().stream()
                    .flatMap(log -> log.readers.values().stream())
                    .filter(each ->
                            each.client.equals(e.client()) && each.again == Way.NOT_COMMITTED)
                    .forEach(each -> each.again = Way.CRASHED);
        }
        if (start != null && "before processing".equals(start.settings().get("commit"))) {
            usage.consumersOf(start.group())
                    .filter(each -> each.name().equals(e.client()))
                    .flatMap(each -> each.readings().values().stream())
                    .forEach(got ->
                            countUnread(
                                    Kind.SKIPPED,
                                    start.group(),
                                    got.id(),
                                    new Range(
                                            got.start(),
                                            Math.min(
                                                    got.position(),
                                                    groups.committed(start.group(), got.id()))),
                                    () -> new How(Way.COMMITTED_FIRST, e.client(), null),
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

    /// Counts the records in an offset range as skipped or deleted. Ignores records that are not in
    /// the leader's log, or were already read or counted.
    private void countUnread(
            Kind kind, String group, TopicPartition id, Range offsets, Supplier<How> how, Event e) {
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
                    how.get(),
                    e);
        }
    }

    private static void keep(Deque<Range> ranges, Range newest) {
        ranges.add(newest);
        if (ranges.size() > RANGES_MAX) {
            ranges.removeFirst();
        }
    }

    private long growth(RecordTotals.Key key, long records) {
        Total known = totals.get(key);
        return Math.max(0, records - (known == null ? 0 : known.records()));
    }

    private void add(RecordTotals.Key key, long records, Event e) {
        add(key, records, How.UNKNOWN, e);
    }

    /// Adds records to a total. The members of a group report one after another, so the `Way` may
    /// arrive in a later report than the records. Records with an unknown `Way` continue the recent
    /// known one.
    private void add(RecordTotals.Key key, long records, How how, Event e) {
        Total known = totals.get(key);
        boolean isRecent = known != null && e.atMs() - known.atMs() < RecordTotals.RECENT_MS;
        Total next;
        if (known == null) {
            next = begun(0, records, how, e.atMs());
        } else if (records == 0) {
            next =
                    isRecent && known.way() == Way.UNKNOWN && key.kind() == Kind.READ_TWICE
                            ? begun(
                                    known.records() - known.latest(),
                                    known.latest(),
                                    how,
                                    known.atMs())
                            : known;
        } else {
            boolean isSame =
                    how.way == Way.UNKNOWN || (how.way == known.way() && how.by.equals(known.by()));
            Cause cause = how.way == Way.UNKNOWN ? known.parts().getLast().cause() : how.cause;
            next =
                    isRecent && isSame && !key.kind().isRecovery()
                            ? new Total(
                                    known.records() + records,
                                    e.atMs(),
                                    known.latest() + records,
                                    known.way(),
                                    known.by(),
                                    with(known.parts(), new Part(cause, records, e.atMs())))
                            : begun(known.records(), records, how, e.atMs());
        }
        if (known == null ? records != 0 && totals.size() < TOTALS_MAX : !next.equals(known)) {
            totals.put(key, next);
            view = null;
        }
    }

    private static Total begun(long earlier, long records, How how, long atMs) {
        return new Total(
                earlier + records,
                atMs,
                records,
                how.way,
                how.by,
                List.of(new Part(how.cause, records, atMs)));
    }

    private static List<Part> with(List<Part> parts, Part more) {
        List<Part> all = new ArrayList<>(parts);
        for (int i = 0; i < all.size(); i++) {
            Cause cause = all.get(i).cause();
            if (cause == null
                    ? more.cause() == null
                    : more.cause() != null && cause.text().equals(more.cause().text())) {
                all.set(
                        i,
                        new Part(more.cause(), all.get(i).records() + more.records(), more.atMs()));
                return List.copyOf(all);
            }
        }
        all.add(more);
        return List.copyOf(all.subList(Math.max(0, all.size() - PARTS_MAX), all.size()));
    }

    public RecordTotals view() {
        if (view == null) {
            view = new RecordTotals(Collections.unmodifiableMap(new LinkedHashMap<>(totals)));
        }
        return view;
    }
}
