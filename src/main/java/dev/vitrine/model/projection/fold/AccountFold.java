package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Accounts.ClientChange.Aspect;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Tally;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Computes one [ClientAccount].
final class AccountFold implements Copyable {
    /// The maximum number of distinct errors, and of values per setting that are kept.
    static final int KINDS_MAX = 16;

    /// The limit for a batch's age, so that the sum of the ages does not overflow with arbitrary
    /// client timestamps.
    private static final long AGE_MS_MAX = 1L << 41;

    private final String name;
    private final long sinceMs;
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final Map<String, List<String>> declared = new TreeMap<>();
    private final Set<String> subscribed = new TreeSet<>();

    /// The sampled record keys: their texts by their hashes.
    private final Map<Long, String> keys = new LinkedHashMap<>();

    private final Map<TopicPartition, Tally> tallies = new HashMap<>();

    /// For each partition, the gapless range of offsets up to its position that the client fetched
    /// with `read_uncommitted`.
    private final Map<TopicPartition, Range> unfiltered = new HashMap<>();

    private final Map<String, Long> errors = new TreeMap<>();
    private final ClientChangesFold changes = new ClientChangesFold();

    /// The newest value of each setting.
    private final Map<String, String> newestSettings = new TreeMap<>();

    /// The newest subscription by group. The next map is by group, too.
    private final Map<String, List<String>> newestSubscriptions = new TreeMap<>();

    private final Map<String, List<TopicPartition>> assigned = new TreeMap<>();

    /// The groups that it has left since their newest assignment.
    private final Set<String> left = new TreeSet<>();

    /// The open connections. Their counts are added to the fields when they close.
    private final Set<AccountConnectionFold> open = new LinkedHashSet<>();

    private AccountTimesFold times = new AccountTimesFold(0);
    private String software = "";

    /// The records of ShareFetch answers that no later request has followed yet.
    private long untakenShared;

    /// Whether its newest fetch had `read_uncommitted`.
    private boolean isUnfiltered;

    private long firstCommitMs;
    private long askedForIdAtMs;
    private @Nullable ClientAccount view;

    AccountFold(String name, long sinceMs) {
        this.name = name;
        this.sinceMs = sinceMs;
    }

    void add(Count count, long more) {
        counts.merge(count, more, Long::sum);
        view = null;
    }

    private void raise(Count count, long value) {
        add(count, Math.max(0, value - counts.getOrDefault(count, 0L)));
    }

    void changed(Aspect aspect, String subject, @Nullable Object before, Object after, long atMs) {
        changes.changed(aspect, subject, before, after, atMs);
        view = null;
    }

    /// Whether its group has given it the partition.
    boolean owns(TopicPartition id) {
        return assigned.values().stream().anyMatch(each -> each.contains(id));
    }

    boolean hasFetched(TopicPartition id) {
        return tallies.getOrDefault(id, Tally.NOTHING).reads() != null;
    }

    /// Whether an earlier subscription had the topic, and the newest does not.
    boolean hasUnsubscribed(String topic) {
        return subscribed.contains(topic)
                && newestSubscriptions.values().stream().noneMatch(each -> each.contains(topic));
    }

    boolean isConnected() {
        return !open.isEmpty();
    }

    List<String> values(String setting) {
        return declared.getOrDefault(setting, List.of());
    }

    void attach(AccountConnectionFold connection) {
        if (open.isEmpty() && times.startsAgainAt(connection.opened.atMs())) {
            times = times.next();
            changed(Aspect.START, "", null, "", connection.opened.atMs());
        }
        open.add(connection);
        if (connection.declared != null) {
            declared(connection.declared);
        }
        view = null;
    }

    /// Removes a connection that has turned out to belong to another client.
    void detach(AccountConnectionFold connection) {
        open.remove(connection);
        times.forgetErrors();
        view = null;
    }

    void closed(AccountConnectionFold connection, long atMs, boolean hasBrokerEnded) {
        open.remove(connection);
        times.closed(connection.opened.atMs(), atMs, hasBrokerEnded);
        count(connection);
    }

    /// Counts a connection that has closed.
    void count(AccountConnectionFold connection) {
        software = softwareWith(software, connection);
        addTo(counts, errors, connection);
        view = null;
    }

