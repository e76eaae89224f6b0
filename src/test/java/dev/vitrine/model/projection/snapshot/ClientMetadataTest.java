package dev.vitrine.model.projection.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.ClientMetadata.About;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Stale;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

class ClientMetadataTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Projector projector = new Projector();
    private long now = 1_000;
    private int partitionEpoch;

    private void emit(Event event) {
        projector.apply(event);
    }

    private void start(Event.ClientKind kind, String group) {
        emit(new Event.TopicCreated(1, now, "orders", "id", Map.of()));
        led(1);
        emit(new Event.ClientStarted(Event.OUTSIDE, now, "c", kind, "orders", group, Map.of()));
    }

    private void led(int leader) {
        emit(
                new Event.PartitionChanged(
                        1,
                        now,
                        "orders",
                        0,
                        List.of(1, 2),
                        List.of(1, 2),
                        leader,
                        partitionEpoch,
                        partitionEpoch++));
    }

    private void believes(int leader, Map<String, List<Integer>> assignment, String member) {
        emit(
                new Event.ClientBelieved(
                        Event.OUTSIDE,
                        now,
                        "c",
                        Map.of("orders", List.of(leader)),
                        assignment,
                        member,
                        3));
    }

    private ClientMetadata metadataOf() {
        return Objects.requireNonNull(projector.snapshot().metadataOf("c"));
    }

    @Test
    void aProducerIsStaleFromTheMomentTheLeaderMovesUntilItHears() {
        start(Event.ClientKind.PRODUCER, "");
        believes(1, Map.of(), "");
        assertThat(metadataOf().isStale()).isFalse();

        now = 2_000;
        led(2);
        now = 3_200;
        Stale stale = metadataOf().stale().getFirst();
        assertThat(stale).isEqualTo(new Stale(About.LEADER, ORDERS, "1", "2", 2_000, Stale.STILL));
        assertThat(stale.forMs(now)).isEqualTo(1_200);

        believes(2, Map.of(), "");
        assertThat(metadataOf().isStale()).isFalse();
        assertThat(metadataOf().healed())
                .containsExactly(new Stale(About.LEADER, ORDERS, "1", "2", 2_000, 3_200));
    }

    @Test
    void whoTakesADeadLeaderForOneIsStaleWhileNobodyLeads() {
        start(Event.ClientKind.PRODUCER, "");
        believes(1, Map.of(), "");
        led(-1);
        assertThat(metadataOf().stale().getFirst().truth()).isEqualTo("nobody");
        now = 1_500;
        led(2);
        assertThat(metadataOf().stale().getFirst().truth()).isEqualTo("2");
        assertThat(metadataOf().stale().getFirst().sinceMs()).isEqualTo(1_000);
    }

    @Test
    void aConsumerThatWasTakenOutStillTakesItsPartitionsForItsOwn() {
        start(Event.ClientKind.CONSUMER, "billing");
        group(List.of(new GroupMember("c-1", "c", "/127.0.0.1", Map.of("orders", List.of(0)))));
        believes(1, Map.of("orders", List.of(0)), "c-1");
        assertThat(metadataOf().isStale()).isFalse();

        now = 4_000;
        group(List.of());
        Stale stale = metadataOf().stale().getFirst();
        assertThat(stale.about()).isEqualTo(About.ASSIGNMENT);
        assertThat(stale.believed()).isEqualTo("orders-0");
        assertThat(stale.truth()).isEqualTo("nothing, it is not a member");
        assertThat(stale.sinceMs()).isEqualTo(4_000);
        now = 5_000;
        believes(1, Map.of(), "");
        assertThat(metadataOf().isStale()).isFalse();
    }

    private void group(List<GroupMember> members) {
        emit(
                new Event.GroupChanged(
                        1, now, "billing", "classic", "Stable", 3, "range", "", members));
    }

    @Test
    void aConsumerIsNotStaleForALeaderOfWhatItDoesNotRead() {
        start(Event.ClientKind.CONSUMER, "billing");
        group(List.of(new GroupMember("c-1", "c", "/127.0.0.1", Map.of("orders", List.of(1)))));
        believes(1, Map.of("orders", List.of(1)), "c-1");
        led(2);
        assertThat(metadataOf().leaders()).containsExactly(new ClientMetadata.Leader(ORDERS, 1));
        assertThat(metadataOf().isStale()).isFalse();
        believes(1, Map.of("orders", List.of(0, 1)), "c-1");
        assertThat(metadataOf().stale()).extracting(Stale::about).contains(About.LEADER);
    }

    @Test
    void whoIsGoneBelievesNothing() {
        start(Event.ClientKind.PRODUCER, "");
        believes(1, Map.of(), "");
        emit(new Event.ClientStopped(Event.OUTSIDE, now, "c", Reason.NONE));
        assertThat(projector.snapshot().metadataOf("c")).isNull();
    }

    @Test
    void aWrongLeaderNoLongerMattersWhenTheConsumerGivesThePartitionUp() {
        start(Event.ClientKind.CONSUMER, "billing");
        believes(2, Map.of("orders", List.of(0)), "c-1");
        assertThat(metadataOf().stale())
                .as("its group is not known yet")
                .extracting(Stale::about)
                .containsExactly(About.LEADER);

        believes(2, Map.of(), "c-1");

        assertThat(metadataOf().isStale()).isFalse();
    }

    @Test
    void aProducerIsWrongAboutEachPartitionByItself() {
        start(Event.ClientKind.PRODUCER, "");
        emit(new Event.PartitionChanged(1, now, "orders", 1, List.of(1), List.of(1), 1, 0, 0));
        believes(Map.of("orders", List.of(2, 1)));
        assertThat(metadataOf().stale()).extracting(Stale::id).containsExactly(ORDERS);
        assertThat(projector.snapshot().metadataOf("another")).isNull();

        believes(Map.of());
        assertThat(metadataOf().leaders()).isEmpty();

        emit(new Event.ClientStopped(Event.OUTSIDE, now, "c", Reason.NONE));
        assertThat(projector.snapshot().clientMetadata()).isEmpty();
    }

    @Test
    void aWrongLeaderStaysWrongSinceTheSameMomentUntilTheClientForgetsIt() {
        start(Event.ClientKind.PRODUCER, "");
        believes(2, Map.of(), "");
        now = 2_000;
        believes(2, Map.of(), "");
        assertThat(metadataOf().stale()).extracting(Stale::sinceMs).containsExactly(1_000L);

        believes(Map.of());

        assertThat(metadataOf().isStale()).isFalse();
    }

    @Test
    void wrongLeadersComeBeforeAWrongAssignmentWhosePartitionsAreInOrder() {
        start(Event.ClientKind.CONSUMER, "billing");
        group(List.of());
        believes(1, Map.of("orders", List.of(1, 0)), "c-1");

        led(2);

        assertThat(metadataOf().stale())
                .map(stale -> stale.label() + ": " + stale.believed())
                .containsExactly("leader of orders-0: 1", "its partitions: orders-0 orders-1");
    }

    private void believes(Map<String, List<Integer>> leaders) {
        emit(new Event.ClientBelieved(Event.OUTSIDE, now, "c", leaders, Map.of(), "", -1));
    }
}
