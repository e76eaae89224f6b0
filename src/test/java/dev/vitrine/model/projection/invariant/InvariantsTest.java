package dev.vitrine.model.projection.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Event.ReplicaRole;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// Each invariant is tripped by a cluster that breaks it, and by nothing else here.
final class InvariantsTest {
    private final Projector projector = new Projector();
    private long now = 1_000;

    @BeforeEach
    void threeBrokersWithALogOfTenRecords() {
        for (int node = 1; node <= 3; node++) {
            emit(new Event.NodeStarted(node, now, true, true, 9_090 + node, 0, ""));
            emit(new Event.TopicCreated(node, now, "orders", "id-1", Map.of()));
            emit(changed(node, List.of(1, 2, 3), 1, 4, 7));
            emit(
                    new Event.ReplicaOpened(
                            node, now, "orders", 0, 0, 0, 10, List.of(new EpochStart(4, 0))));
            emit(role(node, node == 1 ? ReplicaRole.LEADER : ReplicaRole.FOLLOWER, 4));
        }
        emit(high(1, 10));
        assertThat(violated()).isEmpty();
    }

    private void emit(Event event) {
        now++;
        projector.apply(event);
    }

    private Event.PartitionChanged changed(
            int node, List<Integer> isr, int leader, int epoch, int partitionEpoch) {
        return new Event.PartitionChanged(
                node, now, "orders", 0, List.of(1, 2, 3), isr, leader, epoch, partitionEpoch);
    }

    private Event.ReplicaRoleTaken role(int node, ReplicaRole role, int epoch) {
        return new Event.ReplicaRoleTaken(node, now, "orders", 0, role, epoch, 1);
    }

    private Event.HighWatermarkMoved high(int node, long to) {
        return new Event.HighWatermarkMoved(node, now, "orders", 0, to);
    }

    private Event.RecordsAppended appended(int node, long base, long last, int epoch) {
        return new Event.RecordsAppended(node, now, "orders", 0, base, last, epoch, 1, 100);
    }

    private List<InvariantResult> violated() {
        return projector.snapshot().diagnostics().checks().stream()
                .filter(c -> !c.holds())
                .toList();
    }

    private void assertOnlyViolated(String id, String... words) {
        assertThat(violated()).extracting(InvariantResult::id).containsExactly(id);
        InvariantResult result = violated().getFirst();
        assertThat(result.newest()).hasSize(1);
        assertThat(result.newest().getFirst().text()).contains(words);
        assertThat(result.sinceMs()).isEqualTo(result.newest().getFirst().atMs());
    }

    @Test
    void twoLeadersOfOneEpoch() {
        emit(role(2, ReplicaRole.LEADER, 4));
        assertOnlyViolated("one-leader", "orders-0 epoch 4", "broker 1 and broker 2");
    }

    @Test
    void anEpochThatGoesBack() {
        emit(changed(2, List.of(1, 2, 3), 2, 3, 6));
        assertOnlyViolated("epochs-grow", "leader epoch 4 → 3");
    }

    @Test
    void aHighWatermarkOfALeaderThatGoesBack() {
        emit(high(1, 9));
        assertOnlyViolated("high-watermark", "high watermark 9, before 10");
    }

    private Event.TransactionChanged payments(TransactionState state) {
        return new Event.TransactionChanged(
                2, now, "payments", 7, 0, state, Map.of("orders", List.of(0)), Reason.NONE);
    }

    private Event.LogTransactionChanged marker(boolean committed) {
        return new Event.LogTransactionChanged(
                1, now, "orders", 0, new Event.LogTransaction(7, 8, 10, committed));
    }

    @Test
    void aMarkerThatContradictsTheCoordinator() {
        emit(payments(TransactionState.PREPARE_COMMIT));
        emit(marker(false));
        assertOnlyViolated(
                "one-outcome",
                "orders-0 offset 10 aborts the transaction of payments",
                "its coordinator commits");
    }

    /// Kafka's `transactions` tool aborts a transaction that its coordinator does not know.
    @Test
    void aMarkerWithoutADecisionIsNotChecked() {
        emit(payments(TransactionState.PREPARE_COMMIT));
        emit(marker(true));
        emit(payments(TransactionState.COMPLETE_COMMIT));
        emit(marker(false));
        assertThat(violated()).isEmpty();
    }

