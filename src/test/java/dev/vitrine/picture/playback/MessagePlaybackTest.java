package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// The messages of a phase travel in turns, and a record's way plays like an episode.
final class MessagePlaybackTest {
    private static final Path RUN = Path.of("src/test/resources/episodes/shop-and-kitchen.vitrine");
    private static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);
    private static final RecordPlace BEN = new RecordPlace(ORDERS_1, 2, 0, 0);

    private static final List<Step> WAY =
            List.of(
                    Step.RECORD_GETS_PARTITION,
                    Step.RECORD_IS_APPENDED,
                    Step.RECORD_IS_COPIED,
                    Step.RECORD_IS_ACKNOWLEDGED,
                    Step.RECORD_IS_FETCHED,
                    Step.RECORD_IS_COMMITTED);

    private static @Nullable String travelling(Frame frame) {
        return frame.phase() == null || frame.phase().turn().arrows().isEmpty()
                ? null
                : frame.phase().turn().arrows().getFirst().kind().name();
    }

    @Test
    void theClientsAskAreAnsweredAndOnlyThenTurnToTheNewLeader() {
        try (Viewer viewer = new Viewer(RUN, 3_500)) {
            viewer.untilPhase(Step.CLIENTS_FOLLOW);
            viewer.until(frame ->
                    frame.phase() == null
                            || frame.phase().episode().kind() != Episode.Kind.FAILOVER);

            assertThat(Viewer.sequence(viewer.frames, MessagePlaybackTest::travelling))
                    .startsWith("DECISION", "WHO_LEADS", "LEADER", "FETCH", "WRITE");
        }
    }

    @Test
    void aViewerWhoKnowsNoGroupsSeesNoCoordinator() {
        try (Viewer viewer =
                new Viewer(Path.of("src/test/resources/played/kill-the-leader.vitrine"), 7_000)) {
            viewer.direction =
                    Viewer.ofLesson(Direction.Screen.STEP, Set.of(Term.LEADER), Pace.SLOW);
            viewer.untilPhase(Step.CLIENTS_FOLLOW);
            viewer.watch(6_000);

            assertThat(Viewer.sequence(viewer.frames, MessagePlaybackTest::travelling))
                    .contains("WHO_LEADS")
                    .noneMatch(each -> each.contains("COORDINAT"));
            assertThat(viewer.frames)
                    .noneMatch(each ->
                            (each.sentence().text() + each.sentence().more())
                                    .contains("coordinator"));
        }
    }

    @Test
    void aQuickRebalanceEndsWithWhatStoodStill() {
        try (Viewer viewer =
                new Viewer(Path.of("src/test/resources/truth/film-cooperative.vitrine"), 3_000)) {
            viewer.playback.setSlowMotion(SlowMotion.NEVER);
            viewer.until(frame ->
                    !frame.sentence().more().isEmpty() && Viewer.stepOf(frame) == Step.READING);

            assertThat(viewer.frame().sentence().more())
                    .startsWith("1 partition stood still, for up to ");
            assertThat(viewer.untilNoPhase()).isGreaterThan(1_000);
        }
    }

    @Test
    void aRecordIsFollowedFromItsKeyToItsCommitAndThenThePresentReturns() {
        try (Viewer viewer = new Viewer(RUN, 60_000)) {
            assertThat(viewer.playback.follow(BEN)).isCompletedWithValue(true);
            viewer.untilPhase(Step.RECORD_IS_COPIED);
            Snapshot.PartitionView waiting = viewer.frame().snapshot().partition(ORDERS_1);
            assertThat(waiting.logEnd()).isPositive();
            assertThat(waiting.highWatermark()).isZero();
            assertThat(waiting.log(1).logEndOffset()).isZero();

            viewer.untilNoPhase();

            assertThat(Viewer.sequence(viewer.frames, Viewer::stepOf)).isEqualTo(WAY);
            assertThat(viewer.frames)
                    .allMatch(each -> each.phase() == null || each.transfers().isEmpty());
            assertThat(viewer.step().behindMs()).isZero();
        }
    }

    @Test
    void aRecordingShowsTheWayAlsoFromAnEarlierMomentAndReturnsThere() {
        try (Recording run = RecordingFile.open(RUN)) {
            Playback playback = new Playback(Source.of(run));
            playback.open(Source.of(run));
            playback.goTo(run.firstMs() + 1_000);
            var _ = playback.step(0);

            assertThat(playback.follow(BEN)).isCompletedWithValue(true);
            List<Frame> frames =
                    LongStream.range(1, 400).mapToObj(i -> playback.step(100 * i)).toList();

            assertThat(Viewer.sequence(frames, Viewer::stepOf)).isEqualTo(WAY);
            assertThat(frames.getLast().nowMs()).isEqualTo(run.firstMs() + 1_000);
            assertThat(playback.isPlaying()).isFalse();
        }
    }

    @Test
    void theClipOfAStepFollowsItsRecordOnceAndRestsOnItsResult() {
        try (Recording run = RecordingFile.open(RUN)) {
            Direction direction =
                    new Direction(
                            Direction.Screen.STEP,
                            true,
                            null,
                            Pace.USUAL,
                            ShownNames.NONE,
                            1,
                            null,
                            new RecordOffset(ORDERS_1, 0));
            Clip clip = Clip.of(run, run.firstMs() + 2_000, run.firstMs() + 3_500, 1);

            List<Frame> frames =
                    clip.frames(direction, new EpisodePaces(), 200).limit(1_000).toList();

            assertThat(Viewer.sequence(frames, Viewer::stepOf)).isEqualTo(WAY);
            assertThat(frames).hasSizeLessThan(1_000);
            assertThat(frames.getLast().moment().events()).isEqualTo(clip.span().to().events());
        }
    }

    @Test
    void aRecordThatWasNeverWrittenHasNoWay() {
        try (Viewer viewer = new Viewer(RUN, 60_000)) {
            assertThat(viewer.playback.follow(new RecordPlace(ORDERS_1, 2, 999, -1)))
                    .isCompletedWithValue(false);
            assertThat(viewer.step().phase()).isNull();
        }
    }
}
