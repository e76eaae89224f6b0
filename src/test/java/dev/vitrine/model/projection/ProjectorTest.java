package dev.vitrine.model.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline;
import dev.vitrine.model.projection.wait.Majority;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

class ProjectorTest {
    private final Projector projector = new Projector();
    private long now = 1_000;

    private void emit(Event... events) {
        for (Event event : events) {
            projector.apply(event);
            now = Math.max(now, event.atMs());
        }
    }

    private void startNodes(int count) {
        for (int node = 1; node <= count; node++) {
            emit(new Event.NodeStarted(node, now, true, true, 19090 + node, 0, ""));
        }
    }

    private void createOrders() {
        emit(
                new Event.TopicCreated(1, now, "orders", "id-1", Map.of()),
                changed(1, List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0));
    }

    private Event.PartitionChanged changed(
            int teller, List<Integer> replicas, List<Integer> isr, int leader, int epoch, int pe) {
        return new Event.PartitionChanged(
                teller, now, "orders", 0, replicas, isr, leader, epoch, pe);
    }

    private Event.RecordsAppended appended(int node, long base, long last, int epoch) {
        return new Event.RecordsAppended(node, now, "orders", 0, base, last, epoch, 1, 100);
    }

    private Event.RequestReceived request(
            int node, long connection, int from, String client, String api, String subject) {
        return new Event.RequestReceived(
                node, now, connection, from, client, api, 9, 1, 120, subject, about(subject));
    }

    private static Map<String, List<Integer>> about(String subject) {
        return subject.startsWith("orders-0") ? Map.of("orders", List.of(0)) : Map.of();
    }

    private List<String> text() {
        return projector.snapshot().activity().stream().map(Snapshot.ActivityLine::text).toList();
    }

    private PartitionView orders() {
        return Objects.requireNonNull(projector.snapshot().partition("orders", 0));
    }

    private ReplicaView ordersOn(int node) {
        return Objects.requireNonNull(orders().log(node));
    }

    @Test
    void aFormerLeadersAppendCountsAndItsCopyDoesNot() {
        Projector own = new Projector();
        own.apply(new Event.TopicCreated(1, 1, "t", "id", Map.of()));
        own.apply(new Event.PartitionChanged(1, 1, "t", 0, List.of(1, 2), List.of(1, 2), 1, 0, 0));
        own.apply(new Event.PartitionChanged(2, 2, "t", 0, List.of(1, 2), List.of(), -1, 1, 1));

        own.apply(new Event.RecordsAppended(1, 3, "t", 0, 0, 0, 0, 1, 70));
        own.apply(new Event.RecordsAppended(2, 4, "t", 0, 0, 0, 0, 1, 70));

        assertThat(own.snapshot().partition("t", 0).batches()).isEqualTo(1);
    }

    @Test
    void aKilledNodeStaysWithItsLogsAndTheControllerIsNobody() {
        startNodes(3);
        createOrders();
        emit(new Event.ControllerActivated(2, now, 5), appended(2, 0, 9, 0));
        emit(new Event.NodeEnded(2, now + 500, Event.Ending.KILLED, ""));

        Snapshot snapshot = projector.snapshot();
        assertThat(Objects.requireNonNull(snapshot.node(2)).state()).isEqualTo(NodeState.KILLED);
        assertThat(Objects.requireNonNull(snapshot.node(2)).sinceMs()).isEqualTo(1_500);
        assertThat(snapshot.controller()).isEqualTo(new Snapshot.Controller(-1, 5));
        assertThat(ordersOn(2).logEndOffset()).isEqualTo(10);
        assertThat(snapshot.brokersDown()).isEqualTo(1);
    }

    @Test
    void newestPartitionEpochWinsInAnyOrderOfEvents() {
        startNodes(3);
        createOrders();
        assertThat(projector.snapshot().counters().leaderChanges()).isZero();
        emit(
                changed(1, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1),
                changed(3, List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0));
        assertThat(orders().leader()).isEqualTo(2);
        assertThat(orders().isr()).containsExactly(2, 3);
        assertThat(orders().preferredLeader()).isEqualTo(1);
        assertThat(projector.snapshot().underReplicated()).isEqualTo(1);
        assertThat(projector.snapshot().counters().leaderChanges()).isEqualTo(1);
    }

    @Test
    void whatALeaderProposesCountsAndWhatADeposedOneProposesDoesNot() {
        createOrders();
        assertThat(orders().proposedIsr()).isEmpty();
        emit(
                new Event.IsrProposed(
                        1,
                        now,
                        "orders",
                        0,
                        List.of(1, 2),
                        new Reason.FollowersFellBehind(List.of(3), 30_000)));
        assertThat(orders().proposedIsr()).containsExactly(1, 2);

        emit(changed(2, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1));
        emit(
                new Event.IsrProposed(
                        1,
                        now,
                        "orders",
                        0,
                        List.of(1),
                        new Reason.FollowersFellBehind(List.of(2, 3), 30_000)));
        assertThat(orders().proposedIsr()).isEmpty();
    }

    @Test
    void lateEventDoesNotRestoreADeletedTopicAndANewOneOfItsNameStartsEmpty() {
        startNodes(2);
        createOrders();
        emit(changed(1, List.of(1), List.of(1), 1, 7, 9));
        emit(new Event.TopicDeleted(1, now, "orders", "id-1"));
        emit(new Event.TopicCreated(2, now, "orders", "id-1", Map.of()));
        assertThat(projector.snapshot().topics()).isEmpty();

        emit(
                new Event.TopicCreated(1, now, "orders", "id-2", Map.of()),
                changed(1, List.of(1, 2), List.of(1, 2), 2, 0, 0));
        assertThat(orders().leader()).isEqualTo(2);
    }

