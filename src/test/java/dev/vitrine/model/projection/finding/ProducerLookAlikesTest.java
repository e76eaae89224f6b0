package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.finding.Finding.Kind;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// The producer shop has asked about the topic orders, which is empty.
final class ProducerLookAlikesTest extends ScriptedPrograms {
    @BeforeEach
    void shopConnects() {
        ALL.forEach(
                node -> emit(new Event.ReplicaOpened(node, now, "orders", 0, 0, 0, 0, List.of())));
        emit(new Event.ReplicaRoleTaken(1, now, "orders", 0, Event.ReplicaRole.LEADER, 0, 1));
        connect("shop");
        askAbout("shop", "orders");
    }

    private void truncate() {
        emit(new Event.LogTruncated(1, now, "orders", 0, 0, 1));
    }

    @Test
    @LookAlikeOf(Kind.NEW_PARTITIONS_EMPTY)
    void aKeyThatMissesTheNewPartitionIsNotOldMetadata() {
        addPartition("orders", 1, 0);
        write("shop", "1", "orders", 0, 0);
        assertThat(said(Kind.NEW_PARTITIONS_EMPTY)).contains("[metadata.max.age.ms]");

        askAbout("shop", "orders");
        write("shop", "1", "orders", 0, 1);
        assertThat(said(Kind.NEW_PARTITIONS_EMPTY)).isEmpty();
    }

    @Test
    @LookAlikeOf(Kind.NEW_PARTITIONS_EMPTY)
    void aTopicWithoutNewRecordsIsNotOldMetadata() {
        addTopic("emails", 0);
        write("shop", "1", "orders", 0, 0);
        addPartition("orders", 1, 0);
        write("shop", "1", "emails", 0, 0);
        assertThat(said(Kind.NEW_PARTITIONS_EMPTY)).isEmpty();
    }

    @Test
    @LookAlikeOf(Kind.RECORDS_LOST)
    void anUncleanElectionAfterALossIsNotItsCause() {
        write("shop", "1", "orders", 0, 0);
        partition(List.of(2), 2, 1, Reason.NONE);
        truncate();
        partition(List.of(3), 3, 2, Reason.NONE);
        assertThat(said(Kind.RECORDS_LOST)).contains("[acks]").doesNotContain("unclean");
    }

    @Test
    @LookAlikeOf(Kind.RECORDS_LOST)
    void aCleanElectionAfterAnUncleanOneDoesNotMoveTheBlameToAcks() {
        partition(List.of(1), 1, 0, Reason.NONE);
        write("shop", "1", "orders", 0, 0);
        partition(List.of(2), 2, 1, Reason.NONE);
        truncate();
        partition(ALL, 2, 1, Reason.NONE);
        partition(ALL, 1, 2, Reason.NONE);
        assertThat(said(Kind.RECORDS_LOST))
                .contains("[unclean.leader.election.enable]")
                .doesNotContain("acks=");
    }

    @Test
    @LookAlikeOf(Kind.RECORDS_LOST)
    void acksAllWouldNotHaveSavedTheOnlyReplica() {
        emit(new Event.PartitionChanged(1, now, "orders", 0, List.of(1), List.of(1), 1, 0, 99));
        applied(Reason.NONE);
        write("shop", "1", "orders", 0, 0);
        emit(new Event.NodeEnded(1, now, Event.Ending.POWER_LOST, ""));
        emit(new Event.NodeStarted(1, now, true, true, 9_091, 0, ""));
        openLog("orders", 0, 0);
        assertThat(said(Kind.RECORDS_LOST))
                .contains("because broker 1 lost its power", "only one replica")
                .doesNotContain("acks=");
    }

    @Test
    @LookAlikeOf(Kind.WRITES_TO_FORMER_LEADER)
    void aLeaderThatIsCutOffIsNotAFormerOneUntilTheElection() {
        cut(1, 2);
        cut(1, 3);
        write("shop", "1", "orders", 0, 0);
        assertThat(said(Kind.WRITES_TO_FORMER_LEADER)).isEmpty();

        partition(List.of(2, 3), 2, 1, Reason.NONE);
        fence(1);
        assertThat(said(Kind.WRITES_TO_FORMER_LEADER)).contains("acks=1", "[acks]");
    }

