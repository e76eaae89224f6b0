package dev.vitrine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class RunsSideBySideTest {
    private static Action topic(int partitions) {
        return new Action.CreateTopic(new TopicPlan("orders", partitions, 1, List.of(), Map.of()));
    }

    @Test
    void eachActionReachesBothRunsOnOneTime() {
        TimingPreset timings = TimingPreset.CLASSROOM;
        ClusterConfig config = LiveRun.config(Topology.ofBrokers(1, Map.of()), timings);
        try (LiveRun left = LiveRun.start(config, timings, new EventHub())) {
            LiveRun right =
                    left.startRight(
                            config,
                            new EventHub(),
                            action -> action,
                            action -> action instanceof Action.CreateTopic ? topic(2) : action);
            left.cluster().awaitReady(Duration.ofSeconds(60));
            right.cluster().awaitReady(Duration.ofSeconds(60));

            left.executor().execute(topic(1), false).join();
            assertThat(left.workload().administrator().partitions()).containsEntry("orders", 1);
            assertThat(right.workload().administrator().partitions()).containsEntry("orders", 2);

            left.executor().execute(Action.of(new Fault.Kill(1, false)), false).join();
            assertThat(left.cluster().nodes().getFirst().state()).isEqualTo(NodeStatus.State.DOWN);
            assertThat(right.cluster().nodes().getFirst().state()).isEqualTo(NodeStatus.State.DOWN);

            left.executor().execute(Action.of(new TimeCommand.StandStill()), false).join();
            assertThat(right.cluster().clock().isPaused()).isTrue();
            assertThat(right.cluster().clock().nowMs()).isEqualTo(left.cluster().clock().nowMs());
            assertThat(left.executor().actionLog().newest()).hasSize(3);

            left.executor().execute(Action.of(new TimeCommand.GoOn()), false).join();
            right.cluster().restart(1);
            assertThatThrownBy(() ->
                            left.executor().execute(Action.of(new Fault.Restart(1)), false).join())
                    .hasMessage("in the right cluster: node 1 is not down");
        }
    }
}