    private static String softwareWith(String known, AccountConnectionFold connection) {
        return connection.opened.software().isEmpty() ? known : connection.opened.software();
    }

    private static void addTo(
            Map<Count, Long> counts, Map<String, Long> errors, AccountConnectionFold connection) {
        counts.merge(Count.CONNECTIONS, 1L, Long::sum);
        counts.merge(Count.METADATA_REQUESTS, connection.metadataRequests, Long::sum);
        connection.errors.forEach((error, answers) -> tally(errors, error, answers, KINDS_MAX));
    }

    /// Adds the fetches of another account whose consumer has turned out to be this client.
    void addFetchesOf(AccountFold other) {
        Stream.of(Count.FETCHES, Count.FETCHED, Count.FETCHED_ABORTED)
                .forEach(count -> add(count, other.counts.getOrDefault(count, 0L)));
        other.tallies.forEach((id, later) -> change(id, own -> own.withFetchesOf(later)));
    }

    private void change(TopicPartition id, UnaryOperator<Tally> change) {
        if (tallies.size() < OffsetUse.PARTITIONS_MAX || tallies.containsKey(id)) {
            tallies.put(id, change.apply(tallies.getOrDefault(id, Tally.NOTHING)));
            view = null;
        }
    }

    long count(Count count) {
        return counts.getOrDefault(count, 0L);
    }

    void stored(TopicPartition id, long records, boolean isAgain) {
        add(Count.WRITTEN, records);
        change(id, each -> each.afterStoring(records, isAgain));
    }

    /// Copies the committed offsets of the client's groups into the tallies of these partitions, if
    /// the client has fetched them.
    void updateCommits(Collection<TopicPartition> partitions, GroupsFold groups) {
        for (TopicPartition id : partitions) {
            Tally tally = tallies.get(id);
            if (tally != null && tally.reads() != null) {
                long offset =
                        values("group.id").stream()
                                .mapToLong(group -> groups.committed(group, id))
                                .max()
                                .orElse(Tally.NO_COMMIT);
                if (offset != tally.committed()) {
                    change(id, each -> each.withCommit(offset));
                }
            }
        }
    }

    List<TopicPartition> partitions() {
        return List.copyOf(tallies.keySet());
    }

    void declared(Event.ClientDeclared e) {
        e.settings().forEach((setting, value) -> declare(setting, value, e.atMs()));
        String group = e.settings().get("group.id");
        if (group != null && values("group.id").contains(group)) {
            List<String> before = newestSubscriptions.put(group, e.subscription());
            if (!e.subscription().isEmpty()) {
                changed(Aspect.SUBSCRIPTION, group, before, e.subscription(), e.atMs());
            }
        }
        e.subscription().stream()
                .limit(OffsetUse.PARTITIONS_MAX - (long) subscribed.size())
                .forEach(subscribed::add);
        view = null;
    }

    private void declare(String setting, String value, long atMs) {
        List<String> known = values(setting);
        String before = value.isEmpty() ? null : newestSettings.put(setting, value);
        if (before != null) {
            changed(Aspect.SETTING, setting, before, value, atMs);
        }
        if (!value.isEmpty() && !known.contains(value) && known.size() < KINDS_MAX) {
            declared.put(setting, Stream.concat(known.stream(), Stream.of(value)).toList());
            view = null;
        }
    }

    void requested(Event.RequestReceived e) {
        RequestApi api = RequestApi.of(e.api());
        times.requested(api, e.atMs());
        view = null;
        switch (api) {
            case INIT_PRODUCER_ID -> {
                add(Count.PRODUCER_ID_REQUESTS, 1);
                askedForIdAtMs = e.atMs();
            }
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> declare("group.id", e.group(), e.atMs());
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> {
                add(Count.FETCHED, untakenShared);
                untakenShared = 0;
            }
            case PRODUCE -> {
                Event.Sender sender = e.sender();
                if (sender != null && sender.ageMs() != null) {
                    long ageMs = Math.clamp(sender.ageMs(), -AGE_MS_MAX, AGE_MS_MAX);

                    add(Count.AGES, 1);
                    add(Count.AGE_MS_SUM, ageMs);
                    raise(Count.OLDEST_MS, ageMs);
                    declare(
                            "enable.idempotence",
                            Boolean.toString(sender.producerId() != Event.Sender.NO_PRODUCER_ID),
                            e.atMs());
                }
            }
            default -> {}
        }
    }

