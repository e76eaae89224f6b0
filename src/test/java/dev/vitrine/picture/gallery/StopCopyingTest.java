package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The menu of a replica stops and resumes only that replica.
final class StopCopyingTest {
    private final ClusterScript script = new ClusterScript();

    private Offer.Effect effect(int partition, String id) {
        return new Offers(script.snapshot(), null)
                .find(new Subject.OfReplica("orders", partition, 2), id)
                .orElseThrow()
                .effect();
    }

    private static Offer.Effect fault(String words) {
        return new Offer.Faults(List.of(Fault.parse(words)));
    }

    @Test
    void otherPartitionsOfTheSameBrokersAreNotTouched() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3), List.of(1, 2, 3)));
        assertThat(effect(0, "stop-copying")).isEqualTo(fault("hold FETCH 2->1 orders-0"));

        script.emit(
                new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "hold FETCH 2->1 orders-0"));

        assertThat(effect(0, "resume-copying")).isEqualTo(fault("release FETCH 2->1 orders-0"));
        assertThat(effect(1, "stop-copying")).isEqualTo(fault("hold FETCH 2->1 orders-1"));
    }
}
