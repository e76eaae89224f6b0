package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Departure;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Accounts;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds why one consumer gets no records, only some records, or some records twice.
record ConsumerFindings(Snapshot now, Waits waits, ClientActivity client) {
    /// A consumer must have got no record for this long before that is reported.
    private static final long IDLE_MS = 1_000;

    /// The time after which a missing fetch or commit is reported. It exceeds Kafka's default of
    /// `auto.commit.interval.ms`, so that no healthy consumer is reported.
    static final long OVERDUE_MS = 8_000;

    /// A consumer fetches within this time after a rebalance.
    private static final long AFTER_REBALANCE_MS = 1_500;

    /// For how long an offset jump, or the last of several rejoins, is reported.
    private static final long RECENT_MS = 30_000;

    /// The time after which an unchanged commit is reported: more than two of Kafka's intervals
    /// between automatic commits.
    private static final long STALE_COMMIT_MS = 11_000;

    /// A consumer that leaves this soon after its first records may not have seen them.
    private static final long AT_ONCE_MS = 1_000;

    /// Without `--group`, Kafka's console consumer makes up such a group, and does not commit.
    private static final Pattern MADE_UP_GROUP = Pattern.compile("console-consumer-\\d+");

    private static final String RESET = "auto.offset.reset";

    Stream<Finding> find() {
        if (client.role() == ClientRole.PRODUCER || client.role() == ClientRole.ADMIN) {
            return Stream.empty();
        }
        return Stream.of(
                        beganAtEnd(),
                        allCommitted(),
                        jumped(),
                        rejoins(),
                        paused().or(this::commitStands).or(this::notFetching),
                        neverCommitted(),
                        oneBehind())
                .flatMap(Optional::stream);
    }

    private Finding found(
            Kind kind, long sinceMs, Message evidence, Collection<FetchPosition> where) {
        return Finding.of(kind, sinceMs, evidence, new Subject.OfClient(client.name()))
                .alsoAbout(
                        Stream.of(client.group())
                                .filter(each -> !each.isEmpty())
                                .map(Subject.OfGroup::new))
                .alsoAbout(
                        where.stream()
                                .map(each ->
                                        new Subject.OfPartition(
                                                each.id().topic(), each.id().partition())));
    }

    /// The group's lags in the partitions that the consumer has fetched, sorted by partition.
    private List<Lag> lagsOfReadings(@Nullable GroupView group) {
        return group == null
                ? List.of()
                : client.readings().keySet().stream()
                        .sorted()
                        .map(group::lag)
                        .filter(Objects::nonNull)
                        .toList();
    }

    private Collection<FetchPosition> readings() {
        return client.readings().values();
    }

    /// Whether all requests of this client were recorded, without sampling.
    private boolean hasAllRequests() {
        return now.usage().completeFromMs() < client.sinceMs();
    }

    /// The time `ms` after `fromMs`, or the time at which the client left, if that is earlier.
    private long dueAt(long fromMs, long ms) {
        return client.hasLeft() ? Math.min(client.leftAtMs(), fromMs + ms) : fromMs + ms;
    }

    private @Nullable ReplicaView log(TopicPartition id) {
        PartitionView partition = now.partition(id);
        return partition == null ? null : partition.log(partition.leader());
    }

    private Optional<Finding> beganAtEnd() {
        List<FetchPosition> late =
                readings().stream()
                        .filter(each ->
                                each.origin() == FetchPosition.Origin.END
                                        && each.start() > each.logStart())
                        .toList();
        if (late.isEmpty() || !hasAllRequests()) {
            return Optional.empty();
        }
        long offsets = late.stream().mapToLong(each -> each.start() - each.logStart()).sum();
        // Markers and compaction leave offsets without a record.
        boolean areRecords =
                late.stream()
                        .map(each -> log(each.id()))
                        .allMatch(log ->
                                log != null
                                        && log.transactions().isEmpty()
                                        && log.compactedTo() == 0);
        return Optional.of(
                found(
                                Kind.BEGAN_AT_END,
                                late.getFirst().sinceMs(),
                                Message.of(
                                        areRecords
                                                ? "%s began at the end, and passed over %s"
                                                        + " {record|records}."
                                                : "%s began at the end, and passed over %s"
                                                        + " {offset|offsets}.",
                                        client.name(),
                                        offsets),
                                late)
                        .decidedBy(
                                spelled(RESET),
                                Message.of(
                                        "It asked for the end of the log. %s does that, and so does"
                                                + " a seek to the end.",
                                        spelled(RESET + "=latest")))
                        .advising(Advice.READ_FROM_START, library()));
    }

