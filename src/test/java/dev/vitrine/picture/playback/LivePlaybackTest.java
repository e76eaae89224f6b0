package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.Viewer.sequence;
import static dev.vitrine.picture.playback.Viewer.stepOf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.lesson.Pace;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/// A viewer watches a running cluster. Broker 2 leads orders-1 and is the controller. It is killed
/// after ten seconds, and starts again eight seconds later.
final class LivePlaybackTest {
    static final Path KILL = Path.of("src/test/resources/released/de1588d1/run.vitrine");

    static final List<Step> FAILOVER =
            List.of(
                    Step.BROKER_DIES,
                    Step.NEW_CONTROLLER,
                    Step.NO_HEARTBEAT,
                    Step.DECISION,
                    Step.CLIENTS_FOLLOW);

    @AutoClose private final Viewer viewer = new Viewer(KILL, 8_000);
    private final Playback playback = viewer.playback;

    static int leader(Frame frame) {
        return frame.snapshot().partition("orders", 1).leader();
    }

    private long episode() {
        return viewer.frame().phases().episode().id();
    }

    private void direct(Pace pace) {
        viewer.direction = Viewer.ofLesson(Direction.Screen.STEP, null, pace);
    }

    @Test
    void theFirstFailoverHasASentenceForEachPhaseAndThenThePictureCatchesUp() {
        List<Frame> frames = viewer.watch(50_000);

        assertThat(sequence(frames, frame -> frame.sentence().text()))
                .containsExactly(
                        "cook2 joined the group kitchen, so its partitions were shared out.",
                        "Broker 2 is dead, so nobody can write or read orders-1.",
                        "Broker 3 asks for votes, gets a majority, and is the new controller.",
                        "The controller waits for a heartbeat from broker 2.",
                        "The controller makes broker 3 the leader of orders-1.",
                        "cook1 and shop ask brokers 1 and 3 who leads now.",
                        "Only 2 of 3 replicas of orders are in sync, because broker 2 is down.",
                        "Broker 2 is back, and starts as a follower.",
                        "Broker 2 copies the records that it has missed.",
                        "Broker 2 is in sync again.",
                        "Broker 2 copied everything, so it is in sync again.");
        assertThat(frames).extracting(Frame::nowMs).isSorted();
        assertThat(frames).anyMatch(frame -> frame.behindMs() > 10_000);
        assertThat(frames.getLast().behindMs()).isZero();
        assertThat(playback.isBehind()).isFalse();
    }

    @Test
    void aSlowPhaseStaysUntilItsSentenceCanHaveBeenRead() {
        viewer.untilPhase(Step.BROKER_DIES);
        assertThat(viewer.frame().snapshot().node(2).isUp()).isFalse();
        assertThat(viewer.frame().sentence().more()).startsWith("It was also the controller");

        assertThat(FAILOVER.stream().skip(1).map(viewer::untilPhase).toList())
                .containsExactly(4_800L, 5_450L, 6_000L, 5_400L);
        assertThat(viewer.frame().phases().share()).isZero();
        assertThat(viewer.watch(2_000).getLast().phases().share()).isBetween(0.3, 0.4);
    }

    @Test
    void theResultOfAPhaseComesWhenItsMessageHasArrived() {
        viewer.untilPhase(Step.DECISION);
        List<Frame> frames = viewer.watch(2_000);

        assertThat(frames).extracting(frame -> frame.phase().sent()).isSorted();
        assertThat(frames.get(13).phase().sent()).isEqualTo(0.5);
        assertThat(frames).allMatch(frame -> leader(frame) == (frame.phase().hasArrived() ? 3 : 2));
    }

    @Test
    void theClustersTimeRunsEvenlyWhileTheControllerWaits() {
        viewer.untilPhase(Step.NO_HEARTBEAT);
        long fromMs = viewer.frame().nowMs();

        assertThat(viewer.watch(2_600).getLast().nowMs() - fromMs).isCloseTo(479L, within(30L));
    }

    @Test
    void aQuickEpisodeHasOneSentence() {
        playback.setSlowMotion(SlowMotion.NEVER);
        viewer.untilPhase(Step.BROKER_DIES);
        int first = viewer.frames.size() - 1;

        assertThat(viewer.untilNoPhase()).isBetween(3_000L, 4_000L);
        List<Frame> frames = viewer.frames.subList(first, viewer.frames.size() - 1);
        assertThat(sequence(frames, Viewer::stepOf)).isEqualTo(FAILOVER);
        assertThat(sequence(frames, frame -> frame.sentence().text()))
                .containsExactly(
                        "Broker 2 is dead, so the controller must choose a new leader for"
                                + " orders-1.");
        assertThat(frames).noneMatch(frame -> frame.phases().isSlow());
        assertThat(viewer.frame().phases().isPlaying()).isFalse();
        assertThat(viewer.until(frame -> frame.behindMs() == 0)).isLessThan(1_000);
    }

