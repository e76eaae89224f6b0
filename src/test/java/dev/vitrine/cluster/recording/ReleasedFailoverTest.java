package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.Released;
import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Episode;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The recording of 4d1f9089: broker 2 is killed and restarted, and then the shop is paused.
/// `ReleasedCommandsTest` counts its events by type.
@Tag("slow")
final class ReleasedFailoverTest {
    private static RecordedEvents events;

    @BeforeAll
    static void read() {
        events = RecordedEvents.of(Released.file("4d1f9089/run.vitrine"));
    }

    @Test
    void hasItsActionsAndItsController() {
        assertThat(events.list()).hasSize(9_035);
        assertThat(events.all(Event.ActionEnded.class))
                .extracting(
                        Event.ActionEnded::kind, Event.ActionEnded::target, Event.ActionEnded::name)
                .containsExactly(
                        tuple(ActionKind.KILL, 2, ""),
                        tuple(ActionKind.START, 2, ""),
                        tuple(ActionKind.PAUSE, Event.OUTSIDE, "shop"));
        assertThat(events.all(Event.ControllerActivated.class))
                .map(Event.ControllerActivated::node)
                .containsExactly(3);
    }

    @Test
    void broker3TakesOverAPartition() {
        assertThat(events.all(Event.ReplicaRoleTaken.class))
                .filteredOn(each -> each.topic().equals("orders") && each.partition() == 1)
                .filteredOn(each -> each.role() == Event.ReplicaRole.LEADER)
                .map(Event.ReplicaRoleTaken::node)
                .containsExactly(2, 3);
    }

    @Test
    void hasAFailoverAndAReturn() {
        Projector projector = new Projector();
        events.list().forEach(projector::apply);

        assertThat(projector.snapshot().diagnostics().episodes())
                .map(Episode::kind)
                .filteredOn(kind -> kind != Episode.Kind.REBALANCE)
                .containsExactly(Episode.Kind.FAILOVER, Episode.Kind.RETURN);
    }
}
