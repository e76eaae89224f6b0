package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the troubles of the cluster itself: controllers, leaders, replicas and coordinators that
/// do not work. They decide whether the cluster would survive the next fault.
record ClusterTroubles(Snapshot now, Waits waits) {
    private static final String BROKER_SESSION = "broker.session.timeout.ms";

    Stream<Trouble> find() {
        List<NodeView> brokers = now.nodes().stream().filter(NodeView::broker).toList();
        if (!brokers.isEmpty() && brokers.stream().noneMatch(NodeView::isUp)) {
            List<Wait> down =
                    brokers.stream()
                            .flatMap(each -> waits.nodes().stalled(each.id()).stream())
                            .toList();
            return Stream.of(
                    ofCluster(
                            Kind.ALL_DOWN,
                            Message.of("Nobody stores new records"),
                            down,
                            now.partitionsOfUsers().stream().map(PartitionWaits::subject)));
        }
        return Stream.of(
                        noMajority().stream(),
                        affected(each -> !each.isOffline(), waits.partitions()::ofLeader)
                                .map(this::leaderDown),
                        affected(PartitionView::isOffline, waits.partitions()::ofLeader)
                                .map(this::noLeader),
                        affected(this::isLed, waits.partitions()::ofFollowers)
                                .map(this::followerDown),
                        tooFewInSync(),
                        affected(
                                        each -> lacksReplicas(each) && !hasTooFew(each),
                                        waits.partitions()::whyOutOfSync)
                                .flatMap(each -> fewerInSync(each).stream()),
                        now.groups().stream().flatMap(group -> noCoordinator(group).stream()),
                        now.usage().clients().values().stream()
                                .flatMap(client -> cannotJoin(client).stream()))
                .flatMap(each -> each);
    }

    private boolean isLed(PartitionView partition) {
        return waits.nodes().works(partition.leader());
    }

    private Stream<Affected> affected(
            Predicate<PartitionView> among, Function<PartitionView, List<? extends Wait>> reasons) {
        return Affected.of(now, now.partitionsOfUsers().stream().filter(among), reasons);
    }

    private Trouble ofCluster(Kind kind, Message harm, List<Wait> reasons, Stream<Subject> others) {
        Cause cause = Causes.in(now, reasons).orElse(null);
        Stream<Subject> nodes =
                cause == null || cause.subjects().isEmpty()
                        ? Stream.of(new Subject.OfCluster())
                        : cause.subjects().stream();
        return Trouble.of(kind, harm, Stream.concat(nodes, others)).because(cause, reasons);
    }

    /// The trouble of a lost controller majority. It has a second line, because a student would
    /// otherwise think that a partition's leader needs a majority of the brokers.
    private Optional<Trouble> noMajority() {
        List<Wait> reasons = waits.nodes().noMajority();
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        Message step =
                Majority.of(now).all() == 1
                        ? Message.EMPTY
                        : Message.of(
                                Majority.isOfBrokers(now)
                                        ? "The brokers also manage the cluster, and only that needs"
                                                + " a majority."
                                        : "The controllers decide only with a majority.");
        return Optional.of(
                ofCluster(
                                Kind.NO_MAJORITY,
                                Message.of("Nobody can choose a new leader"),
                                reasons,
                                Stream.empty())
                        .explained("", step));
    }

    private Trouble leaderDown(Affected them) {
        boolean canElect = waits.nodes().noMajority().isEmpty();
        Trouble found =
                them.trouble(
                        Kind.LEADER_DOWN,
                        Message.of("No working broker leads %s", them.names(now)));
        return hasOneReplica(them)
                ? withOneReplica(found, them)
                : found.explained(
                        BROKER_SESSION,
                        canElect ? Message.of("Nobody has taken over yet.") : Message.EMPTY);
    }

    private Trouble noLeader(Affected them) {
        Trouble found =
                them.trouble(Kind.NO_LEADER, Message.of("Nobody leads %s", them.names(now)));
        if (hasOneReplica(them)) {
            return withOneReplica(found, them);
        }
        List<Integer> complete = PartitionWaits.candidates(them.first()).stream().sorted().toList();
        if (!complete.isEmpty() && complete.stream().allMatch(this::isWiped)) {
            return found.explained(
                    "",
                    Message.of(
                            "No replica is sure to have all records, because a disk was wiped."));
        }
        boolean isWaiting =
                !complete.isEmpty()
                        && complete.stream().noneMatch(waits.nodes()::works)
                        && complete.stream().noneMatch(this::isWiped)
                        && them.partitions().stream()
                                .allMatch(each ->
                                        new TreeSet<>(PartitionWaits.candidates(each))
                                                .equals(new TreeSet<>(complete)));
        return found.explained(
                "",
                isWaiting
                        ? Message.of(
                                "Only {2$broker|brokers} %s {2$is|are} sure to have all"
                                        + " records.",
                                NameLists.of(complete), complete.size())
                        : Message.EMPTY);
    }

    private boolean isWiped(int node) {
        return Stream.ofNullable(now.node(node)).anyMatch(each -> each.faults().wiped());
    }

    private static boolean hasOneReplica(Affected them) {
        return them.partitions().stream().allMatch(each -> each.replicas().size() == 1);
    }

