package dev.vitrine.picture.words;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.finding.ScriptedPrograms;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.RecordPlace;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// "Why does this wait?" Broker 1 leads orders-0, which needs three in-sync replicas. Broker 2 is
/// the active controller.
final class WaitsTest extends ScriptedPrograms {
    private static final Subject SHOP = new Subject.OfClient("shop");
    private static final Subject ANN = new Subject.OfClient("ann");
    private static final Subject BILLING = new Subject.OfGroup("billing");
    private static final String WAITS = "shop waits: 4 records not acknowledged";

    @BeforeEach
    void tenRecordsAreStored() {
        emit(new Event.QuorumRoleTaken(2, now, 1, Event.QuorumRole.LEADER, 2, Reason.NONE));
        emit(new Event.ControllerActivated(2, now, 1));
        for (int node : ALL) {
            emit(new Event.ReplicaOpened(node, now, "orders", 0, 0, 10, 10, List.of()));
        }
    }

    private List<String> ask(Subject selection) {
        return lines(selection).stream().map(Explanation.Line::text).toList();
    }

    private List<Explanation.Line> lines(Subject selection) {
        return Explanation.of(selection, projector.snapshot()).lines();
    }

    private void start(String name, Event.ClientKind kind, String group, String acks) {
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE, now, name, kind, "orders", group, Map.of("acks", acks)));
    }

    private void shop(String acks, long pending) {
        start("shop", Event.ClientKind.PRODUCER, "", acks);
        emit(
                new Event.ProducerProgressed(
                        Event.OUTSIDE, now, "shop", 10 + pending, 10, 0, pending));
    }

    private void fault(String words) {
        emit(new Event.FaultInjected(Event.OUTSIDE, now, words));
    }

    /// Ann reads orders-0, and Ben has no partition. Broker 3 is their coordinator.
    private void billing(String protocol, String state) {
        start("ann", Event.ClientKind.CONSUMER, "billing", "");
        start("ben", Event.ClientKind.CONSUMER, "billing", "");
        emit(new Event.TopicCreated(1, now, OffsetsTopic.NAME, "offsets", Map.of()));
        applied(Reason.NONE);
        partition(OffsetsTopic.NAME, 0, ALL, 3, 0, Reason.NONE);
        List<GroupMember> members =
                List.of(
                        new GroupMember("a", "ann", "/", Map.of("orders", List.of(0))),
                        new GroupMember("b", "ben", "/", Map.of()));
        emit(new Event.GroupChanged(3, now, "billing", protocol, state, 1, "range", "a", members));
    }

    private void commits(long offset) {
        emit(new Event.OffsetCommitted(3, now, "billing", "orders", 0, offset, now, false));
    }

    private void annFetches(OffsetUse.Kind how) {
        emit(
                new Event.RequestReceived(
                        3,
                        now,
                        8,
                        Event.OUTSIDE,
                        "ann",
                        "Heartbeat",
                        4,
                        1,
                        50,
                        "",
                        Map.of(),
                        "billing",
                        List.of()));
        emit(
                new Event.ResponseSent(
                        1,
                        now,
                        9,
                        Event.OUTSIDE,
                        "ann",
                        "Fetch",
                        2,
                        50,
                        0,
                        0,
                        "NONE",
                        false,
                        List.of(OffsetUse.at(how, "orders", 0, 5))));
    }

    private void joins(String client) {
        emit(
                new Event.RequestReceived(
                        3,
                        now,
                        7,
                        Event.OUTSIDE,
                        client,
                        "JoinGroup",
                        9,
                        1,
                        100,
                        "billing",
                        Map.of(),
                        "billing",
                        List.of()));
    }

    @Test
    void producerWaitsForADeadLeaderThatNoMajorityCanReplace() {
        shop("all", 4);
        kill(3);
        kill(1);
        assertThat(ask(SHOP))
                .containsExactly(
                        WAITS,
                        "because orders-0: the leader, broker 1, is not running",
                        "because broker 1 is killed",
                        "and because no controller can choose another leader",
                        "because a majority of the controllers is missing: 1 of 3 work, and 2 are"
                                + " needed",
                        "because broker 3 is killed");
    }

    @Test
    void partitionBlamesItsDeadLeaderAndNotTheLastChange() {
        kill(3);
        fence(3);
        partition(List.of(1, 2), 1, 0, new Reason.BrokerFenced(3));
        emit(new Event.NodeStarted(3, now, true, true, 9_093, 0, ""));
        kill(1);
        assertThat(ask(ORDERS_0))
                .containsExactly(
                        "No working broker leads orders-0, because broker 1 is down.",
                        "Nobody has taken over yet.",
                        "orders-0: the leader, broker 1, is not running",
                        "because broker 1 is killed",
                        "and because the controller has not chosen another leader yet");
    }

    @Test
    void partitionWithoutALeaderWaitsForItsLastInSyncReplica() {
        kill(1);
        partition(List.of(1), -1, 1, new Reason.BrokerFenced(1));
        assertThat(ask(ORDERS_0))
                .containsExactly(
                        "Nobody leads orders-0, because broker 1 is down.",
                        "Only broker 1 is sure to have all records.",
                        "orders-0: there is no leader",
                        "because broker 1 is killed",
                        "and because the other replicas may lack records, so they may not lead");

        emit(
                new Event.ConfigChanged(
                        1, now, "topic orders", "unclean.leader.election.enable", "true"));
        assertThat(ask(ORDERS_0))
                .endsWith("and because the unclean election waits for the controller's next check");
    }

    @Test
    void tooFewInSyncReplicasStopOnlyAcksAll() {
        kill(3);
        partition(List.of(1, 2), 1, 0, new Reason.BrokerFenced(3));
        shop("all", 4);
        assertThat(ask(SHOP))
                .containsExactly(
                        WAITS,
                        "because orders-0: too few replicas are in sync, 2 of the 3 needed",
                        "because broker 3 is killed");
        shop("1", 0);
        assertThat(ask(SHOP)).containsExactly("shop has written 10 records.");
    }

    @Test
    void followerThatDoesNotCopyIsExplainedUntilItsLinkIsReleased() {
        shop("all", 4);
        fault("hold FETCH 3->1");
        List<String> lines = ask(SHOP);
        assertThat(lines)
                .startsWith(WAITS, "because orders-0: broker 3 is in the ISR, but does not copy");
        assertThat(lines.get(2)).contains("FETCH from broker 3 to broker 1");
        fault("release");
        assertThat(ask(SHOP)).containsExactly("shop has 4 records on the way.");
    }

    @Test
    void throttledProducerWaitsForItsQuotaUntilThePauseIsOver() {
        QuotaEntity entity = new QuotaEntity(null, "shop", null);
        shop("all", 4);
        emit(new Event.QuotaChanged(1, now, entity, "producer_byte_rate", "100"));
        applied(Reason.NONE);
        emit(
                new Event.ClientThrottled(
                        1, now, 7, "shop", entity, "producer_byte_rate", 100, 2_000));

        assertThat(ask(SHOP))
                .containsExactly(
                        "A broker slows down shop, because shop is over its quota of 100 bytes a"
                                + " second.",
                        "The client pauses after a request, and gets no error.",
                        WAITS,
                        "because broker 1 makes shop pause for 2000 ms: it is over its quota",
                        "because the quota producer_byte_rate of client-id=shop is set to 100");
        now += 3_000;
        applied(Reason.NONE);
        assertThat(ask(SHOP))
                .startsWith(
                        "shop has 4 records on the way.", "Last change: broker 1 throttles shop");
    }

    /// In slow motion, the pause of an outside client takes less of the cluster's time.
    @Test
    void pauseIsOverWhenTheBrokerReadsTheNextRequest() {
        QuotaEntity entity = new QuotaEntity(null, "shop", null);
        shop("all", 4);
        emit(
                new Event.ClientThrottled(
                        1, now, 7, "shop", entity, "producer_byte_rate", 100, 2_000));
        now += 200;
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "shop",
                        "Metadata",
                        9,
                        1,
                        50,
                        "",
                        Map.of(),
                        "",
                        List.of()));

        assertThat(ask(SHOP)).startsWith("shop has 4 records on the way.");
    }

    @Test
    void throttledFollowerIsExplainedByTheLimit() {
        String limit = "leader.replication.throttled.rate";
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        emit(new Event.ConfigChanged(1, now, "broker 1", limit, "500"));
        applied(Reason.NONE);
        emit(new Event.ReplicationThrottled(1, now, "orders", 0, 3, limit, 500));

        assertThat(ask(ORDERS_0))
                .endsWith(
                        "orders-0: broker 3 catches up slowly: broker 1 throttles the replication",
                        "because " + limit + " of broker 1 is set to 500");
    }

    @Test
    void injectedErrorIsExplainedByItsFault() {
        shop("all", 4);
        fault("fail PRODUCE shop->any NOT_ENOUGH_REPLICAS");
        emit(
                new Event.ResponseSent(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "shop",
                        "Produce",
                        1,
                        50,
                        0,
                        0,
                        "NOT_ENOUGH_REPLICAS",
                        true));

        assertThat(ask(SHOP))
                .containsExactly(
                        WAITS,
                        "because broker 1 answers shop's Produce: NOT_ENOUGH_REPLICAS (injected)",
                        "because PRODUCE from shop gets the injected error NOT_ENOUGH_REPLICAS");
    }

    @Test
    void pausedLeaderAndCutLinkAreNamed() {
        shop("all", 4);
        emit(new Event.NodePaused(1, now, true));
        assertThat(ask(SHOP))
                .startsWith(
                        WAITS,
                        "because orders-0: the leader, broker 1, is paused",
                        "because broker 1 is paused");
        emit(new Event.NodePaused(1, now, false));
        fault("cut shop 1");
        assertThat(ask(SHOP))
                .hasSize(3)
                .startsWith(WAITS, "because orders-0: shop gets no answer from broker 1");
    }

    @Test
    void linkOfAnotherClientIsNoReason() {
        shop("all", 0);
        fault("cut kiosk 1");
        assertThat(ask(SHOP)).containsExactly("shop has written 10 records.");
    }

    @Test
    void groupWaitsForItsDeadCoordinator() {
        billing("classic", "Stable");
        kill(3);
        assertThat(ask(BILLING))
                .startsWith(
                        "The group billing cannot commit, because broker 3 is down.",
                        "Its coordinator cannot store offsets.",
                        "group billing waits",
                        "because the coordinator of group billing cannot store commits or finish a"
                                + " rebalance",
                        "because __consumer_offsets-0: the leader, broker 3, is not running",
                        "because broker 3 is killed");
    }

    @Test
    void rebalanceWaitsForTheMemberThatHasNotJoinedAgain() {
        billing("classic", "PreparingRebalance");
        joins("ben");
        assertThat(ask(BILLING))
                .contains("because the rebalance waits for ann to join again")
                .noneMatch(line -> line.contains("waits for ben"));
        emit(new Event.ClientStopped(Event.OUTSIDE, now, "ann", Reason.NONE));
        assertThat(ask(new Subject.OfClient("ben")))
                .containsSubsequence(
                        "ben waits",
                        "because the rebalance waits for ann to join again",
                        "because ann stops");
    }

    @Test
    void consumerWaitsWithoutAPartitionOrWithoutNewRecords() {
        billing("classic", "Stable");
        commits(4);
        assertThat(ask(ANN)).containsExactly("ann has processed 0 records.");
        commits(10);
        assertThat(ask(ANN))
                .containsExactly("ann waits", "because orders-0: there is nothing new to read");
        assertThat(ask(new Subject.OfClient("ben")))
                .containsExactly(
                        "ben waits",
                        "because group billing has no partition for ben: each partition has only"
                                + " one reader");
    }

    @Test
    void consumerWaitsForAnOpenTransaction() {
        billing("classic", "Stable");
        commits(5);
        emit(
                new Event.TransactionChanged(
                        2,
                        now,
                        "till",
                        7,
                        0,
                        TransactionState.ONGOING,
                        Map.of("orders", List.of(0)),
                        Reason.NONE));
        LogTransaction open = new LogTransaction(7, 5, LogTransaction.OPEN, false);
        emit(new Event.LogTransactionChanged(1, now, "orders", 0, open));
        annFetches(OffsetUse.Kind.FETCHED);
        assertThat(ask(ANN))
                .as("with read_uncommitted")
                .containsExactly("ann has processed 0 records.");

        annFetches(OffsetUse.Kind.FETCHED_COMMITTED);
        assertThat(ask(ANN))
                .containsExactly(
                        "ann waits",
                        "because orders-0: consumers with read_committed stop at offset 5",
                        "because the transaction of till is still open");
    }

    @Test
    void answerFollowsTheStateAndStaysWhileOneOfItsCausesIsSelected() {
        shop("all", 4);
        assertThat(ask(SHOP)).hasSize(1);
        kill(1);
        assertThat(ask(SHOP).getFirst()).isEqualTo(WAITS);
    }

    @Test
    void emptyGroupIsExplainedByItsLastMember() {
        group("Empty", 0);
        assertThat(ask(BILLING))
                .contains("because it has no members")
                .noneMatch(line -> line.startsWith("because group billing:"));
        group("Stable", 1, "ann");
        emit(new Event.GroupMemberLeft(1, now, "billing", "ann", new Reason.MemberRequested("")));
        group("PreparingRebalance", 1);
        group("Empty", 2);
        assertThat(ask(BILLING))
                .containsExactly(
                        "group billing waits",
                        "because it has no members",
                        "because ann leaves group billing",
                        "The group billing has no members.");
    }

    @Test
    void rebalanceIsExplainedByWhatStartedIt() {
        group("Stable", 1, "ann");
        group("PreparingRebalance", 1, "ann", "ben");
        group("CompletingRebalance", 2, "ann", "ben");
        assertThat(ask(BILLING))
                .containsExactly(
                        "The group billing is rebalancing: it shares out its partitions among its"
                                + " members.",
                        "group billing waits",
                        "because group billing is in a rebalance",
                        "because ben joins group billing",
                        "The group billing has the members ann and ben.");
    }

    @Test
    void aClickOpensTheRecordAtACommitThatStands() {

        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 10);
        commit(5);
        pass(12_000);
        assertThat(lines(ANN))
                .filteredOn(line -> line.text().equals("Show the record at offset 5"))
                .extracting(Explanation.Line::link)
                .containsExactly(
                        new Link.ToRecord(
                                new RecordPlace(new TopicPartition("orders", 0), 1, 5, -1)));
    }
}
