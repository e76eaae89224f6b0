package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.copy;
import static dev.vitrine.picture.playback.HandMade.second;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The copies of a frame.
final class FrameTest {
    private static final Snapshot STATE = second(5).snapshot();
    private static final Frame STILL = Frame.still(STATE, 5_000);

    @Test
    void recordsAreEquallyFarOnAnotherClockInBothClusters() {
        Frame own =
                new Frame(
                        200,
                        STATE,
                        second(5),
                        List.of(copy(100)),
                        null,
                        null,
                        Sentence.NONE,
                        0,
                        null);

        Frame moved = own.withRight(own).at(200, 9_000);

        assertThat(List.of(moved, moved.right()))
                .allSatisfy(frame -> {
                    assertThat(frame.frameMs()).isEqualTo(9_000);
                    assertThat(frame.transfers()).containsExactly(copy(8_900));
                });
    }

    @Test
    void theStateIsTheSnapshotAndTheTimeOfTheCluster() {
        assertThat(STILL.hasStateOf(STILL.at(0, 70))).isTrue();
        assertThat(STILL.hasStateOf(STILL.with(Snapshot.EMPTY))).isFalse();
        assertThat(STILL.hasStateOf(Frame.still(STATE, 5_001))).isFalse();
    }

    @Test
    void theSecondClusterBelongsToTheState() {
        Frame both = STILL.withRight(STILL);

        assertThat(both.hasStateOf(both.at(0, 70))).isTrue();
        assertThat(both.hasStateOf(STILL.withRight(Frame.EMPTY))).isFalse();
        assertThat(both.hasStateOf(STILL)).isFalse();
        assertThat(STILL.hasStateOf(both)).isFalse();
    }
}
