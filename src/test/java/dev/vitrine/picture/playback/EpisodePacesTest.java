package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Pace;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

import java.util.stream.Stream;

/// Which episodes are slow.
final class EpisodePacesTest {
    private static final Episode FIRST = episode(1, Kind.FAILOVER);
    private static final Episode SECOND = episode(2, Kind.FAILOVER);

    private final EpisodePaces paces = new EpisodePaces();

    @ParameterizedTest
    @NullSource
    @EnumSource(names = "USUAL")
    void onlyTheFirstEpisodeOfEachKindIsSlowAndStaysSo(Pace directed) {
        assertThat(
                        Stream.of(FIRST, SECOND, episode(3, Kind.RETURN), FIRST)
                                .map(each -> paces.of(each, true, directed)))
                .containsExactly(Pace.SLOW, Pace.QUICK, Pace.SLOW, Pace.SLOW);
    }

    @Test
    void anUntypicalEpisodeDoesNotUseUpTheSlowMotion() {
        assertThat(paces.of(FIRST, false, Pace.USUAL)).isEqualTo(Pace.QUICK);
        assertThat(paces.of(SECOND, true, Pace.USUAL)).isEqualTo(Pace.SLOW);
    }

    @Test
    void theRestOfASlowEpisodeIsSlowOnlyInAScript() {
        paces.of(FIRST, true, Pace.USUAL);

        assertThat(paces.of(FIRST, false, Pace.USUAL)).isEqualTo(Pace.SLOW);
        assertThat(paces.of(FIRST, false, null)).isEqualTo(Pace.QUICK);
    }

    @Test
    void anEarlierRunCountsOnlyInFreePlay() {
        paces.of(FIRST, true, null);
        paces.beginRun();

        assertThat(paces.of(FIRST, true, null)).isEqualTo(Pace.QUICK);
        assertThat(paces.of(SECOND, true, Pace.USUAL)).isEqualTo(Pace.SLOW);
    }

    @ParameterizedTest
    @CsvSource({
        "FIRST, SLOW, SLOW",
        "FIRST, QUICK, QUICK",
        "FIRST, WAIT, WAIT",
        "NEVER, SLOW, QUICK",
        "NEVER, WAIT, QUICK",
        "ALWAYS, QUICK, SLOW",
        "ALWAYS, WAIT, WAIT"
    })
    void theAuthorDecidesUnlessTheViewerHasChosen(SlowMotion choice, Pace directed, Pace pace) {
        paces.choose(choice);

        assertThat(Stream.of(FIRST, SECOND).map(each -> paces.of(each, true, directed)))
                .containsOnly(pace);
    }

    @Test
    void aCopyKnowsTheFirstEpisodesAndLeavesTheOriginalAlone() {
        paces.of(FIRST, true, Pace.USUAL);
        EpisodePaces copy = paces.copy();
        copy.of(episode(3, Kind.RETURN), true, Pace.USUAL);

        assertThat(copy.of(SECOND, true, Pace.USUAL)).isEqualTo(Pace.QUICK);
        assertThat(paces.of(episode(4, Kind.RETURN), true, Pace.USUAL)).isEqualTo(Pace.SLOW);
    }
}