    /// @param counted the partitions whose batches are in the tallies already
    void answered(
            Event.ResponseSent e,
            Set<TopicPartition> counted,
            AbortedRecordsFold aborted,
            AppendTimesFold appends) {
        RequestApi api = RequestApi.of(e.api());

        times.answered(api, e);
        view = null;
        switch (api) {
            case PRODUCE -> acknowledged(e, counted);
            case FETCH, SHARE_FETCH -> {
                add(Count.FETCHES, 1);
                if (api == RequestApi.SHARE_FETCH) {
                    untakenShared += e.records();
                } else if (e.offsets().isEmpty()) {
                    // An old recording has no offsets that could show what the client has taken.
                    add(Count.FETCHED, e.records());
                }
                e.offsets().forEach(each -> fetched(each, e.atMs(), aborted));
                measureDelay(e, appends);
            }
            case INIT_PRODUCER_ID -> {
                add(Count.PRODUCER_IDS, e.hasError() ? 0 : 1);
                add(Count.PRODUCER_ID_WAIT_MS, askedForIdAtMs == 0 ? 0 : e.atMs() - askedForIdAtMs);
            }
            case TXN_OFFSET_COMMIT -> add(Count.TRANSACTIONAL_COMMITS, e.hasError() ? 0 : 1);
            case OFFSET_COMMIT -> {
                if (!e.hasError()) {
                    firstCommitMs =
                            counts.getOrDefault(Count.COMMITS, 0L) == 0 ? e.atMs() : firstCommitMs;
                    add(Count.COMMITS, 1);
                    raise(Count.COMMIT_SPAN_MS, e.atMs() - firstCommitMs);
                }
            }
            default -> {}
        }
    }

    /// Records how long the oldest record of a fetch response has been in the log.
    private void measureDelay(Event.ResponseSent e, AppendTimesFold appends) {
        long delayMs = -1;
        for (OffsetUse use : e.offsets()) {
            long appendedAtMs =
                    use.records() == 0
                            ? ClientActivity.NEVER
                            : appends.appendedAtMs(
                                    new TopicPartition(use.topic(), use.partition()), use.from());
            if (appendedAtMs != ClientActivity.NEVER) {
                delayMs = Math.max(delayMs, e.atMs() - appendedAtMs);
            }
        }
        if (delayMs >= 0) {
            add(Count.DELAYS, 1);
            add(Count.DELAY_MS_SUM, delayMs);
            raise(Count.LONGEST_DELAY_MS, delayMs);
        }
    }

    /// Counts a produce response, and its records that no append has counted. Under heavy load an
    /// append event has several batches, and so names no client.
    private void acknowledged(Event.ResponseSent e, Set<TopicPartition> counted) {

        add(Count.PRODUCE_REQUESTS, e.records() > 0 ? 1 : 0);
        add(Count.WRITTEN, counted.isEmpty() && e.offsets().isEmpty() ? e.records() : 0);
        for (OffsetUse use : e.offsets()) {
            TopicPartition id = new TopicPartition(use.topic(), use.partition());
            if (!counted.contains(id)) {
                stored(id, use.records(), false);
            }
            for (int i = 0; i < use.keys().size() && keys.size() < ClientAccount.KEYS_MAX; i++) {
                keys.put(use.keys().get(i), use.keyName(i));
            }
            raise(Count.KEYS, keys.size());
        }
    }

    /// The offset of a fetch shows which records of the answer before the client has taken.
    private void fetched(OffsetUse use, long atMs, AbortedRecordsFold aborted) {
        TopicPartition id = new TopicPartition(use.topic(), use.partition());
        take(id, use.from(), aborted);
        Tally.Reads reads = tallies.getOrDefault(id, Tally.NOTHING).reads();
        if (use.kind() == OffsetUse.Kind.OUT_OF_RANGE
                || (reads != null && addsNothing(use, reads))) {
            return;
        }
        change(id, each -> each.afterAnswer(use, atMs));
        if (tallies.containsKey(id)) {
            isUnfiltered = use.kind() == OffsetUse.Kind.FETCHED;
            changed(
                    Aspect.POSITION,
                    id.toString(),
                    reads == null ? null : reads.next(),
                    use.from(),
                    atMs);
        }
    }

