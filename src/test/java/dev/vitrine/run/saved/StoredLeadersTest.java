package dev.vitrine.run.saved;

import static dev.vitrine.run.saved.OpenCluster.PATIENCE;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Role;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.LiveRun;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

@Tag("slow")
final class StoredLeadersTest {
    private static final int EVENTS_MAX = 100_000;

    /// Clean stops need no session, and a slow machine then fences no broker.
    private static final ClusterConfig CONFIG =
            ClusterConfig.ofRoles(List.of(Role.CONTROLLER, Role.BROKER, Role.BROKER))
                    .withBasePort(0)
                    .withSettings(
                            Map.of(
                                    "broker.heartbeat.interval.ms", "200",
                                    "broker.session.timeout.ms", "60000"));

    /// Until then the broker sees a partition without a leader, so it does not know that it lags.
    @Test
    void waitsForABrokerThatLearnsLateOfThePresentLeader() throws Exception {
        EventHub hub = new EventHub();
        try (LiveRun run = LiveRun.start(CONFIG, TimingPreset.CLASSROOM, hub)) {
            Cluster cluster = run.cluster();
            cluster.awaitReady(PATIENCE);
            run.workload().administrator().createTopic("orders", List.of(List.of(2, 3)), Map.of());
            cluster.stop(3).get();
            cluster.stop(2).get();
            cluster.restart(3);
            cluster.awaitReady(PATIENCE);
            cluster.apply(Fault.parse("delay 1->3 300")).get();
            cluster.apply(Fault.parse("delay 3->2 2000")).get();
            try (Subscription events = hub.open(EVENTS_MAX)) {
                cluster.restart(2);
                List<Integer> leaders = new ArrayList<>();
                while (leaders.isEmpty()) {
                    assertThat(events.await(PATIENCE)).isTrue();
                    leaders.addAll(chosenLeaders(events));
                }
                assertThat(leaders).containsOnly(2);

                new StoredLeaders(Map.of("orders-0", 3)).restoreIn(run);

                assertThat(chosenLeaders(events)).endsWith(3);
            }
        }
    }

    /// The leaders in the controller's new events.
    private static List<Integer> chosenLeaders(Subscription events) {
        List<Integer> leaders = new ArrayList<>();
        events.drain(event -> {
            if (event instanceof Event.PartitionChanged e && e.node() == 1 && e.leader() >= 0) {
                leaders.add(e.leader());
            }
        });
        return leaders;
    }
}
