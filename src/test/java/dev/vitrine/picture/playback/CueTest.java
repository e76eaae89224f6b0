package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.arrow;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.phase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Which phase is played next, and which moments it shows.
final class CueTest {
    private static final Episode FAILOVER =
            episode(
                    1,
                    Kind.FAILOVER,
                    phase(Step.BROKER_DIES, 10, 10_000),
                    phase(Step.DECISION, 30, 20_000));
    private static final Arrow QUESTION = arrow(Arrow.Kind.WHO_LEADS, 12, 5_100);
    private static final Arrow ANSWER = arrow(Arrow.Kind.LEADER, 15, 5_200);

    private static Cue cue(Step step, Arrow... arrows) {
        return new Cue(episode(1, Kind.FAILOVER, phase(step, 10, 5_000, arrows)), 0);
    }

    private static Episode rebalance(long id, long events, long atMs) {
        return episode(id, Kind.REBALANCE, phase(Step.MEMBER_JOINS, events, atMs));
    }

    private static Optional<Cue> next(Cue current, long passed, Episode... all) {
        return Cue.next(current, List.of(all), passed, OptionalLong.empty(), _ -> true);
    }

    @ParameterizedTest
    @CsvSource({"FAILOVER, 5600, 20", "FAILOVER, 5601, 10", "RECORD, 9000, 20"})
    void eventsAreShownTogetherIfTheyAreCloseOrOfOneRecord(Kind kind, long lastMs, long events) {
        Phase phase = phase(Step.COPYING, new Mark(10, 5_000), new Mark(20, lastMs), List.of());

        assertThat(new Cue(episode(1, kind, phase), 0).result().events()).isEqualTo(events);
    }

    @Test
    void eachKindOfMessageTakesATurnAndSoDoesASilentDecision() {
        assertThat(cue(Step.CLIENTS_FOLLOW, QUESTION, ANSWER).turns()).isEqualTo(2);
        assertThat(cue(Step.DECISION).turns()).isEqualTo(1);
        assertThat(cue(Step.BROKER_DIES).turns()).isZero();
    }

    @Test
    void theStageShowsTheMomentBeforeTheMessagesThatTravel() {
        Cue follow = cue(Step.CLIENTS_FOLLOW, QUESTION, ANSWER);

        assertThat(follow.before(0)).isEqualTo(new Mark(9, 5_000));
        assertThat(follow.before(1)).isEqualTo(new Mark(14, 5_200));
    }

    @Test
    void anActionIsShownBeforeItsMessagesTravel() {
        assertThat(cue(Step.BROKER_STOPS, QUESTION).before(0)).isEqualTo(new Mark(11, 5_100));
        assertThat(cue(Step.BROKER_STOPS).before(0)).isEqualTo(new Mark(9, 5_000));
    }

    @Test
    void aPhaseThatThePictureHasPassedIsNotPlayed() {
        assertThat(next(null, 9, FAILOVER)).contains(new Cue(FAILOVER, 0));
        assertThat(next(null, 10, FAILOVER)).contains(new Cue(FAILOVER, 1));
        assertThat(next(null, 30, FAILOVER)).isEmpty();
    }

    @Test
    void theEarliestWantedEpisodeComesFirst() {
        Episode earlier = rebalance(2, 5, 4_000);

        assertThat(next(null, 0, FAILOVER, earlier)).contains(new Cue(earlier, 0));
        assertThat(
                        Cue.next(
                                null,
                                List.of(FAILOVER, earlier),
                                0,
                                OptionalLong.empty(),
                                FAILOVER::equals))
                .contains(new Cue(FAILOVER, 0));
    }

    @Test
    void anEpisodeGoesOnUnlessAnotherBeginsMoreThanThreeSecondsEarlier() {
        Cue dies = new Cue(FAILOVER, 0);
        Cue decision = new Cue(FAILOVER, 1);
        Episode early = rebalance(2, 20, 16_999);

        assertThat(next(dies, 10, FAILOVER)).contains(decision);
        assertThat(next(dies, 10, FAILOVER, rebalance(2, 20, 17_000))).contains(decision);
        assertThat(next(dies, 10, FAILOVER, early)).contains(new Cue(early, 0));
        assertThat(next(decision, 10, FAILOVER)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"16000, 1", "16001, 2"})
    void aLivePictureWithABacklogPlaysOnlyTheNewestEpisode(long presentMs, long id) {
        List<Episode> all = List.of(FAILOVER, rebalance(2, 20, 15_000));

        assertThat(Cue.next(null, all, 0, OptionalLong.of(presentMs), _ -> true))
                .map(cue -> cue.episode().id())
                .contains(id);
    }
}
