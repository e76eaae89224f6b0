package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.OffsetsTopic;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// Broker 1 leads orders-0, which needs three in-sync replicas.
final class BrokerLookAlikesTest extends ScriptedPrograms {
    @Test
    @LookAlikeOf({Kind.LEADER_DOWN, Kind.FOLLOWER_DOWN})
    void aDeadBrokerIsBlamedOnlyForTheRoleThatItStillHas() {
        kill(1);
        assertThat(said(Kind.LEADER_DOWN)).contains("because broker 1 is down");
        assertThat(said(Kind.FOLLOWER_DOWN)).isEmpty();

        partition(List.of(2, 3), 2, 1, Reason.NONE);
        emit(new Event.NodeStarted(1, now, true, true, 9_091, 0, ""));
        kill(3);
        assertThat(said(Kind.LEADER_DOWN)).isEmpty();
        assertThat(said(Kind.FOLLOWER_DOWN)).contains("because broker 3 is down");
    }

    @Test
    @LookAlikeOf({Kind.ALL_DOWN, Kind.NO_MAJORITY})
    void pausedNodesAreNotDead() {
        ALL.forEach(node -> emit(new Event.NodePaused(node, now, true)));
        assertThat(said(Kind.ALL_DOWN)).isEmpty();
        assertThat(said(Kind.NO_MAJORITY))
                .contains("because brokers 1, 2 and 3 are paused")
                .doesNotContain("down");

        ALL.forEach(this::kill);
        assertThat(said(Kind.ALL_DOWN)).contains("because brokers 1, 2 and 3 are down");
    }

    @Test
    @LookAlikeOf(Kind.NO_LEADER)
    void aCompleteReplicaThatRunsIsNotMissing() {
        partition(List.of(1), -1, 1, Reason.NONE);
        assertThat(said(Kind.NO_LEADER))
                .contains("Nobody leads orders-0.")
                .doesNotContain("Only broker");

        kill(1);
        assertThat(said(Kind.NO_LEADER)).contains("because broker 1 is down. Only broker 1");
    }

    @Test
    @LookAlikeOf(Kind.TOO_FEW_IN_SYNC)
    void aMissingReplicaIsNotAlwaysOneTooFew() {
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        assertThat(said(Kind.TOO_FEW_IN_SYNC)).contains("need 3");

        emit(new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "2"));
        assertThat(said(Kind.TOO_FEW_IN_SYNC)).isEmpty();
    }

    @Test
    @LookAlikeOf(Kind.FEWER_IN_SYNC)
    void aFencedBrokerWithOneLinkLeftIsNotCutOff() {
        cut(1, 2);
        fence(1);
        partition(List.of(2, 3), 2, 1, Reason.NONE);
        emit(new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "2"));
        assertThat(said(Kind.FEWER_IN_SYNC))
                .contains("because nothing passes between broker 1 and broker 2");

        cut(1, 3);
        assertThat(said(Kind.FEWER_IN_SYNC)).contains("because broker 1 is cut off");
    }

    @Test
    void oneSentenceNamesAllPartitionsThatLackAFollower() {
        emit(new Event.ConfigChanged(1, now, "topic orders", "min.insync.replicas", "2"));
        emit(new Event.TopicCreated(1, now, "bills", "id2", Map.of()));
        partition("bills", 0, ALL, 1, 0, Reason.NONE);
        kill(3);
        fence(3);
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        partition("bills", 0, List.of(1, 2), 1, 0, Reason.NONE);
        assertThat(said(Kind.FEWER_IN_SYNC))
                .hasLineCount(1)
                .contains("Only 2 of 3 replicas of ", "orders-0", "bills-0", "broker 3 is down");

        emit(new Event.TopicCreated(1, now, "heads", "id3", Map.of()));
        emit(new Event.PartitionChanged(1, now, "heads", 0, List.of(1, 3), List.of(1), 1, 0, 1));
        applied(Reason.NONE);
        assertThat(said(Kind.FEWER_IN_SYNC))
                .hasLineCount(1)
                .contains("Some replicas of ", "orders-0", "bills-0", "heads-0");
    }

    @Test
    @LookAlikeOf(Kind.NOT_LEADING)
    void aBrokerThatIsOutOfSyncDoesNotWaitForAnElection() {
        partition(List.of(2, 3), 2, 1, Reason.NONE);
        assertThat(said(Kind.NOT_LEADING)).isEmpty();

        partition(ALL, 2, 1, Reason.NONE);
        assertThat(said(Kind.NOT_LEADING)).contains("preferred election");
    }

    @Test
    @LookAlikeOf(Kind.CANNOT_JOIN)
    void aConsumerWithoutACoordinatorIsATroubleBeforeItsGroupExists() {
        addTopic(OffsetsTopic.NAME, 0);
        partition(OffsetsTopic.NAME, 0, List.of(2), 2, 1, Reason.NONE);
        connect("ann");
        askGroup("ann", "FindCoordinator");
        pass(4_000);
        assertThat(said(Kind.CANNOT_JOIN)).doesNotContain("broker 2 is down");

        kill(2);
        assertThat(said(Kind.CANNOT_JOIN))
                .contains("problem: ann cannot join the group billing, because broker 2 is down");
    }

    @Test
    @LookAlikeOf(Kind.NO_COORDINATOR)
    void aDeadLeaderOfTheRecordsIsNotTheCoordinator() {
        addTopic(OffsetsTopic.NAME, 0);
        partition(OffsetsTopic.NAME, 0, List.of(1, 2), 1, 0, Reason.NONE);
        partition(ALL, 3, 1, Reason.NONE);
        join("ann", 0);
        kill(3);
        assertThat(said(Kind.NO_COORDINATOR)).isEmpty();

        kill(1);
        assertThat(said(Kind.NO_COORDINATOR)).contains("billing");
    }
}