    @Test
    void anActionShowsThePresentFirst() {
        viewer.untilPhase(Step.DECISION);
        assertThat(playback.isBehind()).isTrue();

        playback.act();
        Frame frame = playback.renew();

        assertThat(frame.behindMs()).isZero();
        assertThat(frame.phases()).isNull();
        assertThat(frame.snapshot().node(2).isUp()).as("the broker that has returned").isTrue();
        assertThat(playback.isBehind()).isFalse();
    }

    @Test
    void aSkippedEpisodeDoesNotComeBack() {
        viewer.untilPhase(Step.BROKER_DIES);

        playback.skip();

        assertThat(viewer.watch(5_000)).allMatch(it -> it.phase() == null && it.behindMs() == 0);
        assertThat(viewer.frame().phases().current()).isEqualTo(-1);
        playback.forgetEpisode();
        assertThat(viewer.step().phases()).isNull();
    }

    @Test
    void aHeldPlaybackKeepsItsPhaseAndItsRecords() {
        viewer.untilPhase(Step.BROKER_DIES);
        Frame before = viewer.frame();

        playback.setHeld(true);
        Frame held = viewer.watch(10_000).getLast();
        playback.setHeld(false);

        assertThat(held.phase().step()).isEqualTo(Step.BROKER_DIES);
        assertThat(held.frameMs()).isEqualTo(before.frameMs());
        assertThat(viewer.step().frameMs()).isEqualTo(before.frameMs() + Viewer.FRAME_MS);
        viewer.untilPhase(Step.NEW_CONTROLLER);
    }

    @Test
    void aPausedPhaseStaysAndSaysHowFarItIsBehind() {
        viewer.untilPhase(Step.NO_HEARTBEAT);
        Frame before = viewer.frame();

        playback.setPaused(true);
        Frame paused = viewer.watch(70_000).getLast();

        assertThat(paused.phases().isPaused()).isTrue();
        assertThat(paused.nowMs()).isEqualTo(before.nowMs());
        assertThat(paused.behindMs()).isEqualTo(before.behindMs() + 70_000);
        playback.setPaused(false);
        assertThat(viewer.step().behindMs()).as("more than a minute behind").isZero();
    }

    @Test
    void theViewerGoesFromPhaseToPhase() {
        assertThat(playback.next()).isFalse();
        assertThat(playback.previous()).isFalse();
        viewer.untilPhase(Step.BROKER_DIES);
        viewer.watch(3_000);

        for (Step step : FAILOVER.subList(1, FAILOVER.size())) {
            assertThat(playback.next()).isTrue();
            assertThat(stepOf(viewer.step())).isEqualTo(step);
        }
        assertThat(playback.previous()).isTrue();
        assertThat(stepOf(viewer.step())).isEqualTo(Step.DECISION);
        assertThat(leader(viewer.frame())).isEqualTo(2);
        viewer.untilPhase(Step.CLIENTS_FOLLOW);
        playback.next();
        assertThat(viewer.step().phase()).isNull();
    }

    @Test
    void afterAPauseEachPhaseWaitsForTheViewer() {
        viewer.untilPhase(Step.NEW_CONTROLLER);
        playback.setPaused(true);

        playback.next();

        assertThat(sequence(viewer.watch(12_000), Viewer::stepOf))
                .containsExactly(Step.NO_HEARTBEAT);
        assertThat(viewer.frame().phases().isPaused()).isTrue();
        playback.setPaused(false);
        assertThat(viewer.untilPhase(Step.DECISION)).isEqualTo(Viewer.FRAME_MS);
    }

    @Test
    void goingBackMakesAQuickEpisodeSlow() {
        playback.setSlowMotion(SlowMotion.NEVER);
        viewer.untilPhase(Step.DECISION);

        playback.previous();

        assertThat(viewer.step().sentence().text()).startsWith("The controller waits");
        assertThat(viewer.frame().phases().isSlow()).isTrue();
    }

    @Test
    void aStepCanWaitAtEachPhase() {
        direct(Pace.WAIT);
        viewer.untilPhase(Step.BROKER_DIES);

        assertThat(sequence(viewer.watch(70_000), Viewer::stepOf))
                .containsExactly(Step.BROKER_DIES);
        assertThat(playback.isBehind()).isTrue();
        playback.next();
        playback.previous();
        assertThat(sequence(viewer.watch(10_000), Viewer::stepOf))
                .containsExactly(Step.BROKER_DIES);
    }

    @Test
    void anEpisodeIsShownAgainFromItsFirstPhaseAndThenThePresent() {
        playback.setSlowMotion(SlowMotion.NEVER);
        viewer.untilPhase(Step.BROKER_DIES);
        viewer.untilNoPhase();
        int first = viewer.frames.size();

        playback.showAgain(episode());

        assertThat(viewer.step().snapshot().node(2).isUp()).as("the moment before").isTrue();
        assertThat(playback.isReplay()).isTrue();
        assertThat(playback.isPast()).isFalse();
        viewer.untilNoPhase();
        assertThat(sequence(viewer.frames.subList(first, viewer.frames.size()), Viewer::stepOf))
                .isEqualTo(FAILOVER);
        assertThat(viewer.frames.size() - first).isGreaterThan(400);
        assertThat(playback.isReplay()).isFalse();
        assertThat(viewer.frame().behindMs()).isZero();
    }

