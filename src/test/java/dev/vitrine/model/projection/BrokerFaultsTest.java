package dev.vitrine.model.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Objects;

/// What hands did to brokers, links and frames is told in plain words, and what lasts is kept.
class BrokerFaultsTest extends EventsByHand {
    private void fault(String words) {
        emit(new Event.FaultInjected(Event.OUTSIDE, now, words));
    }

    private NodeView node(int id) {
        return Objects.requireNonNull(projector.snapshot().node(id));
    }

    private ActivityLine lastLine() {
        return projector.snapshot().activity().getLast();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    slow-disk 2 50      | the disk of broker 2 is slow: a write takes 50 ms
                    slow-disk 2 0       | the disk of broker 2 is fast again
                    full-disk 2         | the disk of broker 2 is full
                    mend-disk 2         | the disk of broker 2 is fast and has space again
                    skew 2 5000         | the clock of broker 2 is 5 s ahead
                    skew 2 -250         | the clock of broker 2 is 250 ms behind
                    skew 2 86400000     | the clock of broker 2 is 24 h ahead
                    skew 2 0            | the clock of broker 2 is right again
                    wipe 2              | the disk of broker 2 is wiped: nothing is left on it
                    corrupt 2 orders-0  | the newest batch of orders-0 is damaged on the disk of broker 2
                    cut 1 3             | nothing passes between broker 1 and broker 3
                    cut-one-way 1 any   | nothing gets from broker 1 to anyone
                    heal                | all links work again
                    heal 1 3            | the link between broker 1 and broker 3 works again
                    hold FETCH 2->1     | FETCH from broker 2 to broker 1 is held
                    hold any->any       | every request is held
                    hold PRODUCE 1->shop      | the answer to PRODUCE from shop to broker 1 is held
                    hold FETCH 2->1 orders-0  | the copying of orders-0 from broker 1 to broker 2 is held
                    release             | nothing is held any more
                    drop PRODUCE clients->2   | PRODUCE from clients to broker 2 is lost on its way
                    delay FETCH 2->1 50..300  | FETCH from broker 2 to broker 1 is delayed by 50 to 300 ms
                    deliver #17         | the user delivers frame #17
                    burn 2              | burn 2
                    """)
    void eachFaultIsDescribedInPlainWords(String words, String plain) {
        fault(words);
        assertThat(lastLine().text()).isEqualTo(plain);
    }

    @Test
    void pausedBrokerIsUpAndIsReportedOnce() {
        int before = projector.snapshot().activity().size();
        emit(new Event.NodePaused(2, now, true));
        fault("pause 2");
        assertThat(node(2).state()).isEqualTo(NodeState.PAUSED);
        assertThat(node(2).isUp()).isTrue();
        emit(new Event.NodePaused(2, now, false));
        fault("resume 2");
        assertThat(node(2).state()).isEqualTo(NodeState.RUNNING);
        List<ActivityLine> activity = projector.snapshot().activity();
        assertThat(activity.subList(before, activity.size()))
                .extracting(ActivityLine::text)
                .containsExactly(
                        "broker 2 is paused: it looks alive and answers nothing",
                        "broker 2 goes on");
        assertThat(lastLine().severity()).isEqualTo(Severity.GOOD);
    }

    @Test
    void whatIsWrongWithDiskAndClockOutlivesTheProcess() {
        fault("slow-disk 2 50");
        fault("full-disk 2");
        fault("skew 2 5000");
        kill(2);
        emit(new Event.NodeStarted(2, now, true, true, 9_092, 0, ""));
        assertThat(node(2).faults().lasting())
                .containsExactly(
                        new Fault.SlowDisk(2, 50), new Fault.FullDisk(2), new Fault.Skew(2, 5_000));
        assertThat(node(2).faults().wiped()).isFalse();
        fault("mend-disk 2");
        fault("skew 2 0");
        assertThat(node(2).faults()).isEqualTo(NodeFaults.NONE);
    }

    @Test
    void wipedDiskHasNoLogsUntilItsBrokerReportsNewOnes() {
        for (int node : List.of(1, 2)) {
            emit(new Event.ReplicaOpened(node, now, "orders", 0, 0, 5, 5, List.of()));
        }
        kill(2);
        fault("wipe 2");
        var partition = Objects.requireNonNull(projector.snapshot().partition("orders", 0));
        assertThat(partition.log(2)).isNull();
        assertThat(partition.log(1)).isNotNull();
        assertThat(node(2).faults().wiped()).isTrue();

        emit(new Event.NodeStarted(2, now, true, true, 9_092, 0, ""));
        assertThat(node(2).faults().wiped()).isFalse();
    }

    @Test
    void aBrokerThatEndsForItsDiskEndsBecauseItWasFilled() {
        fault("full-disk 2");
        emit(new Event.NodeEnded(2, now, Event.Ending.DISK_FAILED, "No space left on device"));
        assertThat(node(2).state()).isEqualTo(NodeState.DISK_FAILED);
        assertThat(lastLine().text())
                .isEqualTo("broker 2 stopped because its disk failed: No space left on device");
        CauseChain why = why(new Subject.OfNode(2));
        assertThat(kinds(why)).containsExactly(Kind.NODE, Kind.FAULT);
        assertThat(why.links().getLast().text()).isEqualTo("the disk of broker 2 is full");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    swallow #17      | the user
                    drop FETCH 1->2  | a fault of this link
                    """)
    void logNamesWhatDroppedAFrame(String fault, String who) {
        emit(new Event.FrameParked(2, now, 17, 4, 1, 2, false, 1, 3, false, 90, -1));
        emit(new Event.FrameMovedOn(2, now, 17, Event.Way.SWALLOWED, fault));
        assertThat(lastLine().text())
                .isEqualTo(
                        who
                                + " dropped FETCH #17 of broker 1 to broker 2, and its connection"
                                + " with it");
        assertThat(projector.snapshot().traffic().swallowed())
                .singleElement()
                .satisfies(swallowed -> {
                    assertThat(swallowed.frame().frame()).isEqualTo(17);
                    assertThat(swallowed.byHand()).isEqualTo(who.equals("the user"));
                });
    }
}
