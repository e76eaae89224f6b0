package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.LivePlaybackTest.FAILOVER;
import static dev.vitrine.picture.playback.LivePlaybackTest.KILL;
import static dev.vitrine.picture.playback.LivePlaybackTest.leader;
import static dev.vitrine.picture.playback.Viewer.sequence;
import static dev.vitrine.picture.playback.Viewer.stepOf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Pace;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;

/// A viewer goes back in the run of [LivePlaybackTest], after its last event.
final class PastPlaybackTest {
    @AutoClose private final Viewer viewer = new Viewer(KILL, 60_000);
    private final Playback playback = viewer.playback;
    private final long firstMs = viewer.firstMs();

    private Film film(long fromMs, long toMs) {
        return playback.filmOf(RunSpan.of(viewer.recording, firstMs + fromMs, firstMs + toMs))
                .join();
    }

    @Test
    void theSliderShowsAMomentUntilTheViewerGoesLive() {
        playback.goTo(firstMs + 11_000);
        playback.goBy(500);

        Frame frame = viewer.step();

        assertThat(playback.pastMs()).hasValue(firstMs + 11_500);
        assertThat(frame.sentence().text()).contains("broker 2");
        assertThat(viewer.watch(1_000))
                .allMatch(each ->
                        each.nowMs() == firstMs + 11_500
                                && each.phase() == null
                                && each.behindMs() == 0);
        assertThat(playback.newest().snapshot().node(2).isUp()).isFalse();
        assertThat(playback.isPlaying()).isFalse();
        assertThat(playback.isBehind()).isFalse();

        playback.act();
        assertThat(playback.isPast()).isTrue();
        playback.goLive();
        assertThat(viewer.step().snapshot().node(2).isUp()).isTrue();
        assertThat(playback.pastMs()).isEmpty();
    }

    @Test
    void aTimeIsLimitedToTheRecording() {
        playback.goTo(0);
        assertThat(playback.pastMs()).hasValue(firstMs);

        playback.goTo(Long.MAX_VALUE);
        assertThat(playback.pastMs()).hasValue(viewer.recording.lastMs());
    }

    @Test
    void aRunWithoutEventsHasNoPast() {
        try (Recording empty = new Recording()) {
            playback.open(new Source(empty, Source.Reader.AT_ONCE, (_, _) -> List.of()));

            playback.goBy(-1_000);

            assertThat(playback.isPast()).isFalse();
        }
    }

    @Test
    void theNewestWishOfTheSliderWins() {
        viewer.holdReads(true);
        playback.goTo(firstMs + 5_000);
        viewer.step();
        playback.goTo(firstMs + 13_000);
        viewer.step();

        viewer.holdReads(false);

        assertThat(viewer.step().nowMs()).isEqualTo(firstMs + 13_000);
    }

    @Test
    void thePastPlaysWithItsEpisodesAndEndsInThePresent() {
        playback.goTo(firstMs + 7_000);
        viewer.step();
        playback.setPlaying(true);

        assertThat(viewer.watch(1_000).getLast().nowMs()).isEqualTo(firstMs + 8_000);
        viewer.untilPhase(Step.NO_HEARTBEAT);
        playback.setPaused(true);
        assertThat(sequence(viewer.watch(8_000), Viewer::stepOf))
                .containsExactly(Step.NO_HEARTBEAT);
        assertThat(viewer.frame().phases().isPaused()).isTrue();
        playback.next();
        assertThat(stepOf(viewer.step())).isEqualTo(Step.DECISION);
        playback.skip();
        assertThat(viewer.step().phase()).isNull();
        assertThat(playback.isPlaying()).isTrue();
        viewer.untilPhase(Step.IN_SYNC);
        playback.setPlaying(true);
        viewer.isClusterPaused = true;
        viewer.until(_ -> !playback.isPast());
    }

    @Test
    void anEndedRunOpensAtItsEndAndPlaysFromItsBeginning() {
        playback.open(Source.of(viewer.recording));
        playback.setSlowMotion(SlowMotion.NEVER);
        long lastMs = viewer.recording.lastMs();
        assertThat(viewer.step().nowMs()).isEqualTo(lastMs);
        playback.goLive();
        assertThat(playback.isPast()).isTrue();

        playback.setPlaying(true);

        assertThat(viewer.step().nowMs()).isLessThan(firstMs + 100);
        viewer.until(_ -> !playback.isPlaying());
        assertThat(sequence(viewer.frames, Viewer::stepOf)).containsSequence(FAILOVER);
        assertThat(viewer.frame().nowMs()).isEqualTo(lastMs);
    }

    @Test
    void anEpisodeOfThePastIsShownAgainAndThenItsMoment() {
        playback.goTo(firstMs + 15_000);
        long episode = viewer.step().snapshot().diagnostics().episodes().getLast().id();

        playback.showAgain(episode);

        viewer.untilPhase(Step.BROKER_DIES);
        viewer.until(_ -> !playback.isReplay());
        assertThat(sequence(viewer.frames, Viewer::stepOf)).isEqualTo(FAILOVER);
        assertThat(viewer.watch(500).getLast().nowMs()).isEqualTo(firstMs + 15_000);
    }

