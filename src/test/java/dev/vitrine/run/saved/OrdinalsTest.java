package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.ClusterSetup;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

final class OrdinalsTest extends EventsByHand {
    private final ClusterPlan plan =
            ClusterPlan.of(ClusterSetup.DEFAULT.topology(), TimingPreset.CLASSROOM);

    private void groupAppears(String name) {
        emit(new Event.GroupChanged(1, now, name, "classic", "Empty", 1, "range", "", List.of()));
    }

    @Test
    void thingsGetTheirOrdinalsBackInWhateverOrderTheyAreLoaded() {
        groupAppears("audit");
        assertThat(projector.snapshot().group("audit").ordinal()).isZero();

        emit(
                new Event.OrdinalsRestored(
                        Event.OUTSIDE,
                        now,
                        Map.of("id", 3, "old", 1),
                        Map.of("kitchen", 0, "audit", 2)));
        groupAppears("bar");
        groupAppears("kitchen");
        emit(new Event.TopicCreated(1, now, "bills", "new", Map.of()));
        emit(new Event.TopicCreated(1, now, "clicks", "old", Map.of()));

        assertThat(Ordinals.NONE.with(projector.snapshot()))
                .isEqualTo(
                        new Ordinals(
                                Map.of("old", 1, "id", 3, "new", 4),
                                Map.of("kitchen", 0, "audit", 2, "bar", 3)));
    }

    @Test
    void aPlanKeepsThemInItsFileAndWhileItsClusterStarts() throws IOException {
        groupAppears("kitchen");
        groupAppears("audit");
        byte[] file = PlanFile.write(plan.orderedAs(projector.snapshot()));

        ClusterPlan read = PlanFile.read("mine", new ByteArrayInputStream(file));

        assertThat(read.orderedAs(Snapshot.EMPTY).ordinals())
                .isEqualTo(new Ordinals(Map.of("id", 0), Map.of("kitchen", 0, "audit", 1)));
        assertThat(read.isChanged()).isFalse();
    }
}
