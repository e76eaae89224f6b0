package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks which partitions are guaranteed to keep their committed records, and why other partitions
/// have lost this guarantee.
///
/// All *holders* have the committed records: the in-sync replicas and, with KIP-966, the eligible
/// leader replicas. A holder is *weak* after its disk has lost data: its machine lost power before
/// a flush, or the disk was wiped or damaged. It stays weak until the controller removes it from
/// the holders. Before it becomes a holder again, it copies all records. So committed records are
/// safe as long as
///
/// 1. at least one holder is not weak, and
/// 2. each new leader is a holder: there is no unclean election.
///
/// Otherwise committed records may be lost. No event says which records, so the partition has no
/// guarantee from then on.
final class Durability implements Copyable {
    private final TopicIdentities identities;
    private final SettingsFold settings;
    private final Map<TopicPartition, Known> places = new TreeMap<>();

    /// The partitions that lost their guarantee with the newest event.
    private final List<Broken> broken = new ArrayList<>();

    /// A partition that has just lost its guarantee, and why.
    record Broken(long atMs, TopicPartition id, Message why) {
        Subject about() {
            return new Subject.OfPartition(id.topic(), id.partition());
        }
    }

    private static final class Known implements Copyable {
        Event.PartitionChanged newest;
        final TreeSet<Integer> weak = new TreeSet<>();
        Message whyNot = Message.EMPTY;

        Known(Event.PartitionChanged newest) {
            this.newest = newest;
        }

        Set<Integer> holders() {
            TreeSet<Integer> holders = new TreeSet<>(newest.isr());
            holders.addAll(newest.elr());
            return holders;
        }
    }

    Durability(TopicIdentities identities, SettingsFold settings) {
        this.identities = identities;
        this.settings = settings;
    }

    void accept(Event event) {
        broken.clear();
        switch (event) {
            case Event.PartitionChanged e -> changed(e);
            case Event.NodeEnded e -> {
                if (e.ending() == Event.Ending.POWER_LOST) {
                    places.values().forEach(known -> markWeak(e.atMs(), e.node(), known));
                }
            }
            case Event.FaultInjected e -> {
                int node = wiped(e);
                places.values().forEach(known -> markWeak(e.atMs(), node, known));
            }
            case Event.LogCut e ->
                    // Match by topic name, because the node may not have reported the topic's id
                    // yet.
                    places.values().stream()
                            .filter(known -> known.newest.topic().equals(e.topic()))
                            .filter(known -> known.newest.partition() == e.partition())
                            .forEach(known -> markWeak(e.atMs(), e.node(), known));
            case Event.TopicDeleted e -> {
                String identity = TopicsFold.identity(e.topic(), e.topicId());
                places.keySet().removeIf(place -> place.topic().equals(identity));
            }
            default -> {}
        }
    }

    /// The node whose disk was wiped; -1 when it is another fault.
    static int wiped(Event.FaultInjected event) {
        return FaultText.read(event.words()) instanceof Fault.Wipe(int node) ? node : -1;
    }

    private void changed(Event.PartitionChanged now) {
        TopicPartition place =
                new TopicPartition(identities.of(now.node(), now.topic()), now.partition());
        Known known = places.get(place);
        if (known == null) {
            places.put(place, new Known(now));
            return;
        }
        Event.PartitionChanged before = known.newest;
        if (now.partitionEpoch() <= before.partitionEpoch()) {
            return;
        }
        boolean another = now.leader() >= 0 && !known.holders().contains(now.leader());
        // If a change in between was not reported, the setting says whether it can have been an
        // unclean election.
        boolean followed = now.partitionEpoch() == before.partitionEpoch() + 1;
        boolean mayBeUnclean =
                Boolean.parseBoolean(
                        settings.ofTopic(now.topic(), "unclean.leader.election.enable", "false"));
        if (another && (followed || mayBeUnclean)) {
            revokeGuarantee(
                    now.atMs(),
                    known,
                    Message.of(
                            "broker %s became its leader in epoch %s, and was neither in"
                                    + " sync nor eligible",
                            now.leader(), now.leaderEpoch()));
        }
        known.newest = now;
        known.weak.retainAll(known.holders());
        check(now.atMs(), known);
    }

    private void markWeak(long atMs, int node, Known known) {
        if (known.holders().contains(node)) {
            known.weak.add(node);
            check(atMs, known);
        }
    }

    private void check(long atMs, Known known) {
        if (!known.weak.isEmpty() && known.weak.containsAll(known.holders())) {
            revokeGuarantee(
                    atMs,
                    known,
                    Message.of(
                            "%s lost data, and no other broker had all records",
                            disks(known.weak)));
        }
    }

    private void revokeGuarantee(long atMs, Known known, Message why) {
        if (known.whyNot.isEmpty()) {
            known.whyNot = why;
            broken.add(
                    new Broken(
                            atMs,
                            new TopicPartition(known.newest.topic(), known.newest.partition()),
                            why));
        }
    }

    /// Formats the nodes as `the disk of broker 1` or `the disks of brokers 1, 2 and 3`.
    private static Message disks(NavigableSet<Integer> nodes) {
        if (nodes.size() == 1) {
            return Message.of("the disk of broker %s", nodes.first());
        }
        List<String> names = nodes.stream().map(String::valueOf).toList();
        return Message.of(
                "the disks of brokers %s and %s",
                String.join(", ", names.subList(0, names.size() - 1)), names.getLast());
    }

    private @Nullable Known find(int node, String topic, int partition) {
        return places.get(new TopicPartition(identities.of(node, topic), partition));
    }

    /// The partitions that lost their guarantee with the last event.
    List<Broken> broken() {
        return List.copyOf(broken);
    }

    /// Whether a partition still has the durability guarantee. `topic` is the topic's name, not its
    /// identity.
    boolean isPromised(String topic, int partition) {
        return places.entrySet().stream()
                .filter(entry -> entry.getValue().newest.topic().equals(topic))
                .filter(entry -> entry.getKey().partition() == partition)
                .allMatch(entry -> entry.getValue().whyNot.isEmpty());
    }

    /// Whether a replica must have all committed records: it is in sync, and its disk has not lost
    /// data.
    boolean holds(int replica, int node, String topic, int partition) {
        Known known = find(node, topic, partition);
        return known != null
                && known.newest.isr().contains(replica)
                && !known.weak.contains(replica);
    }

    int partitionsOf(String topic) {
        return (int)
                places.values().stream()
                        .filter(known -> known.newest.topic().equals(topic))
                        .count();
    }
}
