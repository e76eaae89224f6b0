package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Departure;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds what is wrong with the members, the commits and the lag of one group.
record GroupFindings(Snapshot now, GroupView group) {

    /// A group counts as settled after it has been stable for this long. A cooperative rebalance
    /// has two rounds, and a new member has no partition between them.
    private static final long SETTLED_MS = 1_000;

    Stream<Finding> find() {
        boolean shareTopics = subscriptions().values().stream().distinct().count() <= 1;
        return Stream.of(
                        group.members().stream()
                                .filter(member ->
                                        shareTopics
                                                && !now.usage()
                                                        .vanished()
                                                        .containsKey(member.memberId()))
                                .flatMap(member -> assignment(member).stream()),
                        rebalancing().stream(),
                        now.diagnostics().incidents().stream()
                                .filter(each ->
                                        each.lasts()
                                                && each.kind() == Incident.Kind.REBALANCE_LOOP
                                                && each.about().equals(about()))
                                .map(this::loop),
                        group.lags().stream().flatMap(lag -> commit(lag).stream()),
                        unreadSubscription().stream())
                .flatMap(each -> each);
    }

    private Subject about() {
        return new Subject.OfGroup(group.name());
    }

    private Stream<Subject> members() {
        return group.members().stream().map(each -> new Subject.OfClient(each.clientId()));
    }

    private Optional<Finding> rebalancing() {
        List<GroupHistory.Rebalance> past = group.past().rebalances();
        return group.state().isRebalancing()
                ? Optional.of(
                        Finding.of(
                                Kind.REBALANCING,
                                past.isEmpty() ? now.atMs() : past.getLast().fromMs(),
                                Message.of(
                                        "The group %s is rebalancing: it shares out its partitions"
                                                + " among its members.",
                                        group.name()),
                                about()))
                : Optional.empty();
    }

    private Optional<Finding> assignment(MemberView member) {
        int all = group.members().stream().mapToInt(each -> each.assignment().size()).sum();
        int own = member.assignment().size();
        long sinceMs = settledMs();
        if (!isSettled() || own > 0 || all == 0) {
            return Optional.empty();
        }
        boolean areTooMany = group.members().size() > all;
        Subject client = new Subject.OfClient(member.clientId());
        Library library = Library.of(now, member.clientId());
        Message text =
                Message.of(
                        "%s has no partition: the group %s has %s members for %s"
                                + " {partition|partitions}.",
                        member.clientId(), group.name(), group.members().size(), all);
        Finding idle = Finding.of(Kind.NO_PARTITION, sinceMs, text, client, about());
        if (!areTooMany) {
            Message step =
                    Message.of(
                            "There are enough partitions. The assignor %s gave them to other"
                                    + " members.",
                            group.assignor());
            return Optional.of(
                    idle.decidedBy(library.spell("partition.assignment.strategy"), step));
        }
        // An outside program may wait on purpose, to take over from another.
        boolean isInApp = now.usage().isInApp(member.clientId());
        Message rule = Message.of("Each partition has one reader in a group.");
        return Optional.of(
                idle.decidedBy("--partitions", rule).advisingIf(isInApp, Advice.MORE_PARTITIONS));
    }

    private long settledMs() {
        return group.past().states().isEmpty()
                ? 0
                : group.past().states().getLast().fromMs() + SETTLED_MS;
    }

    private boolean isSettled() {
        return !group.isShared() && group.state() == GroupState.STABLE && now.atMs() >= settledMs();
    }

    /// The subscribed topics of each member. Members with an unknown subscription are left out.
    private Map<MemberView, List<String>> subscriptions() {
        Map<MemberView, List<String>> known = new LinkedHashMap<>();
        group.members()
                .forEach(each ->
                        known.put(
                                each,
                                now.usage()
                                        .accounts()
                                        .subscriptions()
                                        .getOrDefault(each.memberId(), List.of())));
        known.values().removeIf(List::isEmpty);
        return known;
    }

