package dev.vitrine.model.projection.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A watched cluster has only the phases that two polls show.
final class WatchedEpisodesTest {
    private static final String WHY_NO_ARROWS =
            "Vitrine only watches this cluster, and does not see its messages.";

    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final Projector projector = new Projector();
    private long nowMs = 1_000_000;

    @BeforeEach
    void watch() {
        poll(false, -1);
        projector.apply(new Event.TopicCreated(1, nowMs, "orders", "id", Map.of()));
        partition(2, BROKERS, 0);
        group(Map.of("ann", List.of(0)));
    }

    private void poll(boolean continues, int silent) {
        nowMs += 1_000;
        List<Event.SeenBroker> brokers =
                BROKERS.stream()
                        .map(id ->
                                new Event.SeenBroker(
                                        id, "127.0.0.1", 9_091 + id, "", id != silent, true))
                        .toList();
        projector.apply(
                new Event.ClusterObserved(
                        Event.OUTSIDE, nowMs, continues, brokers, 1, 1, List.of(), List.of()));
    }

    private void partition(int leader, List<Integer> isr, int epoch) {
        projector.apply(
                new Event.PartitionChanged(
                        1, nowMs, "orders", 0, BROKERS, isr, leader, epoch, epoch));
    }

    private void group(Map<String, List<Integer>> owners) {
        List<Event.GroupMember> members =
                new TreeMap<>(owners)
                        .entrySet().stream()
                                .map(each ->
                                        new Event.GroupMember(
                                                each.getKey(),
                                                each.getKey(),
                                                "",
                                                Map.of("orders", each.getValue())))
                                .toList();
        projector.apply(
                new Event.GroupChanged(
                        1, nowMs, "kitchen", "classic", "Stable", 1, "range", "", members));
    }

    private List<String> sentences() {
        Snapshot now = projector.snapshot();
        return now.diagnostics().episodes().stream()
                .flatMap(episode ->
                        episode.phases().stream().map(phase -> PhaseText.of(episode, phase, now)))
                .map(text -> text.text() + " " + text.more())
                .map(text -> {
                    assertThat(text).endsWith(WHY_NO_ARROWS);
                    return text.replace(WHY_NO_ARROWS, "").strip();
                })
                .toList();
    }

    @Test
    void aFailoverHasNoHeartbeatsAndNoClients() {
        poll(true, 2);
        poll(true, 2);
        partition(3, List.of(1, 3), 1);
        poll(true, -1);
        partition(3, BROKERS, 2);

        assertThat(projector.snapshot().diagnostics().episodes())
                .extracting(Episode::kind)
                .containsExactly(Episode.Kind.FAILOVER, Episode.Kind.RETURN);
        assertThat(sentences())
                .containsExactly(
                        "Broker 2 does not answer. It was the leader of orders-0.",
                        "The controller makes broker 3 the leader of orders-0.",
                        "Broker 2 is back, and starts as a follower. It must catch up before it may"
                                + " lead again.",
                        "Broker 2 is in sync again.");
    }

    @Test
    void aRebalanceIsItsNewAssignment() {
        poll(true, -1);
        group(Map.of("ann", List.of(), "ben", List.of(0)));

        assertThat(sentences())
                .containsExactly("The group has a new assignment. ben gets orders-0.");
    }

    @Test
    void aDifferenceAcrossAGapIsNoEpisode() {
        poll(false, -1);
        partition(3, List.of(1, 3), 1);
        group(Map.of("ben", List.of(0)));

        assertThat(sentences()).isEmpty();
    }
}
