package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Tally;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Builds the lines of an account about a client's produce requests and transactions.
record ProducerLines(Snapshot now, ClientAccount account) {
    /// The minimum number of records for calling a pattern unusual.
    private static final int HABIT_MIN = 20;

    private static final long OLD_MS = 1_000;

    List<AccountLine> all() {
        List<AccountLine> lines = new ArrayList<>();
        if (account.count(Count.PRODUCER_ID_REQUESTS) > 0
                && account.count(Count.PRODUCER_IDS) == 0) {
            lines.add(
                    AccountLine.of(
                            true,
                            Message.of(
                                    "It asked for a producer id %s {time|times}, and got none.",
                                    account.count(Count.PRODUCER_ID_REQUESTS)),
                            "enable.idempotence"));
        }
        long again = account.tallies().values().stream().mapToLong(Tally::storedAgain).sum();
        if (again > 0) {
            lines.add(
                    AccountLine.of(
                            true,
                            Message.of(
                                    "It sent batches again that were stored already. That made %s"
                                            + " {duplicate|duplicates}.",
                                    again),
                            "enable.idempotence",
                            "request.timeout.ms"));
        }
        if (account.count(Count.PRODUCE_REQUESTS) > 0) {
            lines.add(requests());
        }
        if (!account.written().isEmpty()) {
            lines.add(partitionsLine());
        }
        // A batch that is sent again has its old timestamps.
        if (account.count(Count.AGES) > 0 && again == 0) {
            lines.add(age());
        }
        if (!account.values("transactional.id").isEmpty()) {
            lines.add(transactions());
        }
        return lines;
    }

    private AccountLine requests() {
        long requests = account.count(Count.PRODUCE_REQUESTS);
        long records = account.count(Count.WRITTEN);
        Message sent =
                records == requests
                        ? Message.of(
                                "It wrote %s {record|records}, with one record in each request.",
                                records)
                        : Message.of(
                                "It wrote %s records in %s {request|requests}.", records, requests);
        return AccountLine.of(false, sent, "linger.ms", "batch.size", "flush()");
    }

    private AccountLine age() {
        long meanMs = account.count(Count.AGE_MS_SUM) / account.count(Count.AGES);
        long maxMs = account.count(Count.OLDEST_MS);
        if (meanMs <= -OLD_MS) {
            return AccountLine.of(
                    true,
                    Message.of(
                            "Its timestamps are on average %s ahead of the broker's clock.",
                            Durations.of(-meanMs)),
                    "timestamp");
        }
        Message ages =
                Message.of(
                        "By their timestamps, its batches were on average %s old when they arrived,"
                                + " and at most %s.",
                        Durations.of(Math.max(0, meanMs)), Durations.of(maxMs));
        return meanMs < OLD_MS
                ? AccountLine.of(false, ages, "linger.ms")
                : AccountLine.of(
                        true,
                        AccountLine.sentences(
                                ages,
                                Message.of(
                                        "A broker never sees a record that expires in the"
                                                + " producer.")),
                        "delivery.timeout.ms",
                        "batch.size",
                        "linger.ms",
                        "timestamp");
    }

    private AccountLine partitionsLine() {

        int partitions =
                Math.max(
                        account.written().size(),
                        account.written().keySet().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .flatMap(topic -> Stream.ofNullable(now.topic(topic)))
                                .mapToInt(topic -> topic.partitions().size())
                                .sum());
        return AccountLine.of(
                account.written().size() < partitions && account.count(Count.WRITTEN) >= HABIT_MIN,
                AccountLine.sentences(
                        Message.of(
                                "Its records went to %s of %s {partition|partitions}: %s.",
                                account.written().size(),
                                partitions,
                                AccountLine.listed(
                                        account.written().entrySet().stream()
                                                .map(each ->
                                                        each.getKey()
                                                                + " ("
                                                                + each.getValue().stored()
                                                                + ")")
                                                .toList())),
                        keys()),
                "key",
                "partitioner");
    }

    private Message keys() {
        long keys = account.count(Count.KEYS);
        if (keys == 0) {
            return Message.of("A sample of them has no key.");
        }
        if (keys >= ClientAccount.KEYS_MAX) {
            return Message.of("A sample of them has at least %s keys.", ClientAccount.KEYS_MAX);
        }
        return account.keys().isEmpty()
                ? Message.of("A sample of them has %s {key|different keys}.", keys)
                : Message.of(
                        "A sample of them has %s {key|different keys}: %s.",
                        keys,
                        AccountLine.listed(
                                account.keys().stream().map(each -> "“" + each + "”").toList()));
    }

    private AccountLine transactions() {
        long committed = account.count(Count.COMMITTED_TRANSACTIONS);
        long aborted = account.count(Count.ABORTED_TRANSACTIONS);
        List<String> others =
                now.usage().accounts().all().values().stream()
                        .filter(each ->
                                !each.name().equals(account.name())
                                        && !Collections.disjoint(
                                                each.values("transactional.id"),
                                                account.values("transactional.id")))
                        .map(ClientAccount::name)
                        .toList();
        return AccountLine.of(
                aborted > 0 || committed == 0 || !others.isEmpty(),
                AccountLine.sentences(
                        Message.of(
                                "Its transactions: %s committed, %s aborted, %s open.",
                                committed,
                                aborted,
                                Math.max(
                                        0,
                                        account.count(Count.TRANSACTIONS) - committed - aborted)),
                        account.count(Count.TRANSACTIONAL_COMMITS) == 0
                                ? Message.EMPTY
                                : Message.of(
                                        "It sent the offsets of a group to them %s {time|times}.",
                                        account.count(Count.TRANSACTIONAL_COMMITS)),
                        others.isEmpty()
                                ? Message.EMPTY
                                : Message.of(
                                        "The same transactional id was also used by %s.",
                                        AccountLine.listed(others))),
                "transactional.id");
    }
}
