package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.Released;
import dev.vitrine.engine.event.Event;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The recording of d68d7dee: the shop gets `acks=1`, and broker 1 is cut off and reconnected.
@Tag("slow")
final class ReleasedRunTest {
    private static final String FILE = "d68d7dee/run.vitrine";

    private static RecordedEvents events;

    private static Recording open() {
        return RecordingFile.open(Released.file(FILE));
    }

    @BeforeAll
    static void read() {
        events = RecordedEvents.of(Released.file(FILE));
    }

    @Test
    void hasItsLengthAndItsTitle() {
        try (Recording run = open()) {
            assertThat(run.size()).isEqualTo(6_034);
            assertThat(run.lastMs() - run.firstMs()).isEqualTo(47_738);
            assertThat(run.title()).matches("Run of 5\\h541 events");
            assertThat(run.remark()).isEmpty();
        }
    }

    @Test
    void hasItsFaultsAndActions() {
        assertThat(events.all(Event.FaultInjected.class))
                .map(Event.FaultInjected::words)
                .containsExactly("cut 1 2", "cut 1 3", "heal 1 any");
        assertThat(events.all(Event.ActionEnded.class))
                .map(each -> each.kind().name())
                .containsExactly("RESTART", "FAULT", "REPAIR");
    }

    @Test
    void fiveRecordsAreLost() {
        List<Event.RecordsLost> losses = events.all(Event.RecordsLost.class);

        assertThat(losses)
                .hasSize(4)
                .extracting(Event.RecordsLost::topic, Event.RecordsLost::partition)
                .containsOnly(tuple("orders", 0));
        assertThat(
                        losses.stream()
                                .flatMapToLong(each ->
                                        LongStream.rangeClosed(
                                                each.baseOffset(), each.lastOffset())))
                .containsExactly(4L, 5L, 6L, 7L, 8L);
        assertThat(events.all(Event.LogTruncated.class)).hasSize(3);
    }

    @Test
    void clientsEndWithTheirCountsAndCommits() {
        var shop =
                events.last(Event.ProducerProgressed.class, each -> each.client().equals("shop"));
        var cook1 =
                events.last(Event.ConsumerProgressed.class, each -> each.client().equals("cook1"));
        var cook2 =
                events.last(Event.ConsumerProgressed.class, each -> each.client().equals("cook2"));

        assertThat(shop.sent()).isEqualTo(45);
        assertThat(shop.acknowledged()).isEqualTo(45);
        assertThat(cook1.consumed()).isEqualTo(30);
        assertThat(cook2.consumed()).isEqualTo(11);
        assertThat(cook1.readTwice()).isEqualTo(2);
        assertThat(IntStream.range(0, 3).mapToLong(each -> events.lastCommit("kitchen", each)))
                .containsExactly(11L, 14L, 14L);
    }

    @Test
    void theWindowTellsBothLosses() {
        assertThat(events.sentences())
                .containsSubsequence(
                        "shop lost 4 records that a leader had acknowledged, because broker 1 is"
                                + " cut off.",
                        "shop lost 5 records that a leader had acknowledged, because broker 1 was"
                                + " cut off.");
    }
}