    private Optional<Finding> allCommitted() {
        List<FetchPosition> filled =
                readings().stream().filter(each -> each.start() > each.logStart()).toList();
        if (filled.isEmpty()
                || client.firstRecordAtMs() != NEVER
                || client.isInApp()
                || !hasAllRequests()
                || filled.stream().anyMatch(each -> each.origin() != FetchPosition.Origin.COMMIT)
                || !client.readings().keySet().containsAll(assigned())
                || !readings().stream().allMatch(this::isAtEnd)) {
            return Optional.empty();
        }
        long sinceMs = dueAt(filled.getFirst().sinceMs(), IDLE_MS);
        return now.atMs() < sinceMs
                ? Optional.empty()
                : Optional.of(
                        found(
                                        Kind.ALL_COMMITTED,
                                        sinceMs,
                                        Message.of(
                                                "%s has got no record: the group %s had committed"
                                                        + " everything in its partitions.",
                                                client.name(), client.group()),
                                        filled)
                                .decidedBy(spelled("group.id"), Message.EMPTY)
                                .advising(Advice.NEW_GROUP, library())
                                .advising(Advice.READ_FROM_START, library()));
    }

    private boolean isAtEnd(FetchPosition reading) {
        ReplicaView log = log(reading.id());
        return log != null && reading.position() >= log.highWatermark();
    }

    private Optional<Finding> jumped() {
        for (FetchPosition each : readings()) {
            FetchPosition.Jump jump = each.jump();
            if (jump != null && now.atMs() - jump.atMs() < RECENT_MS) {
                return Optional.of(
                        found(
                                        Kind.JUMPED,
                                        jump.atMs(),
                                        Message.of(
                                                "%s asked for offset %s of %s, which the log did"
                                                        + " not have, and jumped to %s.",
                                                client.name(), jump.from(), each.id(), jump.to()),
                                        List.of(each))
                                .decidedBy(
                                        spelled(RESET),
                                        Message.of(
                                                jump.from() < jump.to()
                                                        ? "Old records were deleted. %s decides"
                                                                + " where to go on."
                                                        : "That offset was beyond the end. %s"
                                                                + " decides where to go on.",
                                                spelled(RESET)))
                                .guessing(
                                        spelled(RESET),
                                        jump.from() < jump.to()
                                                ? Message.of(
                                                        "Kafka deletes records after retention.ms,"
                                                                + " for their size, or on request.")
                                                : Message.EMPTY));
            }
        }
        return Optional.empty();
    }

    private boolean isOwn(TopicPartition id) {
        return client.membership() == null || assigned().contains(id);
    }

    private boolean isSubscribed(TopicPartition id) {
        return now.usage()
                .accounts()
                .of(client.name())
                .map(its ->
                        its.subscribed().isEmpty()
                                || its.subscribed().contains(id.topic())
                                || its.subscribedEarlier().contains(id.topic()))
                .orElse(true);
    }

    private List<TopicPartition> assigned() {
        return Stream.ofNullable(now.group(client.group()))
                .flatMap(group -> group.members().stream())
                .filter(each ->
                        each.clientId().equals(client.name())
                                && !now.usage().vanished().containsKey(each.memberId()))
                .flatMap(each -> each.assignment().stream())
                .toList();
    }

    private Optional<Finding> rejoins() {
        ClientActivity.Membership member = client.membership();
        return member == null
                        || member.rejoins() < 2
                        || now.atMs() - member.rejoinedAtMs() >= RECENT_MS
                ? Optional.empty()
                : Departure.last(now, client.group(), client.name()::equals)
                        .map(why ->
                                found(
                                                Kind.REJOINS,
                                                member.rejoinedAtMs(),
                                                Message.of(
                                                        "%s has joined the group %s again %s times."
                                                                + " The last time, %s.",
                                                        client.name(),
                                                        client.group(),
                                                        member.rejoins(),
                                                        why.reason()),
                                                List.of())
                                        .guessing(why.setting(), why.advice()));
    }

    private String spelled(String setting) {
        return library().spell(setting);
    }

    private Library library() {
        return Library.of(now, client.name());
    }