    @Test
    @LookAlikeOf(Kind.WRITES_TO_FORMER_LEADER)
    void acksAllIsNotBlamedForWritesToAFormerLeader() {
        write("shop", "all", "orders", 0, 0);
        cut(1, 2);
        cut(1, 3);
        partition(List.of(2, 3), 2, 1, Reason.NONE);
        fence(1);
        assertThat(said(Kind.WRITES_TO_FORMER_LEADER)).isEmpty();
        assertThat(said(Kind.CANNOT_WRITE))
                .contains("because broker 1 is cut off", "still takes broker 1 for the leader")
                .doesNotContain("acks");
    }

    @Test
    @LookAlikeOf(Kind.KEY_MOVED)
    void partitionsThatWereAddedBeforeBothWritesDidNotMoveTheKey() {
        addPartition("orders", 1, 0);
        write("shop", "1", "orders", 0, 0);
        write("shop", "1", "orders", 1, 0);
        assertThat(said(Kind.KEY_MOVED)).isEmpty();
        assertThat(said(Kind.KEY_SPLIT)).contains("[partitioner]");
    }

    @Test
    @LookAlikeOf(Kind.KEY_MOVED)
    void aKeyThatMovedIsNamed() {
        write("shop", "1", "orders", 0, 0);
        addPartition("orders", 1, 0);
        connect("kiosk");
        write("kiosk", "1", "orders", 1, 0);
        assertThat(said(Kind.KEY_MOVED))
                .contains("the key “null” in two partitions", "grew from 1 to 2");
    }

    @Test
    void aKeyAlsoMovesIfItsProducerLearnsOfTheNewPartitionLate() {
        write("shop", "1", "orders", 0, 0);
        addPartition("orders", 1, 0);
        write("shop", "1", "orders", 0, 1);
        write("shop", "1", "orders", 1, 0);
        assertThat(said(Kind.KEY_MOVED)).contains("grew from 1 to 2");
        assertThat(said(Kind.KEY_SPLIT)).isEmpty();
    }

    @Test
    @LookAlikeOf(Kind.OPEN_SEGMENT)
    void aClosedSegmentThatIsNotCompactedYetIsNotOpen() {
        emit(new Event.ConfigChanged(1, now, "topic orders", "cleanup.policy", "compact"));
        write("shop", "1", "orders", 0, 0);
        write("shop", "1", "orders", 0, 1);
        pass(11_000);
        assertThat(said(Kind.OPEN_SEGMENT)).contains("[segment.ms]");

        emit(new Event.SegmentsChanged(1, now, "orders", 0, List.of(0L, 2L)));
        assertThat(said(Kind.OPEN_SEGMENT)).isEmpty();
    }

    @Test
    @LookAlikeOf(Kind.HOT_PARTITION)
    void theTextNullIsAKey() {
        addPartition("orders", 1, 0);
        askAbout("shop", "orders");
        for (int offset = 0; offset < 60; offset++) {
            write("shop", "1", "orders", 0, offset);
        }
        assertThat(said(Kind.HOT_PARTITION)).contains("the key “null”").doesNotContain("no key");
    }

    @Test
    @LookAlikeOf(Kind.SETTING_LIMITED)
    void aMinimumOfInSyncReplicasIsExplainedWhereItDoesNotAct() {
        write("shop", "all", "orders", 0, 0);
        assertThat(said(Kind.SETTING_LIMITED)).isEmpty();

        emit(new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "4"));
        assertThat(said(Kind.SETTING_LIMITED))
                .contains("=4, but only 3 replicas", "lowers the minimum to 3");

        emit(new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "2"));
        write("shop", "1", "orders", 0, 1);
        assertThat(said(Kind.SETTING_LIMITED)).contains("=2, but shop writes with acks=1");
    }

    @Test
    @LookAlikeOf(Kind.FOLLOWER_DOWN)
    void recordsWithAcksOneDoNotWaitForAFollower() {
        write("shop", "1", "orders", 0, 0);
        cut(1, 2);
        assertThat(said(Kind.FOLLOWER_DOWN))
                .contains("are acknowledged, but not copied")
                .doesNotContain("have to wait");
    }

    @Test
    @LookAlikeOf(Kind.RECORDS_FAILED)
    void aTransactionalProducerMayGiveUpWithoutAnAbort() {
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        now,
                        "till",
                        Event.ClientKind.PRODUCER,
                        "orders",
                        "",
                        Map.of("transactional.id", "till")));
        emit(new Event.ProducerProgressed(Event.OUTSIDE, now, "till", 3, 0, 3, 0));
        assertThat(said(Kind.RECORDS_FAILED))
                .contains("gave up on 3 records")
                .doesNotContain("abort");
    }
}
