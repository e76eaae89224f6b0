package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.Released;
import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// The recording of de1588d1: broker 2, the active controller, is killed and restarted.
@Tag("slow")
final class ReleasedKillTest {
    private static final String FILE = "de1588d1/run.vitrine";

    private static RecordedEvents events;

    @BeforeAll
    static void read() {
        events = RecordedEvents.of(Released.file(FILE));
    }

    @Test
    void hasItsLengthAndItsTitle() {
        try (Recording run = RecordingFile.open(Released.file(FILE))) {
            assertThat(events.list()).hasSize(3_888);
            assertThat(run.lastMs() - run.firstMs()).isBetween(25_500L, 26_999L);
            assertThat(run.title()).matches("Run of 3\\h888 events");
        }
    }

    @Test
    void hasItsActionsAndItsControllers() {
        assertThat(events.all(Event.ActionEnded.class))
                .extracting(Event.ActionEnded::kind, Event.ActionEnded::target)
                .containsExactly(tuple(ActionKind.KILL, 2), tuple(ActionKind.START, 2));
        assertThat(events.all(Event.ControllerActivated.class))
                .extracting(Event.ControllerActivated::node, Event.ControllerActivated::term)
                .containsExactly(tuple(2, 1), tuple(3, 2));
    }

    @Test
    void clientsEndWithTheirCountsAndCommits() {
        var shop = events.last(Event.ProducerProgressed.class, it -> it.client().equals("shop"));

        assertThat(shop.sent()).isEqualTo(25);
        assertThat(shop.acknowledged()).isEqualTo(25);
        assertThat(List.of("cook1", "cook2"))
                .map(name ->
                        events.last(Event.ConsumerProgressed.class, it -> it.client().equals(name)))
                .extracting(Event.ConsumerProgressed::consumed, Event.ConsumerProgressed::readTwice)
                .containsExactly(tuple(17L, 0L), tuple(8L, 0L));
        assertThat(events.all(Event.RecordsLost.class)).isEmpty();
        assertThat(List.of(0, 1, 2))
                .map(partition -> events.lastCommit("kitchen", partition))
                .containsExactly(9L, 8L, 8L);
    }

    @Test
    void theWindowTellsTheFaultAndTheRecovery() {
        assertThat(events.sentences())
                .containsSubsequence(
                        "Only 2 of 3 replicas of orders are in sync, because broker 2 is down.",
                        "Broker 2 copied everything, so it is in sync again.");
    }
}