    /// Finds a committed offset that stays behind the consumer's fetch position. Skips partitions
    /// with markers after the commit: markers and aborted records leave a gap that no program
    /// commits.
    private Optional<Finding> commitStands() {
        GroupView group = client.isInApp() || client.hasLeft() ? null : now.group(client.group());
        for (Lag lag : lagsOfReadings(group)) {
            FetchPosition reading = client.readings().get(lag.id());
            ReplicaView log = log(lag.id());
            long fromMs =
                    now.usage()
                            .accounts()
                            .aheadSinceMs()
                            .getOrDefault(
                                    new Accounts.Commit(client.group(), lag.id()), now.atMs());
            if (reading == null
                    || log == null
                    || lag.committed() < reading.start()
                    || reading.position() <= lag.committed() + 1
                    || log.markersFrom(lag.committed()) > 0
                    || now.atMs() < standsFrom(fromMs)
                    || !isOwn(lag.id())) {
                continue;
            }
            return Optional.of(
                    found(
                                    Kind.COMMIT_STANDS,
                                    standsFrom(fromMs),
                                    Message.of(
                                            "%s has fetched %s up to offset %s, but the commit has"
                                                    + " stood at offset %s for %s s.",
                                            client.name(),
                                            lag.id(),
                                            reading.position() - 1,
                                            lag.committed(),
                                            (now.atMs() - fromMs) / 1_000),
                                    List.of(reading))
                            .pointingAt(new Finding.RecordAt(lag.id(), log.node(), lag.committed()))
                            .guessing(
                                    "",
                                    Message.of(
                                            "The record there may fail again and again, the work"
                                                + " may be slow, or the program commits rarely. Its"
                                                + " log would show an exception.")));
        }
        return Optional.empty();
    }

    /// The time from which an unchanged commit is reported. A consumer that has stopped fetching,
    /// but still commits, still runs its loop. Then this finding says more than [#notFetching], and
    /// replaces it without a longer wait.
    private long standsFrom(long fromMs) {
        long dueMs = Math.max(fromMs, now.usage().completeFromMs()) + STALE_COMMIT_MS;
        return client.committedAtMs() < fromMs + IDLE_MS
                ? dueMs
                : notFetching().map(idle -> Math.min(idle.sinceMs(), dueMs)).orElse(dueMs);
    }

    private Optional<Finding> paused() {
        ClientView card = now.client(client.name());
        return card != null && card.isHere() && now.isPaused(card)
                ? Optional.of(
                        found(
                                        Kind.PAUSED,
                                        client.fetchedAtMs(),
                                        Message.of(
                                                "%s is paused. It keeps its partitions, and fetches"
                                                        + " nothing.",
                                                client.name()),
                                        List.of())
                                .advising(Advice.RESUME_CLIENT, library()))
                : Optional.empty();
    }

    /// Whether a node or a link fault can be why the client has not fetched since a time. A failure
    /// that began long after that time cannot.
    private boolean mayBeStoppedByFailure(long lastFetchMs) {
        long latestMs = lastFetchMs + OVERDUE_MS;
        return now.diagnostics().obstacles().linkFaults().stream()
                        .anyMatch(fault -> fault.sinceMs() <= latestMs)
                || now.nodes().stream()
                        .filter(node -> !waits.nodes().works(node.id()))
                        .anyMatch(node ->
                                node.state() == NodeState.RUNNING || node.sinceMs() <= latestMs);
    }

    private Optional<Finding> notFetching() {
        GroupView group = now.group(client.group());
        if (group == null
                || group.state() != GroupState.STABLE
                || group.past().states().isEmpty()
                || client.hasLeft()
                || client.hasOpenFetch()
                || now.atMs() - client.fetchedAtMs() < OVERDUE_MS) {
            return Optional.empty();
        }
        long stableMs = group.past().states().getLast().fromMs();
        long lastMs =
                Math.max(
                        Math.max(client.fetchedAtMs(), ownerSinceMs(group).orElse(stableMs)),
                        now.usage().completeFromMs());
        if (now.atMs() - lastMs < OVERDUE_MS
                || now.atMs() - stableMs < AFTER_REBALANCE_MS
                || assigned().stream().noneMatch(this::isSubscribed)
                || mayBeStoppedByFailure(lastMs)) {
            return Optional.empty();
        }
        return Optional.of(
                found(
                                Kind.NOT_FETCHING,
                                lastMs + OVERDUE_MS,
                                Message.of(
                                        "%s has partitions in the group %s, but has not fetched for"
                                                + " %s s.",
                                        client.name(),
                                        client.group(),
                                        (now.atMs() - lastMs) / 1_000),
                                List.of())
                        .guessing(
                                spelled("poll()"),
                                Message.of(
                                        "Its program is busy, fails at one record, has paused, or"
                                                + " no longer polls. Its log would show an"
                                                + " exception.")));
    }

