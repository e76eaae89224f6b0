package dev.vitrine.model.projection.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.ClientKind;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// What the picture shows of the clients, those of the lesson and those from outside.
final class ClientsTest extends EventsByHand {
    private static final Subject KCAT = new Subject.OfClient("kcat");

    private void connect(String client, int node, long connection) {
        emit(
                new Event.ClientConnected(
                        node, now, connection, Event.OUTSIDE, client, "librdkafka", "x"));
    }

    private void start(String client, ClientKind kind, String group) {
        emit(new Event.ClientStarted(Event.OUTSIDE, now, client, kind, "orders", group, Map.of()));
    }

    private ClientView client(String name) {
        return Objects.requireNonNull(projector.snapshot().client(name));
    }

    private ActivityLine lastLine() {
        return projector.snapshot().activity().getLast();
    }

    private void assertSaid(Severity severity, Subject about) {
        assertThat(lastLine().severity()).isEqualTo(severity);
        assertThat(lastLine().about()).isEqualTo(about);
    }

    @Test
    void aConsumerThatStartsAgainHasItsTotalsBeforeItsFirstReport() {
        start("cook", ClientKind.CONSUMER, "kitchen");
        emit(new Event.ConsumerProgressed(Event.OUTSIDE, now, "cook", 4, 1, Map.of()));

        start("cook", ClientKind.CONSUMER, "kitchen");

        assertThat(client("cook").consumed()).isEqualTo(new Snapshot.Consumed(4, 1));
    }

    @Test
    void aClientThatHasEndedKeepsItsCardWhileABrokerHasItsConnection() {
        start("shop", ClientKind.PRODUCER, "");
        connect("shop", 1, 7);
        emit(new Event.ClientStopped(Event.OUTSIDE, now, "shop", Reason.NONE));
        now += 2 * SnapshotLimits.GONE_CLIENT_KEPT_MS;
        applied(Reason.NONE);
        assertThat(client("shop").inApp()).isTrue();

        now += SnapshotLimits.GONE_CLIENT_KEPT_MS;
        emit(new Event.ClientDisconnected(1, now, 7));
        assertThat(projector.snapshot().clients()).isEmpty();
    }

    @Test
    void aNodeThatEndsCutsItsConnections() {
        connect("kcat", 1, 7);
        connect("kcat", 2, 7);
        assertThat(client("kcat").links()).extracting(Snapshot.Link::connections).containsOnly(1);
        kill(1);
        assertThat(client("kcat").isHere()).isTrue();
        assertThat(client("kcat").links())
                .extracting(Snapshot.Link::node, Snapshot.Link::connections)
                .containsExactly(tuple(1, 0), tuple(2, 1));
        kill(2);
        assertThat(client("kcat").isHere()).isFalse();
    }

    @Test
    void theStorySaysWhenAClientComesAndGoes() {
        now = 60_000;
        connect("kcat", 1, 7);
        assertSaid(Severity.GOOD, KCAT);
        emit(new Event.ClientDisconnected(1, now, 7));
        assertSaid(Severity.PLAIN, KCAT);
        now += SnapshotLimits.GONE_CLIENT_KEPT_MS / 2;
        applied(Reason.NONE);
        assertThat(client("kcat").isHere()).as("it is shown for a while").isFalse();
        int lines = projector.snapshot().activity().size();
        connect("kcat", 1, 8);
        assertThat(projector.snapshot().activity()).hasSize(lines + 1);
        assertSaid(Severity.GOOD, KCAT);
        emit(new Event.ClientHungUp(1, now, 8, "kcat", true));
        assertSaid(Severity.WARNING, KCAT);

        start("checkout", ClientKind.PRODUCER, "");
        assertSaid(Severity.GOOD, new Subject.OfClient("checkout"));
        emit(new Event.ClientStopped(Event.OUTSIDE, now, "checkout", Reason.NONE));
        assertSaid(Severity.WARNING, new Subject.OfClient("checkout"));
        assertThat(client("checkout").isHere()).isFalse();
    }

    @Test
    void aClientThatGivesUpWhileTimeStandsStillIsInTheStory() {
        connect("kcat", 1, 7);
        emit(new Event.TimeChanged(Event.OUTSIDE, now, true, 1));
        emit(new Event.ClientHungUp(1, now, 7, "kcat", true));
        assertSaid(Severity.WARNING, KCAT);
    }

