package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Accounts;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Tally;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the most specific [Remark] on where a consumer's fetches or commits stand still.
record ProgressRemarks(Snapshot now, ClientActivity client, ClientAccount account) {
    /// The time after which a missing fetch is reported.
    private static final long FETCH_MS = 8_000;

    /// The time after which a missing commit is reported: more than two of Kafka's intervals
    /// between automatic commits.
    private static final long COMMIT_MS = 11_000;

    /// A consumer fetches within this time after a rebalance.
    private static final long AFTER_REBALANCE_MS = 1_500;

    /// So many fetches of one offset in a row are reported, until none has come for [#COMMIT_MS].
    private static final int REPEATS_MIN = 5;

    /// Without `--group`, Kafka's console consumer makes up such a group, and does not commit.
    private static final Pattern MADE_UP_GROUP = Pattern.compile("console-consumer-\\d+");

    Optional<Remark> find() {
        GroupView group = now.group(client.group());
        // The app's consumers report what they have processed, which says more than their requests.
        if (client.isInApp() || MADE_UP_GROUP.matcher(client.group()).matches()) {
            return notFetching(group);
        }
        return repeats().or(this::commitStands).or(() -> notFetching(group)).or(this::noCommit);
    }

    /// The tally of each partition that the consumer has fetched since its start, and still owns.
    private Map<TopicPartition, Tally> own() {
        Map<TopicPartition, Tally> own = account.fetched();
        own.keySet().retainAll(client.readings().keySet());
        own.keySet().removeIf(id -> !owns(id));
        return own;
    }

    private boolean owns(TopicPartition id) {
        return client.membership() == null
                ? client.hasLeft() || client.fetches(id, now.atMs())
                : account.assigned().contains(id);
    }

    private Optional<Remark> repeats() {
        for (Map.Entry<TopicPartition, Tally> each : own().entrySet()) {
            Tally.Repeats last = each.getValue().repeats();
            if (last != null
                    && last.inRow() >= REPEATS_MIN
                    && now.atMs() - last.atMs() < COMMIT_MS
                    && each.getValue().committed() <= last.offset()) {
                Message fact =
                        Message.of(
                                "%s has asked for offset %s of %s again %s times in a row",
                                client.name(), last.offset(), each.getKey(), last.inRow());
                Remark remark =
                        Remark.of(
                                fact,
                                KafkaRule.SAME_RECORDS,
                                last.sinceMs(),
                                List.of(each.getKey()));
                return Optional.of(remark.lasting(!client.hasLeft(), last.offset()));
            }
        }
        return Optional.empty();
    }

    /// When a commit that is missing since `fromMs` is reported, unless the client leaves before.
    private long dueAt(long fromMs) {
        long dueMs = Math.max(fromMs, now.usage().completeFromMs()) + COMMIT_MS;
        return client.hasLeft() ? Math.min(client.leftAtMs(), dueMs) : dueMs;
    }

    /// Markers and aborted records leave a gap that no program commits, so they hide this remark.
    private Optional<Remark> commitStands() {
        Map<Accounts.Commit, Long> aheadSinceMs = now.usage().accounts().aheadSinceMs();
        for (Map.Entry<TopicPartition, Tally> each : own().entrySet()) {
            TopicPartition id = each.getKey();
            Tally.Reads reads = each.getValue().reads();
            long committed = each.getValue().committed();
            ReplicaView log = now.leaderLog(id);
            Accounts.Commit key = new Accounts.Commit(client.group(), id);
            long dueMs = dueAt(aheadSinceMs.getOrDefault(key, now.atMs()));
            if (reads != null
                    && log != null
                    && committed >= reads.first()
                    && committed < reads.next()
                    && log.markersFrom(committed) == 0
                    && now.atMs() >= dueMs) {
                Message fact =
                        Message.of(
                                "%s has fetched %s up to offset %s, and the commit stands at offset"
                                        + " %s",
                                client.name(), id, reads.next() - 1, committed);
                boolean lasts = !client.hasLeft() && log.highWatermark() > committed + 1;
                Remark remark = Remark.of(fact, KafkaRule.CONTINUES, dueMs, List.of(id));
                return Optional.of(remark.lasting(lasts, committed));
            }
        }
        return Optional.empty();
    }