    @Test
    void aClickOnAPhaseShowsItAgain() {
        viewer.untilPhase(Step.CLIENTS_FOLLOW);

        playback.replay(episode(), 9);
        assertThat(playback.isReplay()).as("a phase that the episode does not have").isFalse();
        playback.replay(episode(), 2);

        assertThat(stepOf(viewer.step())).isEqualTo(Step.NO_HEARTBEAT);
        playback.skip();
        assertThat(viewer.step().behindMs()).isZero();
        assertThat(playback.isReplay()).isFalse();
    }

    @Test
    void aPhaseBeginsOnlyWhenThePictureShowsItsMoment() {
        viewer.untilPhase(Step.NO_HEARTBEAT);
        viewer.watch(3_000);
        viewer.holdReads(true);

        playback.replay(episode(), 0);

        assertThat(sequence(viewer.watch(5_000), Viewer::stepOf))
                .containsExactly(Step.NO_HEARTBEAT);
        assertThat(viewer.frame().phases().current()).isEqualTo(2);
        assertThat(viewer.frame().sentence().text()).startsWith("The controller waits");
        viewer.holdReads(false);
        viewer.untilPhase(Step.BROKER_DIES);
    }

    @Test
    void anEpisodeIsLeftOutIfTheRecordingIsTooSlow() {
        viewer.untilPhase(Step.BROKER_DIES);
        viewer.holdReads(true);

        assertThat(viewer.untilNoPhase()).isBetween(7_000L, 10_000L);
        assertThat(viewer.frame().behindMs()).isZero();
        assertThat(viewer.frames)
                .filteredOn(frame -> frame.phase() != null)
                .noneMatch(frame -> frame.snapshot().node(2).isUp());
    }

    @Test
    void aLateStateIsBehind() {
        Moment present = playback.newest();

        playback.take(present.snapshot(), present.nowMs(), 4_000);

        assertThat(playback.renew().behindMs()).isEqualTo(4_000);
    }

    @Test
    void recordsTravelUnlessTheMotionIsReduced() {
        viewer.until(frame -> frame.transfers().stream().anyMatch(it -> !it.kind().isOfGroup()));
        Transfer transfer = viewer.frame().transfers().getLast();
        assertThat(transfer.arrivesMs() - transfer.departsMs()).isEqualTo(RecordFlow.TRAVEL_MS);
        assertThat(playback.settledAtMs()).isGreaterThanOrEqualTo(transfer.arrivesMs());

        playback.settle();
        assertThat(playback.renew().transfers()).isEmpty();
        assertThat(viewer.frame().snapshot()).isSameAs(playback.newest().snapshot());

        playback.setReducedMotion(true);
        assertThat(viewer.watch(5_000))
                .allMatch(frame -> frame.transfers().isEmpty())
                .anyMatch(frame -> frame.phase() != null);
    }

    @Test
    void theNextRecordCanBeFollowedSlowly() {
        playback.followNextRecord();

        viewer.until(frame ->
                frame.transfers().stream().anyMatch(it -> it.kind() == RecordFlow.Kind.SEND));

        assertThat(viewer.frame().transfers())
                .anyMatch(it -> it.arrivesMs() - it.departsMs() == RecordFlow.SLOW_TRAVEL_MS);
    }

    @Test
    void theOtherStageBeginsWithoutRecordsOnTheirWay() {
        viewer.until(frame -> !frame.transfers().isEmpty());

        direct(Pace.USUAL);

        assertThat(playback.renew().transfers()).isEmpty();
    }

    @Test
    void aLessonsEpisodeWaitsForTheRecordsOnTheirWay() {
        direct(Pace.USUAL);
        viewer.step();
        playback.followNextRecord();

        viewer.untilPhase(Step.BROKER_DIES);

        assertThat(viewer.frame().behindMs()).isBetween(500L, 3_100L);
    }

    @Test
    void theViewersOwnKillIsShownAtOnce() {
        direct(Pace.USUAL);
        viewer.step();
        playback.followNextRecord();
        viewer.watch(1_500);
        playback.act();

        viewer.untilPhase(Step.BROKER_DIES);

        assertThat(viewer.frame().behindMs()).isZero();
        assertThat(viewer.frame().snapshot().node(2).isUp()).isFalse();
    }

    @Test
    void theDrawnStateChangesAtMostTenTimesASecondInFreePlay() {
        List<Frame> frames = viewer.watch(2_000);

        assertThat(frames.stream().map(Frame::snapshot).map(VisibleState::news).distinct().count())
                .isBetween(4L, 20L);
        assertThat(frames.getLast().hasStateOf(frames.getLast())).isTrue();
        assertThat(frames.getLast().hasStateOf(frames.getFirst())).isFalse();
    }
}
