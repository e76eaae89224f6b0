package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.file.ActionReader;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Test;

final class ActionTest {
    private static Action read(String line) {
        SymbolTable symbols = SymbolTable.of(3, 0);
        symbols.partitions().put("orders", 1);
        return ActionReader.read("line", Json.parse("line", line.replace('\'', '"')), symbols);
    }

    @Test
    void aFaultActsOnItsKnownNodesAndClients() {
        assertThat(Action.parse("cut 1 2").subjects())
                .containsExactly(new Subject.OfNode(1), new Subject.OfNode(2));
        assertThat(Action.parse("cut shop any").subjects())
                .containsExactly(new Subject.OfClient("shop"));
        assertThat(read("{'fault': 'hold FETCH 2->leader(orders-0)'}").subjects())
                .containsExactly(new Subject.OfNode(2));
        assertThat(read("{'fault': 'kill leader(orders-0)'}").subjects())
                .containsExactly(new Subject.OfCluster());
    }

    @Test
    void aConsumerComesBeforeItsGroupAndTopics() {
        assertThat(
                        new Action.StartConsumer(ConsumerPlan.of("cook", "kitchen", "orders"))
                                .subjects())
                .containsExactly(
                        new Subject.OfClient("cook"),
                        new Subject.OfGroup("kitchen"),
                        new Subject.OfTopic("orders"));
    }

    @Test
    void aPartitionOfAnInternalTopicCanMove() {
        assertThat(
                        read("{'reassign': {'partition': '__consumer_offsets-2', 'replicas': [1]}}")
                                .subjects())
                .containsExactly(new Subject.OfPartition("__consumer_offsets", 2));
    }
}
