package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.endWith;
import static dev.vitrine.picture.playback.HandMade.episode;
import static dev.vitrine.picture.playback.HandMade.phase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ShownPhase;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The same episode in a second cluster.
final class TwinEpisodeTest {
    private static final Episode OWN =
            episode(
                    1,
                    Kind.FAILOVER,
                    phase(Step.BROKER_DIES, 10, 10_000),
                    phase(Step.NEW_CONTROLLER, 20, 12_000),
                    phase(Step.DECISION, 30, 14_000));

    /// Its decision comes too late to be shown together with the other.
    private static final Episode TWIN =
            episode(
                    5,
                    Kind.FAILOVER,
                    phase(Step.BROKER_DIES, 110, 10_100),
                    phase(
                            Step.NEW_CONTROLLER,
                            new Mark(120, 12_600),
                            new Mark(125, 12_700),
                            List.of()),
                    phase(Step.DECISION, 130, 14_601));

    private static final Snapshot RIGHT = endWith(TWIN).snapshot();

    private static TwinEpisode twin(int index, double sent, boolean isSlow) {
        return TwinEpisode.of(new ShownPhase(OWN, index, sent, isSlow), RIGHT);
    }

    @Test
    void bothClustersShowTheResultOfAPhaseOnlyWhenItsMessagesHaveArrived() {
        assertThat(twin(1, 0.5, true))
                .isEqualTo(new TwinEpisode(new ShownPhase(TWIN, 1, 0.5, true), 110, 119));
        assertThat(twin(1, 1, true))
                .isEqualTo(new TwinEpisode(new ShownPhase(TWIN, 1, 1, true), 125, Long.MAX_VALUE));
    }

    @Test
    void aPhaseAtAnotherTimeIsShownByItsTime() {
        assertThat(twin(2, 0.5, true)).isEqualTo(new TwinEpisode(null, 125, Long.MAX_VALUE));
        assertThat(twin(2, 0.5, true).text(RIGHT)).isNull();
    }

    @Test
    void aTwinHasTheSameKindSubjectAndBeginning() {
        Phase dies = OWN.phases().getFirst();
        Snapshot others =
                endWith(
                                episode(2, Kind.RETURN, dies),
                                episode(3, Kind.FAILOVER, new Subject.OfNode(2), dies),
                                episode(
                                        4,
                                        Kind.FAILOVER,
                                        phase(Step.BROKER_DIES, 9, 9_399),
                                        OWN.phases().get(1)))
                        .snapshot();

        assertThat(TwinEpisode.of(new ShownPhase(OWN, 0, 1, true), others))
                .isEqualTo(TwinEpisode.NONE);
        assertThat(TwinEpisode.of(null, RIGHT)).isEqualTo(TwinEpisode.NONE);
    }

    @Test
    void aSlowTwinTellsItsPhaseAndAQuickOneItsEpisode() {
        assertThat(twin(1, 1, true).text(RIGHT).text())
                .hasToString("Node 3 is elected as the new controller.");
        assertThat(twin(1, 1, false).text(RIGHT).text())
                .hasToString("Broker 1 is dead. It is no leader.");
    }
}
