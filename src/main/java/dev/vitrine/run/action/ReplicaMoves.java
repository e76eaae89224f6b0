package dev.vitrine.run.action;

import dev.vitrine.cluster.workload.Administrator.Replicas;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Plans which replicas leave a broker or come to it. A move is the new replica list of a
/// partition.
///
/// @param running the brokers that can give and take replicas
public record ReplicaMoves(List<Replicas> partitions, List<Integer> running) {
    /// The first partition whose replica cannot leave a broker. It has no leader, or no other
    /// broker can take the replica.
    public Optional<Replicas> stuckOn(int broker) {
        return on(broker)
                .filter(each -> !each.hasLeader() || each.brokers().containsAll(running))
                .findFirst();
    }

    /// Plans the moves that empty a broker. Each replica goes to the running broker with the fewest
    /// replicas. Call [#stuckOn] first.
    public List<Replicas> planMovesOff(int broker) {
        Map<Integer, Integer> loads = loads();
        List<Replicas> moves = new ArrayList<>();
        for (Replicas each : on(broker).toList()) {
            int next =
                    loads.entrySet().stream()
                            .filter(load -> !each.brokers().contains(load.getKey()))
                            .min(Map.Entry.comparingByValue())
                            .orElseThrow()
                            .getKey();
            moves.add(move(each, broker, next, loads));
        }
        return moves;
    }

    /// Plans the moves that give a running broker the average number of replicas, from brokers that
    /// have more. The broker replaces preferred leaders until it has its share of these, too.
    public List<Replicas> shareOf(int broker) {
        Map<Integer, Integer> loads = loads();
        int share = average(loads.values().stream().mapToInt(Integer::intValue).sum());
        long leadsMissing =
                average(partitions.size())
                        - on(broker).filter(each -> each.brokers().getFirst() == broker).count();
        List<Replicas> moves = new ArrayList<>();
        // Sorted by partition number, so that the topics take turns.
        for (Replicas each :
                partitions.stream().sorted(Comparator.comparingInt(Replicas::partition)).toList()) {
            List<Integer> givers =
                    each.brokers().stream()
                            .filter(node -> loads.getOrDefault(node, 0) > share)
                            .toList();
            if (loads.getOrDefault(broker, 0) >= share
                    || givers.isEmpty()
                    || !each.hasLeader()
                    || each.brokers().contains(broker)) {
                continue;
            }
            int preferred = each.brokers().getFirst();
            boolean wantsLead = leadsMissing > 0;
            int giver =
                    Collections.max(
                            givers,
                            Comparator.comparing((Integer node) -> (node == preferred) == wantsLead)
                                    .thenComparing(node -> loads.getOrDefault(node, 0)));
            leadsMissing -= giver == preferred ? 1 : 0;
            moves.add(move(each, giver, broker, loads));
        }
        return moves;
    }

    private int average(int total) {
        return Math.max(1, total / running.size());
    }

    private Stream<Replicas> on(int broker) {
        return partitions.stream().filter(each -> each.brokers().contains(broker));
    }

    /// The number of replicas on each running broker.
    private Map<Integer, Integer> loads() {
        Map<Integer, Integer> loads = new TreeMap<>();
        running.forEach(node -> loads.put(node, (int) on(node).count()));
        return loads;
    }

    private static Replicas move(
            Replicas partition, int from, int to, Map<Integer, Integer> loads) {
        loads.computeIfPresent(from, (_, load) -> load - 1);
        loads.merge(to, 1, Integer::sum);
        return new Replicas(
                partition.topic(),
                partition.partition(),
                partition.brokers().stream().map(node -> node == from ? to : node).toList(),
                true);
    }
}
