package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.BROKER;
import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.endWith;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.phase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The episodes that a playback can show.
final class EpisodesTest {
    private static final Mark AT = new Mark(20, 20_000);

    /// Its clients follow only a new coordinator.
    private static final Episode FAILOVER =
            episode(
                    1,
                    Kind.FAILOVER,
                    phase(Step.BROKER_DIES, 10, 10_000),
                    phase(
                            Step.CLIENTS_FOLLOW,
                            AT,
                            AT,
                            List.of(new Move(new Subject.OfGroup("cooks"), BROKER, null))));

    private final Position position = new Position(Source.of(SECONDS));
    private final Episodes episodes = new Episodes(position);

    @Test
    void aViewerWhoDoesNotKnowGroupsGetsNoPhaseAboutCoordinators() {
        position.setHead(endWith(FAILOVER));
        assertThat(episodes.ofHead()).containsExactly(FAILOVER);

        episodes.setKnowsCoordinators(false);
        assertThat(episodes.ofHead().getFirst().phases())
                .extracting(Phase::step)
                .containsExactly(Step.BROKER_DIES);
    }

    @Test
    void findsThePhasesOfTheHeadAndOfAFollowedRecord() {
        Episode way = episode(7, Kind.RECORD, phase(Step.RECORD_IS_APPENDED, 5, 5_000));
        position.setHead(endWith(FAILOVER));
        episodes.follow(way);

        assertThat(episodes.find(1, 1)).contains(new Cue(FAILOVER, 1));
        assertThat(episodes.find(7, 0)).contains(new Cue(way, 0));
        assertThat(episodes.find(1, 2)).isEmpty();
        assertThat(episodes.find(2, 0)).isEmpty();
    }
}