    /// Adds the explanation that no other broker can take over, because there is only one replica.
    private Trouble withOneReplica(Trouble found, Affected them) {
        int node = them.first().replicas().getFirst();
        return found.explained(
                Trouble.REPLICATION_FACTOR,
                AccountLine.sentences(
                        Message.of(
                                "{1$The|Each} partition has only one replica, so no other broker"
                                        + " can take over.",
                                them.partitions().size()),
                        isWiped(node)
                                ? Message.of(
                                        "The disk of broker %s was wiped, so the records are gone.",
                                        node)
                                : now.usage().number("default.replication.factor", 1) == 1
                                        ? Message.of(
                                                "A topic gets default.replication.factor=1 unless"
                                                        + " it asks for more.")
                                        : Message.EMPTY));
    }

    private Trouble followerDown(Affected them) {
        boolean isAcknowledged =
                now.clients().stream()
                        .filter(each -> each.isHere() && each.acks().equals("1"))
                        .flatMap(each -> waits.producers().written(each).stream())
                        .map(PartitionView::id)
                        .anyMatch(
                                them.partitions().stream().map(PartitionView::id).toList()
                                        ::contains);
        Message harm =
                Message.of(
                        isAcknowledged
                                ? "New records of %s are acknowledged, but not copied"
                                : "New records of %s have to wait",
                        them.names(now));
        Message step =
                Message.of(
                        isAcknowledged
                                ? "With acks=1 a broker answers before any other has a copy."
                                : "A follower does not copy them, but it still counts as in sync.");
        return them.trouble(Kind.FOLLOWER_DOWN, harm).explained(isAcknowledged ? "acks" : "", step);
    }

    private boolean lacksReplicas(PartitionView partition) {
        return isLed(partition) && partition.isUnderReplicated();
    }

    private boolean hasTooFew(PartitionView partition) {
        return partition.isr().size() < SettingsFold.minInSyncOf(now, partition);
    }

    /// The troubles of partitions below `min.insync.replicas`. The second line names the value, so
    /// each value gets its own trouble.
    private Stream<Trouble> tooFewInSync() {
        return now.partitionsOfUsers().stream()
                .filter(each -> lacksReplicas(each) && hasTooFew(each))
                .collect(
                        Collectors.groupingBy(
                                each -> SettingsFold.minInSyncOf(now, each),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .flatMap(
                        alike -> Affected.of(now, alike.stream(), waits.partitions()::whyOutOfSync))
                .map(them ->
                        them.trouble(Kind.TOO_FEW_IN_SYNC, outOfSync(them))
                                .explained(
                                        SettingsFold.MIN_INSYNC_REPLICAS,
                                        Message.of(
                                                "Records with acks=all need %s"
                                                        + " (min.insync.replicas).",
                                                SettingsFold.minInSyncOf(now, them.first()))));
    }

    /// The trouble of under-replicated partitions that still have enough in-sync replicas. Empty
    /// without a cause, as for a follower that only catches up.
    private Optional<Trouble> fewerInSync(Affected them) {
        return them.cause() == null
                ? Optional.empty()
                : Optional.of(them.trouble(Kind.FEWER_IN_SYNC, outOfSync(them)));
    }

    /// Describes the missing in-sync replicas. The text has numbers only if they are true of all
    /// partitions.
    private Message outOfSync(Affected them) {
        int inSync = them.first().isr().size();
        int replicas = them.first().replicas().size();
        return them.partitions().stream()
                        .allMatch(each ->
                                each.isr().size() == inSync && each.replicas().size() == replicas)
                ? Message.of(
                        "Only %s of %s replicas of %s {1$is|are} in sync",
                        inSync, replicas, them.names(now))
                : Message.of("Some replicas of %s are not in sync", them.names(now));
    }

    /// The trouble of a consumer whose group has no coordinator. Such a group may not exist yet.
    private Optional<Trouble> cannotJoin(ClientActivity client) {
        String group = client.group();
        boolean isMember =
                Stream.ofNullable(now.group(group))
                        .flatMap(each -> each.members().stream())
                        .anyMatch(each -> each.clientId().equals(client.name()));
        boolean tries = !group.isEmpty() && !client.hasLeft() && client.readings().isEmpty();
        List<Wait> reasons = tries && !isMember ? waits.groups().ofCoordinator(group) : List.of();
        if (reasons.isEmpty() || now.atMs() - client.sinceMs() < RecordTotals.STUCK_MS) {
            return Optional.empty();
        }
        PartitionView offsets = waits.partitions().coordinating(OffsetsTopic.NAME, group);
        Message harm = Message.of("%s cannot join the group %s", client.name(), group);
        Message step =
                offsets == null
                        ? Message.of("A group has no coordinator before __consumer_offsets exists.")
                        : Message.of(
                                "The coordinator of this group is the leader of %s.", offsets.id());
        Stream<Subject> about =
                Stream.of(new Subject.OfClient(client.name()), new Subject.OfGroup(group));
        return Optional.of(
                Trouble.of(Kind.CANNOT_JOIN, harm, about)
                        .because(Causes.in(now, reasons).orElse(null), reasons)
                        .explained("", step));
    }

    private Optional<Trouble> noCoordinator(GroupView group) {
        List<Wait> reasons =
                group.members().isEmpty() ? List.of() : waits.groups().ofCoordinator(group.name());
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Trouble.of(
                                        Kind.NO_COORDINATOR,
                                        Message.of("The group %s cannot commit", group.name()),
                                        Stream.of(new Subject.OfGroup(group.name())))
                                .because(Causes.in(now, reasons).orElse(null), reasons)
                                .explained(
                                        "", Message.of("Its coordinator cannot store offsets.")));
    }
}