    @Test
    void aHighWatermarkPastTheLogsEnd() {
        emit(high(2, 11));
        assertThat(violated()).extracting(InvariantResult::id).contains("high-watermark");
    }

    @Test
    void aCommittedRecordThatAnInSyncReplicaLacks() {
        emit(appended(1, 10, 11, 4));
        emit(appended(2, 10, 11, 4));
        emit(high(1, 12));
        assertOnlyViolated("committed-everywhere", "offset 11 is committed, and broker 3");
    }

    /// It has copied a log whose first records were compacted.
    @Test
    void aFollowerWithoutTheFirstRecordsIsRight() {
        emit(new Event.ReplicaOpened(2, now, "orders", 0, 0, 0, 10, List.of(new EpochStart(4, 8))));
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(high(2, 8));
        assertThat(violated()).isEmpty();
    }

    @Test
    void aFollowerWithOtherRecordsThanItsLeader() {
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(
                new Event.ReplicaOpened(
                        2,
                        now,
                        "orders",
                        0,
                        0,
                        0,
                        10,
                        List.of(new EpochStart(2, 0), new EpochStart(3, 5))));
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(high(2, 8));
        assertOnlyViolated("same-log", "offset 7: epoch 3 at broker 2, epoch 4 at its leader");
    }

    /// The leader started again after its oldest records were deleted; the follower has them still.
    @Test
    void aFollowerMayHaveRecordsThatItsLeaderHasDeleted() {
        List<Event.EpochStart> old = List.of(new Event.EpochStart(3, 0));
        List<Event.EpochStart> young = List.of(new Event.EpochStart(4, 10));
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 10, 10, 12, young));
        emit(role(1, ReplicaRole.LEADER, 4));
        emit(new Event.ReplicaOpened(2, now, "orders", 0, 0, 5, 10, old));
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(high(2, 10));
        assertThat(violated()).isEmpty();
    }

    private Event.GroupChanged group(GroupMember... members) {
        return new Event.GroupChanged(
                1, now, "billing", "classic", "Stable", 3, "range", "", List.of(members));
    }

    private static GroupMember member(String id, int... partitions) {
        List<Integer> owned = java.util.Arrays.stream(partitions).boxed().toList();
        return new GroupMember(id, id, "/127.0.0.1", Map.of("orders", owned));
    }

    @Test
    void twoOwnersOfOnePartition() {
        emit(group(member("a", 0, 1), member("b", 1)));
        assertOnlyViolated("one-owner", "generation 3", "orders-1: a and b");
    }

    private void commit(int node, long offset, long takenMs, boolean found) {
        emit(new Event.OffsetCommitted(node, now, "billing", "orders", 0, offset, takenMs, found));
    }

    @Test
    void aCommitThatTheNextCoordinatorDoesNotFind() {
        commit(1, 5, 900, false);
        commit(1, 8, 950, false);
        commit(2, 5, 900, true);
        assertOnlyViolated(
                "commits-stay",
                "orders-0: offset 8 was committed last",
                "broker 2 finds the older offset 5");
    }

    @Test
    void aMemberMaySeekBackAndCommit() {
        emit(group(member("a", 0)));
        commit(1, 8, 900, false);
        commit(1, 5, 950, false);
        commit(2, 5, 950, true);
        assertThat(violated()).isEmpty();
        assertThat(check("commits-stay").checked()).isEqualTo(3);
    }

    @Test
    void coordinatorMayDieWithANewerCommitThatItDidNotReport() {
        commit(1, 8, 900, false);
        commit(2, 5, 950, true);
        assertThat(violated()).isEmpty();
    }

    @Test
    void clocksThatDifferSayNothingOfWhichCommitIsTheNewer() {
        commit(1, 8, 900_000, false);
        commit(2, 8, 900_000, true);
        commit(2, 9, 500, false);
        commit(3, 10, 700, true);
        assertThat(violated()).isEmpty();
        commit(1, 8, 900_000, true);
        assertOnlyViolated(
                "commits-stay",
                "offset 10 was committed last",
                "broker 1 finds the older offset 8");
    }

    @Test
    void offsetsThatEndedAreNotMissed() {
        commit(1, 8, 900, false);
        commit(1, 9, 950, false);
        emit(
                new Event.OffsetsForgotten(
                        1, now, "billing", "orders", List.of(0), new Reason.DeletionRequested()));
        commit(1, 8, 900, true);
        assertThat(violated()).isEmpty();
    }

    @Test
    void commitsInALogThatAnUncleanElectionCutAreNotChecked() {
        emit(offsetsLog(1, List.of(1), 0, 0));
        emit(offsetsLog(1, List.of(2), 2, 1));
        commit(1, 5, 850, false);
        commit(1, 8, 900, false);
        commit(2, 5, 850, true);
        assertThat(violated()).isEmpty();
        assertThat(check("commits-stay").exempt())
                .extracting(InvariantResult.Exempt::text)
                .containsExactly(
                        "the groups that __consumer_offsets-0 keeps are not checked, because broker"
                                + " 2 became its leader in epoch 1, and was neither in sync nor"
                                + " eligible");
    }

    private Event.PartitionChanged offsetsLog(int node, List<Integer> isr, int leader, int epoch) {
        return new Event.PartitionChanged(
                node, now, "__consumer_offsets", 0, List.of(1, 2, 3), isr, leader, epoch, epoch);
    }

    private void producer(String acks) {
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        now,
                        "checkout",
                        Event.ClientKind.PRODUCER,
                        "orders",
                        "",
                        Map.of("acks", acks)));
    }

    private void lose() {
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 8, 9));
    }

    @Test
    void aRecordAcknowledgedByAllThatIsLost() {
        producer("all");
        lose();
        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    @Test
    void whatTheLeaderAloneAcknowledgedMayBeLost() {
        producer("1");
        lose();
        assertThat(violated()).isEmpty();
    }

    @Test
    void anUncleanElectionMayLoseRecordsOfItsPartition() {
        emit(changed(1, List.of(1), 1, 4, 8));
        emit(changed(1, List.of(2), 2, 5, 9));
        producer("all");
        lose();
        assertThat(violated()).isEmpty();
        assertNotChecked(
                "orders-0", "broker 2 became its leader in epoch 5, and was neither in sync");
    }

    @Test
    void whatMayBeDoneUncleanlyIsNoExcuseForWhatWasNot() {
        emit(
                new Event.ConfigChanged(
                        1, now, "topic orders", "unclean.leader.election.enable", "true"));
        emit(new Event.MetadataApplied(1, now, 20, 1, "ConfigSet", "", Reason.NONE));
        emit(changed(1, List.of(2, 3), 2, 5, 8));
        producer("all");
        lose();
        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    @Test
    void aReplicaThatIsEligibleLeadsCleanly() {
        emit(eligible(List.of(), List.of(3), -1, 5, 8));
        emit(eligible(List.of(3), List.of(), 3, 6, 9));
        producer("all");
        lose();
        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    private Event.PartitionChanged eligible(
            List<Integer> isr, List<Integer> elr, int leader, int epoch, int partitionEpoch) {
        return new Event.PartitionChanged(
                1,
                now,
                "orders",
                0,
                List.of(1, 2, 3),
                List.of(),
                List.of(),
                isr,
                elr,
                List.of(),
                leader,
                epoch,
                partitionEpoch);
    }

    private void losePower(int... nodes) {
        for (int node : nodes) {
            emit(new Event.NodeEnded(node, now, Event.Ending.POWER_LOST, ""));
        }
    }

    @Test
    void aLossOfPowerThatSparesOneReplicaInSyncLosesNothing() {
        producer("all");
        losePower(1, 2);
        lose();
        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    @Test
    void aLossOfPowerOfAllReplicasInSyncMayLoseRecords() {
        producer("all");
        losePower(1);
        emit(changed(2, List.of(2, 3), 2, 5, 8));
        losePower(2, 3);
        lose();
        assertThat(violated()).isEmpty();
        assertNotChecked("orders-0", "the disks of brokers 2 and 3 lost data");
    }

    @Test
    void whoHasCopiedEverythingAnewIsWorthAsMuchAsBefore() {
        producer("all");
        losePower(1);
        emit(changed(2, List.of(2, 3), 2, 5, 8));
        emit(changed(2, List.of(2, 3, 1), 2, 5, 9));
        losePower(2, 3);
        lose();
        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    @Test
    void aWipedDiskOfTheLastInSyncMayLoseRecords() {
        emit(changed(2, List.of(3), 3, 5, 8));
        producer("all");
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 1"));
        assertThat(check("nothing-lost").exempt()).isEmpty();
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 3"));
        lose();
        assertThat(violated()).isEmpty();
        assertNotChecked("orders-0", "the disk of broker 3 lost data");
    }

    @Test
    void aDamagedLogOfTheLastInSyncMayLoseRecords() {
        emit(changed(2, List.of(3), 3, 5, 8));
        producer("all");
        emit(
                new Event.LogCut(
                        3,
                        now,
                        "orders",
                        0,
                        "0.log",
                        400,
                        8,
                        100,
                        new Reason.LogDamaged(Reason.Damage.CHECKSUM, 0, 0),
                        true));
        lose();
        assertThat(violated()).isEmpty();
        assertNotChecked("orders-0", "the disk of broker 3 lost data");
    }

    @Test
    void oneProducersRecordsAreNotCheckedAfterItRanWithLess() {
        producer("1");
        producer("all");
        lose();
        assertThat(violated()).isEmpty();
        assertNotChecked("records of checkout", "did not always use acks=all");
    }

    private void assertNotChecked(String... words) {
        assertThat(check("nothing-lost").exempted()).isEqualTo(1);
        assertThat(check("nothing-lost").exempt().getFirst().text()).contains(words);
    }

    private InvariantResult check(String id) {
        return projector.snapshot().diagnostics().checks().stream()
                .filter(result -> result.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRecordWithoutAFate() {
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "checkout", 10, 7, 1, 1));
        assertOnlyViolated("sums", "sent 10, acknowledged 7, failed 1, pending 1");
    }

    @Test
    void twoControllersOfOneTerm() {
        emit(new Event.ControllerActivated(1, now, 5));
        emit(new Event.ControllerActivated(3, now, 5));
        assertOnlyViolated("one-controller", "epoch 5 has two: node 1 and node 3");
    }

    @Test
    void metadataThatIsAppliedOtherwiseElsewhere() {
        emit(
                new Event.MetadataApplied(
                        1, now, 40, 2, "TopicCreated", "topic a is created", Reason.NONE));
        emit(
                new Event.MetadataApplied(
                        2, now, 40, 2, "TopicCreated", "topic b is created", Reason.NONE));
        assertOnlyViolated("one-order", "node 2 applied offset 40", "'topic b is created'");
    }

    @Test
    void metadataThatIsAppliedAgain() {
        emit(
                new Event.MetadataApplied(
                        1, now, 40, 2, "TopicCreated", "topic a is created", Reason.NONE));
        emit(
                new Event.MetadataApplied(
                        1, now, 40, 2, "TopicCreated", "topic a is created", Reason.NONE));
        assertOnlyViolated("one-order", "after offset 40");
    }

    @Test
    void restartedNodeMayRepeatOldEvents() {
        emit(
                new Event.MetadataApplied(
                        2, now, 40, 2, "TopicCreated", "topic a is created", Reason.NONE));
        emit(new Event.NodeEnded(2, now, Event.Ending.KILLED, ""));
        emit(new Event.NodeStarted(2, now, true, true, 9_092, 0, ""));
        emit(new Event.TopicCreated(2, now, "orders", "id-1", Map.of()));
        emit(changed(2, List.of(1, 2, 3), 1, 4, 7));
        emit(
                new Event.MetadataApplied(
                        2, now, 40, 2, "TopicCreated", "topic a is created", Reason.NONE));
        assertThat(violated()).isEmpty();
    }

    @Test
    void aViolationIsCountedAndSaysWhereItIs() {
        assertThat(projector.violated()).isNull();
        long firstCheckMs = check("high-watermark").sinceMs();
        emit(high(1, 10));
        assertThat(check("high-watermark").sinceMs()).isPositive().isEqualTo(firstCheckMs);

        emit(high(2, 11));

        InvariantResult result = check("high-watermark");
        assertThat(projector.violated()).isEqualTo(result);
        assertThat(result.violations()).isEqualTo(1);
        assertThat(result.newest().getFirst().text())
                .isEqualTo("orders-0 at broker 2: high watermark 11, log end 10");
        assertThat(result.newest().getFirst().about())
                .isEqualTo(new Subject.OfReplica("orders", 0, 2));
    }

    @Test
    void metadataThatNamesAnotherLeaderOfTheSameEpoch() {
        emit(changed(2, List.of(1, 2, 3), 2, 4, 8));

        assertOnlyViolated("one-leader", "broker 1 and broker 2");
    }

    @Test
    void anEpochOfABrokerThatGoesBack() {
        for (long epoch : new long[] {5, 5, 4}) {
            emit(new Event.BrokerRegistered(1, now, 2, epoch, "localhost", 9_092, ""));
        }

        assertOnlyViolated("epochs-grow", "broker 2's epoch went from 5 to 4 at node 1");
    }

    @Test
    void anEpochOfTheQuorumThatGoesBack() {
        for (int epoch : new int[] {5, 5, 4}) {
            emit(
                    new Event.QuorumRoleTaken(
                            2, now, epoch, Event.QuorumRole.FOLLOWER, 1, Reason.NONE));
        }

        assertOnlyViolated("epochs-grow", "node 2 went from epoch 5 of the quorum to 4");
    }

    @Test
    void aPartitionEpochThatGoesBack() {
        emit(changed(2, List.of(1, 2, 3), 1, 4, 7));
        emit(changed(2, List.of(1, 2, 3), 1, 4, 6));

        assertOnlyViolated("epochs-grow", "partition epoch 7 → 6");
    }

    @Test
    void aFollowerThatAppendsInAnotherEpochThanItsLeader() {
        emit(new Event.LogTruncated(2, now, "orders", 0, 9, 10));
        emit(high(2, 9));
        assertThat(check("same-log").checked()).isEqualTo(1);

        emit(appended(2, 9, 9, 5));
        emit(high(2, 10));

        assertOnlyViolated("same-log", "offset 9: epoch 5 at broker 2, epoch 4 at its leader");
    }

    @Test
    void aLostGuaranteeOfOnePartitionExcusesNoOther() {
        for (TopicPartition other :
                List.of(new TopicPartition("orders", 1), new TopicPartition("clicks", 0))) {
            emit(
                    new Event.PartitionChanged(
                            1,
                            now,
                            other.topic(),
                            other.partition(),
                            List.of(1),
                            List.of(1),
                            1,
                            0,
                            0));
        }
        emit(changed(1, List.of(1), 1, 4, 8));
        emit(damaged(1, "orders", 1));
        emit(damaged(1, "clicks", 0));
        producer("all");

        lose();

        assertOnlyViolated("nothing-lost", "orders-0: offsets 8 to 9 of checkout");
    }

    private Event.LogCut damaged(int node, String topic, int partition) {
        Reason why = new Reason.LogDamaged(Reason.Damage.CHECKSUM, 0, 0);
        return new Event.LogCut(node, now, topic, partition, "0.log", 400, 8, 100, why, true);
    }

    @Test
    void recordsMayBeLostWhenOnlyAReplicaThatLostPowerStaysInSync() {
        producer("all");
        losePower(1);
        emit(changed(2, List.of(1), 1, 4, 8));
        lose();

        assertThat(violated()).isEmpty();
        assertNotChecked("orders-0", "the disk of broker 1 lost data");
    }

    @Test
    void onlyProducersWithAcksAllCountAsChecked() {
        producer("all");
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "checkout", 1, 1, 0, 0));
        assertThat(check("nothing-lost").checked()).isEqualTo(1);

        producer("1");
        producer("1");
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "checkout", 1, 1, 0, 0));

        assertThat(check("nothing-lost").checked()).isEqualTo(1);
        assertNotChecked("records of checkout");
    }

    // ---- what a correct cluster does under faults, and must not trip ----------------------------

    @Test
    void aFollowerThatStillCutsItsLogBackIsNotComparedYet() {
        emit(
                new Event.ReplicaOpened(
                        2,
                        now,
                        "orders",
                        0,
                        0,
                        9,
                        10,
                        List.of(new EpochStart(2, 0), new EpochStart(3, 5))));
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(new Event.LogTruncated(2, now, "orders", 0, 7, 10));
        emit(high(2, 7));
        assertThat(violated()).isEmpty();
        emit(new Event.LogTruncated(2, now, "orders", 0, 0, 7));
        emit(high(2, 0));
        emit(appended(2, 0, 9, 4));
        emit(high(2, 10));
        assertThat(violated()).isEmpty();
    }

    @Test
    void aFollowerThatStartsWhereItsLeadersLogStartsHasNothingBefore() {
        emit(new Event.ReplicaOpened(2, now, "orders", 0, 0, 2, 2, List.of(new EpochStart(2, 0))));
        emit(role(2, ReplicaRole.FOLLOWER, 4));
        emit(new Event.LogStartMoved(2, now, "orders", 0, 6));
        emit(new Event.LogTruncated(2, now, "orders", 0, 6, 2));
        emit(high(2, 6));
        assertThat(violated()).isEmpty();
    }

    @Test
    void aReplicaThatLostPowerIsExcusedUntilTheControllerTakesItOut() {
        losePower(3);
        emit(new Event.NodeStarted(3, now, true, true, 9_093, 0, ""));
        emit(new Event.TopicCreated(3, now, "orders", "id-1", Map.of()));
        emit(changed(3, List.of(1, 2, 3), 1, 4, 7));
        emit(new Event.ReplicaOpened(3, now, "orders", 0, 0, 4, 4, List.of(new EpochStart(4, 0))));
        emit(appended(1, 10, 10, 4));
        emit(appended(2, 10, 10, 4));
        emit(high(1, 11));
        assertThat(violated()).isEmpty();
    }

    @Test
    void whoeverIsOutOfSyncNeedNotHaveWhatIsCommittedThoughItsLeaderHasNotHeardYet() {
        emit(changed(2, List.of(1, 2), 1, 4, 8));
        emit(appended(1, 10, 10, 4));
        emit(appended(2, 10, 10, 4));
        emit(high(1, 11));
        assertThat(violated()).isEmpty();
    }

    @Test
    void membersThatJoinAnewMayStillHoldWhatIsAnothersByNow() {
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "PreparingRebalance",
                        3,
                        "cooperative-sticky",
                        "",
                        List.of(member("a", 0, 1), member("b", 1))));
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "Stable",
                        4,
                        "everything-to-everybody",
                        "",
                        List.of(member("a", 0, 1), member("b", 0, 1))));
        assertThat(violated()).isEmpty();
    }

    private void applied(int node, long offset, int term, String words) {
        emit(
                new Event.MetadataApplied(
                        node, now, offset, term, "TopicCreated", words, Reason.NONE));
    }

    @Test
    void aVoterWhoseDiskWasWipedPromisesNothingUntilItHasAppliedEverythingAgain() {
        emit(new Event.ControllerActivated(1, now, 5));
        applied(1, 40, 5, "topic a is created");
        applied(1, 41, 5, "topic b is created");
        emit(new Event.NodeEnded(1, now, Event.Ending.KILLED, ""));
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 1"));
        assertThat(check("one-order").exempt())
                .extracting(InvariantResult.Exempt::text)
                .containsExactly(
                        "metadata is not compared for now, because the disk of"
                                + " broker 1 was wiped, and with it its votes and its metadata"
                                + " log");
        // It votes again in a term in which it has voted, and what only it and one other had is
        // gone with it.
        emit(new Event.ControllerActivated(3, now, 5));
        applied(3, 41, 5, "topic c is created");
        assertThat(violated()).isEmpty();
    }

    @Test
    void aWipedVoterThatHasCaughtUpIsCheckedAgain() {
        applied(1, 40, 5, "topic a is created");
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 3"));
        emit(new Event.NodeStarted(3, now, true, true, 9_093, 0, ""));
        applied(3, 40, 5, "topic a is created");
        applied(3, 41, 5, "topic b is created");
        applied(1, 41, 5, "topic c is created");
        assertOnlyViolated("one-order", "node 1 applied offset 41", "'topic c is created'");
    }

    @Test
    void highWatermarkIsComparedWithTheLastReportedOneOfAnyAge() {
        projector.inOrder(true);
        emit(high(1, 9));
        assertOnlyViolated("high-watermark", "high watermark 9, before 10");
    }

    @Test
    void nothingIsCheckedByEventsThatChangedPlaces() {
        projector.inOrder(false);
        emit(high(1, 20));
        emit(appended(1, 10, 19, 4));
        projector.inOrder(true);
        assertThat(violated()).isEmpty();
        emit(high(1, 21));
        assertThat(violated()).extracting(InvariantResult::id).contains("high-watermark");
    }

    @Test
    void nothingIsComparedWithWhatCameBeforeEventsWereLeftOut() {
        commit(1, 5, 900, false);
        commit(1, 8, 950, false);
        emit(payments(TransactionState.PREPARE_COMMIT));
        projector.inOrder(false);
        projector.inOrder(true);

        commit(2, 5, 900, true);
        emit(marker(false));
        emit(high(1, 9));

        assertThat(violated()).isEmpty();
    }

    @Test
    void aFollowerMayCopyTheMarkerOfAnEarlierTransaction() {
        emit(payments(TransactionState.PREPARE_COMMIT));
        emit(
                new Event.LogTransactionChanged(
                        2, now, "orders", 0, new Event.LogTransaction(7, 2, 4, false)));

        assertThat(violated()).isEmpty();
    }

    @Test
    void aTopicWithTheNameOfADeletedOneBeginsWithItsOwnEpochs() {
        emit(new Event.TopicDeleted(1, now, "orders", "id-1"));
        emit(new Event.TopicCreated(1, now, "orders", "id-2", Map.of()));
        emit(changed(1, List.of(2), 2, 0, 0));

        assertThat(violated()).isEmpty();
    }

    @Test
    void commitsEndWithTheirGroupOrTheirTopicAndWithNoOther() {
        for (Event end :
                List.of(
                        new Event.GroupDeleted(1, now, "billing", Reason.NONE),
                        new Event.TopicDeleted(1, now, "orders", "id-1"))) {
            commit(1, 5, 900, false);
            commit(1, 8, 950, false);
            emit(end);
            commit(2, 5, 900, true);
            assertThat(violated()).isEmpty();
        }

        commit(1, 8, 950, false);
        emit(new Event.GroupDeleted(1, now, "others", Reason.NONE));
        emit(new Event.TopicDeleted(1, now, "clicks", "id-9"));
        commit(2, 5, 900, true);
        assertOnlyViolated("commits-stay", "finds the older offset 5");
    }

    @Test
    void aReplicaThatHasNotOpenedItsLogYetIsNotCompared() {
        emit(new Event.NodeStarted(2, now, true, true, 9_092, 0, ""));
        emit(new Event.ReplicaDeleted(3, now, "orders", 0));
        emit(appended(1, 10, 10, 4));
        emit(high(1, 11));

        assertThat(violated()).isEmpty();
    }

    @Test
    void metadataThatAWipedVoterHasLostIsNeverComparedAgain() {
        applied(1, 40, 5, "topic a is created");
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 3"));
        applied(3, 40, 6, "topic b is created");
        applied(3, 41, 6, "topic c is created");

        applied(1, 41, 5, "topic d is created");
        emit(changed(1, List.of(2), 2, 3, 6));
        emit(changed(1, List.of(2), 2, 4, 7));

        assertThat(violated()).isEmpty();
    }

    @Test
    void failedAndPendingRecordsCountTowardsThoseSent() {
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "checkout", 10, 7, 2, 1));

        assertThat(violated()).isEmpty();
    }

    @Test
    void theOldestOfEightCommitsIsStillKnown() {
        for (int offset = 1; offset <= 8; offset++) {
            commit(1, offset, 900 + offset, false);
        }
        commit(2, 1, 901, true);

        assertOnlyViolated("commits-stay", "finds the older offset 1");
        assertThat(projector.snapshot().diagnostics().violated()).isEqualTo(1);
    }

    @Test
    void aGroupIsExcusedByThePartitionThatStoresItsOffsets() {
        int own = OffsetsTopic.partitionOf("billing", 50);
        for (int i = 0; i < 50; i++) {
            emit(
                    new Event.PartitionChanged(
                            1, now, OffsetsTopic.NAME, i, List.of(1), List.of(1), 1, 0, 0));
        }
        emit(damaged(1, OffsetsTopic.NAME, own));
        commit(1, 5, 850, false);
        commit(1, 8, 900, false);
        commit(2, 5, 850, true);

        assertThat(own).isPositive();
        assertThat(violated()).isEmpty();
        assertThat(check("commits-stay").exempt())
                .extracting(InvariantResult.Exempt::about)
                .containsExactly(new Subject.OfPartition(OffsetsTopic.NAME, own));
    }

    @Test
    void aGuaranteeReturnsWithANewTopicOfThatNameAndNotBefore() {
        producer("all");
        losePower(1, 2, 3);
        emit(new Event.TopicDeleted(1, now, "clicks", "id-9"));
        lose();
        assertThat(violated()).isEmpty();

        emit(new Event.TopicDeleted(1, now, "orders", "id-1"));
        emit(new Event.TopicCreated(1, now, "orders", "id-2", Map.of()));
        emit(changed(1, List.of(1), 1, 0, 0));
        lose();
        assertOnlyViolated("nothing-lost", "offsets 8 to 9");
    }

    @Test
    void afterAChangeThatWasNotReportedOnlyTheSettingMakesAnElectionUnclean() {
        emit(changed(1, List.of(1), 1, 4, 8));
        emit(changed(1, List.of(2), 2, 5, 10));
        assertThat(check("nothing-lost").exempt()).isEmpty();

        emit(
                new Event.ConfigChanged(
                        1, now, "topic orders", "unclean.leader.election.enable", "true"));
        applied(1, 20, 1, "");
        emit(changed(1, List.of(3), 3, 6, 12));
        assertNotChecked("broker 3 became its leader in epoch 6");
    }

    @Test
    void aTopicIsStillCheckedWhenAnotherIsDeleted() {
        emit(new Event.TopicDeleted(1, now, "clicks", "id-9"));

        emit(high(1, 9));
        emit(role(2, ReplicaRole.LEADER, 4));

        assertThat(violated())
                .extracting(InvariantResult::id)
                .containsExactlyInAnyOrder("high-watermark", "one-leader");
    }

    @Test
    void logsAreComparedOnceFromTheirFirstRecordToTheLeadersLast() {
        emit(new Event.LogStartMoved(1, now, "orders", 0, 9));
        emit(new Event.ReplicaOpened(2, now, "orders", 0, 9, 9, 11, List.of(new EpochStart(3, 9))));
        emit(role(2, ReplicaRole.FOLLOWER, 4));

        emit(high(2, 10));
        emit(high(2, 10));
        emit(high(2, 11));

        assertOnlyViolated("same-log", "offset 9: epoch 3 at broker 2");
    }

    @Test
    void epochsOfBrokersAndOfTheQuorumMayGoBackWhileAVoterIsWiped() {
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 3"));
        for (int epoch : new int[] {5, 4}) {
            emit(new Event.BrokerRegistered(1, now, 2, epoch, "localhost", 9_092, ""));
            emit(
                    new Event.QuorumRoleTaken(
                            2, now, epoch, Event.QuorumRole.FOLLOWER, 1, Reason.NONE));
        }

        assertThat(violated()).isEmpty();
    }

    @Test
    void aWipedVoterHasCaughtUpWithTheLastRecordThatWasApplied() {
        applied(1, 40, 5, "topic a is created");
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "wipe 3"));
        applied(3, 40, 5, "topic a is created");

        emit(new Event.ControllerActivated(1, now, 5));
        emit(new Event.ControllerActivated(3, now, 5));

        assertOnlyViolated("one-controller", "epoch 5 has two");
    }
}