    @Test
    void anOutsideClientHasTheGroupThatItsMemberIsIn() {
        connect("kcat", 1, 7);
        start("kitchen", ClientKind.CONSUMER, "cooks");
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "Stable",
                        1,
                        "range",
                        "",
                        List.of(
                                new GroupMember("m-1", "kcat", "", Map.of()),
                                new GroupMember("m-2", "kitchen", "", Map.of()))));
        assertThat(client("kcat").group()).isEqualTo("billing");
        assertThat(client("kitchen").group()).isEqualTo("cooks");
    }

    @Test
    void aConsumerShowsWhatItReadAndWhere() {
        start("kitchen", ClientKind.CONSUMER, "cooks");
        assertThat(client("kitchen").consumes()).isTrue();
        assertThat(client("kitchen").produces()).isFalse();
        emit(new Event.ConsumerProgressed(Event.OUTSIDE, now, "kitchen", 9, 2, Map.of()));
        assertThat(client("kitchen").consumed()).isEqualTo(new Snapshot.Consumed(9, 2));
        answer("Fetch", "NONE", "orders-0", Map.of("orders", List.of(0)));
        assertThat(client("checkout").links().getFirst().fetched())
                .containsExactly(new TopicPartition("orders", 0));
        assertThat(client("checkout").consumes()).isTrue();
    }

    @Test
    void aConsumerThatIsSentToANearReplicaShowsIt() {
        start("kitchen", ClientKind.CONSUMER, "cooks");
        emit(new Event.ReadReplicaNamed(1, now, "kitchen", "orders", 0, 3));
        assertThat(client("kitchen").readReplicas())
                .isEqualTo(Map.of(new TopicPartition("orders", 0), 3));
        assertSaid(Severity.PLAIN, new Subject.OfClient("kitchen"));
        emit(new Event.ReadReplicaNamed(1, now, "nobody", "orders", 0, 3));
        assertThat(projector.snapshot().client("nobody")).isNull();
    }

    @Test
    void onlyAClientFromOutsideFeedsATopicFromOutside() {
        start("checkout", ClientKind.PRODUCER, "");
        answer("Produce", "NONE", "orders-0 ×1", Map.of("orders", List.of(0)));
        assertThat(isFedFromOutside()).isFalse();
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        8,
                        Event.OUTSIDE,
                        "kcat",
                        "Produce",
                        13,
                        1,
                        100,
                        "orders-0 ×1",
                        Map.of("orders", List.of(0))));
        assertThat(isFedFromOutside()).isTrue();
    }

    private boolean isFedFromOutside() {
        return projector.snapshot().topics().getFirst().isFedFromOutside();
    }

    @Test
    void moreClientsThanAreShownAreMentionedOnce() {
        for (int i = 0; i < SnapshotLimits.CLIENTS_MAX; i++) {
            connect("client-" + i, 1, i);
        }
        int lines = projector.snapshot().activity().size();
        connect("one more", 1, 1_000);
        assertSaid(Severity.WARNING, new Subject.OfCluster());
        connect("and another", 1, 1_001);
        assertThat(projector.snapshot().clients()).hasSize(SnapshotLimits.CLIENTS_MAX);
        assertThat(projector.snapshot().activity()).hasSize(lines + 1);
    }

    @Test
    void theStorySaysWhatKindOfClientStartsAndWhyItStops() {
        start("kitchen", ClientKind.CONSUMER, "cooks");
        assertThat(lastLine().text()).isEqualTo("consumer kitchen starts on orders");

        emit(new Event.ClientStopped(Event.OUTSIDE, now, "kitchen", new Reason.Other("no soup")));
        assertThat(lastLine().text()).isEqualTo("kitchen stopped: no soup");
    }

    @Test
    void aProducerShowsAllItsLostRecords() {
        start("checkout", ClientKind.PRODUCER, "");
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "checkout", 20, 20, 0, 0));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 17, 17));

        assertThat(client("checkout").produced()).isEqualTo(new Snapshot.Produced(20, 20, 0, 0, 6));

        emit(new Event.RecordsRestored(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        assertThat(client("checkout").produced().lost()).isOne();
    }

    @Test
    void aNodeThatEndsCutsNoRequestOfAnother() {
        ask(1, 7, "Produce");
        ask(2, 8, "Produce");
        kill(2);

        assertThat(outcomes()).containsExactly(RequestOutcome.WAITING, RequestOutcome.CUT);
    }

    /// A broker reads the next request of a connection only when it is done with the last.
    @Test
    void aRequestWithoutAnAnswerIsOverWhenTheNextIsRead() {
        ask(1, 7, "Produce");
        ask(1, 7, "Produce");

        assertThat(outcomes()).containsExactly(RequestOutcome.UNANSWERED, RequestOutcome.WAITING);
    }

    @Test
    void aHeartbeatIsShownByItselfOnlyWhileItIsFresh() {
        answer("Heartbeat", "NONE", "billing", Map.of());
        applied(Reason.NONE);
        assertThat(projector.snapshot().messages()).hasSize(1);
        assertThat(projector.snapshot().timeline().beats()).isEmpty();

        now += SnapshotLimits.BEAT_FRESH_MS;
        applied(Reason.NONE);
        assertThat(projector.snapshot().messages()).isEmpty();
        assertThat(projector.snapshot().timeline().beats()).hasSize(1);
    }

    @Test
    void requestsOfNodesAreKeptApartAndNameTheirBroker() {
        ask(1, 7, "Produce");
        emit(new Event.RequestReceived(1, now, 8, 2, "replica", "Fetch", 13, 1, 100, "", Map.of()));

        assertThat(projector.snapshot().messages())
                .extracting(Message::seq, Message::from)
                .containsExactly(tuple(0L, "kcat"));
        assertThat(projector.snapshot().nodeMessages())
                .extracting(Message::seq, Message::from)
                .containsExactly(tuple(1L, "broker 2"));
    }

    @Test
    void eachSliceOfTheTimelineCountsItsOwnRequests() {
        long startMs = 400 * SnapshotLimits.FLOW_MS;
        for (int slice = 0; slice < 3; slice++) {
            now = startMs + slice * SnapshotLimits.FLOW_MS + 1;
            ask(1, 7, "Produce");
            ask(1, 7, "Produce");
        }

        assertThat(projector.snapshot().timeline().flow())
                .containsExactly(
                        new Timeline.Flow(startMs, 1, 2, 0, 0),
                        new Timeline.Flow(startMs + SnapshotLimits.FLOW_MS, 1, 2, 0, 0));
    }

    @Test
    void aLinkShowsOnlyThePartitionsThatItsClientAskedForLately() {
        now = 60_000;
        answer("Produce", "NONE", "orders-0", Map.of("orders", List.of(0, 99)));
        assertThat(client("checkout").links().getFirst().produced())
                .as("those that exist")
                .containsExactly(new TopicPartition("orders", 0));

        now += SnapshotLimits.LINK_FRESH_MS;
        answer("Metadata", "NONE", "orders", Map.of());
        assertThat(client("checkout").links().getFirst().produced()).isEmpty();
    }

    @Test
    void aClientThatHangsUpIsGoneAtOnceOnlyWhileTimeIsPaused() {
        connect("kcat", 1, 7);
        emit(new Event.ClientHungUp(1, now, 7, "kcat", false));
        assertThat(client("kcat").isHere()).isTrue();

        emit(new Event.TimeChanged(Event.OUTSIDE, now, true, 1));
        emit(new Event.ClientHungUp(1, now, 8, "unseen", true));

        assertThat(client("unseen").gone()).hasToString("gave up in the pause");
    }

    @Test
    void onlyANodeThatRestartedUsesTheNumberOfAClosedConnectionAgain() {
        emit(new Event.TimeChanged(Event.OUTSIDE, now, true, 1));
        emit(new Event.ClientHungUp(1, now, 7, "kcat", false));
        emit(new Event.ClientHungUp(2, now, 7, "kcat", false));
        kill(1);

        connect("next", 1, 7);
        connect("kcat", 2, 7);

        assertThat(client("next").isHere()).isTrue();
        assertThat(client("kcat").isHere()).isFalse();
    }

    @Test
    void aClientThatLeftIsShownForExactlyItsTime() {
        connect("kcat", 1, 7);
        long leftMs = now;
        emit(new Event.ClientDisconnected(1, leftMs, 7));

        now = leftMs + SnapshotLimits.GONE_CLIENT_KEPT_MS;
        applied(Reason.NONE);
        assertThat(projector.snapshot().clients()).hasSize(1);

        now += 1_000;
        applied(Reason.NONE);
        assertThat(projector.snapshot().clients()).isEmpty();
    }

    @Test
    void aFullLinkTakesAnotherPartitionOnlyInPlaceOfOnesThatAreNoLongerUsed() {
        int most = SnapshotLimits.LINK_PARTITIONS_MAX;
        for (int number = 1; number <= most; number++) {
            partition("orders", number, ALL, 1, 0, Reason.NONE);
        }
        long startMs = now;
        produceAt(startMs, IntStream.range(0, most).boxed().toList());

        assertThat(produceAt(startMs + SnapshotLimits.LINK_FRESH_MS, List.of(0, most)))
                .hasSize(most)
                .doesNotContain(most);
        assertThat(produceAt(startMs + SnapshotLimits.LINK_FRESH_MS + 1, List.of(most)))
                .containsExactly(0, most);
    }

    /// @return the partitions that the link shows then
    private List<Integer> produceAt(long atMs, List<Integer> numbers) {
        emit(
                new Event.RequestReceived(
                        1,
                        atMs,
                        7,
                        Event.OUTSIDE,
                        "kcat",
                        "Produce",
                        13,
                        1,
                        100,
                        "",
                        Map.of("orders", numbers)));
        return client("kcat").links().getFirst().produced().stream()
                .map(TopicPartition::partition)
                .toList();
    }

    @Test
    void onlyTheFirstReplicasThatAConsumerIsSentToAreShown() {
        start("kitchen", ClientKind.CONSUMER, "cooks");
        for (int number = 0; number <= SnapshotLimits.LINK_PARTITIONS_MAX; number++) {
            emit(new Event.ReadReplicaNamed(1, now, "kitchen", "orders", number, 3));
        }

        assertThat(client("kitchen").readReplicas()).hasSize(SnapshotLimits.LINK_PARTITIONS_MAX);
    }

    @Test
    void aClientNamesItsTopicsAndWhetherItWantsAnAnswer() {
        for (String acks : List.of("0", "1")) {
            emit(
                    new Event.ClientStarted(
                            Event.OUTSIDE,
                            now,
                            "acks-" + acks,
                            ClientKind.PRODUCER,
                            List.of("orders", "clicks"),
                            "",
                            Map.of("acks", acks)));
        }

        assertThat(client("acks-0").topics()).containsExactly("orders", "clicks");
        assertThat(client("acks-0").topic()).as("its own topic").isEqualTo("orders");
        assertThat(client("acks-0").asksForNoAnswer()).isTrue();
        assertThat(client("acks-1").asksForNoAnswer()).isFalse();
    }

    @Test
    void aSliceOfTheTimelineCountsRequestsOfClientsAndOfNodes() {
        assertThat(new Timeline.Flow(0, 1, 5, 2, 1).requests()).isEqualTo(7);
    }

    @Test
    void heartbeatsAreOneRunUntilItIsTooLong() {
        long startMs = now;
        for (long ms : new long[] {0, SnapshotLimits.BEAT_RUN_MS, SnapshotLimits.BEAT_RUN_MS + 1}) {
            beatAt(startMs + ms);
        }
        now = startMs + 2 * SnapshotLimits.BEAT_RUN_MS;
        applied(Reason.NONE);

        assertThat(projector.snapshot().timeline().beats())
                .extracting(Timeline.Beats::count)
                .containsExactly(2, 1);
    }

    @Test
    void requestsAreMarkedAsSampledForASecondAfterAFreshOneWasDropped() {
        long startMs = now;
        beatAt(startMs);
        for (int i = 0; i < SnapshotLimits.MESSAGES_MAX; i++) {
            now = startMs;
            ask(1, 7, "Produce");
        }

        now = startMs + 1_000;
        ask(1, 7, "Produce");
        assertThat(projector.snapshot().sampled()).isTrue();
        assertThat(projector.snapshot().timeline().beats()).as("it was dropped").isEmpty();

        now = startMs + 1_001;
        ask(1, 7, "Produce");
        assertThat(projector.snapshot().sampled()).isFalse();
    }

    private void beatAt(long atMs) {
        now = atMs;
        ask(1, 7, "Heartbeat");
        emit(
                new Event.ResponseSent(
                        1, atMs, 7, Event.OUTSIDE, "kcat", "Heartbeat", 1, 50, 0, "NONE"));
    }

    private void ask(int node, long connection, String api) {
        emit(
                new Event.RequestReceived(
                        node,
                        now,
                        connection,
                        Event.OUTSIDE,
                        "kcat",
                        api,
                        13,
                        1,
                        100,
                        "",
                        Map.of()));
    }

    private List<RequestOutcome> outcomes() {
        return projector.snapshot().messages().stream().map(Message::outcome).toList();
    }
}
