package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.MemberSession;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the subscribed partitions from which a group or a consumer gets no records.
record ReadTroubles(Snapshot now, Waits waits) {
    /// A cause is reported only after this time. A shorter interruption is usual: a transaction is
    /// open, or a consumer restarts.
    private static final long STOP_MS = 1_000;

    Stream<Trouble> find() {
        return Stream.concat(
                now.groups().stream().filter(GroupView::hasConsumers).flatMap(this::ofGroup),
                now.usage().clients().values().stream()
                        .filter(each -> each.choosesPartitions() && !each.hasLeft())
                        .flatMap(this::ofConsumer));
    }

    static Stream<Subject> withMembers(GroupView group) {
        return Stream.concat(
                Stream.of(new Subject.OfGroup(group.name())),
                group.members().stream().map(each -> new Subject.OfClient(each.clientId())));
    }

    private Stream<Trouble> ofGroup(GroupView group) {
        if (!now.usage().assigners(group.name()).isEmpty()) {
            return Stream.empty();
        }
        return Affected.of(
                        now,
                        waits.groups().subscribed(group).stream(),
                        waits.consumers().ofPartitions(group))
                .flatMap(them ->
                        Stream.ofNullable(them.cause())
                                .flatMap(cause -> ofGroup(group, them, cause).stream()));
    }

    private Optional<Trouble> ofGroup(GroupView group, Affected them, Cause cause) {
        Message harm =
                Message.of("The group %s gets no records from %s", group.name(), them.names(now));
        Subject[] about = withMembers(group).toArray(Subject[]::new);
        MemberView vanished =
                group.members().stream()
                        .filter(each ->
                                cause.kind() == Cause.Kind.CLIENT_GONE
                                        && cause.subjects()
                                                .contains(new Subject.OfClient(each.clientId()))
                                        && now.usage().vanished().containsKey(each.memberId()))
                        .findFirst()
                        .orElse(null);
        if (vanished != null) {
            boolean isPlanned =
                    isStatic(group, vanished) && !now.usage().isInApp(vanished.clientId());
            Kind kind = isPlanned ? Kind.GROUP_WAITS : Kind.MEMBER_VANISHED;
            return Optional.of(vanished(them.trouble(kind, harm, about), group, vanished));
        }
        long waiting = them.partitions().stream().mapToLong(each -> waiting(group, each)).sum();
        if (cause.kind() == Cause.Kind.OPEN_TRANSACTION) {
            return group.members().stream()
                    .filter(each -> each.assignment().contains(them.first().id()))
                    .findFirst()
                    .flatMap(each -> heldBack(each.clientId(), them, cause, about));
        }
        boolean isAtRest =
                group.members().isEmpty()
                        && (cause.kind() == Cause.Kind.CLIENT_GONE
                                ? !isWritten(them)
                                : !hasClient(group));
        return (waiting == 0 && cause.kind() != Cause.Kind.MEMBER_LATE)
                        || isAtRest
                        || !counts(cause)
                ? Optional.empty()
                : Optional.of(
                        explained(
                                them.trouble(unread(group, cause), harm, about).counting(waiting),
                                them,
                                cause));
    }

    /// A correct program may work for long between two polls, and asks for metadata only rarely.
    private Kind unread(GroupView group, Cause cause) {
        return (cause.kind() == Cause.Kind.MEMBER_LATE || cause.kind() == Cause.Kind.NEW_PARTITION)
                        && group.members().stream()
                                .noneMatch(each -> now.usage().isInApp(each.clientId()))
                ? Kind.GROUP_WAITS
                : Kind.UNREAD;
    }

    private Stream<Trouble> ofConsumer(ClientActivity consumer) {
        String name = consumer.name();
        Subject[] about =
                consumer.group().isEmpty()
                        ? new Subject[] {new Subject.OfClient(name)}
                        : new Subject[] {
                            new Subject.OfClient(name), new Subject.OfGroup(consumer.group())
                        };
        Stream<PartitionView> read =
                consumer.readings().values().stream()
                        .filter(each ->
                                consumer.isInApp() || consumer.fetches(each.id(), now.atMs()))
                        .flatMap(each ->
                                Stream.ofNullable(now.partition(each.id()))
                                        .filter(it -> it.logEnd() > each.position()));
        return Affected.of(now, read, waits.consumers().ofReader(name))
                .flatMap(them -> ofConsumer(name, them, about).stream());
    }

    private Optional<Trouble> ofConsumer(String name, Affected them, Subject[] about) {
        Cause cause = them.cause();
        if (cause == null || !counts(cause)) {
            return Optional.empty();
        }
        if (cause.kind() == Cause.Kind.OPEN_TRANSACTION) {
            return heldBack(name, them, cause, about);
        }
        Message harm = Message.of("%s gets no records from %s", name, them.names(now));
        Message step = Affected.step(them.reasons(), cause);
        return Optional.of(them.trouble(Kind.UNREAD, harm, about).explained("", step));
    }

    /// Whether the cause has lasted long enough and is not a quota. A throttled consumer still gets
    /// records, and [WriteTroubles] reports it.
    private boolean counts(Cause cause) {
        return cause.kind() != Cause.Kind.QUOTA && now.atMs() - cause.sinceMs() >= STOP_MS;
    }

