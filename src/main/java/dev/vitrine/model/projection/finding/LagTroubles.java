package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.snapshot.Cause.Kind.CLIENT_STANDS;
import static dev.vitrine.model.projection.snapshot.RecordTotals.BEHIND_MIN;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.account.Remark;
import dev.vitrine.model.projection.account.Remarks;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.math.BigDecimal;
import java.util.Comparator;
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

    private static final Message FROM_COMMIT =
            Message.of(
                    "Lag counts from the commit. It falls only while a consumer reads and"
                            + " commits.");

    Stream<Trouble> find() {
        return now.groups().stream()
                .filter(GroupView::hasConsumers)
                .flatMap(group -> of(group).stream());
    }

    /// A group has one such trouble. The member with the most lag that has a known cause gives it.
    private Optional<Trouble> of(GroupView group) {
        Subject about = new Subject.OfGroup(group.name());
        boolean isExplained = unread.stream().anyMatch(each -> each.subjects().contains(about));
        return byLag(group).stream()
                .flatMap(each -> of(group, each).stream())
                .findFirst()
                .or(() -> growth(group).filter(_ -> !isExplained).map(it -> of(now, group, it)));
    }

    private Optional<Incident> growth(GroupView group) {
        return now.diagnostics().incidents().stream()
                .filter(each -> each.lasts() && each.kind() == Incident.Kind.GROWING_LAG)
                .filter(each -> each.about().equals(new Subject.OfGroup(group.name())))
                .findFirst();
    }

    /// The members that are behind, the one with the most lag first.
    private static List<MemberView> byLag(GroupView group) {
        return group.members().stream()
                .filter(each -> lagOf(group, each) >= BEHIND_MIN)
                .sorted(Comparator.comparingLong(each -> -lagOf(group, each)))
                .toList();
    }

    /// Says which members have the lag, in the group's order; empty for a single member.
    private static Message shares(GroupView group) {
        List<Message> shares =
                group.members().stream()
                        .filter(byLag(group)::contains)
                        .map(each -> Message.of("%s has %s", each.clientId(), lagOf(group, each)))
                        .toList();
        return group.members().size() < 2 || shares.isEmpty()
                ? Message.EMPTY
                : Message.of("Of this lag, %s.", NameLists.of(shares));
    }

    /// The trouble for a lag that has grown for a long time. It uses only data that a broker can
    /// see, so it gives no advice.
    static Trouble of(Snapshot now, GroupView group, Incident growth) {
        long seconds = Math.round(growth.withinMs() / 1_000.0);
        Message grown =
                Message.of(
                        "In %s s the logs grew by %s, and its commits by %s.",
                        seconds, growth.written(), growth.committed());
        Message rates = AccountLine.sentences(shares(group), grown);
        Trouble found = lag(group).since(growth.fromMs()).explained("", rates);
        for (MemberView member : byLag(group)) {
            for (Remark remark : Remarks.of(now, member.clientId())) {
                if (remark.lasts()) {
                    Subject about = new Subject.OfClient(member.clientId());
                    Cause cause =
                            Cause.of(CLIENT_STANDS, remark.fact(), "", remark.sinceMs(), about);
                    Hints hints = Hints.of(now, remark, Library.of(now, member.clientId()));
                    return found.because(cause, List.of())
                            .with(hints.explained(hints.setting(), rates));
                }
            }
        }
        if (growth.committed() == 0) {
            return found.explained("", AccountLine.sentences(rates, FROM_COMMIT));
        }
        List<Lag> behind = group.lags().stream().filter(each -> each.lag() >= BEHIND_MIN).toList();
        return behind.size() == 1
                ? byHotKey(now, group, behind.getFirst().id(), found).orElse(found)
                : found;
    }

    /// The trouble with a hot key as its cause; empty if this partition has none. Also empty if
    /// fewer than two members read the topic, because then other keys would not help.
    private static Optional<Trouble> byHotKey(
            Snapshot now, GroupView group, TopicPartition id, Trouble found) {
        Usage.Spread spread = now.usage().spreads().get(id.topic());
        Usage.HotKey key =
                spread == null || spread.records() < SPREAD_RECORDS_MIN ? null : spread.hotKey();
        long readers =
                group.lags().stream()
                        .filter(each ->
                                each.id().topic().equals(id.topic()) && !each.memberId().isEmpty())
                        .map(Lag::memberId)
                        .distinct()
                        .count();
        if (key == null || !key.id().equals(id) || readers < 2) {
            return Optional.empty();
        }
        Subject about = new Subject.OfPartition(id.topic(), id.partition());
        Message text = Message.of("most records have %s", key.text());
        Cause cause =
                Cause.of(Cause.Kind.HOT_KEY, text, "key", 0, about)
                        .withPastText(Message.of("most records had %s", key.text()));
        Message step = Message.of("They all go to %s, and only one member reads a partition.", id);
        return Optional.of(found.because(cause, List.of()).explained("", step));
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
                || lagOf(group, member) < BEHIND_MIN) {
            return Optional.empty();
        }
        ShownConsumer shown = new ShownConsumer(client.settings());
        Subject about = new Subject.OfClient(client.name());
        long sinceMs = client.run().startedAtMs();
        if (shown.neverCommits()) {
            Message never = Message.of("%s never commits", client.name());
            Cause cause = Cause.of(Cause.Kind.SETTING, never, "", sinceMs, about);
            return Optional.of(lag(group).because(cause, List.of()).explained("", FROM_COMMIT));
        }
        double perSecond = member.assignment().stream().mapToDouble(this::recordsPerSecond).sum();
        // The rate is an estimate from the newest records. A lag that has grown for long outweighs
        // it.
        if (perSecond * shown.processingMs() <= (growth(group).isPresent() ? 500 : 1_000)) {
            return Optional.empty();
        }
        List<TopicPartition> tooMuch =
                member.assignment().stream()
                        .filter(id -> recordsPerSecond(id) * shown.processingMs() > 1_000)
                        .toList();
        boolean canShare =
                member.assignment().stream().filter(id -> recordsPerSecond(id) > 0).count() > 1
                        && tooMuch.isEmpty();
        Trouble slow =
                lag(group)
                        .because(slow(group, client), List.of())
                        .explained("", AccountLine.sentences(shares(group), rates(group)))
                        .advising(Advice.FASTER_CONSUMER);
        return tooMuch.stream()
                .flatMap(id -> byHotKey(now, group, id, lag(group).since(sinceMs)).stream())
                .map(each -> each.advising(Advice.MORE_KEYS))
                .findFirst()
                .or(() -> Optional.of(canShare ? slow.advising(Advice.MORE_CONSUMERS) : slow));
    }

    /// The time that a consumer of the app needs for a record; 0 for an outside consumer.
    private long processingMs(String name) {
        ClientView client = now.client(name);
        return client == null || !client.inApp()
                ? 0
                : new ShownConsumer(client.settings()).processingMs();
    }

    /// The cause names all members that are as slow as this one, so it stays the same while their
    /// lags change. Its first subject is this member.
    private Cause slow(GroupView group, ClientView client) {
        long ms = processingMs(client.name());
        List<String> alike =
                group.members().stream()
                        .filter(each -> !each.assignment().isEmpty())
                        .map(MemberView::clientId)
                        .filter(name -> processingMs(name) == ms)
                        .sorted()
                        .toList();
        Message names = NameLists.of(alike);
        int count = alike.size();
        Message text = Message.of("%s {3$needs|need} %s ms for each record", names, ms, count);
        Message past = Message.of("%s {3$needed|needed} %s ms for each record", names, ms, count);
        Subject about = new Subject.OfClient(client.name());
        return Cause.of(Cause.Kind.CLIENT_SLOW, text, "", client.run().startedAtMs(), about)
                .withPastText(past);
    }

    private Message rates(GroupView group) {
        double in = 0;
        double out = 0;
        for (MemberView member : group.members()) {
            double its = member.assignment().stream().mapToDouble(this::recordsPerSecond).sum();
            in += its;
            out += Math.min(its, 1_000.0 / processingMs(member.clientId()));
        }
        return Message.of(
                "Each second, %s {record comes|records come} in, and %s {goes|go} out.",
                tenths(in), tenths(out));
    }

    private static BigDecimal tenths(double number) {
        long tenths = Math.round(10 * number);
        return tenths % 10 == 0 ? BigDecimal.valueOf(tenths / 10) : BigDecimal.valueOf(tenths, 1);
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
