package dev.vitrine.model.projection.fold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.Delivery.Attempt;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The order in which a producer's requests reach their brokers changes no snapshot.
final class ArrivalOrderTest extends EventsByHand {
    private static final String REFUSED = "NOT_ENOUGH_REPLICAS";

    @BeforeEach
    void eachBrokerLeadsThePartitionWithItsNumber() {
        ALL.forEach(node -> partition("orders", node, ALL, node, 0, Reason.NONE));
        emit(
                new Event.ClientStarted(
                        0,
                        now,
                        "shop",
                        Event.ClientKind.PRODUCER,
                        List.of("orders"),
                        "",
                        Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "3, 2"})
    void twoRefusalsAreInTheOrderOfTheirBrokers(int first, int second) {
        produce(first, REFUSED, first);
        produce(second, REFUSED, second);

        assertThat(attempts()).map(Attempt::node).containsExactly(2, 3);
    }

    /// A card with room for one answer shows the last one.
    @ParameterizedTest
    @CsvSource({"2, 3", "3, 2"})
    void aRefusalComesAfterTheSuccessAtAnotherLeader(int first, int second) {
        produce(first, first == 2 ? REFUSED : "", first);
        produce(second, second == 2 ? REFUSED : "", second);

        assertThat(attempts()).map(Attempt::node).containsExactly(3, 2);
    }

    @Test
    void aRetryComesAfterItsRefusal() {
        produce(3, "NOT_LEADER_OR_FOLLOWER", 2);
        produce(2, "", 2);

        assertThat(attempts()).map(Attempt::node).containsExactly(3, 2);
    }

    @Test
    void thePartitionsOfARequestAreSorted() {
        produce(1, REFUSED, 1, 0);

        assertThat(attempts().getFirst().partitions())
                .map(TopicPartition::partition)
                .containsExactly(0, 1);
    }

    private void produce(int node, String error, Integer... partitions) {
        emit(
                new Event.RequestReceived(
                        node,
                        now,
                        node,
                        Event.OUTSIDE,
                        "shop",
                        "Produce",
                        12,
                        node,
                        100,
                        "orders",
                        Map.of("orders", List.of(partitions))));
        emit(
                new Event.ResponseSent(
                        node, now, node, Event.OUTSIDE, "shop", "Produce", node, 50, 0, error));
    }

    private List<Attempt> attempts() {
        return Objects.requireNonNull(projector.snapshot().client("shop")).delivery().attempts();
    }
}
