package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Reason;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.UnaryOperator;

/// Which changes of a snapshot are news for the stage.
final class VisibleStateTest {
    private static final String OFFSETS = "__consumer_offsets";

    private final SmallCluster cluster =
            new SmallCluster()
                    .consumer("kitchen")
                    .topic(OFFSETS)
                    .lead(OFFSETS, 0, List.of(3, 1, 2), Reason.NONE);

    private boolean isNews(UnaryOperator<SmallCluster> change) {
        List<Object> before = VisibleState.news(cluster.now());
        return !VisibleState.news(change.apply(cluster).now()).equals(before);
    }

    @Test
    void brokersRecordsClientsAndGroupsAreNews() {
        assertThat(isNews(it -> it.kill(2))).isTrue();
        assertThat(isNews(it -> it.append("orders", 1))).isTrue();
        assertThat(isNews(it -> it.read("kitchen", 1))).isTrue();
        assertThat(isNews(it -> it.rebalance("kitchen"))).isTrue();
    }

    @Test
    void ofAnInternalTopicOnlyTheLeadersAndReplicasAreNews() {
        assertThat(isNews(it -> it.append(OFFSETS, 3))).isFalse();
        assertThat(isNews(it -> it.lead(OFFSETS, 0, List.of(2, 3), Reason.NONE))).isTrue();
    }
}
