package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.BROKER;
import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.phase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.Direction.Screen;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Which episodes are worth their time on the screen.
final class PlayedEpisodesTest {
    private static final Mark AT = new Mark(10, 10_000);
    private static final List<Move> MOVES =
            List.of(new Move(Subject.of(SmallCluster.ORDERS), BROKER, null));

    private final Position position = new Position(Source.of(SECONDS));

    private static Episode of(Kind kind) {
        return episode(1, kind, phase(Step.DECISION, AT, AT, MOVES));
    }

    private static Direction lesson(Term... known) {
        return Viewer.ofLesson(Screen.STEP, Set.of(known), Pace.USUAL);
    }

    private static Moment group(String assignor, int members) {
        String[] names =
                IntStream.range(0, members).mapToObj(n -> "cook-" + n).toArray(String[]::new);
        return new Moment(new SmallCluster().assign(assignor, names).now(), 0, null);
    }

    private Stream<Kind> played(Direction direction) {
        return played(new PlayedEpisodes(direction, position, false, false));
    }

    private static Stream<Kind> played(PlayedEpisodes played) {
        return Stream.of(Kind.values()).filter(kind -> played.test(of(kind)));
    }

    private PlayedEpisodes afterStart(long filledAtMs, boolean isViewersOwn, boolean isClip) {
        Direction.Start start = new Direction.Start(filledAtMs, "", "", false);
        return new PlayedEpisodes(
                new Direction(Screen.FREE_PLAY, true, null, null, ShownNames.NONE, 1, start),
                position,
                isViewersOwn,
                isClip);
    }

    @Test
    void freePlayPlaysAllKindsAndACheckNone() {
        assertThat(played(Direction.FREE_PLAY)).containsExactly(Kind.values());
        assertThat(played(Direction.NONE)).isEmpty();
    }

    @Test
    void aLessonPlaysOnlyWhatItHasExplained() {
        position.setHead(group("range", 2));

        assertThat(played(lesson())).containsExactly(Kind.RECORD);
        assertThat(played(lesson(Term.CONSUMER_GROUP))).containsOnly(Kind.RECORD, Kind.REBALANCE);
        assertThat(played(lesson(Term.LEADER))).hasSize(5).doesNotContain(Kind.REBALANCE);
    }

    @Test
    void anElectionInKafkasOwnTopicsIsLeftOut() {
        Episode election = episode(1, Kind.ELECTION, phase(Step.DECISION, 10, 10_000));

        assertThat(new PlayedEpisodes(Direction.FREE_PLAY, position, true, false))
                .rejects(election);
    }

    @Test
    void aRebalanceOfConnectWorkersIsLeftOut() {
        position.setHead(group("sessioned", 2));

        assertThat(played(Direction.FREE_PLAY)).doesNotContain(Kind.REBALANCE);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, false", "1, 2, true", "2, 1, true"})
    void aLessonShowsNoRebalanceOfASingleConsumer(int before, int later, boolean isPlayed) {
        position.setHead(group("range", before));
        position.showHead();
        position.setHead(group("range", later));

        assertThat(played(lesson(Term.CONSUMER_GROUP)).anyMatch(Kind.REBALANCE::equals))
                .isEqualTo(isPlayed);
    }

    @Test
    void theFirstTwoSecondsOfAClusterAreLeftOutUnlessTheViewerHasActed() {
        assertThat(played(afterStart(8_001, false, false))).isEmpty();
        assertThat(played(afterStart(8_000, false, false))).containsExactly(Kind.values());
        assertThat(played(afterStart(8_001, true, false))).containsExactly(Kind.values());
    }

    @Test
    void aClipLeavesOutOnlyTheRebalancesOfTheStart() {
        assertThat(played(afterStart(8_001, true, true))).hasSize(5).doesNotContain(Kind.REBALANCE);
    }
}
