package dev.vitrine.model.projection.account;

import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the account of a client: a short history of what its requests have changed, and then what
/// is so now.
public final class Account {
    public static final int LINES_MAX = 20;

    /// More connections per node are unusual. A client needs one connection to bootstrap, one for
    /// its coordinator, and one or two for each broker.
    private static final int USUAL_CONNECTIONS_PER_NODE = 6;

    /// The errors that every client gets while it starts or while its group rebalances.
    private static final Pattern USUAL_ERROR =
            Pattern.compile(
                    "(MEMBER_ID_REQUIRED|COORDINATOR_NOT_AVAILABLE|COORDINATOR_LOAD_IN_PROGRESS|NOT_COORDINATOR|CONCURRENT_TRANSACTIONS)"
                        + " .*|REBALANCE_IN_PROGRESS .Heartbeat.");

    /// A usual error is reported only if it occurs more often than this.
    private static final int USUAL_ERRORS_MAX = 20;

    private Account() {}

    /// Returns the lines of a client's account; the first line names the client. Empty if the
    /// client has never connected.
    public static List<AccountLine> of(Snapshot now, String client) {
        return of(now, client, Remarks.of(now, client));
    }

    /// The account for a place that shows the client's remarks already.
    public static List<AccountLine> withoutRemarks(Snapshot now, String client) {
        return of(now, client, List.of());
    }

    private static List<AccountLine> of(Snapshot now, String client, List<Remark> remarks) {
        return now.usage()
                .accounts()
                .of(client)
                .map(account -> lines(now, account, remarks))
                .orElse(List.of());
    }

    private static List<AccountLine> lines(
            Snapshot now, ClientAccount account, List<Remark> remarks) {
        Library library = Library.of(now, account.name());
        TimeLines times = new TimeLines(now, account.times());
        boolean isIdleSaid =
                Remarks.of(now, account.name()).stream()
                        .anyMatch(each -> each.rule() == KafkaRule.KEEPS_PARTITIONS);
        Stream<AccountLine> present =
                Stream.of(
                                remarks.stream().map(Remark::line),
                                times.present(),
                                isIdleSaid ? Stream.<AccountLine>empty() : times.notFetching(),
                                new ConsumerLines(now, account).all().stream(),
                                new ProducerLines(now, account).all().stream(),
                                errors(account),
                                settings(account, library),
                                Stream.of(connections(now, account)))
                        .flatMap(each -> each)
                        .sorted(Comparator.comparing(line -> !line.isUnusual()));
        return shortened(
                Stream.of(
                                Stream.of(heading(now, account), times.history()),
                                new HistoryLines(now, library, account.changes()).all().stream(),
                                present)
                        .flatMap(each -> each)
                        .map(line -> line.spelledFor(library))
                        .toList());
    }

    private static List<AccountLine> shortened(List<AccountLine> lines) {
        if (lines.size() <= LINES_MAX) {
            return lines;
        }
        int shown = LINES_MAX - 1;
        Message rest = Message.of("%s more lines are left out.", lines.size() - shown);
        return Stream.concat(lines.stream().limit(shown), Stream.of(AccountLine.of(false, rest)))
                .toList();
    }

    /// The client's name with its software: `worker (librdkafka 2.8.0)`.
    public static Message name(ClientAccount account) {
        Message id =
                NumberedName.clientIdOf(account.name()).isEmpty()
                        ? Message.join(
                                "",
                                List.of(
                                        Message.of("a client without a name"),
                                        Message.plain(account.name())))
                        : Message.plain(account.name());
        String software =
                account.software().isEmpty() && Library.of(account) == Library.KAFKAJS
                        ? "kafkajs"
                        : account.software();
        return software.isEmpty()
                ? id
                : Message.join(" ", List.of(id, Message.plain("(" + software + ")")));
    }

    private static AccountLine heading(Snapshot now, ClientAccount account) {
        List<String> groups = account.values("group.id");
        return AccountLine.of(
                false,
                AccountLine.sentences(
                        groups.isEmpty()
                                ? Message.of("%s.", name(account))
                                : Message.of(
                                        "%s, with the {3$group|groups} %s.",
                                        name(account), AccountLine.listed(groups), groups.size()),
                        now.usage().completeFromMs() >= account.sinceMs()
                                ? Message.of(
                                        "Its requests were sampled under load, so the counts are"
                                                + " too low.")
                                : Message.EMPTY));
    }

    private static Stream<AccountLine> errors(ClientAccount account) {
        List<String> errors =
                account.errors().entrySet().stream()
                        .filter(each ->
                                each.getValue() > USUAL_ERRORS_MAX
                                        || !USUAL_ERROR.matcher(each.getKey()).matches())
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .map(each -> each.getValue() + " × " + each.getKey())
                        .toList();
        List<String> open =
                account.errors().keySet().stream()
                        .filter(UnknownOutcome::isUnknownAfter)
                        .sorted()
                        .toList();
        Message text =
                open.isEmpty()
                        ? Message.of("It got these errors: %s.", AccountLine.listed(errors))
                        : Message.of(
                                "It got these errors: %s. After %s a request may still have taken"
                                        + " effect.",
                                AccountLine.listed(errors), AccountLine.listed(open));
        return errors.isEmpty() ? Stream.empty() : Stream.of(AccountLine.of(true, text));
    }

    /// The line with the settings that the client's requests declare. It omits the group and the
    /// isolation level, which other lines show.
    private static Stream<AccountLine> settings(ClientAccount account, Library library) {
        Map<String, List<String>> rest = new TreeMap<>(account.declared());
        rest.remove("group.id");
        rest.remove("isolation.level");
        rest.keySet().removeIf(name -> library.spell(name).isEmpty());
        return rest.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        AccountLine.of(
                                false,
                                Message.of(
                                        "Its requests have %s.",
                                        rest.entrySet().stream()
                                                .map(each ->
                                                        declaredAs(each.getKey(), library)
                                                                + "="
                                                                + String.join("|", each.getValue()))
                                                .distinct()
                                                .collect(Collectors.joining(", ")))));
    }

    /// The library's name for a declared setting. The request field that holds Java's poll interval
    /// is really the rebalance timeout.
    private static String declaredAs(String setting, Library library) {
        return setting.equals(Library.POLL_INTERVAL)
                ? library.rebalanceTimeout()
                : library.spell(setting);
    }

    private static AccountLine connections(Snapshot now, ClientAccount account) {
        long opened = account.count(Count.CONNECTIONS);
        return AccountLine.of(
                opened > (long) USUAL_CONNECTIONS_PER_NODE * now.nodes().size(),
                AccountLine.sentences(
                        Message.of(
                                "It opened %s {connection|connections}, and %s {is|are} still open."
                                        + " It asked for metadata %s {time|times}.",
                                opened,
                                account.count(Count.OPEN_CONNECTIONS),
                                account.count(Count.METADATA_REQUESTS)),
                        account.count(Count.WRITTEN) + account.count(Count.FETCHES) == 0
                                ? Message.of("It has neither stored nor fetched a record.")
                                : Message.EMPTY,
                        account.count(Count.PRODUCER_IDS) > 1
                                ? Message.of(
                                        "It got a producer id %s times, as each new producer does.",
                                        account.count(Count.PRODUCER_IDS))
                                : Message.EMPTY),
                "close()");
    }
}
