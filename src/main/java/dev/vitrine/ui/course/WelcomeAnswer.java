package dev.vitrine.ui.course;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.QuorumStatus;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the first screen says after the student has killed a broker. It describes the present
/// state, so it is true whatever the student kills or restarts, in any order.
final class WelcomeAnswer {
    /// A kitchen that has read nothing for this long waits. The shop sends one order a second.
    private static final long IDLE_MS = 3_000;

    /// @param brokers what became of the brokers
    /// @param orders what follows for the orders
    record Text(String brokers, String orders) {}

    /// The leader of each partition before the last broker went down.
    private final Map<TopicPartition, Integer> ledBefore = new TreeMap<>();

    private List<Integer> down = List.of();
    private boolean hasBegun;
    private long consumed;

    /// When the kitchen last read an order; null if it has not since the last broker went down.
    private @Nullable Long readAtMs;

    /// Takes each snapshot of one cluster.
    ///
    /// @return empty until a broker has been down
    Optional<Text> take(Snapshot now) {
        List<PartitionView> partitions = now.partitionsOfUsers();
        follow(now, partitions);
        return hasBegun ? Optional.of(text(now, partitions)) : Optional.empty();
    }

    private void follow(Snapshot now, List<PartitionView> partitions) {
        List<Integer> downNow =
                now.nodes().stream().filter(node -> !node.isUp()).map(NodeView::id).toList();
        long read = 0;
        for (ClientView client : now.clients()) {
            read += client.consumed() == null ? 0 : client.consumed().consumed();
        }
        if (!down.containsAll(downNow)) {
            hasBegun = true;
            readAtMs = null;
        } else if (read != consumed) {
            readAtMs = now.atMs();
        }
        down = downNow;
        consumed = read;
        for (PartitionView partition : partitions) {
            Integer before = ledBefore.get(partition.id());
            if (before == null || !down.contains(before)) {
                ledBefore.put(partition.id(), partition.leader());
            }
        }
    }

    private Text text(Snapshot now, List<PartitionView> partitions) {
        boolean cooks =
                readAtMs != null
                        && now.atMs() - readAtMs < IDLE_MS
                        && partitions.stream().anyMatch(each -> works(each, now));
        QuorumStatus quorum = now.diagnostics().quorum();
        if (down.size() == now.nodes().size()) {
            return new Text(
                    say("All brokers are down, so nobody stores new orders."),
                    say("Their disks still have the old ones. Press ↻ to start them again."));
        }
        if (quorum.hasNoMajority()) {
            int voters = quorum.voters().size();
            return new Text(
                    say(
                            "%s of %s brokers down is too many: only a majority can"
                                    + " choose new leaders.",
                            voters - quorum.votersUp(), voters),
                    kitchen(cooks) + " " + say("Press ↻ to start a broker again."));
        }
        boolean isSettled = partitions.stream().allMatch(each -> works(each, now));
        String orders =
                isSettled && cooks
                        ? say("Orders lost: %s.", now.counters().recordsLost())
                                + " "
                                + kitchen(true)
                                + givenUp(now)
                        : cooks ? say("Some orders have to wait.") : kitchen(false);
        return new Text(down.isEmpty() ? allUp(partitions) : someDown(partitions), orders);
    }

    /// Whether a partition can commit records: it needs its leader and all in-sync replicas.
    private static boolean works(PartitionView partition, Snapshot now) {
        return !partition.isOffline()
                && partition.isr().stream()
                        .map(now::node)
                        .allMatch(node -> node != null && node.state() == NodeState.RUNNING);
    }

    private static String kitchen(boolean cooks) {
        return cooks ? say("The kitchen goes on cooking.") : say("The kitchen waits for orders.");
    }

    /// After two minutes without an answer, a producer reports a failure.
    private static String givenUp(Snapshot now) {
        long failed = 0;
        for (ClientView client : now.clients()) {
            failed += client.produced() == null ? 0 : client.produced().failed();
        }
        return failed == 0 ? "" : " " + say("Orders that waited too long and failed: %s.", failed);
    }

    private static String allUp(List<PartitionView> partitions) {
        return partitions.stream().anyMatch(each -> each.isOffline() || each.isUnderReplicated())
                ? say("All brokers run again, but they are not all up to date yet.")
                : say("All brokers run again, and each has a copy of the orders.");
    }

    private String someDown(List<PartitionView> partitions) {
        String who = say("{2$Broker|Brokers} %s {2$is|are} down.", list(down), down.size());
        return who + " " + leaders(partitions);
    }

    private String leaders(List<PartitionView> partitions) {
        Map<Integer, List<TopicPartition>> takenOver = new TreeMap<>();
        for (PartitionView partition : partitions) {
            if (partition.isOffline()) {
                return offline(partition);
            }
            if (down.contains(partition.leader())) {
                return say("The others have not chosen a new leader yet.");
            }
            if (down.contains(ledBefore.get(partition.id()))) {
                takenOver
                        .computeIfAbsent(partition.leader(), _ -> new ArrayList<>())
                        .add(partition.id());
            }
        }
        if (partitions.size() == 1) {
            int leader = partitions.getFirst().leader();
            return takenOver.isEmpty()
                    ? say("Broker %s is still the leader.", leader)
                    : say("Broker %s had a copy of the orders, and is the new leader.", leader);
        }
        if (takenOver.isEmpty()) {
            return say("The others lead all partitions.");
        }
        return takenOver.entrySet().stream()
                .map(each -> say("Broker %s now leads %s.", each.getKey(), list(each.getValue())))
                .collect(Collectors.joining(" "));
    }

    private String offline(PartitionView partition) {
        List<Integer> complete = new ArrayList<>(partition.isr());
        complete.addAll(partition.elr());
        return !complete.isEmpty() && down.containsAll(complete)
                ? say("Nobody takes over %s: the others may lack orders.", partition.id())
                : say("%s has no leader yet.", partition.id());
    }

    private static String list(List<?> things) {
        return things.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
