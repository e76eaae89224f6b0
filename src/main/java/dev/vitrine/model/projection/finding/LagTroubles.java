package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the groups whose lag grows. The cause of a slow consumer is known only if it belongs to
/// the app.
///
/// @param unread the troubles of readers that get no records. They explain a lag already
record LagTroubles(Snapshot now, List<Trouble> unread) {
    /// With fewer records, an uneven spread is chance.
    private static final int SPREAD_RECORDS_MIN = 20;

    Stream<Trouble> find() {
        return now.groups().stream()
                .filter(GroupView::hasConsumers)
                .flatMap(group -> {
                    List<Trouble> ofMembers =
                            group.members().stream()
                                    .flatMap(each -> of(group, each).stream())
                                    .toList();
                    Subject about = new Subject.OfGroup(group.name());
                    return !ofMembers.isEmpty()
                                    || unread.stream()
                                            .anyMatch(each -> each.subjects().contains(about))
                            ? ofMembers.stream()
                            : now.diagnostics().incidents().stream()
                                    .filter(each ->
                                            each.lasts()
                                                    && each.kind() == Incident.Kind.GROWING_LAG
                                                    && each.about().equals(about))
                                    .map(each -> of(now, group, each));
                });
    }

    /// The trouble for a lag that has grown for a long time. It uses only data that a broker can
    /// see.
    static Trouble of(Snapshot now, GroupView group, Incident growth) {
        Trouble found = lag(group).since(growth.fromMs());
        Message rates =
                Message.of(
                        "In %s s the logs grew by %s, and its commits by %s.",
                        Math.round(growth.withinMs() / 1_000.0),
                        growth.written(),
                        growth.committed());
        if (growth.committed() == 0) {
            return found.explained(
                    "",
                    Hints.sentences(
                            rates,
                            Message.of(
                                    "Lag counts from the commit. It falls only while a consumer"
                                            + " reads and commits.")));
        }
        List<Lag> behind =
                group.lags().stream()
                        .filter(each -> each.lag() >= RecordTotals.BEHIND_MIN)
                        .toList();
        Optional<Trouble> ofKey =
                behind.size() == 1
                        ? byHotKey(now, group, behind.getFirst().id(), found)
                        : Optional.empty();
        return ofKey.orElseGet(() ->
                advised(
                        found.explained("", rates),
                        group,
                        behind.stream().map(Lag::memberId).distinct().count() < behind.size()));
    }

    /// @param canShare whether a member that is behind has work that another could take
    private static Trouble advised(Trouble found, GroupView group, boolean canShare) {
        Trouble faster = found.advising(Advice.FASTER_CONSUMER, Library.OTHER);
        return canShare && !group.members().isEmpty()
                ? faster.advising(Advice.MORE_CONSUMERS, Library.OTHER)
                : faster;
    }

    /// The trouble with a hot key as its cause; empty if this partition has none. Also empty if
    /// fewer than two members read the topic, because then other keys would not help.
    private static Optional<Trouble> byHotKey(
            Snapshot now, GroupView group, TopicPartition id, Trouble found) {
        Usage.Spread spread = now.usage().spreads().get(id.topic());
        Usage.HotKey key =
                spread == null || spread.records() < SPREAD_RECORDS_MIN ? null : spread.hotKey();
        if (key == null
                || !key.id().equals(id)
                || group.members().stream()
                                .filter(each ->
                                        each.assignment().stream()
                                                .anyMatch(its -> its.topic().equals(id.topic())))
                                .count()
                        < 2) {
            return Optional.empty();
        }
        Object name =
                key.name().isEmpty()
                        ? Message.of("the same key")
                        : Message.of("the key %s", key.name());
        Cause cause =
                Cause.of(
                                Cause.Kind.HOT_KEY,
                                Message.of("most records have %s", name),
                                "key",
                                0,
                                new Subject.OfPartition(id.topic(), id.partition()))
                        .withPastText(Message.of("most records had %s", name));
        return Optional.of(
                found.because(cause, List.of())
                        .explained(
                                "",
                                Message.of(
                                        "They all go to %s, and only one member reads a partition.",
                                        id))
                        .advising(Advice.MORE_KEYS, Library.OTHER));
    }