    /// The earliest time at which the consumer got a partition that it still owned after its last
    /// fetch.
    private OptionalLong ownerSinceMs(GroupView group) {
        List<String> ids =
                group.members().stream()
                        .filter(each -> each.clientId().equals(client.name()))
                        .map(Snapshot.MemberView::memberId)
                        .toList();
        return Stream.concat(group.past().ended().stream(), group.past().open().stream())
                .filter(hold ->
                        ids.contains(hold.memberId())
                                && hold.until(now.atMs()) > client.fetchedAtMs())
                .mapToLong(GroupHistory.Hold::fromMs)
                .min();
    }

    private Optional<Finding> neverCommitted() {
        GroupView group = now.group(client.group());
        long sinceMs = dueAt(client.firstRecordAtMs(), OVERDUE_MS);
        if (client.membership() == null
                || client.firstRecordAtMs() == NEVER
                || now.atMs() < sinceMs
                || client.committedAtMs() != NEVER
                || MADE_UP_GROUP.matcher(client.group()).matches()
                || client.isInApp()
                || !hasAllRequests()
                || lagsOfReadings(group).stream().anyMatch(this::isCommittedByOthers)) {
            return Optional.empty();
        }
        if (client.hasLeft() && client.leftAtMs() - client.firstRecordAtMs() < AT_ONCE_MS) {
            return Optional.of(leftAtOnce(sinceMs));
        }
        return Optional.of(
                found(
                                Kind.NEVER_COMMITTED,
                                sinceMs,
                                Message.of(
                                        "%s has fetched records, and has never committed.",
                                        client.name()),
                                List.of())
                        .decidedBy(
                                "", Message.of("So a restart does not continue where it stopped."))
                        .guessing(
                                "",
                                Message.of(
                                        "It has not finished a record, it has failed, or automatic"
                                                + " commits are off or rare (%s).",
                                        spelled("enable.auto.commit"))));
    }

    /// The finding for a consumer that left right after its first records. A library fetches ahead,
    /// so the program may never have got them.
    private Finding leftAtOnce(long sinceMs) {
        Finding found =
                found(
                        Kind.NEVER_COMMITTED,
                        sinceMs,
                        Message.of(
                                "%s has fetched records, and left within a second of the first"
                                        + " ones.",
                                client.name()),
                        List.of());
        Finding unread =
                library().polls()
                        ? found.guessing(
                                        "",
                                        Message.of(
                                                "Its program may not have got them, because one"
                                                        + " call can return before they arrive."))
                                .advising(Advice.POLL_IN_LOOP, library())
                        : found.guessing(
                                "", Message.of("Its program may have ended before it got them."));
        return unread.guessing(
                "",
                Message.of(
                        "If it got them, it failed or ended before a commit (%s).",
                        spelled("enable.auto.commit")));
    }

    /// Whether the group's commit is beyond the offset at which this consumer began. For example, a
    /// transactional producer commits for its consumer.
    private boolean isCommittedByOthers(Lag lag) {
        FetchPosition reading = client.readings().get(lag.id());
        return reading != null && lag.committed() > reading.start();
    }

    private Optional<Finding> oneBehind() {
        GroupView group = client.isInApp() ? null : now.group(client.group());
        for (Lag lag : lagsOfReadings(group)) {
            FetchPosition reading = client.readings().get(lag.id());
            ReplicaView log = log(lag.id());
            if (reading == null
                    || log == null
                    || reading.records() == 0
                    || lag.committed() != reading.position() - 1
                    || client.committedAtMs() < reading.movedAtMs()
                    || log.afterMarkers(lag.committed()) != lag.committed()) {
                continue;
            }
            long sinceMs = dueAt(reading.movedAtMs(), OVERDUE_MS);
            if (now.atMs() >= sinceMs) {
                return Optional.of(
                        found(
                                        Kind.COMMITS_ONE_BEHIND,
                                        sinceMs,
                                        Message.of(
                                                "%s has fetched %s up to offset %s, and the commit"
                                                        + " is that same offset.",
                                                client.name(), lag.id(), lag.committed()),
                                        List.of(reading))
                                .decidedBy("", Message.of("That record comes again."))
                                .guessing(
                                        spelled("commit()"),
                                        Message.of(
                                                "The program has not finished it, or it commits the"
                                                    + " last offset instead of that offset + 1.")));
            }
        }
        return Optional.empty();
    }
}
