package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Gives partitions chosen leaders, as an operator does. Kafka elects only the first replica on
/// request, so another one becomes the first for the time of the election.
public record LeaderMoves(Administrator administrator) {
    private static final String TROUBLE = "cannot move the leaders";

    /// A partition keeps its leader if the chosen broker is not in sync, or its replicas are
    /// moving.
    ///
    /// @param leaders by the name of the partition. The others get their preferred leader
    /// @throws WorkloadException with one sentence when it fails
    public void moveTo(Map<String, Integer> leaders) {
        Admin admin = administrator.admin();
        Set<TopicPartition> moving =
                answer(admin.listPartitionReassignments().reassignments()).keySet();
        Set<TopicPartition> elections = new HashSet<>();
        Map<TopicPartition, List<Integer>> during = new HashMap<>();
        Map<TopicPartition, List<Integer>> after = new HashMap<>();
        for (TopicDescription topic : topics(admin)) {
            for (TopicPartitionInfo each : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), each.partition());
                List<Integer> replicas = ids(each.replicas());
                int place = Math.max(0, replicas.indexOf(leaders.getOrDefault(id.toString(), -1)));
                int leader = replicas.get(place);
                boolean leads = each.leader() != null && each.leader().id() == leader;
                if (!leads && !moving.contains(id) && ids(each.isr()).contains(leader)) {
                    elections.add(id);
                    if (place > 0) {
                        List<Integer> reordered = new ArrayList<>(replicas);
                        reordered.addFirst(reordered.remove(/* index */ place));
                        during.put(id, reordered);
                        after.put(id, replicas);
                    }
                }
            }
        }
        if (!elections.isEmpty()) {
            try {
                reorder(admin, during);
                var _ = answer(admin.electLeaders(ElectionType.PREFERRED, elections).partitions());
            } finally {
                reorder(admin, after);
            }
        }
    }

    private Collection<TopicDescription> topics(Admin admin) {
        Set<String> names =
                answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return answer(admin.describeTopics(names).allTopicNames()).values();
    }

    private void reorder(Admin admin, Map<TopicPartition, List<Integer>> replicas) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> all = new HashMap<>();
        replicas.forEach((id, its) -> all.put(id, Optional.of(new NewPartitionReassignment(its))));
        if (!all.isEmpty()) {
            answer(admin.alterPartitionReassignments(all).all());
        }
    }

    private <T> T answer(KafkaFuture<T> asked) {
        return administrator.answer(TROUBLE, asked);
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