    private static Trouble lag(GroupView group) {
        return Trouble.of(
                        Kind.LAG_GROWS,
                        Message.of(
                                "The group %s falls behind, with a lag of %s",
                                group.name(), group.totalLag()),
                        ReadTroubles.withMembers(group))
                .counting(group.totalLag());
    }

    Optional<Trouble> of(GroupView group, MemberView member) {
        ClientView client = now.client(member.clientId());
        if (client == null
                || !client.inApp()
                || !client.isHere()
                || now.isPaused(client)
                || group.isShared()
                || lagOf(group, member) < RecordTotals.BEHIND_MIN) {
            return Optional.empty();
        }
        ShownConsumer shown = new ShownConsumer(client.settings());
        Subject about = new Subject.OfClient(client.name());
        long sinceMs = client.run().startedAtMs();
        if (shown.neverCommits()) {
            return Optional.of(
                    lag(group)
                            .because(
                                    Cause.of(
                                            Cause.Kind.SETTING,
                                            Message.of("%s never commits", client.name()),
                                            "",
                                            sinceMs,
                                            about),
                                    List.of())
                            .explained(
                                    "",
                                    Message.of(
                                            "Lag counts from the commit. It falls only while a"
                                                    + " consumer reads and commits.")));
        }
        double perSecond = member.assignment().stream().mapToDouble(this::recordsPerSecond).sum();
        if (perSecond * shown.processingMs() <= 1_000) {
            return Optional.empty();
        }
        List<TopicPartition> tooMuch =
                member.assignment().stream()
                        .filter(id -> recordsPerSecond(id) * shown.processingMs() > 1_000)
                        .toList();
        Cause slow =
                Cause.of(
                                Cause.Kind.CLIENT_SLOW,
                                Message.of(
                                        "%s needs %s ms for each record",
                                        client.name(), shown.processingMs()),
                                "",
                                sinceMs,
                                about)
                        .withPastText(
                                Message.of(
                                        "%s needed %s ms for each record",
                                        client.name(), shown.processingMs()));
        boolean canShare =
                member.assignment().stream().filter(id -> recordsPerSecond(id) > 0).count() > 1
                        && tooMuch.isEmpty();
        return tooMuch.stream()
                .flatMap(id -> byHotKey(now, group, id, lag(group).since(sinceMs)).stream())
                .findFirst()
                .or(() ->
                        Optional.of(
                                advised(
                                        lag(group)
                                                .because(slow, List.of())
                                                .explained(
                                                        "",
                                                        Message.of(
                                                                "Its records come faster than"
                                                                        + " that.")),
                                        group,
                                        canShare)));
    }

    private static long lagOf(GroupView group, MemberView member) {
        return Lag.total(
                member.assignment().stream()
                        .flatMap(id -> Stream.ofNullable(group.lag(id)))
                        .toList());
    }

    /// The records per second that the app's producers with a rate send to this partition.
    private double recordsPerSecond(TopicPartition id) {
        Usage.Spread spread = now.usage().spreads().get(id.topic());
        double rate =
                now.clients().stream()
                        .filter(each ->
                                each.isHere()
                                        && !each.delivery().isPaused()
                                        && each.writes().contains(id.topic()))
                        .mapToDouble(ClientView::recordsPerSecond)
                        .sum();
        return rate * (spread == null ? shareSinceStart(id) : spread.shareOf(id));
    }

    /// The partition's share of all records appended to its topic. This is the fallback for acks=0,
    /// where no response shows where the newest records went.
    private double shareSinceStart(TopicPartition id) {
        PartitionView partition = now.partition(id);
        long all =
                Stream.ofNullable(now.topic(id.topic()))
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToLong(PartitionView::appendedRecords)
                        .sum();
        return partition == null || all == 0 ? 0 : (double) partition.appendedRecords() / all;
    }
}