    /// Finds partitions without a reader in a group whose members subscribed to different topics.
    /// Different subscriptions are fine while each partition is assigned to a member that
    /// subscribed to its topic.
    private Optional<Finding> unreadSubscription() {
        Map<MemberView, List<String>> known = subscriptions();
        if (!isSettled()
                || known.size() < group.members().size()
                || known.values().stream().distinct().count() < 2) {
            return Optional.empty();
        }
        Set<TopicPartition> read = new HashSet<>();
        List<Message> sentences = new ArrayList<>();
        known.forEach((member, topics) -> {
            List<TopicPartition> foreign =
                    member.assignment().stream()
                            .filter(id -> !topics.contains(id.topic()))
                            .toList();
            member.assignment().stream()
                    .filter(id -> topics.contains(id.topic()))
                    .forEach(read::add);
            sentences.add(
                    foreign.isEmpty()
                            ? Message.of(
                                    "%s subscribed to %s.",
                                    member.clientId(), String.join(", ", topics))
                            : Message.of(
                                    "%s subscribed to %s, but was given %s.",
                                    member.clientId(),
                                    String.join(", ", topics),
                                    foreign.getFirst()));
        });
        // The members have not heard of a partition that is newer than their rebalance.
        List<String> unread =
                known.values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .sorted()
                        .filter(name ->
                                Stream.ofNullable(now.topic(name))
                                        .flatMap(topic -> topic.partitions().stream())
                                        .anyMatch(each ->
                                                !read.contains(each.id())
                                                        && each.age().createdAtMs()
                                                                < settledMs() - 2 * SETTLED_MS))
                        .toList();

        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                        Kind.UNREAD_SUBSCRIPTION,
                                        settledMs(),
                                        Message.of(
                                                "The members of the group %s subscribed to"
                                                    + " different topics, and partitions of %s have"
                                                    + " no reader.",
                                                group.name(), String.join(", ", unread)),
                                        about())
                                .alsoAbout(members())
                                .alsoAbout(unread.stream().map(Subject.OfTopic::new))
                                .decidedBy(
                                        Library.of(now, group.members().getFirst().clientId())
                                                .spell("group.id"),
                                        Message.join(" ", sentences)));
    }

    private Finding loop(Incident incident) {
        Finding loop =
                Finding.of(
                        Kind.REBALANCE_LOOP,
                        incident.fromMs(),
                        Message.of(
                                "The group %s had %s rebalances in %s s, because members dropped"
                                        + " out and came back.",
                                group.name(),
                                incident.count(),
                                Math.round(incident.withinMs() / 1_000.0)),
                        about());
        return Departure.last(now, group.name(), _ -> true)
                .map(why ->
                        loop.decidedBy(
                                why.setting(), Message.of("The last one: %s.", why.reason())))
                .orElse(loop);
    }

    private Optional<Finding> commit(Lag lag) {
        PartitionView partition = now.partition(lag.id());
        ReplicaView log = now.leaderLog(lag.id());
        if (partition == null
                || log == null
                || group.isShared()
                || lag.committed() == Lag.UNKNOWN) {
            return Optional.empty();
        }
        if (lag.committed() > log.logEndOffset()) {
            Message text =
                    Message.of(
                            "The group %s has committed offset %s of %s, but the log ends at %s.",
                            group.name(), lag.committed(), lag.id(), log.logEndOffset());
            Message step = Message.of("Kafka's tools show a negative lag.");
            return Optional.of(
                    Finding.of(Kind.COMMIT_BEYOND_END, 0, text, about(), subject(partition))
                            .decidedBy("--reset-offsets", step)
                            .advising(Advice.RESET_OFFSETS));
        }
        if (!partition.hasOnlyMarkersFrom(lag.committed())) {
            return Optional.empty();
        }
        Message text =
                Message.of(
                        "The group %s has a lag of %s in %s, but no record waits there.",
                        group.name(), lag.lag(), lag.id());
        Message rule =
                Message.of("The marker of a transaction takes an offset, and no program gets it.");
        return Optional.of(
                Finding.of(Kind.LAG_OF_MARKERS, 0, text, about(), subject(partition))
                        .alsoAbout(members())
                        .decidedBy("", rule));
    }
}
