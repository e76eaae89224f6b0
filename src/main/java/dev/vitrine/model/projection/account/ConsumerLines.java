package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Tally;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the lines of an account about a client's fetches and commits.
record ConsumerLines(Snapshot now, ClientAccount account) {
    /// From this number of commits on, one commit per record counts as unusual.
    private static final int HABIT_MIN = 20;

    List<AccountLine> all() {
        List<AccountLine> lines = new ArrayList<>();
        account.tallies().keySet().stream()
                .filter(id -> fetchedAgain(id) > 0)
                .max(Comparator.comparingLong(this::fetchedAgain))
                .flatMap(this::wentBack)
                .ifPresent(lines::add);
        if (!account.subscribed().isEmpty()) {
            lines.add(subscription());
        }
        if (account.count(Count.FETCHES) > 0) {
            lines.add(fetched());
        }
        if (account.count(Count.DELAYS) > 0) {
            lines.add(delay());
        }
        if (!account.values("isolation.level").isEmpty()) {
            lines.add(isolation());
        }
        if (account.count(Count.COMMITS) > 0
                || (!account.fetched().isEmpty() && !account.values("group.id").isEmpty())) {
            lines.add(commits());
        }
        return lines;
    }

    private long fetchedAgain(TopicPartition id) {
        return account.tallies().getOrDefault(id, Tally.NOTHING).fetchedAgain();
    }

    private Optional<AccountLine> wentBack(TopicPartition id) {
        return Optional.ofNullable(account.tallies().get(id))
                .map(Tally::repeats)
                .map(repeats ->
                        AccountLine.of(
                                true,
                                Message.of(
                                        "It went back in %s %s {time|times}, last to offset %s, and"
                                                + " fetched records again.",
                                        id, repeats.times(), repeats.offset()),
                                "commit()",
                                "seek()"));
    }

    private AccountLine subscription() {
        String topics = AccountLine.listed(account.subscribed());
        long changes = account.count(Count.ASSIGNMENTS) - 1;
        return AccountLine.of(
                !account.subscribedEarlier().isEmpty()
                        || !account.assigned().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .toList()
                                .equals(account.subscribed()),
                AccountLine.sentences(
                        account.assigned().isEmpty()
                                ? Message.of("It subscribed to %s, and has no partition.", topics)
                                : Message.of(
                                        "It subscribed to %s, and was last given %s.",
                                        topics, AccountLine.listed(account.assigned())),
                        account.subscribedEarlier().isEmpty()
                                ? Message.EMPTY
                                : Message.of(
                                        "Only an earlier subscription had %s.",
                                        AccountLine.listed(account.subscribedEarlier())),
                        changes > 0
                                ? Message.of("Its partitions changed %s {time|times}.", changes)
                                : Message.EMPTY),
                "subscribe()",
                "group.id");
    }

    private AccountLine fetched() {
        long records = account.count(Count.FETCHED);
        return AccountLine.of(
                records == 0,
                AccountLine.sentences(
                        Message.of(
                                "It fetched %s {record|records} in %s {request|requests}.",
                                records, account.count(Count.FETCHES)),
                        account.fetched().isEmpty()
                                ? Message.EMPTY
                                : Message.of(
                                        "Its first and its next offset: %s.",
                                        AccountLine.listed(
                                                account.fetched().entrySet().stream()
                                                        .flatMap(each ->
                                                                Stream.ofNullable(
                                                                                each.getValue()
                                                                                        .reads())
                                                                        .map(reads ->
                                                                                each.getKey()
                                                                                        + " "
                                                                                        + reads
                                                                                                .first()
                                                                                        + " -> "
                                                                                        + reads
                                                                                                .next()))
                                                        .toList()))),
                account.count(Count.ASSIGNMENTS) == 0 ? "assign()" : "poll()",
                "auto.offset.reset");
    }

    private AccountLine delay() {
        return AccountLine.of(
                false,
                Message.of(
                        "When it fetched records, the oldest had been in the log for %s on average,"
                                + " and at most %s.",
                        Durations.of(
                                account.count(Count.DELAY_MS_SUM) / account.count(Count.DELAYS)),
                        Durations.of(account.count(Count.LONGEST_DELAY_MS))),
                "fetch.min.bytes",
                "fetch.max.wait.ms");
    }

    private AccountLine isolation() {
        String level = AccountLine.listed(account.values("isolation.level"));
        long aborted = account.count(Count.FETCHED_ABORTED);
        return AccountLine.of(
                aborted > 0,
                aborted == 0
                        ? Message.of("It fetches with %s.", level)
                        : Message.of(
                                "It fetches with %s, and got %s aborted {record|records}.",
                                level, aborted),
                "isolation.level");
    }

    private AccountLine commits() {
        long commits = account.count(Count.COMMITS);
        long records = account.count(Count.FETCHED);
        List<String> offsets =
                account.tallies().entrySet().stream()
                        .filter(each -> each.getValue().committed() != Tally.NO_COMMIT)
                        .map(each -> each.getKey() + " " + each.getValue().committed())
                        .toList();
        List<TopicPartition> lacking =
                account.tallies().entrySet().stream()
                        .filter(each -> each.getValue().lacksCommit())
                        .map(Map.Entry::getKey)
                        .toList();
        Message habit =
                commits == 0
                        ? Message.of("No commit of it was stored.")
                        : commits == 1
                                ? Message.of("It committed once.")
                                : Message.of(
                                        "It committed %s times, on average every %s ms.",
                                        commits,
                                        account.count(Count.COMMIT_SPAN_MS) / (commits - 1));
        return AccountLine.of(
                records > 0 && (!lacking.isEmpty() || (commits >= HABIT_MIN && commits == records)),
                AccountLine.sentences(
                        habit,
                        offsets.isEmpty()
                                ? Message.EMPTY
                                : Message.of(
                                        "The committed offsets: %s.", AccountLine.listed(offsets)),
                        offsets.isEmpty() || lacking.isEmpty()
                                ? Message.EMPTY
                                : Message.of(
                                        "There is no commit for %s.", AccountLine.listed(lacking))),
                "enable.auto.commit",
                "commit()");
    }
}