    private Optional<Remark> noCommit() {
        Map<TopicPartition, Tally> lacking = own();
        lacking.values().removeIf(each -> !each.lacksCommit());
        List<TopicPartition> ids = List.copyOf(lacking.keySet());
        long dueMs = dueAt(client.firstRecordAtMs());
        if (ids.isEmpty() || client.membership() == null || now.atMs() < dueMs) {
            return Optional.empty();
        }
        Message fact =
                Message.of(
                        "%s has fetched records, and the group %s has no commit for %s",
                        client.name(), client.group(), AccountLine.listed(ids));
        return Optional.of(Remark.of(fact, KafkaRule.EACH_PARTITION, dueMs, ids));
    }

    private Optional<Remark> notFetching(@Nullable GroupView group) {
        ClientView card = now.client(client.name());
        if (group == null
                || group.state() != GroupState.STABLE
                || group.past().states().isEmpty()
                || client.hasLeft()
                || client.hasOpenFetch()
                || now.atMs() - client.fetchedAtMs() < FETCH_MS
                || (card != null && now.isPaused(card))) {
            return Optional.empty();
        }
        List<String> members =
                group.members().stream()
                        .filter(each -> each.clientId().equals(client.name()))
                        .map(Snapshot.MemberView::memberId)
                        .filter(id -> !now.usage().vanished().containsKey(id))
                        .toList();
        List<Lag> waiting =
                group.lags().stream()
                        .filter(lag -> members.contains(lag.memberId()))
                        .filter(lag -> lag.highWatermark() > Math.max(0, lag.committed()))
                        .filter(lag ->
                                account.reads(lag.id().topic()) || account.subscribed().isEmpty())
                        .toList();
        long stableMs = group.past().states().getLast().fromMs();
        long ownerMs =
                Stream.concat(group.past().ended().stream(), group.past().open().stream())
                        .filter(hold -> members.contains(hold.memberId()))
                        .filter(hold -> hold.until(now.atMs()) > client.fetchedAtMs())
                        .mapToLong(GroupHistory.Hold::fromMs)
                        .min()
                        .orElse(stableMs);
        long lastMs =
                Math.max(Math.max(client.fetchedAtMs(), ownerMs), now.usage().completeFromMs());
        if (waiting.isEmpty()
                || now.atMs() - lastMs < FETCH_MS
                || now.atMs() - stableMs < AFTER_REBALANCE_MS
                || hasFailureBefore(lastMs + FETCH_MS)) {
            return Optional.empty();
        }
        long seconds = (now.atMs() - lastMs) / 1_000;
        Message fact = Message.of("%s has not fetched for %s s", client.name(), seconds);
        List<TopicPartition> ids = waiting.stream().map(Lag::id).toList();
        Remark remark = Remark.of(fact, KafkaRule.KEEPS_PARTITIONS, lastMs + FETCH_MS, ids);
        long committed = waiting.getFirst().committed();
        Message place =
                Message.of("The commit of %s stands at offset %s.", ids.getFirst(), committed);
        return Optional.of(
                committed == Lag.UNKNOWN
                        ? remark.lasting(true, Remark.NO_RECORD)
                        : remark.adding(place).lasting(true, committed));
    }

    /// Whether a fault began early enough to keep the client's fetches from the brokers.
    private boolean hasFailureBefore(long latestMs) {
        return now.diagnostics().obstacles().linkFaults().stream()
                        .anyMatch(fault -> fault.sinceMs() <= latestMs)
                || now.nodes().stream()
                        .anyMatch(node ->
                                node.state() != NodeState.RUNNING && node.sinceMs() <= latestMs);
    }
}
