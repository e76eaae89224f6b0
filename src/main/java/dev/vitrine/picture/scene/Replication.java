package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Obstacles.LinkFault;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers questions about a partition's leader, followers and ISR, for the signs of replication.
public record Replication(StageScene scene, PartitionView partition) {
    private static final int FETCH = Fault.apiNames().indexOf(RequestApi.FETCH.name());

    /// A broker hears of an election within this time, unless something stops it.
    private static final long HEARD_MS = 300;

    /// The only partition of the stage, if it has several replicas. Then a broker's card stands for
    /// its replica.
    public static Optional<Replication> ofOnly(StageScene scene) {
        List<PartitionView> all = scene.partitions();
        return all.size() == 1 && all.getFirst().replicas().size() > 1
                ? Optional.of(new Replication(scene, all.getFirst()))
                : Optional.empty();
    }

    public Subject.OfReplica replica(int node) {
        return new Subject.OfReplica(partition.id().topic(), partition.id().partition(), node);
    }

    public Subject.OfPartition subject() {
        return new Subject.OfPartition(partition.id().topic(), partition.id().partition());
    }

    /// The running followers of a running leader.
    public List<Integer> followers() {
        return partition.replicas().stream()
                .filter(node -> node != partition.leader())
                .filter(node -> scene.isUp(node) && scene.isUp(partition.leader()))
                .toList();
    }

    /// Whether a broker was replaced as the leader, and does not know it.
    public boolean thinksItLeads(int node) {
        PartitionPast.Election election = partition.past().election();
        return node != partition.leader()
                && partition.past().selfLeaders().contains(node)
                && election != null
                && (scene.snapshot().atMs() - election.atMs() >= HEARD_MS
                        || scene.snapshot().isCutOff(node));
    }

    /// Whether a fault holds or cuts the fetches of a running follower.
    public boolean isStopped(int follower) {
        return stoppedSinceMs(follower).isPresent();
    }

    /// Whether a running follower can fetch: no fault stops it, and neither it nor its leader is
    /// paused.
    public boolean copies(int follower) {
        return !isStopped(follower)
                && scene.snapshot().nodes().stream()
                        .noneMatch(node ->
                                node.state() == Snapshot.NodeState.PAUSED
                                        && (node.id() == follower
                                                || node.id() == partition.leader()));
    }

    public OptionalLong stoppedSinceMs(int follower) {
        List<LinkFault> faults = scene.snapshot().diagnostics().obstacles().linkFaults();
        if (faults.isEmpty() || !followers().contains(follower)) {
            return OptionalLong.empty();
        }
        LinkEnd from = LinkEnd.of(follower);
        LinkEnd to = LinkEnd.of(partition.leader());
        return faults.stream()
                .filter(each -> stops(Links.CLEAR.with(each.fault()), from, to))
                .mapToLong(LinkFault::sinceMs)
                .min();
    }

    /// Whether a frame is a follower's fetch, or the answer to one, that is held.
    public static boolean isHeldCopy(Held frame) {
        return frame.isHeld()
                && frame.apiKey() == FETCH
                && !frame.toController()
                && frame.from() != Event.OUTSIDE
                && frame.to() != Event.OUTSIDE;
    }

    private boolean stops(Links links, LinkEnd follower, LinkEnd leader) {
        return links.isHeld(FETCH, follower, leader, false, false)
                || links.holdsPartition(
                        partition.id().topic(),
                        partition.id().partition(),
                        follower.node(),
                        leader.node())
                || links.isCut(follower, leader)
                || links.isCut(leader, follower);
    }

    /// Whether the lesson has explained `min.insync.replicas`, and fewer replicas are in sync.
    public boolean hasTooFew() {
        return explainsMinimum() && partition.isr().size() < minimum();
    }

    public boolean explainsMinimum() {
        return scene.options().explains(Term.MIN_INSYNC_REPLICAS);
    }

    public int minimum() {
        return SettingsFold.minInSyncOf(scene.snapshot(), partition);
    }

    /// The label of the ISR: `in sync: brokers 1, 2`, or `2 in sync, needs 2` once the minimum is
    /// explained. For an offline partition, the label says that there is no leader.
    public String inSyncText() {
        if (partition.isOffline()) {
            List<Integer> awaited = awaited();
            return awaited.size() == 1
                    ? say("no leader: waiting for broker %s, the last in sync", awaited.getFirst())
                    : say("no leader");
        }
        List<Integer> isr = partition.isr();
        if (explainsMinimum()) {
            return say("%s in sync, needs %s", isr.size(), minimum());
        }
        return isr.isEmpty()
                ? say("none in sync")
                : say(
                        "in sync: {1$broker|brokers} %2$s",
                        isr.size(), listed(isr.stream().sorted().toList()));
    }

