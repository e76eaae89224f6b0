package dev.vitrine.run.action;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.Administrator.Replicas;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

final class ReplicaMovesTest {
    private static final List<Integer> FOUR = List.of(1, 2, 3, 4);

    private static Replicas orders(int partition, Integer... brokers) {
        return new Replicas("orders", partition, List.of(brokers), true);
    }

    @Test
    void eachReplicaGoesToTheBrokerWithTheFewest() {
        ReplicaMoves plan =
                new ReplicaMoves(List.of(orders(0, 1, 2), orders(1, 2, 1), orders(2, 2, 3)), FOUR);

        assertThat(plan.stuckOn(1)).isEmpty();
        assertThat(plan.planMovesOff(1)).containsExactly(orders(0, 4, 2), orders(1, 2, 3));
    }

    @Test
    void aReplicaNeedsALeaderAndAFreeBrokerToLeave() {
        Replicas offline = new Replicas("orders", 1, List.of(5), false);
        ReplicaMoves plan = new ReplicaMoves(List.of(orders(0, 1, 2, 3, 4), offline), FOUR);

        assertThat(plan.stuckOn(1)).contains(orders(0, 1, 2, 3, 4));
        assertThat(plan.stuckOn(5)).contains(offline);
    }

    @Test
    void aFewReplicasOnOneBrokerAreSharedButItKeepsItsLast() {
        assertThat(new ReplicaMoves(List.of(orders(0, 1), orders(1, 1)), FOUR).shareOf(4))
                .containsExactly(orders(0, 4));
        assertThat(new ReplicaMoves(List.of(orders(0, 1)), FOUR).shareOf(4)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNewBrokerGetsAQuarterOfTheReplicasAndLeaders(int factor) {
        List<Replicas> all = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            all.add(
                    orders(
                            i,
                            IntStream.range(i, i + factor)
                                    .mapToObj(n -> n % 3 + 1)
                                    .toArray(Integer[]::new)));
        }

        new ReplicaMoves(all, FOUR).shareOf(4).forEach(move -> all.set(move.partition(), move));

        for (int broker : FOUR) {
            assertThat(all).filteredOn(each -> each.brokers().contains(broker)).hasSize(3 * factor);
        }
        assertThat(all).filteredOn(each -> each.brokers().getFirst() == 4).hasSize(3);
        assertThat(new ReplicaMoves(all, FOUR).shareOf(4)).isEmpty();
    }
}
