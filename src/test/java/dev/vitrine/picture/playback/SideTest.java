package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.arrow;
import static dev.vitrine.picture.playback.HandMade.copy;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.loaded;
import static dev.vitrine.picture.playback.HandMade.phase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.DrawingInput;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// When records travel, and when a new state is drawn.
final class SideTest {
    private static final Direction LESSON = Viewer.ofLesson(Screen.STEP, null, Pace.USUAL);
    private static final Arrow QUESTION = arrow(Arrow.Kind.WHO_LEADS, 10, 1_000);

    private final SmallCluster cluster = new SmallCluster().consumer("kitchen");
    private final Snapshot first = cluster.now();
    private final Side side =
            new Side(
                    new Source(
                            SECONDS,
                            Source.Reader.AT_ONCE,
                            (_, _) -> List.of(new ReadRun(SmallCluster.ORDERS, 0, 1, 0))));
    private Direction direction = Direction.FREE_PLAY;
    private ShownPhase phase;
    private boolean isAnswering;

    private static ShownPhase slow(Kind kind, Step step, double sent, Arrow... arrows) {
        return new ShownPhase(episode(1, kind, phase(step, 10, 1_000, arrows)), 0, sent, true);
    }

    private Frame draw(Snapshot state, long ms) {
        side.setPresent(new Moment(state, state.atMs(), null));
        side.showPresent();
        return side.draw(phase, direction, new Side.Times(ms, ms), isAnswering, 0);
    }

    /// Broker 1 stores a record, and broker 2 copies it.
    private Snapshot written() {
        return cluster.append("orders", 1, 2).now();
    }

    /// Free play lets records travel from its second frame on.
    @BeforeEach
    void drawTwoFrames() {
        draw(first, 1_000);
        draw(first, 1_001);
    }

    @Test
    void aRecordIsDrawnWhenItHasArrived() {
        Snapshot written = written();

        Frame travelling = draw(written, 2_000);
        assertThat(travelling.transfers()).containsExactly(copy(2_000));
        assertThat(travelling.snapshot().partition("orders", 0).log(2).logEndOffset()).isZero();
        assertThat(side.hasTravellingRecords()).isTrue();
        assertThat(side.settledAtMs()).isEqualTo(2_450);

        assertThat(draw(written, 2_450).snapshot()).isSameAs(written);
        assertThat(side.hasTravellingRecords()).isFalse();
    }

    @Test
    void whatAConsumerHasReadTravelsToIt() {
        assertThat(draw(cluster.read("kitchen", 1).now(), 2_000).transfers())
                .extracting(Transfer::kind, Transfer::client)
                .containsExactly(tuple(RecordFlow.Kind.READ, "kitchen"));
    }

    @Test
    void halfSpeedAndSlowMotionEachDoubleTheTimeOfARecord() {
        direction = new Direction(Screen.STEP, true, null, Pace.SLOW, ShownNames.NONE, 2, null);
        phase = slow(Kind.FAILOVER, Step.CLIENTS_FOLLOW, 1, QUESTION);

        draw(written(), 2_000);

        assertThat(side.settledAtMs()).isEqualTo(2_000 + 4 * RecordFlow.TRAVEL_MS);
    }

    @Test
    void reducedMotionEndsAllTravel() {
        Snapshot written = written();
        draw(written, 2_000);
        direction = direction.withoutTravel();

        assertThat(draw(written, 2_100).transfers()).isEmpty();
    }

    @Test
    void noRecordTravelsWhileTheMessagesOfAPhaseDo() {
        phase = slow(Kind.FAILOVER, Step.CLIENTS_FOLLOW, 0.5, QUESTION);

        assertThat(draw(written(), 2_000).transfers()).isEmpty();
    }

    @Test
    void noOtherRecordTravelsWhileOneIsFollowed() {
        phase = slow(Kind.RECORD, Step.RECORD_IS_APPENDED, 1);

        assertThat(draw(written(), 2_000).transfers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void underLoadRecordsTravelOnlyInALesson(boolean isLesson) {
        direction = isLesson ? LESSON : Direction.FREE_PLAY;

        draw(loaded(written()), 2_000);

        assertThat(side.hasTravellingRecords()).isEqualTo(isLesson);
    }

    @ParameterizedTest
    @CsvSource({
        "false, , true",
        "false, DECISION, true",
        "false, BROKER_DIES, false",
        "true, , false"
    })
    void aBrokerDiesAfterItsRecordsUnlessItsDeathIsTheSubject(
            boolean answers, Step step, boolean isDrawnUp) {
        draw(written(), 2_000);
        isAnswering = answers;
        phase = step == null ? null : slow(Kind.FAILOVER, step, 1);

        assertThat(draw(cluster.kill(2).now(), 2_300).snapshot().isUp(2)).isEqualTo(isDrawnUp);
    }

    @Test
    void anActionWithoutANewDeathLetsTheRecordsTravel() {
        draw(cluster.kill(3).now(), 1_500);
        isAnswering = true;

        assertThat(draw(written(), 2_000).transfers()).containsExactly(copy(2_000));
    }

    @Test
    void thePictureIsNotSettledWhileAStateWaits() {
        assertThat(draw(cluster.kill(2).now(), 1_010).snapshot()).isSameAs(first);
        assertThat(side.settledAtMs()).isEqualTo(1_100);
    }

    @Test
    void aJumpDrawsOneStateAtOnceWithoutTravel() {
        Snapshot written = written();
        side.jump();

        assertThat(draw(written, 1_010).snapshot()).isSameAs(written);
        assertThat(draw(cluster.kill(3).now(), 1_020).snapshot()).isSameAs(written);
    }

    @Test
    void aNewPhaseAnEarlierStateAndAStillPictureDoNotWait() {
        Snapshot killed = cluster.kill(2).now();
        phase = slow(Kind.FAILOVER, Step.DECISION, 1);

        assertThat(draw(killed, 1_010).snapshot()).isSameAs(killed);
        assertThat(draw(first, 1_020).snapshot()).isSameAs(first);
        assertThat(draw(killed, DrawingInput.NO_PULSE).snapshot()).isSameAs(killed);
    }
}