    @Test
    void aRestartingNodeThatAppliesOldMetadataChangesNoFencing() {
        startNodes(2);
        emit(
                new Event.BrokerRegistered(1, now, 2, 7, "localhost", 1, ""),
                new Event.BrokerFencingChanged(1, now, 2, 7, true, false),
                new Event.MetadataApplied(1, now, 50, 3, "Fence", "", Reason.NONE));
        emit(
                new Event.NodeStarted(2, now, true, true, 1, 1, ""),
                new Event.MetadataApplied(2, now, 4, 1, "Unfence", "", Reason.NONE),
                new Event.BrokerFencingChanged(2, now, 2, 7, false, false));
        assertThat(Objects.requireNonNull(projector.snapshot().node(2)).fenced()).isTrue();
        emit(
                new Event.MetadataApplied(2, now, 50, 3, "Fence", "", Reason.NONE),
                new Event.BrokerFencingChanged(2, now, 2, 7, false, false));
        assertThat(Objects.requireNonNull(projector.snapshot().node(2)).fenced()).isFalse();
    }

    @Test
    void truncationLeavesAGhostAndForgetsTheEpochsCutOff() {
        startNodes(2);
        createOrders();
        emit(appended(2, 0, 9, 0), appended(2, 10, 14, 3));
        emit(new Event.LogTruncated(2, now + 5, "orders", 0, 10, 15));
        ReplicaView log = ordersOn(2);
        assertThat(log.epochs()).containsExactly(new EpochStart(0, 0));
        assertThat(log.logEndOffset()).isEqualTo(10);
        assertThat(log.ghosts())
                .containsExactly(
                        new Snapshot.Ghost(
                                new Range(10, 15), now, List.of(), List.of(new EpochStart(3, 10))));
    }

    @Test
    void compactionAppliesToALogAndNotToItsTruncatedPart() {
        startNodes(2);
        createOrders();
        emit(appended(2, 0, 9, 0));
        emit(new Event.LogCompacted(2, now, "orders", 0, 0, 8, 2, 1, 500, 90, 0));
        assertThat(ordersOn(2).compactedTo()).isEqualTo(8);
        emit(new Event.LogTruncated(2, now, "orders", 0, 6, 10));
        assertThat(ordersOn(2).compactedTo()).isEqualTo(6);
    }

    @Test
    void lostRecordsShowOnTheLogThatHoldsThemNotOnTheLeaderWhoseOffsetsHoldOthers() {
        startNodes(3);
        createOrders();
        emit(appended(1, 0, 14, 0), appended(2, 0, 9, 0));
        emit(new Event.NodeEnded(1, now, Event.Ending.KILLED, ""));
        emit(changed(2, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1), appended(2, 10, 12, 1));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        assertThat(ordersOn(1).lost()).containsExactly(new Range(10, 15));
        assertThat(ordersOn(2).lost()).isEmpty();

        emit(new Event.LogTruncated(1, now, "orders", 0, 10, 15));
        assertThat(ordersOn(1).lost()).isEmpty();
        assertThat(ordersOn(1).ghosts().getFirst().lost()).containsExactly(new Range(10, 15));
        assertThat(projector.snapshot().counters().recordsLost()).isEqualTo(5);
    }

