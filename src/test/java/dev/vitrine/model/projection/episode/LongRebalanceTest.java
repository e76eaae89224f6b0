package dev.vitrine.model.projection.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Members join one after the other, and each interrupts the rebalance before its assignment.
final class LongRebalanceTest {
    private final Projector projector = new Projector();
    private long nowMs = 1_000;

    private void report(String state, int members, Map<String, List<Integer>> ofFirst) {
        List<Event.GroupMember> all =
                IntStream.rangeClosed(1, members)
                        .mapToObj(i ->
                                new Event.GroupMember(
                                        "m" + i, "cook" + i, "", i == 1 ? ofFirst : Map.of()))
                        .toList();
        projector.apply(
                new Event.GroupChanged(
                        1, nowMs++, "kitchen", "classic", state, members, "range", "m1", all));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7, 12})
    void theAssignmentIsShownAlsoIfTheEpisodeHasNoRoomForIt(int members) {
        for (int i = 1; i <= members; i++) {
            projector.apply(
                    new Event.GroupMemberJoined(1, nowMs++, "kitchen", "m" + i, "cook" + i, ""));
            report("PreparingRebalance", i - 1, Map.of());
            report("CompletingRebalance", i, Map.of());
        }
        report("Stable", members, Map.of("orders", List.of(0)));

        List<Episode> episodes = projector.snapshot().diagnostics().episodes();
        assertThat(episodes.getLast().phases())
                .filteredOn(each -> each.step() == Step.ASSIGNMENT)
                .flatMap(Episode.Phase::moves)
                .extracting(Move::partition)
                .containsExactly(new TopicPartition("orders", 0));
    }
}