    /// `in sync: 1, 3`, with the minimum once that is explained.
    public String membersText() {
        String members = listed(partition.isr().stream().sorted().toList());
        return explainsMinimum()
                ? say("in sync: %s (minimum %s)", members, minimum())
                : say("in sync: %s", members);
    }

    /// The eligible leader replicas that an offline partition waits for. Empty unless another
    /// replica runs that is not eligible.
    public List<Integer> awaited() {
        boolean waits =
                partition.isOffline()
                        && partition.replicas().stream()
                                .anyMatch(node ->
                                        scene.isUp(node) && !partition.elr().contains(node));
        return waits ? partition.elr().stream().sorted().toList() : List.of();
    }

    /// Whether a text refers to a sign of a broker's replica.
    public boolean isReferenced(Sign sign, int node) {
        return scene.refersTo(sign, new Subject.OfNode(node));
    }

    /// The colour of the in-sync frame.
    public Colour inSyncColour() {
        return isBad() ? Colour.DANGER : Colour.GOOD;
    }

    public Colour inSyncTextColour() {
        return isBad() ? Colour.DANGER_TEXT : Colour.GOOD_TEXT;
    }

    private boolean isBad() {
        return hasTooFew()
                || partition.isr().stream().noneMatch(scene::isUp)
                || partition.isOffline();
    }

    /// The offsets that a follower is shown to lack. An in-sync follower that can fetch lacks
    /// records only for a moment, so they are shown only if a text refers to them.
    public Range missing(ReplicaView log) {
        boolean isNews = !partition.isr().contains(log.node()) || isStopped(log.node());
        boolean isShown =
                (scene.refersTo(SignMeaning.of(Sign.BEHIND, Colour.TEXT, replica(log.node())))
                                && partition.replicas().contains(log.node()))
                        || (followers().contains(log.node())
                                && isNews
                                && (scene.options().explains(Term.FOLLOWER)
                                        || scene.options().explains(Term.ISR)));
        return new Range(
                log.logEndOffset(), Math.max(log.logEndOffset(), isShown ? partition.logEnd() : 0));
    }

    /// The lost offsets after the leader's last record that no log shows, because their disk is
    /// gone.
    public Range lostEverywhere() {
        long to = partition.logEnd();
        if (partition.logs().stream()
                .allMatch(log -> log.lost().isEmpty() && log.ghosts().isEmpty())) {
            for (Range lost : partition.lost()) {
                to = lost.from() == to ? lost.to() : to;
            }
        }
        return new Range(partition.logEnd(), to);
    }

    /// The rack of a broker; empty while racks are not explained.
    public String rack(int node) {
        NodeView broker = scene.snapshot().node(node);
        return broker != null && scene.options().explains(Term.RACK) ? broker.rack() : "";
    }

    public boolean hasRacks() {
        return partition.replicas().stream().noneMatch(node -> rack(node).isEmpty());
    }

    /// The first offset of a stopped broker's log that the leader has not copied; [LogRow#NEVER] if
    /// there is none, or no leader.
    public long notCopiedFrom(ReplicaView log) {
        ReplicaView leader = partition.log(partition.leader());
        return leader == null ? LogRow.NEVER : differsFrom(log, leader);
    }

    /// The offset from which on only this log has its records.
    public long onlyCopyFrom(ReplicaView log) {
        return partition.logs().stream()
                .filter(other -> other.node() != log.node())
                .mapToLong(other -> differsFrom(log, other))
                .reduce(log.logStartOffset(), Math::max);
    }

    private static long differsFrom(ReplicaView log, ReplicaView other) {
        // Two logs begin to differ only where one of them ends or starts an epoch.
        return Stream.concat(
                        Stream.of(other.logEndOffset()),
                        Stream.concat(log.epochs().stream(), other.epochs().stream())
                                .map(start -> start.startOffset()))
                .filter(offset -> offset < log.logEndOffset() && differ(log, other, offset))
                .min(Long::compare)
                .orElse(LogRow.NEVER);
    }

    private static boolean differ(ReplicaView log, ReplicaView other, long offset) {
        int own = log.epochAt(offset);
        int its = other.epochAt(offset);
        return offset >= other.logEndOffset() || (own >= 0 && its >= 0 && own != its);
    }

    public static String listed(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