    private boolean hasClient(GroupView group) {
        return now.usage().clients().values().stream()
                .anyMatch(each -> each.group().equals(group.name()) && !each.hasLeft());
    }

    /// Whether a connected client writes to the first partition's topic. A stopped group is no
    /// trouble if its producers have stopped, too.
    private boolean isWritten(Affected them) {
        return now.clients().stream()
                .anyMatch(
                        each -> each.isHere() && each.writes().contains(them.first().id().topic()));
    }

    /// The number of offsets after the group's commit. Without a commit, the number of offsets that
    /// the group has not fetched.
    private long waiting(GroupView group, PartitionView partition) {
        ReplicaView log = partition.log(partition.leader());
        Lag lag = group.lag(partition.id());
        long from =
                lag != null && lag.committed() != Lag.UNKNOWN
                        ? lag.committed()
                        : now.usage().position(group.name(), partition.id(), now.atMs());
        long first = from >= 0 || log == null ? Math.max(0, from) : log.logStartOffset();
        return Math.max(0, partition.logEnd() - (log == null ? first : log.afterMarkers(first)));
    }

    private Trouble explained(Trouble found, Affected them, Cause cause) {
        Subject first = cause.subjects().isEmpty() ? null : cause.subjects().getFirst();
        String client = first instanceof Subject.OfClient(String name) ? name : "";
        return switch (cause.kind()) {
            case CLIENT_PAUSED ->
                    found.explained(
                            "",
                            Message.of("It keeps its partitions, so no other member reads them."));
            case CLIENT_GONE ->
                    found.explained(
                            "",
                            Stream.ofNullable(now.client(client))
                                    .filter(each -> !each.exception().isEmpty())
                                    .map(each ->
                                            Message.of(
                                                    "It ended with %s, and the group has no other"
                                                            + " member.",
                                                    each.exception()))
                                    .findFirst()
                                    .orElse(Message.of("The group has no other member.")));
            case MEMBER_LATE -> found.explained("", late(client, cause));
            case NEW_PARTITION ->
                    found.explained(
                            "",
                            Message.of(
                                    "%s {2$has|have} no reader until then. With the usual settings,"
                                            + " that takes up to 5 minutes.",
                                    Trouble.amount(found.records()), found.records()));
            default ->
                    found.explained(
                            "",
                            waits.nodes().works(them.first().leader())
                                    ? Affected.step(them.reasons(), cause)
                                    : Message.EMPTY);
        };
    }

    private Message late(String client, Cause cause) {

        Message limit =
                now.usage().accounts().of(client).stream()
                        .flatMap(each -> each.values("max.poll.interval.ms").stream())
                        .filter(each -> each.matches("\\d{1,9}"))
                        .findFirst()
                        .map(ms ->
                                Message.of(
                                        "The group waits for it for up to %s s.",
                                        Long.parseLong(ms) / 1_000))
                        .orElse(
                                Message.of(
                                        "The group waits for it until %s is over.",
                                        cause.setting()));
        return Message.join(
                " ", List.of(Message.of("It sends heartbeats, but has not joined again."), limit));
    }

    private Optional<Trouble> heldBack(String reader, Affected them, Cause cause, Subject[] about) {
        FetchPosition reading = now.usage().reading(reader, them.first().id());
        long sinceMs =
                reading == null
                        ? Long.MAX_VALUE
                        : Math.max(reading.movedAtMs(), cause.sinceMs()) + STOP_MS;
        if (reading == null || now.atMs() < sinceMs) {
            return Optional.empty();
        }
        Subject[] all =
                Stream.concat(Stream.of(new Subject.OfClient(reader)), Stream.of(about))
                        .toArray(Subject[]::new);
        return Optional.of(
                them.trouble(
                                Kind.HELD_BACK,
                                Message.of(
                                        "%s waits at offset %s of %s",
                                        reader, reading.position(), reading.id()),
                                all)
                        .since(sinceMs)
                        .explained(
                                "",
                                Message.of(
                                        "With read_committed it goes on after the commit, the abort"
                                                + " or the transaction's timeout.")));
    }

    private Trouble vanished(Trouble found, GroupView group, MemberView member) {
        MemberSession session = new MemberSession(now, group, member);
        Library library = Library.of(now, member.clientId());
        String setting = library.spell(session.setting());
        long leftMs = session.timeout().map(it -> it.leftMs(now.atMs())).orElse(0L);
        Message wait =
                leftMs > 0
                        ? Message.of(
                                "The group waits for it until its session ends in %s s (%s).",
                                Math.ceilDiv(leftMs, 1_000), setting)
                        : Message.of(
                                "The group waits for it until its session ends (%s).", setting);
        Message rule = Message.EMPTY;
        if (isStatic(group, member)) {
            rule =
                    Message.of(
                            "A member with a %s keeps its place, so there is no rebalance.",
                            library.spell("group.instance.id"));
        } else if (!now.usage().isInApp(member.clientId())) {
            rule =
                    Message.of(
                            "Only a member that leaves, as with %s, frees its partitions at once.",
                            library.spell("close()"));
        }
        return found.explained(setting, AccountLine.sentences(wait, rule));
    }

    private static boolean isStatic(GroupView group, MemberView member) {
        return group.past().members().stream()
                .anyMatch(each ->
                        each.memberId().equals(member.memberId()) && !each.instanceId().isEmpty());
    }
}