    @Test
    void aSlowReplayShowsCloseMomentsOneByOneAndReturns() {
        playback.replay(
                new TreeSet<>(List.of(firstMs + 10_110, firstMs + 10_120, firstMs + 12_300)));

        assertThat(viewer.until(frame -> frame.nowMs() >= firstMs + 10_110))
                .isCloseTo(1_200L, within(100L));
        assertThat(playback.isReplay()).isTrue();
        assertThat(viewer.until(frame -> frame.nowMs() >= firstMs + 12_300))
                .isBetween(2_900L, 4_300L);
        assertThat(viewer.until(_ -> !playback.isPast())).isCloseTo(2_800L, within(200L));
        assertThat(viewer.frames).allMatch(frame -> frame.phase() == null);
    }

    @Test
    void aFilmBeginsBeforeItsStepAndRestsOnItsResult() {
        Film film = film(9_000, 14_000);
        List<Frame> frames = film.frames();

        assertThat(frames.subList(0, 13)).allMatch(frame -> frame.nowMs() == firstMs + 9_000);
        assertThat(frames.get(27).nowMs()).isCloseTo(firstMs + 9_400, within(15L));
        assertThat(frames).extracting(Frame::nowMs).isSorted();
        assertThat(sequence(frames, LivePlaybackTest::leader)).containsExactly(2, 3);
        assertThat(sequence(frames, Viewer::stepOf)).isEqualTo(FAILOVER);
        assertThat(frames)
                .anyMatch(frame ->
                        frame.transfers().stream()
                                .anyMatch(it ->
                                        it.arrivesMs() - it.departsMs()
                                                == RecordFlow.SLOW_TRAVEL_MS));
        assertThat(frames.getLast().transfers()).isEmpty();
        assertThat(frames.getLast().nowMs()).isEqualTo(firstMs + 14_000);
        assertThat(frames.getLast().snapshot().topics())
                .isEqualTo(frames.getLast().moment().snapshot().topics());
        assertThat(film(9_000, 9_000).frames()).hasSize(1);
    }

    @Test
    void aFilmDoesNotWaitForTheViewer() {
        viewer.direction = Viewer.ofLesson(Direction.Screen.STEP, null, Pace.WAIT);

        assertThat(sequence(film(9_000, 14_000).frames(), Viewer::stepOf)).isEqualTo(FAILOVER);
    }

    @Test
    void aFilmIsPlayedAndStoppedAtAnyFrame() {
        Film film = film(8_000, 10_000);
        Frame moving =
                film.frames().stream()
                        .filter(it -> !it.transfers().isEmpty())
                        .skip(5)
                        .findFirst()
                        .orElseThrow();
        double share = (moving.frameMs() + 0.5) / film.lengthMs();

        playback.show(film, share, false);

        assertThat(viewer.watch(500))
                .extracting(frame -> frame.transfers().getFirst().share(frame.frameMs()))
                .containsOnly(moving.transfers().getFirst().share(moving.frameMs()));
        assertThat(playback.share()).isCloseTo(share, within(0.001));
        assertThat(playback.pastMs()).hasValue(moving.nowMs());
        assertThat(playback.next()).isFalse();
        playback.setPlaying(true);
        assertThat(playback.isPlaying()).isTrue();
        assertThat(viewer.until(_ -> playback.share() == 1))
                .isCloseTo(film.lengthMs() - moving.frameMs(), within(Viewer.FRAME_MS));
        assertThat(playback.isPlaying()).isFalse();
        playback.goLive();
        assertThat(playback.share()).isEqualTo(1);
    }

    @Test
    void theViewerGoesThroughThePhasesOfAFilm() {
        playback.show(film(9_000, 14_000), 0, true);
        viewer.untilPhase(Step.NEW_CONTROLLER);
        long episode = viewer.frame().phases().episode().id();

        assertThat(playback.next()).isTrue();
        assertThat(stepOf(viewer.step())).isEqualTo(Step.NO_HEARTBEAT);
        playback.previous();
        assertThat(stepOf(viewer.step())).isEqualTo(Step.NEW_CONTROLLER);
        assertThat(viewer.frame().phases().isPaused()).isFalse();
        playback.setPaused(true);
        assertThat(viewer.step().phases().isPaused()).isTrue();
        playback.replay(episode, 3);
        assertThat(stepOf(viewer.step())).isEqualTo(Step.DECISION);
        assertThat(playback.isPlaying()).isTrue();
        playback.skip();
        assertThat(viewer.step().phase()).isNull();
        assertThat(leader(viewer.frame())).isEqualTo(3);
    }

    @Test
    void aFilmHasTheFaultsOfItsMarks() {
        RunSpan span = RunSpan.of(viewer.recording, firstMs + 8_000, firstMs + 9_000);
        List<Fault> faults = List.of(Fault.parse("hold FETCH 1->2"));
        RunSpan.Mark end = new RunSpan.Mark(span.to().ms(), span.to().events(), faults);
        assertThat(playback.pastFaults()).isEmpty();

        playback.show(playback.filmOf(new RunSpan(span.from(), end)).join(), 0, true);

        assertThat(playback.pastFaults()).isEmpty();
        viewer.step();
        assertThat(playback.pastFaults()).isEqualTo(faults);
    }
}
