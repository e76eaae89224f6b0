package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.Majority;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds controllers, leaders, replicas and coordinators that do not work.
record ClusterFindings(Snapshot now, Waits waits) {
    private static final String BROKER_SESSION = "broker.session.timeout.ms";

    Stream<Finding> find() {
        List<NodeView> brokers = now.nodes().stream().filter(NodeView::broker).toList();
        if (!brokers.isEmpty() && brokers.stream().noneMatch(NodeView::isUp)) {
            return Stream.of(
                    ofNodes(
                                    Kind.ALL_DOWN,
                                    brokers,
                                    Message.of(
                                            "All brokers are down, so nobody stores new records."))
                            .decidedBy("", Message.of("Restart a broker (↻).")));
        }
        List<PartitionView> partitions = now.partitionsOfUsers();
        return Stream.of(
                        noMajority().stream(),
                        brokers.stream()
                                .filter(this::isSilent)
                                .flatMap(node -> down(node, partitions).stream()),
                        partitions.stream()
                                .filter(PartitionView::isOffline)
                                .limit(1)
                                .map(this::noLeader),
                        partitions.stream()
                                .filter(this::hasTooFewInSync)
                                .limit(1)
                                .map(this::tooFewInSync),
                        now.groups().stream().flatMap(group -> of(group).stream()))
                .flatMap(each -> each);
    }

    private boolean isSilent(NodeView node) {
        return !waits.nodes().works(node.id());
    }

    private List<NodeView> silent(List<Integer> ids) {
        return ids.stream()
                .flatMap(id -> Stream.ofNullable(now.node(id)))
                .filter(this::isSilent)
                .toList();
    }

    private static long since(List<NodeView> nodes) {
        return nodes.stream().mapToLong(NodeView::sinceMs).max().orElse(0);
    }

    private static Finding ofNodes(Kind kind, List<NodeView> nodes, Message text) {
        return Finding.of(kind, since(nodes), text)
                .alsoAbout(nodes.reversed().stream().map(each -> new Subject.OfNode(each.id())));
    }

    private Optional<Finding> noMajority() {
        List<NodeView> voters = now.nodes().stream().filter(NodeView::controller).toList();
        List<NodeView> silent = voters.stream().filter(this::isSilent).toList();
        if (!Majority.of(now).isLost()) {
            return Optional.empty();
        }
        boolean areDead = silent.stream().noneMatch(NodeView::isUp);
        Message text =
                Majority.isOfBrokers(now)
                        ? tooFewBrokers(silent.size(), voters.size(), areDead)
                        : tooFewControllers(silent.size(), voters.size(), areDead);
        Message advice = voters.size() > 1 || areDead ? advice(silent, areDead) : Message.EMPTY;
        return Optional.of(
                ofNodes(Kind.NO_MAJORITY, silent, text)
                        .decidedBy("", advice)
                        .because(waits.nodes().noController()));
    }

    /// A single broker is never dead here: another finding reports that all brokers are down.
    /// Without it a student would think that a leader needs a majority of the brokers.
    private static Message advice(List<NodeView> silent, boolean areDead) {
        if (!silent.stream().allMatch(NodeView::broker)) {
            return Message.EMPTY;
        }
        return areDead
                ? Message.of("These brokers also manage the cluster. Restart one (↻).")
                : Message.of("These brokers also manage the cluster.");
    }

    private static Message tooFewBrokers(int silent, int all, boolean areDead) {
        return all == 1
                ? Message.of("The only broker does not answer.")
                : Message.of(
                        areDead
                                ? "%s brokers {2$is|are} dead, so nobody can choose a new leader."
                                : "%s brokers {2$does|do} not answer, so nobody can choose a new"
                                        + " leader.",
                        share(silent, all),
                        silent);
    }

    private static Message tooFewControllers(int silent, int all, boolean areDead) {
        return all == 1
                ? Message.of(
                        areDead
                                ? "The only controller is dead, so nobody can choose a new leader."
                                : "The only controller does not answer, so nobody can choose a new"
                                        + " leader.")
                : Message.of(
                        areDead
                                ? "%s controllers {2$is|are} dead, so nobody can choose a new"
                                        + " leader."
                                : "%s controllers {2$does|do} not answer, so nobody can choose a"
                                        + " new leader.",
                        share(silent, all),
                        silent);
    }

