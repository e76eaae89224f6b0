package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/// How a viewer moves through a film.
final class FilmPositionTest {
    private static final Episode FAILOVER = episode(7, Kind.FAILOVER);
    private static final List<Fault> FAULTS = List.of(new Fault.Pause(1));

    /// 400 ms. The phases begin at 80, 160 and 240 ms, and the episode ends at 320 ms.
    private static final Film FILM = film(-1, -1, 0, 0, 1, 1, 2, 2, -1, -1, -1);

    /// @param phases the index of each frame's phase; -1 for none
    private static Film film(int... phases) {
        List<Frame> frames = new ArrayList<>();
        for (int index : phases) {
            long ms = frames.size() * Film.STEP_MS;
            frames.add(
                    new Frame(
                            ms,
                            Snapshot.EMPTY,
                            new Moment(Snapshot.EMPTY, ms, null),
                            List.of(),
                            index < 0 ? null : new ShownPhase(FAILOVER, index, 1, true),
                            new PhaseList(FAILOVER, index, true, false, false, 0.5),
                            Sentence.NONE,
                            0,
                            null));
        }
        return new Film(
                new RunSpan(new RunSpan.Mark(0, 0, List.of()), new RunSpan.Mark(400, 9, FAULTS)),
                frames);
    }

    private static FilmPosition at(double ms, boolean plays) {
        return new FilmPosition(FILM, ms / 400, plays);
    }

    private static long shownMs(FilmPosition position) {
        return position.frame(0).nowMs();
    }

    @Test
    void aFilmIsCutWhereAPhaseBeginsOrEnds() {
        assertThat(FILM.cuts()).containsExactly(0L, 80L, 160L, 240L, 320L, 400L);
    }

    @Test
    void aTimeOutsideTheFilmShowsItsFirstOrLastFrame() {
        assertThat(FILM.at(-100)).isSameAs(FILM.frames().getFirst());
        assertThat(FILM.at(9_000)).isSameAs(FILM.frames().getLast());
    }

    @Test
    void advancesOnlyWhileItPlaysAndStopsAtTheEnd() {
        FilmPosition position = at(100, false);
        position.advance(100);
        assertThat(position.share()).isEqualTo(0.25);
        assertThat(position.isPlaying()).isFalse();

        position.setPlaying(true);
        position.advance(100);
        assertThat(position.share()).isEqualTo(0.5);
        assertThat(position.isPlaying()).isTrue();

        position.advance(1_000);
        assertThat(position.share()).isEqualTo(1);
        assertThat(position.isPlaying()).isFalse();
    }

    @Test
    void aFilmOfOneFrameIsAtItsEnd() {
        assertThat(new FilmPosition(film(-1), 0, true).share()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 80, 0", "200, 240, 80", "400, 400, 320"})
    void theArrowsGoToTheNextAndThePreviousPhase(double ms, long nextMs, long previousMs) {
        FilmPosition forward = at(ms, false);
        FilmPosition back = at(ms, false);
        forward.next();
        back.previous();

        assertThat(shownMs(forward)).isEqualTo(nextMs);
        assertThat(shownMs(back)).isEqualTo(previousMs);
    }

    @Test
    void skippingGoesToTheEndOfTheEpisodeOrOfTheFilm() {
        FilmPosition position = at(100, true);
        FilmPosition unfinished = new FilmPosition(film(0, 1, 1), 0, true);
        position.skip();
        unfinished.skip();

        assertThat(shownMs(position)).isEqualTo(320);
        assertThat(unfinished.share()).isEqualTo(1);
    }

    @Test
    void aClickOnAPhasePlaysFromItsBeginningIfTheFilmHasIt() {
        FilmPosition position = at(0, false);
        position.playFrom(8, 1);
        assertThat(position.isPlaying()).isFalse();

        position.playFrom(7, 1);
        assertThat(shownMs(position)).isEqualTo(160);
        assertThat(position.isPlaying()).isTrue();
    }

    @Test
    void theFaultsOfAStepAreThereOnceItHasBegun() {
        assertThat(at(0, false).faults()).isEmpty();
        assertThat(at(100, false).faults()).isEqualTo(FAULTS);
    }

    @ParameterizedTest
    @CsvSource({"100, false, true", "100, true, false", "0, false, false"})
    void theRowIsPausedWhileTheFilmStandsInAnEpisode(double ms, boolean plays, boolean isPaused) {
        assertThat(at(ms, plays).frame(0).phases().isPaused()).isEqualTo(isPaused);
    }

    @Test
    void aRowWithoutItsShareIsAtTheBeginningOfTheSamePhase() {
        assertThat(FILM.at(160).phases().withoutShare())
                .isEqualTo(new PhaseList(FAILOVER, 1, true, false, false, 0));
    }
}