    /// Whether an empty answer leaves the reads as they are. It repeats the last answer, or it is
    /// the late answer of a former leader, after the new leader has sent records.
    private static boolean addsNothing(OffsetUse answer, Tally.Reads reads) {
        boolean isRepeated = reads.next() == answer.from() && reads.sent() == answer.to();
        boolean isLate = reads.untaken() > 0 && answer.from() <= reads.next();
        return answer.records() == 0 && (isRepeated || isLate);
    }

    /// Notes a commit of this client. It also shows that the client has taken the records before
    /// its offset.
    ///
    /// @param before [Tally#NO_COMMIT] for none
    void committed(
            TopicPartition id, long before, long offset, long atMs, AbortedRecordsFold aborted) {
        take(id, offset, aborted);
        changed(
                Aspect.COMMIT,
                id.toString(),
                before == Tally.NO_COMMIT ? null : before,
                offset,
                atMs);
    }

    private void take(TopicPartition id, long offset, AbortedRecordsFold aborted) {
        Tally before = tallies.getOrDefault(id, Tally.NOTHING);
        Tally after = before.afterTaking(offset);
        Tally.Reads reads = before.reads();
        if (reads == null || after.equals(before)) {
            return;
        }
        tallies.put(id, after);
        add(Count.FETCHED, after.fetched() - before.fetched());
        if (isUnfiltered) {
            Range got = new Range(reads.next(), offset);
            add(Count.FETCHED_ABORTED, aborted.countAborted(id, got));
            unfiltered.merge(
                    id,
                    got,
                    (known, _) ->
                            known.to() == got.from() ? new Range(known.from(), got.to()) : got);
        }
    }

    /// Counts the aborted records that the client fetched while their transaction was open.
    void aborted(AbortedRecordsFold.Written records) {
        Range got = unfiltered.get(records.id());
        if (got != null) {
            add(Count.FETCHED_ABORTED, got.shared(records.records()));
        }
    }

    void assigned(String group, List<TopicPartition> partitions, long atMs) {
        if (!partitions.isEmpty() && isConnected()) {
            times.assigned(atMs);
            view = null;
        }
        if (assigned.size() < KINDS_MAX || assigned.containsKey(group)) {
            List<TopicPartition> before = assigned.put(group, partitions);
            add(Count.ASSIGNMENTS, partitions.equals(before) ? 0 : 1);
            changed(Aspect.ASSIGNMENT, group, left.remove(group) ? null : before, partitions, atMs);
        }
    }

    void departed(Event.GroupMemberLeft e) {
        if (assigned.containsKey(e.group())) {
            left.add(e.group());
        }
        changed(Aspect.DEPARTURE, e.group(), null, e.why(), e.atMs());
    }

    static <K> void tally(Map<K, Long> counted, K key, long more, int keysMax) {
        if (counted.size() < keysMax || counted.containsKey(key)) {
            counted.merge(key, more, Long::sum);
        }
    }

    ClientAccount view() {
        if (view == null) {
            Map<Count, Long> all = new EnumMap<>(counts);
            Map<String, Long> allErrors = new TreeMap<>(errors);
            String named = software;
            for (AccountConnectionFold connection : open) {
                addTo(all, allErrors, connection);
                named = softwareWith(named, connection);
            }
            all.put(Count.OPEN_CONNECTIONS, (long) open.size());
            List<String> topics =
                    newestSubscriptions.values().stream()
                            .flatMap(List::stream)
                            .distinct()
                            .sorted()
                            .toList();
            view =
                    new ClientAccount(
                            name,
                            named,
                            new TreeMap<>(declared),
                            topics,
                            subscribed.stream().filter(each -> !topics.contains(each)).toList(),
                            assigned.values().stream()
                                    .flatMap(List::stream)
                                    .distinct()
                                    .sorted()
                                    .toList(),
                            all,
                            new TreeMap<>(tallies),
                            allErrors,
                            keys.values().stream().filter(each -> !each.isEmpty()).toList(),
                            changes.view(),
                            sinceMs,
                            times.view(open, sinceMs));
        }
        return view;
    }
}