    /// The usual case has words, because digits would read like the numbers of brokers.
    private static Message share(int some, int all) {
        return some == 2 && all == 3
                ? Message.of("Two of three")
                : Message.of("%s of %s", some, all);
    }

    private Optional<Finding> down(NodeView node, List<PartitionView> partitions) {
        Message state =
                Message.of(node.isUp() ? "Broker %s is paused" : "Broker %s is down", node.id());
        Subject about = new Subject.OfNode(node.id());
        List<PartitionView> led =
                partitions.stream().filter(each -> each.leader() == node.id()).toList();
        Finding found;
        if (!led.isEmpty()) {
            Message text =
                    led.size() == 1
                            ? Message.of(
                                    "%s, and nobody has taken over %s yet.",
                                    state, led.getFirst().id())
                            : Message.of(
                                    "%s, and nobody has taken over its %s partitions yet.",
                                    state, led.size());
            found =
                    Finding.of(
                            Kind.LEADER_DOWN, node.sinceMs(), text, subject(led.getFirst()), about);
        } else if (partitions.stream()
                .anyMatch(each -> !each.isOffline() && each.isr().contains(node.id()))) {
            found =
                    Finding.of(
                            Kind.FOLLOWER_DOWN,
                            node.sinceMs(),
                            Message.of("%s, but it still counts as in sync.", state),
                            about);
        } else {
            return Optional.empty();
        }
        return Optional.of(
                found.decidedBy(BROKER_SESSION, Message.EMPTY)
                        .because(waits.nodes().stalled(node.id())));
    }

    private Finding noLeader(PartitionView partition) {
        List<Integer> complete = PartitionWaits.candidates(partition).stream().sorted().toList();
        List<NodeView> silent = silent(complete);
        Message text =
                complete.isEmpty() || silent.size() < complete.size()
                        ? Message.of("%s has no leader yet.", partition.id())
                        : Message.of(
                                "Nobody takes over %s: only {3$broker|brokers} %s {3$is|are} sure"
                                        + " to have all its records.",
                                partition.id(),
                                complete.stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(", ")),
                                complete.size());
        return Finding.of(Kind.NO_LEADER, since(silent), text, subject(partition))
                .alsoAbout(silent.stream().map(each -> new Subject.OfNode(each.id())))
                .because(waits.partitions().ofLeader(partition).getFirst().causes());
    }

    private boolean hasTooFewInSync(PartitionView partition) {
        return partition.isUnderReplicated()
                && waits.nodes().works(partition.leader())
                && partition.isr().size() < SettingsFold.minInSyncOf(now, partition);
    }

    private Finding tooFewInSync(PartitionView partition) {
        return Finding.of(
                        Kind.TOO_FEW_IN_SYNC,
                        since(silent(partition.replicas())),
                        Message.of(
                                "%s has %s in-sync {replica|replicas}, and needs %s.",
                                partition.id(),
                                partition.isr().size(),
                                SettingsFold.minInSyncOf(now, partition)),
                        subject(partition))
                .decidedBy(
                        SettingsFold.MIN_INSYNC_REPLICAS,
                        Message.of(
                                "Below min.insync.replicas, the leader refuses records with"
                                        + " acks=all."))
                .because(waits.partitions().ofReplicas(partition).getFirst().causes());
    }

    private Optional<Finding> of(GroupView group) {
        Subject about = new Subject.OfGroup(group.name());
        if (!group.members().isEmpty()) {
            for (Wait each : waits.groups().ofCoordinator(group.name())) {
                if (each instanceof Wait.State state) {
                    return Optional.of(
                            Finding.of(
                                            Kind.NO_COORDINATOR,
                                            0,
                                            Message.of(
                                                    "The coordinator of the group %s cannot store"
                                                            + " commits.",
                                                    group.name()),
                                            about)
                                    .because(state.causes()));
                }
            }
        }
        if (!group.state().isRebalancing() || !group.hasConsumers()) {
            return Optional.empty();
        }
        List<GroupHistory.Rebalance> past = group.past().rebalances();
        return Optional.of(
                Finding.of(
                        Kind.REBALANCING,
                        past.isEmpty() ? now.atMs() : past.getLast().fromMs(),
                        Message.of(
                                "The group %s is rebalancing: it shares out its partitions among"
                                        + " its members.",
                                group.name()),
                        about));
    }
}
