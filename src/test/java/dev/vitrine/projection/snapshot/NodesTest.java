package dev.vitrine.projection.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.event.Event;
import dev.vitrine.event.Event.QuorumRole;
import dev.vitrine.event.Reason;
import dev.vitrine.projection.EventsByHand;
import dev.vitrine.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.Tone;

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

    private Tone tone(Subject about) {
        return projector.snapshot().activity().stream()
                .filter(line -> line.about().equals(about))
                .reduce((_, last) -> last)
                .map(ActivityLine::tone)
                .orElseThrow();
    }

    @Test
    void aFencedBrokerIsMarkedAndInTheStory() {
        fence(2);
        assertThat(node(2).fenced()).isTrue();
        assertThat(tone(new Subject.OfNode(2))).isEqualTo(Tone.WARNING);
        emit(new Event.BrokerFencingChanged(1, now, 2, 2, false, false));
        assertThat(node(2).fenced()).isFalse();
        assertThat(tone(new Subject.OfNode(2))).isEqualTo(Tone.GOOD);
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
        assertThat(tone(new Subject.OfNode(2))).isEqualTo(Tone.WARNING);
        emit(new Event.LogCut(2, now, "orders", 0, "0.log", 100, 5, 9, damage, false));
        assertThat(tone(new Subject.OfNode(2))).isEqualTo(Tone.BAD);
    }

    @Test
    void aConnectionThatANodeClosesIsInTheStory() {
        emit(new Event.FrameRefused(3, now, 7, new Reason.FrameLengthInvalid(200, 100)));
        assertThat(tone(new Subject.OfNode(3))).isEqualTo(Tone.WARNING);
    }

    @Test
    void theStoryTellsGoodNewsOfAPartitionFromBad() {
        partition(List.of(1, 2), 1, 0, Reason.NONE);
        assertThat(tone(ORDERS_0)).isEqualTo(Tone.WARNING);
        partition(ALL, 1, 0, Reason.NONE);
        assertThat(tone(ORDERS_0)).isEqualTo(Tone.GOOD);
        partition(ALL, -1, 1, Reason.NONE);
        assertThat(tone(ORDERS_0)).isEqualTo(Tone.BAD);
        partition(ALL, 2, 2, Reason.NONE);
        assertThat(tone(ORDERS_0)).isEqualTo(Tone.GOOD);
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
}
