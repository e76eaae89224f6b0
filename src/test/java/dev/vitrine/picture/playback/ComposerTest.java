package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.endWith;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.phase;
import static dev.vitrine.picture.playback.HandMade.second;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Pace;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Stage, row, sentence and second cluster are of the same frame.
final class ComposerTest {
    private static final Episode FAILOVER =
            episode(1, Kind.FAILOVER, phase(Step.BROKER_DIES, 20, 20_000));
    private static final String DEAD = "Broker 1 is dead. It is no leader.";
    private static final RunSpan SPAN =
            new RunSpan(
                    new RunSpan.Mark(10_000, 10, List.of(), 7),
                    new RunSpan.Mark(50_000, 50, List.of(), 40));

    private final HeldReader reader = new HeldReader();
    private final Side left = new Side(new Source(SECONDS, reader, null));
    private final EpisodePlayer episodes = new EpisodePlayer(left.position, new EpisodePaces());
    private final Composer composer = new Composer(left, episodes);
    private Direction direction = Direction.FREE_PLAY;
    private Side right;
    private Past past;
    private boolean isAnswering;

    private Frame compose(long ms) {
        return composer.compose(
                right, new Composer.Input(direction, new Side.Times(ms, ms), past, isAnswering, 0));
    }

    private Frame compose(SmallCluster cluster, long ms) {
        show(new Moment(cluster.now(), 1_000, null));
        return compose(ms);
    }

    private void show(Moment present) {
        left.setPresent(present);
        left.showPresent();
    }

    private void goTo(long ms) {
        left.position.seek(ms, 0, Long.MAX_VALUE);
        reader.deliver();
    }

    private void openRight(RecordFlow.Reads present, Episode... its) {
        right = new Side(new Source(SECONDS, Source.Reader.AT_ONCE, present));
        right.setPresent(endWith(its));
    }

    @Test
    void aPhaseBeginsOnlyWhenThePictureShowsItsMoment() {
        show(endWith(FAILOVER));
        episodes.replay(1, 0);
        left.position.seek(19_000, 19, 19);

        Frame waiting = compose(0);
        assertThat(waiting.phase()).isNull();
        assertThat(waiting.phases()).isNull();
        assertThat(waiting.sentence().kind()).isEqualTo(Sentence.Kind.NEWS);

        reader.deliver();
        Frame begun = compose(50);
        assertThat(begun.phase().step()).isEqualTo(Step.BROKER_DIES);
        assertThat(begun.phases().current()).isZero();
        assertThat(begun.sentence().text()).isEqualTo(DEAD);
    }

    @Test
    void inFreePlayAnEpisodeWaitsUntilTheSentenceIsRead() {
        compose(new SmallCluster().producer("shop"), 1_000);
        assertThat(composer.isReady(direction)).isFalse();

        compose(3_000);
        assertThat(composer.isReady(direction)).isTrue();
    }

    @Test
    void inALessonAnEpisodeWaitsUntilTheRecordsHaveArrived() {
        direction = Viewer.ofLesson(Screen.STEP, null, Pace.USUAL);
        SmallCluster cluster = new SmallCluster();
        compose(cluster, 1_000);

        compose(cluster.append("orders", 1, 2), 2_000);
        assertThat(composer.isReady(direction)).isFalse();

        compose(2_450);
        assertThat(composer.isReady(direction)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, , false", "true, , true", "false, true, false", "false, false, true"})
    void theSentenceAnswersAnActionAndTheTimeSliderAtOnce(
            boolean answers, Boolean playsPast, boolean isReplaced) {
        SmallCluster cluster = new SmallCluster().producer("shop");
        Sentence before = compose(cluster, 1_000).sentence();
        isAnswering = answers;
        if (playsPast != null) {
            past = new Past(left, 1_000);
            past.setPlaying(playsPast);
        }

        assertThat(!compose(cluster.kill(1), 1_500).sentence().equals(before))
                .isEqualTo(isReplaced);
    }

    @Test
    void theSecondClusterShowsTheTimeOfTheFirst() {
        openRight(null);
        show(second(100));
        assertThat(compose(0).right().moment()).isSameAs(right.present());

        goTo(45_000);
        assertThat(compose(50).right().moment().events()).isEqualTo(45);
    }

    @ParameterizedTest
    @CsvSource({"10000, 7", "20000, 20", "45000, 40"})
    void aClipLimitsTheSecondClusterToItsOwnMarks(long ms, long events) {
        openRight(null);
        past = Past.through(left, SPAN, Speeds.constant(1));
        goTo(ms);

        assertThat(compose(0).right().moment().events()).isEqualTo(events);
    }

    @Test
    void aReplayDoesNotLimitARunningSecondCluster() {
        openRight((_, _) -> List.of());
        past = Past.through(left, SPAN, Speeds.constant(1));
        goTo(45_000);

        assertThat(compose(0).right().moment().events()).isEqualTo(45);
    }

    @Test
    void aCommonPhaseIsShownOnBothSidesWithOneSentence() {
        openRight(null, episode(5, Kind.FAILOVER, phase(Step.BROKER_DIES, 18, 20_000)));
        show(endWith(FAILOVER));
        episodes.replay(1, 0);
        goTo(19_000);

        Frame frame = compose(0);

        assertThat(frame.right().phase().episode().id()).isEqualTo(5);
        assertThat(frame.right().moment().events()).isEqualTo(17);
        assertThat(frame.sentence().text()).isEqualTo(DEAD);
    }
}
