package dev.vitrine.model.projection.account;

import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Tally;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the lines of an account about a client's fetches and commits.
record ConsumerLines(Snapshot now, ClientAccount account) {
    List<AccountLine> all() {
        List<AccountLine> lines = new ArrayList<>();
        ownership().ifPresent(lines::add);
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

    /// The line on the consumer's place in its group; empty for an only member.
    private Optional<AccountLine> ownership() {
        ClientActivity client = now.usage().clients().get(account.name());
        if (client == null || client.hasLeft() || client.group().isEmpty()) {
            return Optional.empty();
        }
        if (client.choosesPartitions()) {
            Message text =
                    Message.of("It chose its partitions itself, and is no member of its group.");
            return Optional.of(AccountLine.of(false, text, KafkaRule.ONLY_MEMBERS));
        }
        GroupView group = now.group(client.group());
        if (group == null || group.isShared() || group.state() != GroupState.STABLE) {
            return Optional.empty();
        }
        int own = account.assigned().size();
        int all = group.members().stream().mapToInt(each -> each.assignment().size()).sum();
        Message text =
                Message.of(
                        "It has %s of the %s {partition|partitions} that its group has shared out.",
                        own, all);
        return own < all ? Optional.of(AccountLine.of(false, text, "group.id")) : Optional.empty();
    }

    private AccountLine fetched() {
        long again = account.tallies().values().stream().mapToLong(Tally::fetchedAgain).sum();
        long untaken =
                account.tallies().values().stream()
                        .flatMap(each -> Stream.ofNullable(each.reads()))
                        .mapToLong(Tally.Reads::untaken)
                        .sum();
        return AccountLine.of(
                false,
                AccountLine.sentences(
                        Message.of(
                                "It fetched %s {record|records} in %s {request|requests}.",
                                account.count(Count.FETCHED), account.count(Count.FETCHES)),
                        again == 0
                                ? Message.EMPTY
                                : Message.of("It had fetched %s of them before.", again),
                        untaken == 0
                                ? Message.EMPTY
                                : Message.of(
                                        "The last answers had %s more, and no request shows that it"
                                                + " took them.",
                                        untaken)),
                "poll()");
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
        Message habit =
                commits == 0
                        ? Message.of("No commit of it was stored.")
                        : commits == 1
                                ? Message.of("It committed once.")
                                : Message.of(
                                        "It committed %s times, on average every %s ms.",
                                        commits,
                                        account.count(Count.COMMIT_SPAN_MS) / (commits - 1));
        return AccountLine.of(false, habit, "enable.auto.commit", "commit()");
    }
}