    @Test
    void recordsThatHadTheOffsetsOfLostOnesBeforeAreNotLost() {
        startNodes(3);
        createOrders();
        emit(appended(1, 0, 14, 0), appended(2, 0, 9, 0), appended(3, 0, 9, 0));
        emit(changed(2, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1), appended(2, 10, 12, 1));
        emit(changed(3, List.of(1, 2, 3), List.of(3), 3, 2, 2));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 12));
        assertThat(ordersOn(2).lost()).containsExactly(new Range(10, 13));
        assertThat(ordersOn(1).lost()).isEmpty();

        emit(new Event.LogTruncated(1, now, "orders", 0, 10, 15));
        assertThat(ordersOn(1).ghosts().getFirst().lost()).isEmpty();
    }

    @Test
    void recordsThatTakeTheOffsetsOfLostOnesLaterAreNotLost() {
        startNodes(3);
        createOrders();
        emit(appended(1, 0, 14, 0), appended(2, 0, 9, 0), appended(3, 0, 9, 0));
        emit(changed(2, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        emit(appended(2, 10, 12, 1), changed(3, List.of(1, 2, 3), List.of(3), 3, 2, 2));
        assertThat(ordersOn(2).lost()).isEmpty();

        emit(new Event.LogTruncated(2, now, "orders", 0, 10, 13));
        assertThat(ordersOn(2).ghosts().getFirst().lost()).isEmpty();
        assertThat(ordersOn(1).lost()).containsExactly(new Range(10, 15));
    }

    @Test
    void logThatLostItsTailInAPowerLossHasNoMarksOnWhatItCopiesThen() {
        startNodes(3);
        createOrders();
        emit(appended(1, 0, 14, 0), appended(2, 0, 9, 0));
        emit(changed(2, List.of(1, 2, 3), List.of(2, 3), 2, 1, 1), appended(2, 10, 12, 1));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        List<EpochStart> epochs = List.of(new EpochStart(0, 0));
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 10, 10, epochs, List.of()));
        emit(appended(1, 10, 12, 1));
        assertThat(ordersOn(1).lost()).isEmpty();
    }

    @Test
    void anOutsideClientIsWhatItsRequestsSayAndNodesAreNoClients() {
        startNodes(2);
        createOrders();
        emit(
                new Event.ClientConnected(1, now, 7, Event.OUTSIDE, "kcat", "librdkafka", "x"),
                request(1, 7, Event.OUTSIDE, "kcat", "Metadata", ""),
                request(2, 8, 1, "broker-1", "Fetch", "orders-0"));
        ClientView kcat = Objects.requireNonNull(projector.snapshot().client("kcat"));
        assertThat(projector.snapshot().clients()).containsExactly(kcat);
        assertThat(kcat.produces() || kcat.consumes() || kcat.administers()).isFalse();

        emit(request(1, 7, Event.OUTSIDE, "kcat", "Produce", "orders-0 ×5"));
        kcat = Objects.requireNonNull(projector.snapshot().client("kcat"));
        assertThat(kcat.produces()).isTrue();
        assertThat(kcat.links().getFirst().produced())
                .containsExactly(new TopicPartition("orders", 0));

        emit(new Event.ClientDisconnected(1, now + 10, 7));
        assertThat(Objects.requireNonNull(projector.snapshot().client("kcat")).isHere()).isFalse();
        emit(new Event.FaultInjected(Event.OUTSIDE, now + 60_000, "heal"));
        assertThat(projector.snapshot().clients()).isEmpty();
    }

    @Test
    void whoHangsUpWhileTimeStandsStillIsGoneAndWhatItSentDoesNotBringItBack() {
        startNodes(1);
        emit(
                new Event.ClientConnected(1, now, 7, Event.OUTSIDE, "kcat", "librdkafka", "x"),
                new Event.TimeChanged(Event.OUTSIDE, now, true, 1),
                new Event.ClientHungUp(1, now, 7, "kcat", true));
        ClientView kcat = Objects.requireNonNull(projector.snapshot().client("kcat"));
        assertThat(kcat.gone().toString()).isEqualTo("gave up in the pause");

        emit(
                new Event.TimeChanged(Event.OUTSIDE, now, false, 1),
                request(1, 7, Event.OUTSIDE, "kcat", "Produce", "orders-0 ×5"),
                new Event.ClientDisconnected(1, now, 7));
        assertThat(Objects.requireNonNull(projector.snapshot().client("kcat")).isHere()).isFalse();

        emit(new Event.ClientConnected(1, now, 8, Event.OUTSIDE, "kcat", "librdkafka", "x"));
        assertThat(Objects.requireNonNull(projector.snapshot().client("kcat")).isHere()).isTrue();
    }

    @Test
    void whoIsStoppedWhileTimeStandsStillDidNotGiveUp() {
        startNodes(1);
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        now,
                        "checkout",
                        Event.ClientKind.PRODUCER,
                        "orders",
                        "",
                        Map.of()),
                new Event.TimeChanged(Event.OUTSIDE, now, true, 1),
                new Event.ClientHungUp(1, now, 7, "checkout", true),
                new Event.ClientStopped(Event.OUTSIDE, now, "checkout", Reason.NONE));
        assertThat(projector.snapshot().activity())
                .noneMatch(told -> told.text().contains("gave up"));
        assertThat(
                        Objects.requireNonNull(projector.snapshot().client("checkout"))
                                .gone()
                                .toString())
                .isEmpty();
    }

    @Test
    void whoHungUpInAPauseThatIsOverByNowDidNotGiveUp() {
        startNodes(1);
        emit(
                new Event.ClientConnected(1, now, 7, Event.OUTSIDE, "kcat", "librdkafka", "x"),
                new Event.ClientHungUp(1, now, 7, "kcat", false));
        assertThat(text()).noneMatch(told -> told.contains("gave up"));
    }

    @Test
    void theAppsOwnClientsAreNotPartOfThePicture() {
        startNodes(1);
        emit(
                request(
                        1,
                        7,
                        Event.OUTSIDE,
                        SnapshotLimits.HIDDEN_CLIENT_PREFIX + "admin",
                        "Metadata",
                        ""));
        assertThat(projector.snapshot().clients()).isEmpty();
        assertThat(projector.snapshot().messages()).isEmpty();
    }

    @Test
    void aRequestWaitsUntilItsAnswerOrTheEndOfItsNode() {
        startNodes(2);
        createOrders();
        emit(
                request(1, 7, Event.OUTSIDE, "a", "Produce", "orders-0 ×5"),
                request(2, 7, Event.OUTSIDE, "b", "Produce", "orders-0 ×5"));
        emit(
                new Event.ResponseSent(
                        1,
                        now + 3,
                        7,
                        Event.OUTSIDE,
                        "a",
                        "Produce",
                        1,
                        50,
                        0,
                        "NOT_ENOUGH_REPLICAS"),
                new Event.NodeEnded(2, now + 4, Event.Ending.KILLED, ""));
        assertThat(projector.snapshot().messages())
                .extracting(Snapshot.Message::outcome)
                .containsExactly(RequestOutcome.ANSWERED, RequestOutcome.CUT);
        assertThat(projector.snapshot().messages()).allMatch(Snapshot.Message::isError);
    }

    @Test
    void snapshotIsMarkedAsSampledWhenRequestsOverflowTheBuffer() {
        startNodes(1);
        for (int i = 0; i < SnapshotLimits.MESSAGES_MAX; i++) {
            emit(request(1, i, Event.OUTSIDE, "a", "Fetch", ""));
        }
        assertThat(projector.snapshot().sampled()).isFalse();
        emit(request(1, 0, Event.OUTSIDE, "a", "Fetch", ""));
        assertThat(projector.snapshot().sampled()).isTrue();
        assertThat(projector.snapshot().messages()).hasSize(SnapshotLimits.MESSAGES_MAX);
        emit(new Event.FaultInjected(Event.OUTSIDE, now + 2_000, "heal"));
        assertThat(projector.snapshot().sampled()).isFalse();
    }

    private Event.ResponseSent response(long connection, String api, int recordBytes) {
        return new Event.ResponseSent(
                1, now, connection, Event.OUTSIDE, "a", api, 1, 50, recordBytes, "NONE");
    }

    @Test
    void heartbeatsAndEmptyFetchesBecomeARunAndPushNothingOut() {
        startNodes(1);
        emit(request(1, 1, Event.OUTSIDE, "a", "Produce", ""), response(1, "Produce", 0));
        emit(request(1, 2, Event.OUTSIDE, "a", "Fetch", ""), response(2, "Fetch", 80));
        for (int i = 0; i < 2 * SnapshotLimits.MESSAGES_MAX; i++) {
            now += 2;
            emit(request(1, 3, Event.OUTSIDE, "a", "Fetch", ""), response(3, "Fetch", 0));
        }
        now += SnapshotLimits.BEAT_FRESH_MS;
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "heal"));
        assertThat(projector.snapshot().messages())
                .extracting(Snapshot.Message::api, Snapshot.Message::recordBytes)
                .containsExactly(tuple("Produce", 0), tuple("Fetch", 80));
        List<Timeline.Beats> runs = projector.snapshot().timeline().beats();
        assertThat(runs).extracting(Timeline.Beats::api).containsOnly("Fetch");
        assertThat(runs.stream().mapToInt(Timeline.Beats::count).sum())
                .isEqualTo(2 * SnapshotLimits.MESSAGES_MAX);
        assertThat(runs).allMatch(run -> run.toMs() - run.fromMs() <= SnapshotLimits.BEAT_RUN_MS);
    }

    @Test
    void aRequestLeadsToThePartitionItIsAbout() {
        startNodes(1);
        createOrders();
        emit(request(1, 1, Event.OUTSIDE, "a", "Produce", "orders-0 ×1"));
        emit(request(1, 2, Event.OUTSIDE, "a", "Metadata", ""));
        Snapshot now = projector.snapshot();
        long produce = now.messages().getFirst().seq();
        assertThat(now.partitionOf(new Subject.OfMessage(produce))).isEqualTo(orders());
        assertThat(now.partitionOf(new Subject.OfMessage(produce + 1))).isNull();
        assertThat(now.partitionOf(new Subject.OfMessage(99))).isNull();
    }

    @Test
    void requestsAreCountedByNodeAndTime() {
        startNodes(1);
        now += SnapshotLimits.FLOW_MS - now % SnapshotLimits.FLOW_MS;
        long start = now;
        emit(
                request(1, 1, Event.OUTSIDE, "a", "Produce", ""),
                request(1, 2, 2, "vitrine-node-2", "Fetch", ""),
                request(1, 3, Event.OUTSIDE, "a", "Produce", ""),
                new Event.ClientDisconnected(1, now, 3));
        now += SnapshotLimits.FLOW_MS;
        emit(request(1, 1, Event.OUTSIDE, "a", "Produce", ""));
        assertThat(projector.snapshot().timeline().flow())
                .containsExactly(new Timeline.Flow(start, 1, 2, 1, 1));
    }

    @Test
    void theLifeOfANodeIsRemembered() {
        startNodes(1);
        emit(
                new Event.NodePaused(1, now + 1, true),
                new Event.NodePaused(1, now + 2, false),
                new Event.NodeEnded(1, now + 3, Event.Ending.KILLED, ""));
        assertThat(projector.snapshot().timeline().lives())
                .extracting(Timeline.LifeChange::state)
                .containsExactly(
                        NodeState.RUNNING, NodeState.PAUSED, NodeState.RUNNING, NodeState.KILLED);
    }

    @Test
    void lagIsTheLeadersHighWatermarkLessTheCommitAndUnknownWithoutOne() {
        startNodes(2);
        createOrders();
        emit(
                new Event.HighWatermarkMoved(1, now, "orders", 0, 40),
                new Event.HighWatermarkMoved(2, now, "orders", 0, 60));
        Event.GroupMember member =
                new Event.GroupMember("m-1", "billing-1", "h", Map.of("orders", List.of(0)));
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "Stable",
                        3,
                        "range",
                        "m-1",
                        List.of(member)));
        Snapshot.GroupView group = Objects.requireNonNull(projector.snapshot().group("billing"));
        assertThat(group.lags().getFirst().lag()).isEqualTo(Lag.UNKNOWN);

        emit(new Event.OffsetCommitted(1, now, "billing", "orders", 0, 25, now, false));
        group = Objects.requireNonNull(projector.snapshot().group("billing"));
        assertThat(group.lags())
                .containsExactly(new Lag(new TopicPartition("orders", 0), 25, 40, 15, "m-1"));
        assertThat(group.totalLag()).isEqualTo(15);
    }

    @Test
    void expiredOffsetLeavesTheGroupAndTheStorySaysWhy() {
        startNodes(1);
        createOrders();
        emit(
                new Event.HighWatermarkMoved(1, now, "orders", 0, 40),
                new Event.OffsetCommitted(1, now, "billing", "orders", 0, 25, now, false));
        assertThat(lagsOfBilling()).extracting(Lag::lag).containsExactly(15L);

        emit(
                new Event.OffsetsForgotten(
                        1, now, "billing", "orders", List.of(0), new Reason.OffsetsExpired()));
        assertThat(lagsOfBilling()).extracting(Lag::lag).doesNotContain(15L);
        assertThat(projector.snapshot().activity().getLast().text())
                .isEqualTo(
                        "group billing forgets an offset of orders: not used for as long as offsets"
                                + " are kept");
    }

    @Test
    void offsetsOfADeletedTopicAreNoneOfTheNextOneOfItsName() {
        startNodes(1);
        createOrders();
        emit(
                new Event.OffsetCommitted(1, now, "billing", "orders", 0, 25, now, false),
                new Event.TopicDeleted(1, now, "orders", "id-1"),
                new Event.TopicCreated(1, now, "orders", "id-2", Map.of()),
                changed(1, List.of(1), List.of(1), 1, 0, 0));
        assertThat(lagsOfBilling()).isEmpty();
    }

    private List<Lag> lagsOfBilling() {
        return Objects.requireNonNull(projector.snapshot().group("billing")).lags();
    }

    @Test
    void settingIsShownOnceThoughEveryNodeReportsIt() {
        startNodes(2);
        createOrders();
        int before = projector.snapshot().activity().size();
        emit(
                new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "2"),
                new Event.ConfigChanged(2, now, "topic orders", "min.insync.replicas", "2"));
        assertThat(projector.snapshot().activity()).hasSize(before + 1);
        assertThat(Objects.requireNonNull(projector.snapshot().topic("orders")).configs())
                .containsEntry("min.insync.replicas", "2");
        Event back = new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", null);
        assertThat(told(back))
                .isEqualTo("PLAIN orders: min.insync.replicas is back to its default");
        assertThat(told(back)).isEmpty();
    }

    @Test
    void settingsOfATopicAreInOrderOfTheirNames() {
        startNodes(1);
        createOrders();
        List<String> names =
                List.of("cleanup.policy", "flush.ms", "index.interval.bytes", "retention.ms");
        for (String name : names.reversed()) {
            emit(new Event.ConfigChanged(1, now, "topic orders", name, "1"));
        }
        TopicView orders = Objects.requireNonNull(projector.snapshot().topic("orders"));
        assertThat(List.copyOf(orders.configs().keySet())).isSorted().containsAll(names);
    }

    @Test
    void eligibleLeaderReplicasAreReportedAndInTheSnapshot() {
        startNodes(3);
        createOrders();
        emit(
                new Event.PartitionChanged(
                        1,
                        now,
                        "orders",
                        0,
                        List.of(1, 2, 3),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(2, 3),
                        List.of(3),
                        -1,
                        1,
                        1));

        assertThat(orders().isr()).isEmpty();
        assertThat(orders().elr()).containsExactly(2, 3);
        assertThat(text())
                .endsWith(
                        "orders-0 has no leader, epoch 1",
                        "orders-0 in sync: nobody",
                        "orders-0 eligible leader replicas: 2, 3");
    }

    @Test
    void unregisteredBrokerIsReportedOnceForEachOfItsRegistrations() {
        startNodes(2);
        emit(
                new Event.BrokerRegistered(1, now, 2, 7, "localhost", 19092, ""),
                new Event.BrokerUnregistered(1, now, 2),
                new Event.BrokerUnregistered(2, now, 2),
                new Event.BrokerRegistered(1, now, 2, 12, "localhost", 19092, ""),
                new Event.BrokerUnregistered(1, now, 2));

        assertThat(text()).filteredOn("broker 2 is no longer registered"::equals).hasSize(2);
        assertThat(Objects.requireNonNull(projector.snapshot().node(2)).fenced()).isTrue();
    }

    @Test
    void featureIsReportedWhenItsLevelChanges() {
        startNodes(2);
        emit(new Event.FeatureLevelChanged(1, now, "group.version", 1));
        int before = projector.snapshot().activity().size();
        emit(
                new Event.FeatureLevelChanged(2, now, "group.version", 1),
                new Event.FeatureLevelChanged(1, now, "group.version", 0),
                new Event.FeatureLevelChanged(2, now, "group.version", 0));

        assertThat(text().subList(before, text().size())).containsExactly("group.version is off");
    }

    /// The lines that an event adds to the story, each with its severity.
    private String told(Event event) {
        int before = projector.snapshot().activity().size();
        emit(event);
        return String.join(
                "; ",
                projector.snapshot().activity().stream()
                        .skip(before)
                        .map(line -> line.severity() + " " + line.text())
                        .toList());
    }

    @Test
    void activityListsTheChangesOfANode() {
        startNodes(2);
        assertThat(told(new Event.NodePaused(2, now, true)))
                .isEqualTo("WARNING broker 2 is paused: it looks alive and answers nothing");
        assertThat(told(new Event.NodePaused(2, now, false))).isEqualTo("GOOD broker 2 goes on");
        assertThat(told(new Event.NodeStopping(2, now)))
                .isEqualTo("WARNING broker 2 hands over and stops");
        assertThat(Objects.requireNonNull(projector.snapshot().node(2)).state())
                .isEqualTo(NodeState.STOPPING);
        assertThat(told(new Event.NodeEnded(2, now, Event.Ending.STOPPED, "")))
                .isEqualTo("WARNING broker 2 stopped");
        assertThat(told(new Event.NodeStarted(2, now, true, true, 1, 2, "")))
                .isEqualTo("GOOD broker 2 is back");
        assertThat(told(new Event.NodeEnded(2, now, Event.Ending.KILLED, "")))
                .isEqualTo("BAD broker 2 was killed");
    }

    @Test
    void controllerIsTheOneOfTheNewestTermUntilItGivesUp() {
        startNodes(2);
        assertThat(told(role(1, Event.QuorumRole.CANDIDATE)))
                .isEqualTo("PLAIN broker 1 is a candidate for controller in epoch 4");
        emit(role(1, Event.QuorumRole.LEADER));
        assertThat(told(new Event.ControllerActivated(1, now, 4)))
                .isEqualTo("GOOD broker 1 is the controller, epoch 4");
        assertThat(told(new Event.ControllerActivated(2, now, 3))).isEmpty();
        emit(role(2, Event.QuorumRole.FOLLOWER), role(1, Event.QuorumRole.LEADER));
        assertThat(projector.snapshot().controller()).isEqualTo(new Snapshot.Controller(1, 4));

        emit(role(1, Event.QuorumRole.RESIGNED));
        assertThat(projector.snapshot().controller()).isEqualTo(new Snapshot.Controller(-1, 4));
    }

    private Event role(int node, Event.QuorumRole role) {
        return new Event.QuorumRoleTaken(node, now, 4, role, -1, Reason.NONE);
    }

    @Test
    void activityListsTheChangesOfALog() {
        startNodes(2);
        createOrders();
        emit(appended(1, 0, 19, 0), appended(2, 0, 19, 0));
        assertThat(told(new Event.LogTruncated(2, now, "orders", 0, 19, 20)))
                .isEqualTo("WARNING broker 2 truncates orders-0 to 19: 1 record gone");
        assertThat(told(new Event.LogTruncated(2, now, "orders", 0, 17, 19)))
                .isEqualTo("WARNING broker 2 truncates orders-0 to 17: 2 records gone");
        assertThat(told(new Event.LogTruncated(2, now, "orders", 0, 17, 17))).isEmpty();
        assertThat(
                        told(
                                new Event.SegmentDeleted(
                                        1,
                                        now,
                                        "orders",
                                        0,
                                        0,
                                        9,
                                        900,
                                        new Reason.RecordsTooOld(5_000))))
                .isEqualTo(
                        "PLAIN broker 1 deletes offsets 0 to 9 of orders-0: its newest record is"
                                + " older than retention.ms = 5000");
        assertThat(told(new Event.DuplicateBatchReceived(1, now, "orders", 0, 12, 14)))
                .isEqualTo(
                        "PLAIN broker 1 ignores a duplicate batch in orders-0: offsets 12 to 14 are"
                                + " already stored");
        assertThat(orders().suppressedBatches()).isEqualTo(1);

        emit(new Event.ReplicaDeleted(2, now, "orders", 0));
        assertThat(orders().log(2)).isNull();
    }

    @Test
    void figuresOfALogAreThoseOfItsLastChange() {
        startNodes(2);
        createOrders();
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 3, 5, 10, List.of()));
        assertThat(ordersOn(1).logStartOffset()).isEqualTo(3);
        assertThat(ordersOn(1).highWatermark()).isEqualTo(5);
        emit(new Event.LogStartMoved(1, now, "orders", 0, 4));
        assertThat(ordersOn(1).logStartOffset()).isEqualTo(4);

        emit(appended(1, 10, 19, 0), appended(2, 10, 19, 0));
        assertThat(orders().recordsPerSecond()).as("of the leader").isEqualTo(10);
        assertThat(projector.snapshot().counters().recordsPerSecond()).isEqualTo(10);
        assertThat(projector.snapshot().counters().recordsAppended()).isEqualTo(10);

        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 2"));
        assertThat(orders().log(2)).isNull();
        assertThat(ordersOn(1).logEndOffset()).isEqualTo(20);
    }

    @Test
    void topicShowsThatAClientFromOutsideProducesToIt() {
        startNodes(1);
        createOrders();
        emit(request(1, 7, Event.OUTSIDE, "kcat", "Fetch", "orders-0"));
        assertThat(projector.snapshot().topics().getFirst().isFedFromOutside()).isFalse();
        emit(request(1, 7, Event.OUTSIDE, "kcat", "Produce", "orders-0 ×5"));
        assertThat(projector.snapshot().topics().getFirst().isFedFromOutside()).isTrue();
    }

    @Test
    void activityListsTheChangesOfATopic() {
        startNodes(1);
        assertThat(told(new Event.TopicCreated(1, now, "__consumer_offsets", "id-0", Map.of())))
                .isEmpty();
        assertThat(told(new Event.TopicCreated(1, now, "orders", "id-1", Map.of())))
                .isEqualTo("GOOD topic orders is created");
        emit(changed(1, List.of(1), List.of(1), 1, 0, 0));
        assertThat(told(new Event.RecordsLost(Event.OUTSIDE, now, "kitchen", "orders", 0, 5, 6)))
                .isEqualTo("BAD orders-0: 2 records of kitchen acknowledged and LOST, from 5");
        assertThat(told(new Event.TopicDeleted(1, now, "orders", "id-1")))
                .isEqualTo("WARNING topic orders is deleted");
    }

    @Test
    void activityShowsWhereAPartitionMoves() {
        startNodes(3);
        createOrders();
        assertThat(told(moving(List.of(1, 2, 3, 4), List.of(4), List.of(1), 1)))
                .isEqualTo("PLAIN orders-0 moves: adding 4, removing 1");
        assertThat(told(moving(List.of(2, 3, 4), List.of(), List.of(), 2)))
                .isEqualTo("PLAIN orders-0 has replicas on brokers 2, 3, 4");
    }

    private Event moving(
            List<Integer> replicas, List<Integer> adding, List<Integer> removing, int epoch) {
        List<Integer> all = List.of(1, 2, 3);
        return new Event.PartitionChanged(
                1, now, "orders", 0, replicas, adding, removing, all, List.of(), List.of(), 1, 0,
                epoch);
    }

    @Test
    void activityListsTheChangesOfAGroup() {
        startNodes(1);
        Map<String, List<Integer>> first = Map.of("orders", List.of(0));
        Event.GroupMember member = new Event.GroupMember("m-1", "kitchen", "h", first);
        assertThat(told(new Event.GroupMemberJoined(1, now, "billing", "m-1", "kitchen", "")))
                .isEqualTo("GOOD group billing: kitchen joined");
        assertThat(told(new Event.GroupEpochBumped(1, now, "billing", 3)))
                .isEqualTo("WARNING group billing: epoch 3");
        assertThat(told(settled("Assigning", member)))
                .isEqualTo("WARNING group billing: Assigning, generation 3, 1 member");
        assertThat(told(settled("Stable")))
                .isEqualTo("GOOD group billing: Stable, generation 3, 0 members");
        assertThat(told(settled("Stable", member))).as("the members alone changed").isEmpty();
        assertThat(told(reconciled("UNREVOKED_PARTITIONS", Map.of(), first)))
                .isEqualTo("WARNING group billing: kitchen must give up orders-0");
        assertThat(told(reconciled("UNRELEASED_PARTITIONS", Map.of(), Map.of())))
                .isEqualTo(
                        "WARNING group billing: kitchen has nothing in epoch 3 and waits for more");
        assertThat(told(reconciled("STABLE", first, Map.of())))
                .isEqualTo("GOOD group billing: kitchen has orders-0 in epoch 3");
        assertThat(
                        told(
                                new Event.GroupMemberLeft(
                                        1,
                                        now,
                                        "billing",
                                        "m-1",
                                        new Reason.MemberSessionTimedOut(
                                                "session.timeout.ms", 4_500))))
                .isEqualTo(
                        "WARNING group billing: kitchen left: no heartbeat for session.timeout.ms ="
                                + " 4500");
        assertThat(told(new Event.GroupDeleted(1, now, "billing", new Reason.DeletionRequested())))
                .isEqualTo("WARNING group billing is gone: deleted by request");
        assertThat(projector.snapshot().groups()).isEmpty();
    }

    private Event settled(String state, Event.GroupMember... members) {
        return new Event.GroupChanged(
                1, now, "billing", "consumer", state, 3, "uniform", "", List.of(members));
    }

    private Event reconciled(
            String state, Map<String, List<Integer>> has, Map<String, List<Integer>> givesUp) {
        return new Event.MemberReconciled(1, now, "billing", "m-1", 3, state, has, givesUp);
    }

    @Test
    void quorumShowsWhoLeadsAndHowFarEachLogIs() {
        startNodes(2);
        emit(
                new Event.NodeStarted(3, now, true, false, 19_093, 0, ""),
                role(1, Event.QuorumRole.LEADER),
                new Event.MetadataLogMoved(1, now, 12, 10),
                new Event.MetadataFollowerAdvanced(1, now, 4, 2, true, 11),
                new Event.MetadataFollowerAdvanced(2, now, 3, 1, true, 5),
                new Event.BrokerRegistered(1, now, 3, 7, "localhost", 19_093, ""),
                new Event.MetadataApplied(1, now, 9, 4, "RegisterBroker", "broker 3", Reason.NONE));
        assertThat(quorum().leader()).isEqualTo(1);
        assertThat(quorum().records())
                .extracting(QuorumStatus.Record::offset, QuorumStatus.Record::about)
                .containsExactly(tuple(9L, new Subject.OfNode(3)));
        assertThat(quorumMembers())
                .containsExactly(
                        "1 LEADER 12 10 9 -1",
                        "2 UNATTACHED -1 -1 -1 11",
                        "3 OBSERVER -1 -1 -1 -1");

        emit(new Event.NodeEnded(1, now, Event.Ending.KILLED, ""));
        assertThat(quorum().leader()).isEqualTo(-1);
        assertThat(Majority.of(projector.snapshot()).running()).isEqualTo(1);
        emit(role(2, Event.QuorumRole.LEADER));
        assertThat(quorumMembers())
                .containsExactly(
                        "1 UNATTACHED 12 10 9 -1",
                        "2 LEADER -1 -1 -1 -1",
                        "3 OBSERVER -1 -1 -1 -1");
    }

    private QuorumStatus quorum() {
        return projector.snapshot().diagnostics().quorum();
    }

    /// `node role logEndOffset highWatermark appliedOffset leaderKnows`
    private List<String> quorumMembers() {
        return quorum().members().stream()
                .map(m ->
                        String.format(
                                "%d %s %d %d %d %d",
                                m.node(),
                                m.role(),
                                m.logEndOffset(),
                                m.highWatermark(),
                                m.appliedOffset(),
                                m.leaderKnows()))
                .toList();
    }

    @Test
    void swallowedFrameIsNamedByItsClient() {
        startNodes(1);
        emit(
                new Event.ClientConnected(1, now, 7, Event.OUTSIDE, "kcat", "librdkafka", "x"),
                new Event.FrameParked(1, now, 17, 7, Event.OUTSIDE, 1, false, 0, 5, false, 99, -1));
        assertThat(projector.snapshot().traffic().waiting()).hasSize(1);
        assertThat(told(new Event.FrameMovedOn(1, now, 17, Event.Way.SWALLOWED, "by hand")))
                .isEqualTo(
                        "WARNING the user dropped PRODUCE #17 of kcat to broker 1,"
                                + " and its connection with it");
        assertThat(projector.snapshot().traffic().waiting()).isEmpty();
        assertThat(projector.snapshot().traffic().swallowed()).hasSize(1);
    }

    @Test
    void framesThatWaitAtANodeAreGoneWhenItEnds() {
        startNodes(2);
        emit(
                new Event.FrameParked(1, now, 17, 7, 2, 1, false, 1, 5, false, 99, -1),
                new Event.FrameParked(2, now, 18, 8, 1, 2, false, 1, 6, false, 99, -1));
        assertThat(projector.snapshot().traffic().waiting()).hasSize(2);
        emit(new Event.NodeEnded(2, now, Event.Ending.KILLED, ""));
        assertThat(projector.snapshot().traffic().waiting())
                .extracting(FrameTraffic.Held::frame)
                .containsExactly(17L);
    }

    @Test
    void figuresOfAClientComeFromItsReportsAndItsResponses() {
        startNodes(1);
        createOrders();
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE, now, "a", Event.ClientKind.PRODUCER, "orders", "", Map.of()),
                new Event.ProducerProgressed(Event.OUTSIDE, now, "a", 9, 6, 2, 1),
                request(1, 7, Event.OUTSIDE, "a", "Produce", "orders-0 ×5"),
                new Event.ResponseSent(
                        1, now, 7, Event.OUTSIDE, "a", "Produce", 1, 50, 0, "NOT_ENOUGH_REPLICAS"),
                request(1, 7, Event.OUTSIDE, "a", "Produce", "orders-0 ×5"),
                response(7, "Produce", 0));
        ClientView client = Objects.requireNonNull(projector.snapshot().client("a"));
        assertThat(client.produced()).isEqualTo(new Snapshot.Produced(9, 6, 2, 1, 0));
        assertThat(client.requests()).isEqualTo(Map.of("Produce", 2L));
        assertThat(client.errors()).isEqualTo(Map.of("NOT_ENOUGH_REPLICAS", 1L));
        assertThat(client.links().getFirst().requestsPerSecond()).isEqualTo(2);

        now += SnapshotLimits.LINK_FRESH_MS + 1;
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "heal"));
        client = Objects.requireNonNull(projector.snapshot().client("a"));
        assertThat(client.links().getFirst().produced()).isEmpty();
        assertThat(client.links().getFirst().requestsPerSecond()).isZero();
    }

    @Test
    void lagOfAGroupIsSampledAlsoWhileNothingHappens() {
        startNodes(1);
        createOrders();
        emit(
                new Event.HighWatermarkMoved(1, now, "orders", 0, 40),
                new Event.OffsetCommitted(1, now, "billing", "orders", 0, 25, now, false));
        now += 3 * SnapshotLimits.LAG_SAMPLE_MS;
        emit(new Event.HighWatermarkMoved(1, now, "orders", 0, 41));
        assertThat(Objects.requireNonNull(projector.snapshot().group("billing")).lagHistory())
                .containsExactly(16L, 16L, 16L);
    }

    @Test
    void internalTopicIsMissingUntilItIsCreated() {
        startNodes(1);
        String offsets = "__consumer_offsets";
        Event failed =
                new Event.TopicCreationFailed(
                        1,
                        now,
                        offsets,
                        new Reason.TopicRejected("INVALID_REPLICATION_FACTOR", "too few brokers"));
        assertThat(told(failed)).startsWith("BAD ");
        assertThat(told(failed)).as("it is no news").isEmpty();
        assertThat(projector.snapshot().missingTopics())
                .isEqualTo(Map.of(offsets, "too few brokers"));
        emit(new Event.TopicCreated(1, now, offsets, "id", Map.of()));
        assertThat(projector.snapshot().missingTopics()).isEmpty();
    }

    @Test
    void whatDidNotChangeIsShared() {
        startNodes(3);
        createOrders();
        Snapshot before = projector.snapshot();
        emit(request(1, 7, Event.OUTSIDE, "a", "Fetch", ""));
        Snapshot after = projector.snapshot();
        assertThat(after.topics()).isSameAs(before.topics());
        assertThat(after.nodes()).isSameAs(before.nodes());
        assertThat(after.activity()).isNotSameAs(before.activity());
    }

    @Test
    void theStoryIsBoundedAndKeepsItsNumbers() {
        for (int i = 0; i < SnapshotLimits.ACTIVITY_MAX + 10; i++) {
            emit(new Event.FaultInjected(Event.OUTSIDE, now, "cut 1 3"));
        }
        List<Snapshot.ActivityLine> activity = projector.snapshot().activity();
        assertThat(activity).hasSize(SnapshotLimits.ACTIVITY_MAX);
        assertThat(activity.getFirst().seq()).isEqualTo(10);
    }

    @Test
    void coordinatorThatIsCutOffAndReplacedIsNotHeard() {
        offsetsLedBy(1, 1);
        projector.apply(group(1, "Stable"));
        assertThat(projector.snapshot().group("billing").state()).isEqualTo(GroupState.STABLE);

        offsetsLedBy(2, 2);
        projector.apply(group(1, "Empty"));
        assertThat(projector.snapshot().group("billing").state()).isEqualTo(GroupState.STABLE);

        projector.apply(group(2, "Empty"));
        assertThat(projector.snapshot().group("billing").state()).isEqualTo(GroupState.EMPTY);
    }

    private void offsetsLedBy(int leader, int epoch) {
        if (epoch == 1) {
            projector.apply(
                    new Event.TopicCreated(1, now, "__consumer_offsets", "offsets", Map.of()));
        }
        projector.apply(
                new Event.PartitionChanged(
                        leader,
                        now,
                        "__consumer_offsets",
                        0,
                        List.of(1, 2),
                        List.of(leader),
                        leader,
                        epoch,
                        epoch));
    }

    private Event group(int coordinator, String state) {
        return new Event.GroupChanged(
                coordinator, now, "billing", "classic", state, 3, "range", "", List.of());
    }
}
