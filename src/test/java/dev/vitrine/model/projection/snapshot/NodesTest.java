package dev.vitrine.model.projection.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.wait.Majority;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/// What the picture shows of nodes and of the copies of a partition on them.
final class NodesTest extends EventsByHand {
    private NodeView node(int id) {
        return Objects.requireNonNull(projector.snapshot().node(id));
    }

    private PartitionView orders() {
        return Objects.requireNonNull(projector.snapshot().partition("orders", 0));
    }

    private Severity severity(Subject about) {
        return projector.snapshot().activity().stream()
                .filter(line -> line.about().equals(about))
                .reduce((_, last) -> last)
                .map(ActivityLine::severity)
                .orElseThrow();
    }

    @Test
    void aFencedBrokerIsMarkedAndInTheStory() {
        fence(2);
        assertThat(node(2).fenced()).isTrue();
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.WARNING);
        emit(new Event.BrokerFencingChanged(1, now, 2, 2, false, false));
        assertThat(node(2).fenced()).isFalse();
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.GOOD);
        emit(new Event.BrokerRegistered(1, now, 2, 9, "localhost", 1, ""));
        assertThat(node(2).fenced()).as("as each registration begins").isTrue();
        emit(new Event.BrokerFencingChanged(1, now, 2, 9, false, false));
        emit(new Event.BrokerUnregistered(1, now, 2));
        assertThat(node(2).fenced()).isTrue();
    }

    @Test
    void aNodeKeepsItsRoleInTheQuorumUntilItHasStopped() {
        emit(new Event.QuorumRoleTaken(2, now, 4, QuorumRole.LEADER, 2, Reason.NONE));
        assertThat(node(2).quorumRole()).isEqualTo(QuorumRole.LEADER);
        emit(new Event.NodeStopping(2, now));
        assertThat(node(2).quorumRole()).isEqualTo(QuorumRole.LEADER);
        emit(new Event.NodeEnded(2, now, Event.Ending.STOPPED, ""));
        assertThat(node(2).quorumRole()).isEqualTo(QuorumRole.UNATTACHED);
        assertThat(projector.snapshot().timeline().lives())
                .filteredOn(change -> change.node() == 2)
                .extracting(Timeline.LifeChange::state)
                .containsExactly(NodeState.RUNNING, NodeState.STOPPING, NodeState.STOPPED);
    }

    @Test
    void damageOnADiskIsWorseThanTheTornEndThatACrashLeaves() {
        Reason damage = new Reason.LogDamaged(Reason.Damage.CHECKSUM, 0, 0);
        emit(new Event.LogCut(2, now, "orders", 0, "0.log", 100, 5, 9, damage, true));
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.WARNING);
        emit(new Event.LogCut(2, now, "orders", 0, "0.log", 100, 5, 9, damage, false));
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.BAD);
    }

    @Test
    void aConnectionThatANodeClosesIsInTheStory() {
        emit(new Event.FrameRefused(3, now, 7, new Reason.FrameLengthInvalid(200, 100)));
        assertThat(severity(new Subject.OfNode(3))).isEqualTo(Severity.WARNING);
    }

    @Test
    void activityDistinguishesGoodAndBadChangesOfAPartition() {
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        assertThat(severity(ORDERS_0)).isEqualTo(Severity.WARNING);
        partition(ALL, 1, 0, Reason.NONE);
        assertThat(severity(ORDERS_0)).isEqualTo(Severity.GOOD);
        partition(ALL, -1, 1, Reason.NONE);
        assertThat(severity(ORDERS_0)).isEqualTo(Severity.BAD);
        partition(ALL, 2, 2, Reason.NONE);
        assertThat(severity(ORDERS_0)).isEqualTo(Severity.GOOD);
    }

    @Test
    void batchesAreCountedOnTheLeader() {
        for (int i = 0; i < 3; i++) {
            emit(new Event.RecordsAppended(1, now, "orders", 0, i, i, 0, 2, 100));
            emit(new Event.RecordsAppended(2, now, "orders", 0, i, i, 0, 2, 100));
        }
        assertThat(orders().batches()).isEqualTo(6);
    }

    /// The new leader's log is longer by now, and only the epochs show where the two part.
    @Test
    void lostRecordsShowOnTheFormerLeaderThoughTheNewOneHasTheirOffsets() {
        emit(new Event.RecordsAppended(1, now, "orders", 0, 0, 9, 0, 1, 100));
        emit(new Event.RecordsAppended(2, now, "orders", 0, 0, 9, 0, 1, 100));
        emit(new Event.RecordsAppended(1, now, "orders", 0, 10, 14, 1, 1, 100));
        partition(List.of(2, 3), 2, 2, Reason.NONE);
        emit(new Event.RecordsAppended(2, now, "orders", 0, 10, 29, 2, 1, 100));
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        assertThat(Objects.requireNonNull(orders().log(1)).lost())
                .containsExactly(new Range(10, 15));
        assertThat(Objects.requireNonNull(orders().log(2)).lost()).isEmpty();
    }

    @Test
    void aGhostGetsItsMarksWhenItsRecordsTurnOutToBeLost() {
        emit(
                new Event.ReplicaOpened(
                        1, now, "orders", 0, 0, 10, 15, List.of(new EpochStart(0, 0))));
        emit(
                new Event.ReplicaOpened(
                        2, now, "orders", 0, 0, 10, 10, List.of(new EpochStart(0, 0))));
        partition(List.of(2), 2, 1, Reason.NONE);
        emit(new Event.LogTruncated(1, now, "orders", 0, 10, 15));
        assertThat(log(1).ghosts().getFirst().lost()).isEmpty();

        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));

        assertThat(log(1).ghosts().getFirst().lost()).containsExactly(new Range(10, 15));
    }

    @Test
    void lostRecordsLoseTheirMarksWhenTheirBrokerLeadsAgain() {
        emit(new Event.RecordsAppended(1, now, "orders", 0, 0, 14, 0, 1, 100));
        emit(new Event.RecordsAppended(2, now, "orders", 0, 0, 9, 0, 1, 100));
        partition(List.of(2), 2, 1, Reason.NONE);
        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 10, 14));
        assertThat(log(1).lost()).isNotEmpty();

        partition(List.of(1), 1, 2, Reason.NONE);

        assertThat(log(1).lost()).isEmpty();
    }

    @Test
    void aLogHasEachEpochOnceFromItsFirstRecordOn() {
        emit(new Event.RecordsAppended(1, now, "orders", 0, 0, 4, 0, 1, 100));
        emit(new Event.RecordsAppended(1, now, "orders", 0, 5, 9, 0, 1, 100));
        emit(new Event.RecordsAppended(1, now, "orders", 0, 10, 14, 3, 1, 100));
        emit(new Event.LogTruncated(1, now, "orders", 0, 15, 15));

        assertThat(log(1).epochs()).containsExactly(new EpochStart(0, 0), new EpochStart(3, 10));
        assertThat(List.of(log(1).epochAt(9), log(1).epochAt(10))).containsExactly(0, 3);
        assertThat(log(1).ghosts()).as("nothing was cut off").isEmpty();
    }

    @Test
    void theBatchesOfAFollowerAreNotCounted() {
        emit(new Event.RecordsAppended(2, now, "orders", 0, 0, 4, 0, 1, 100));

        assertThat(orders().batches()).isZero();
    }

    @Test
    void onlyTheNewestBallotsAreKept() {
        for (int epoch = 0; epoch <= SnapshotLimits.BALLOTS_MAX; epoch++) {
            emit(new Event.VoteCast(2, now, epoch, 1, false, true));
        }

        assertThat(projector.snapshot().diagnostics().quorum().ballots())
                .hasSize(SnapshotLimits.BALLOTS_MAX)
                .startsWith(
                        new QuorumStatus.Ballot(
                                now - 10L * SnapshotLimits.BALLOTS_MAX, 1, 2, 1, false, true));
    }

    @Test
    void theQuorumHasItsLeaderUntilThatNodeTakesAnotherRole() {
        emit(new Event.QuorumRoleTaken(2, now, 4, QuorumRole.LEADER, 2, Reason.NONE));
        emit(new Event.QuorumRoleTaken(1, now, 4, QuorumRole.FOLLOWER, 2, Reason.NONE));
        assertThat(projector.snapshot().diagnostics().quorum().leader()).isEqualTo(2);

        emit(new Event.QuorumRoleTaken(2, now, 4, QuorumRole.RESIGNED, 2, Reason.NONE));
        assertThat(projector.snapshot().diagnostics().quorum().leader()).isEqualTo(-1);
    }

    @Test
    void eachRecordOfMetadataIsListedOnceWithWhatItIsAbout() {
        fence(2);
        for (Event event :
                List.of(
                        new Event.BrokerUnregistered(1, now, 3),
                        new Event.ConfigChanged(1, now, "topic orders", "retention.ms", "1"),
                        new Event.TopicDeleted(1, now, "orders", "id"))) {
            emit(event);
            applied(Reason.NONE);
        }
        emit(new Event.MetadataApplied(2, now, offset - 1, 1, "Some", "words", Reason.NONE));

        Subject topic = new Subject.OfTopic("orders");
        assertThat(projector.snapshot().diagnostics().quorum().records())
                .extracting(QuorumStatus.Record::about)
                .endsWith(
                        topic,
                        ORDERS_0,
                        new Subject.OfNode(2),
                        new Subject.OfNode(3),
                        topic,
                        topic);
    }

    @Test
    void recordsPerSecondAreThoseOfTheLastSecondOnly() {
        for (int second = 0; second < 3; second++) {
            for (int tenth = 0; tenth < 10; tenth++) {
                long offset = second * 10L + tenth;
                projector.apply(
                        new Event.RecordsAppended(
                                1, now + offset * 100, "orders", 0, offset, offset, 0, 1, 100));
            }
            assertThat(orders().recordsPerSecond()).isEqualTo(10);
        }

        projector.apply(new Event.RecordsAppended(1, now + 60_000, "orders", 0, 30, 30, 0, 1, 100));
        assertThat(orders().recordsPerSecond()).isEqualTo(1);
    }

    @Test
    void aFaultIsAWarningAndItsRepairGoodNews() {
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "slow-disk 2 50"));
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.WARNING);

        emit(new Event.FaultInjected(Event.OUTSIDE, now, "mend-disk 2"));
        assertThat(severity(new Subject.OfNode(2))).isEqualTo(Severity.GOOD);
    }

    @Test
    void theQuorumHasNoMajorityWhenHalfOfItsVotersAreDown() {
        emit(new Event.NodeStarted(4, now, false, true, 0, 9_194, ""));
        emit(new Event.NodeStarted(5, now, true, false, 9_095, 0, ""));
        kill(1);
        assertThat(Majority.of(projector.snapshot()).isLost()).isFalse();

        kill(2);
        assertThat(Majority.of(projector.snapshot()).isLost()).isTrue();
    }

    @Test
    void theStorySaysWhoIsFencedAndWhatIsCompacted() {
        fence(2);
        emit(new Event.LogCompacted(1, now, "orders", 0, 0, 8, 2, 1, 500, 90, 0));

        assertThat(projector.snapshot().activity())
                .extracting(ActivityLine::text)
                .endsWith(
                        "the controller fences broker 2",
                        "broker 1 compacts orders-0 up to offset 8: from 500 to 90 bytes");
    }

    @Test
    void aPartitionWithoutALeaderHasTheHighestHighWatermarkOfItsLogs() {
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 7, 10, List.of()));
        emit(new Event.ReplicaOpened(2, now, "orders", 0, 0, 9, 10, List.of()));
        partition(ALL, -1, 1, Reason.NONE);

        assertThat(orders().highWatermark()).isEqualTo(9);
    }

    @Test
    void aRegistrationThatAnotherNodeRepeatsDoesNotFenceTheBrokerAgain() {
        emit(new Event.BrokerRegistered(3, now, 2, 2, "localhost", 9_092, ""));

        assertThat(node(2).fenced()).isFalse();
    }

    @Test
    void aNodeThatIsOneRecordBehindStillCountsAndOneFurtherBehindDoesNot() {
        for (int behind = 2; behind >= 1; behind--) {
            emit(
                    new Event.MetadataApplied(
                            3, now, offset - 1 - behind, 1, "Some", "words", Reason.NONE));
            emit(new Event.BrokerFencingChanged(3, now, 2, 2, true, false));

            assertThat(node(2).fenced()).as("%d behind", behind).isEqualTo(behind == 1);
        }
    }

    @Test
    void aBrokerMayAdvertiseAnotherPortThanItsOwn() {
        emit(new Event.BrokerRegistered(1, now, 2, 9, "localhost", 19_092, ""));

        assertThat(node(1).isAdvertised()).isTrue();
        assertThat(node(2).isAdvertised()).isFalse();
    }

    @Test
    void aProposalStaysWhenAnotherNodeRepeatsTheLastChange() {
        emit(new Event.IsrProposed(1, now, "orders", 0, List.of(1, 2), Reason.NONE));

        emit(new Event.PartitionChanged(2, now, "orders", 0, ALL, ALL, 1, 0, (int) offset - 1));

        assertThat(orders().proposedIsr()).containsExactly(1, 2);
    }

    @Test
    void anInSyncSetThatKeepsItsSizeIsNoWarning() {
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        partition(List.of(1, 3), 1, 0, Reason.NONE);

        assertThat(severity(ORDERS_0)).isEqualTo(Severity.GOOD);
    }

    @Test
    void lostRecordsOfTwoEpochsAreAllMarked() {
        emit(new Event.RecordsAppended(1, now, "orders", 0, 0, 9, 0, 1, 100));
        emit(new Event.RecordsAppended(1, now, "orders", 0, 10, 14, 1, 1, 100));
        emit(new Event.RecordsAppended(2, now, "orders", 0, 0, 4, 0, 1, 100));
        partition(List.of(2), 2, 2, Reason.NONE);

        emit(new Event.RecordsLost(Event.OUTSIDE, now, "checkout", "orders", 0, 5, 14));

        assertThat(log(1).lost()).containsExactly(new Range(5, 10), new Range(10, 15));
    }

    @Test
    void truncatedRecordsKeepTheirEpochsAndNoOthers() {
        List<EpochStart> epochs = List.of(new EpochStart(2, 0), new EpochStart(3, 15));
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 10, 15, epochs));

        emit(new Event.LogTruncated(1, now, "orders", 0, 10, 15));

        assertThat(log(1).ghosts().getFirst().epochs()).containsExactly(new EpochStart(2, 0));
        assertThat(log(1).ghosts().getFirst().epochAt(14)).isEqualTo(2);
    }

    @Test
    void onlyControllersVoteAndAQuorumWithoutAnyMissesNoMajority() {
        emit(new Event.NodeStarted(4, now, true, false, 9_094, 0, ""));

        assertThat(projector.snapshot().diagnostics().quorum().voters())
                .extracting(QuorumStatus.Member::node)
                .isEqualTo(ALL);
        assertThat(Majority.of(Snapshot.EMPTY).isLost()).isFalse();
    }

    @Test
    void aFaultCallsANodeAControllerOnlyIfItIsNoBroker() {
        emit(new Event.NodeStarted(4, now, false, true, 0, 9_194, ""));
        FaultText text = FaultText.in(projector.snapshot());

        assertThat(List.of(3, 4, 5))
                .map(node -> text.names().apply(node).toString())
                .containsExactly("broker 3", "controller 4", "broker 5");
    }

    private Snapshot.ReplicaView log(int node) {
        return Objects.requireNonNull(orders().log(node));
    }
}
